import assert from "node:assert/strict";
import { test } from "node:test";

import { assertHeadline, groupsOn } from "./support/cluster.mjs";
import {
  assertAccessible,
  assertInViewport,
  button,
  choose,
  openPage,
  openScenario,
  rendered,
} from "./support/page.mjs";
import { assertTexts, brokerCard, groupChip, inspect, region, settled } from "./support/panels.mjs";

test("the number of groups decides the density, and a density that cannot hold them is refused", async (t) => {
  const page = await openPage(t);
  assert.equal(await page.getByRole("search").count(), 0);
  await choose(page, "View", "Dots");
  assert.equal(await drawnCells(page), 10);
  await page.keyboard.press("3");
  assert.equal(await drawnCells(page), 10);
  await page.keyboard.press("1");
  await groupChip(page, "search").waitFor();

  await openScenario(page, pinnedGroups(2400, 12));
  await assertInViewport(page.getByRole("searchbox", { name: "Find a group" }));
  await page.keyboard.press("1");
  await page.getByRole("alert").getByText("up to 250 groups; the cluster has 2,400").waitFor();
  assert.equal(await page.getByRole("listbox").count(), 12);
  await button(page, "Kill kaas-1").click();
  await assertHeadline(page, /^kaas-1 crashed: 200 of 2,400 groups moved/);
  await page.getByRole("radio", { name: "Brokers" }).click();
  await assertInViewport(brokerCard(page, "kaas-1").getByText("200 moved away"));
  await assertInViewport(button(page, "Kill kaas-11"));
  await assertAccessible(page);
  await page.keyboard.press("ControlOrMeta+z");
  await brokerCard(page, "kaas-1").getByText("200 groups").waitFor();
});

test("dots are read out, and selected by keyboard or by dragging", async (t) => {
  const page = await openPage(t, { path: "/#cluster.density=dots" });
  const plot = page.getByRole("listbox", { name: "Groups of kaas-1" });
  await plot.press("ArrowRight");
  await assertTexts(plot.getByRole("option"), ["checkout, placed by hash, Stable, 2 consumers reading"]);
  await page.keyboard.press("Enter");
  await region(page, "checkout").waitFor();
  for (const key of ["Escape", "Shift+ArrowRight", "Enter"]) await page.keyboard.press(key);
  await region(page, "2 groups").waitFor();

  await plot.dragTo(plot, { sourcePosition: { x: 5, y: 5 }, targetPosition: { x: 30, y: 5 } });
  await region(page, "3 groups").getByText("fraud-check").click();
  await region(page, "fraud-check").waitFor();
});

test("search and filters apply to names, dots and the table", async (t) => {
  const page = await openPage(t);
  await button(page, "Kill kaas-1").click();
  await settled(page);
  await page.keyboard.press("m");
  assert.deepEqual(await groupsOn(page, "kaas-2"), ["billing", "checkout", "fraud-check", "search"]);
  await page.keyboard.press("2");
  assert.equal(await drawnCells(page), 4);
  await page.keyboard.press("/");
  await page.keyboard.type("CHECK");
  await page.getByText("2 groups match").waitFor();
  assert.equal(await drawnCells(page), 2);

  await choose(page, "View", "Table");
  await button(page, "Group").click();
  await assertTexts(region(page, "kaas").locator("td[title]"), ["fraud-check", "checkout"]);
  await page.getByRole("searchbox").press("Enter");
  await region(page, "2 groups").getByText("kaas-2: 2").waitFor();
  await assertAccessible(page);
  await page.getByRole("searchbox").fill("unknown");
  await page.getByText("No group matches").waitFor();
  await button(page, "Clear").click();
  assert.equal(await region(page, "kaas").locator("td[title]").count(), 10);
});

test("several selected groups are pinned at once, which is one undo step", async (t) => {
  const page = await openPage(t);
  await groupChip(page, "email").click();
  await groupChip(page, "search").click({ modifiers: ["Shift"] });
  await choose(page, "Pin to broker", "kaas-2");
  await assertHeadline(page, /^Pinned email and search to kaas-2/);
  assert.deepEqual(await groupsOn(page, "kaas-2"), ["email", "search", "inventory", "orders", "shipping"]);
  await button(page, "Undo").click();
  assert.deepEqual(await groupsOn(page, "kaas-2"), ["inventory", "orders", "shipping"]);
  await button(page, "Delete groups").click();
  await assertHeadline(page, "Deleted 2 groups");
  assert.deepEqual(await groupsOn(page, "kaas-0"), ["analytics", "payments"]);
});

test("the keyboard moves among groups, returns from the inspector and controls the focused broker", async (t) => {
  const page = await openPage(t);
  await button(page, "kaas-0").focus();
  for (const key of ["ArrowDown", "ArrowDown", "ArrowRight", "Enter"]) await page.keyboard.press(key);
  await region(page, "checkout").and(page.locator(":focus")).waitFor();
  await page.keyboard.press("Escape");
  await groupChip(page, "checkout").and(page.locator(":focus")).waitFor();
  await page.keyboard.press("x");
  await assertHeadline(page, /^kaas-1 crashed/);
  await groupChip(brokerCard(page, "kaas-2"), "checkout").and(page.locator(":focus")).waitFor();
  for (const key of ["ArrowLeft", "a"]) await page.keyboard.press(key);
  await assertHeadline(page, /^kaas-1 started/);
});

test("Kill and Drain say what they would move before they are pressed", async (t) => {
  const page = await openPage(t);
  const forecast = "4 groups would move to kaas-2.";
  await button(page, "Kill kaas-1").hover();
  await page.getByRole("tooltip", { name: forecast }).waitFor();
  assert.equal(
    await button(page, "Kill kaas-1").getAttribute("aria-description"),
    `${forecast} It crashes and keeps its slot. Its groups cannot commit until the cluster has noticed.`,
  );
  await button(page, "Actions for kaas-1").click();
  await page.getByRole("tooltip").waitFor({ state: "detached" });
  await page.getByRole("menuitem", { name: "Drain" }).getByText(forecast).waitFor();
  assert.equal(await button(page, "Undo").count(), 0);
});

test("broker memory and the table show pin counts, pin epochs and swept groups", async (t) => {
  const page = await openPage(t);
  await choose(await inspect(page, "search"), "Pin to broker", "kaas-0");
  await choose(page, "View", "Broker memory");
  await assertInViewport(brokerCard(page, "kaas-0").getByText("1 pinned, 3 by hash"));
  await assertInViewport(brokerCard(page, "kaas-1").getByText("swept"));
  await choose(page, "View", "Table");
  const row = region(page, "kaas").getByRole("row", { name: /^search/ });
  assert.match(await row.innerText(), /pinned, epoch 1\s+kaas-1\s+kaas-1$/);
  assert.ok(await page.locator(".virtual-rows").evaluate((table) => table.scrollWidth <= table.clientWidth));
});

test("five brokers are whole beside the editor, and the drawer leaves the inspector its height", async (t) => {
  const page = await openPage(t);
  // Not a double click: a headline of another height moves the button.
  for (let count = 0; count < 2; count++) await button(page, "+ Broker").click();
  const inspector = await inspect(page, "search");
  await button(page, "Edit assignment.json").click();
  await settled(page);
  for (const broker of ["kaas-0", "kaas-4"]) await assertInViewport(brokerCard(page, broker));
  await button(region(page, "assignment.json"), "Close").click();
  await button(inspector, "Sequence diagram").click();
  await assertInViewport(button(inspector, "Actions for search-2"));
  await assertInViewport(groupChip(page, "search"));
});

/** A scenario whose groups are pinned evenly to its brokers. */
function pinnedGroups(groupCount, brokerCount) {
  const ids = Array.from({ length: brokerCount }, (_, n) => `kaas-${n}`);
  const assignment = {
    controllerEpoch: 1,
    assignmentVersion: 7,
    generatedAt: "2026-01-01T00:00:00Z",
    controller: "kaas-0",
    brokers: ids.map((id) => ({ id, health: "alive", lastSeen: "" })),
    partitions: [],
    consumerGroups: Array.from({ length: groupCount }, (_, n) => ({
      groupId: `g-${n}`,
      broker: ids[n % brokerCount],
      epoch: 1,
    })),
  };
  return {
    scenario: 1,
    name: "many",
    title: "Many groups",
    flavor: "kaas",
    brokers: ids,
    volume: { "assignment.json": assignment },
    steps: [{ cluster: "apply" }],
  };
}

/** The number of dots, or of cells of 2 by 2 pixels, that are drawn. */
async function drawnCells(page) {
  await rendered(page);
  const paths = await page.locator(".cells").evaluateAll((all) => all.map((path) => path.getAttribute("d")));
  const counts = paths
    .flatMap((data) => data.split("M").slice(1))
    .map((cell) => (cell.match(/h(\d+)v2h/)?.[1] ?? 2) / 2);
  return counts.reduce((sum, count) => sum + count, 0);
}
