// The slider, the chart and the costs show one time.
import assert from "node:assert/strict";
import { test } from "node:test";

import { assertHeadline, chooseOldRelease, costs, notes, story } from "./support/cluster.mjs";
import { button, choose, openPage, showView } from "./support/page.mjs";
import { groupChip, settled } from "./support/panels.mjs";

const context = { viewport: { width: 1440, height: 900 } };
const ERASURE = "How a move erases offsets";

test("a kill rests where its effects end, and an outage of all brokers has its whole length", async (t) => {
  const page = await openPage(t, { context });
  await chooseOldRelease(page);
  await button(page, "Skip to the brokers").press("Enter");
  assert.equal(await page.locator("[data-broker=kaas-0] :focus").count(), 1);
  await button(page, "Kill kaas-1").click();
  assert.deepEqual((await costs(page))["Records processed twice"], ["984"]);
  assert.equal(await page.getByRole("timer").textContent(), "00:46.0");
  assert.equal(await page.locator(".playhead").count(), 1);
  assert.equal(await button(page, "Show how").count(), 1);
  for (const action of ["Kill kaas-2", "Kill kaas-0", "Start kaas-1"]) {
    await button(page, action).first().click();
    await settled(page);
  }
  await assertHeadline(page, /every broker was down for 25 s$/);
  await groupChip(page, "billing").waitFor();
});

test("the followed group stays until only other groups move", async (t) => {
  const page = await openPage(t, { context });
  for (const [action, group] of [
    ["Kill kaas-0", /analytics/],
    ["Start kaas-0", /analytics/],
    ["Kill kaas-2", /inventory/],
  ]) {
    await button(page, action).first().click();
    await settled(page);
    assert.match(await page.getByRole("button", { name: /^Open \w/ }).textContent(), group, action);
  }
});

test("a commit before the join, and a plan, link to the erased offsets", async (t) => {
  const page = await openPage(t);
  await chooseOldRelease(page);
  await button(page, "Kill kaas-0").click();
  await assertHeadline(page, /^kaas-0 crashed/, /3 groups can have offsets erased.*Show how/);
  assert.match(await notes(page), /Nothing repeats, because a commit/);
  await button(page, "Undo").click();
  await showView(page, "Plan");
  await button(page, ERASURE).click();
  await page.getByRole("dialog").getByText("The offset of partition 1 is erased", { exact: true }).waitFor();
});

test("the mark of an instant rebalance opens into its states, and the deck has a slide of it", async (t) => {
  const page = await openPage(t, { context, path: "/#group=billing&cluster.figure=group" });
  await choose(page, "Actions for billing-2", "Crash");
  await settled(page);
  const { x, y, height } = await page.locator(".rebalance").boundingBox();
  await page.mouse.click(x + 3, y + height / 2);
  await page.getByText("PreparingRebalance → CompletingRebalance → Stable").waitFor();
  assert.match(await story(page).locator("[aria-current]").textContent(), /\(PreparingRebalance\)/);
  await page.keyboard.press("End");
  await button(page, "Present").click();
  for (const title of [/^billing-2 crashed/, /^Consumers are told to rejoin/]) {
    await button(page, "Next").click();
    await page.getByRole("heading", { level: 1, name: title }).waitFor();
  }
  assert.equal(await page.locator(".present-title").textContent(), "Crash billing-2");
});
