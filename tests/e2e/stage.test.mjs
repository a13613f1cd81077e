// What the stage and the column beside it say, and how much of that is in view.
import assert from "node:assert/strict";
import { test } from "node:test";

import { assertHeadline, selectLine, withDetails } from "./support/cluster.mjs";
import { assertInViewport, button, choose, openPage, resize } from "./support/page.mjs";
import { brokerCard, groupChip, region, settled } from "./support/panels.mjs";

/** The cells of a group's row in the table, by the name of their column. */
async function rowOf(page, group) {
  await settled(page);
  const table = region(page, "kaas");
  const names = await table.getByRole("columnheader").allTextContents();
  const row = table.getByRole("row", { name: new RegExp(`^${group}`) });
  const cells = await row.locator("td").allTextContents();
  return Object.fromEntries(names.map((name, index) => [name.trim(), cells[index]]));
}

test("a chip says where a group came from, and the table what decided a move when it happened", async (t) => {
  const page = await openPage(t);
  await button(page, "Kill kaas-1").click();
  await groupChip(page, "billing")
    .getByRole("img", { name: /from kaas-1.*placed by the fallback/ })
    .waitFor();
  await choose(page, "View", "Table");
  const killed = await rowOf(page, "billing");
  assert.deepEqual(
    [killed["Moved by"], killed.Placement, killed["Hash selects"]],
    ["fallback", "by fallback", "kaas-1"],
  );

  await button(page, "Undo").click();
  for (let count = 0; count < 2; count++) await button(page, "+ Broker").click();
  const scaled = await rowOf(page, "billing");
  assert.deepEqual([scaled["Moved by"], scaled.Placement], ["hash", "pinned, epoch 1"]);
});

test("there is no chart before the first action, and its arrival moves no card", async (t) => {
  const page = await openPage(t);
  const chart = page.locator(".cluster-placement");
  const figureSwitch = page.getByRole("radiogroup", { name: "Figure", exact: true });
  await button(page, "Kill kaas-1").waitFor();
  assert.equal(await figureSwitch.count(), 0);
  await resize(page, { width: 1440, height: 900 });
  assert.equal(await chart.count(), 0);
  const { y } = await brokerCard(page, "kaas-1").boundingBox();
  await button(page, "Kill kaas-1").click();
  await chart.waitFor();
  assert.equal((await brokerCard(page, "kaas-1").boundingBox()).y, y);
  await button(page, "Undo").click();
  await chart.waitFor({ state: "detached" });
});

test("200 ids, ten to a line and one of them repeated, become 200 groups with consumers", async (t) => {
  const page = await openPage(t);
  await button(page, "New").click();
  const line = (_, row) => Array.from({ length: 10 }, (_, column) => `app-${10 * row + column}`).join(", ");
  await page.getByLabel("Group ids").fill([...Array.from({ length: 20 }, line), "app-7"].join(",\n"));
  await button(page, "Add 200 groups").waitFor();
  assert.equal(await page.getByLabel("Each group starts with").locator(":checked").textContent(), "2 consumers");
});

test("a double click on a control that turns into its opposite is one edit", async (t) => {
  const page = await openPage(t);
  for (const [name, conclusion] of [
    [/^Kill kaas-1/, /^kaas-1 crashed: /],
    [/^Drain kaas-1/, /kaas-1.*: 4 of 10 groups moved to kaas-2/],
    [/^\+ Broker/, /^Scaled from 3 to 5 brokers/],
  ]) {
    await page.getByRole("button", { name }).dblclick({ delay: 80 });
    await assertHeadline(page, conclusion);
    await button(page, "Undo").click();
  }
});

test("a long answer is whole, and the column scrolls only when it is full", async (t) => {
  const page = await openPage(t, { path: "/#group=billing&cluster.figure=group" });
  const hidden = (selector) => page.locator(selector).evaluate((one) => one.scrollHeight - one.clientHeight);
  await choose(page, "Actions for billing-1", "Crash");
  await settled(page);
  await withDetails(page, async () => {
    await resize(page, { width: 1280, height: 480 });
    assert.equal(await hidden(".story-answer"), 0);
    assert.ok((await hidden(".story")) > 0);
    await assertInViewport(button(page, "Play"));
    await selectLine(page, "PreparingRebalance");
    await assertInViewport(page.locator(".story-caption"));
  });
  await page.getByRole("slider", { name: "Time" }).press("End");
  await resize(page, { width: 1280, height: 800 });
  await choose(page, "Compare", "Rebalance protocols");
  await page.getByRole("heading", { level: 1, name: /Cooperative|Eager/ }).waitFor();
  await assertInViewport(page.locator(".story-answer"));
});

test("draining the only broker leaves pins that name no broker, and no text calls that broker by an empty name", async (t) => {
  const page = await openPage(t);
  await button(page, "New").click();
  await page.getByLabel("Brokers in the cluster").selectOption("1");
  await page.getByLabel("Group ids").fill("orders");
  await button(page, "Add 1 group").click();
  await button(page, "Close").click();
  const assertNamed = async () => {
    await settled(page);
    const labels = await page.locator("main [aria-label]").evaluateAll((all) => all.map((one) => one.ariaLabel));
    assert.doesNotMatch([await page.locator("main").textContent(), ...labels].join("\n"), /""|not a broker/);
  };
  await page.getByRole("button", { name: /^Drain kaas-0/ }).click();
  await page.locator("svg").getByText("Its pin names no broker").waitFor();
  await assertNamed();
  await groupChip(page, "orders").click();
  await page.getByText("The controller wrote that pin in version 2, when no broker was alive.").waitFor();
  await assertNamed();
  await page.getByRole("button", { name: /^Return kaas-0/ }).click();
  await assertNamed();
});
