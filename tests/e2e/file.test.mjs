// The pins, the broker set and the alive set are edited where they are drawn, and the story has one focus.
import assert from "node:assert/strict";
import { test } from "node:test";

import { assertHeadline, chooseOldRelease, costs, groupsOn, showSystem } from "./support/cluster.mjs";
import { PHONE } from "./support/drawer.mjs";
import { assertAccessible, assertInViewport, button, choose, openPage, rendered } from "./support/page.mjs";
import { settled } from "./support/panels.mjs";

const item = (page, name) => page.getByRole("menuitem", { name, exact: true });
const mainCosts = (page) => page.locator(".story-costs p").allTextContents();

async function pressOn(page, name, ...keys) {
  await button(page, name).focus();
  for (const key of keys) {
    await page.keyboard.press(key);
    await rendered(page);
  }
  await settled(page);
}

test("a pin is added, moved and removed in its row with the keyboard", async (t) => {
  const page = await openPage(t);
  await pressOn(page, "+ Pin", "Enter", "Enter", "Enter");
  assert.ok((await groupsOn(page, "kaas-0")).includes("billing"));
  await pressOn(page, "Edit pins", "Enter");
  assert.equal(await page.locator(":focus").textContent(), "billing: pinned to kaas-0");
  await assertAccessible(page);
  for (const key of ["Enter", "ArrowDown", "Enter"]) await page.keyboard.press(key);
  await settled(page);
  assert.ok((await groupsOn(page, "kaas-2")).includes("billing"));
  await pressOn(page, "Edit pins", "Enter", "Enter", "r", "Enter");
  assert.ok((await groupsOn(page, "kaas-1")).includes("billing"));
  assert.equal(await page.locator(":focus").textContent(), "+ Pin");
});

test("a broker's cross and menu appear on hover and focus, and always on a touch screen", async (t) => {
  const parts = (page) => [page.locator(".file-slot > .ic").first(), page.locator(".cluster-card .menu").first()];
  const shown = (page) =>
    Promise.all(parts(page).map((part) => part.evaluate((node) => getComputedStyle(node).opacity === "1")));
  const page = await openPage(t);
  assert.deepEqual(await shown(page), [false, false]);
  await page.locator(".file-slot").first().hover();
  assert.deepEqual(await shown(page), [true, false]);
  await button(page, "Kill kaas-0").press("Tab");
  assert.deepEqual(await shown(page), [true, true]);
  const tablet = await openPage(t, { context: { hasTouch: true } });
  assert.deepEqual(await shown(tablet), [true, true]);
  await button(tablet, "Remove kaas-0 from the broker set").tap();
  await assertHeadline(tablet, /^Removed kaas-0/);
});

test("the switch drains a broker and starts it again, and the cross removes it", async (t) => {
  const page = await openPage(t);
  const entries = () => page.locator("text.entry").allTextContents();
  await pressOn(page, "Drain kaas-1: it leaves the alive set, but keeps running", "Space");
  assert.deepEqual((await entries()).slice(3), ["alive", "draining", "alive"]);
  await page.keyboard.press("Space");
  await settled(page);
  assert.deepEqual((await entries()).slice(3), ["alive", "alive", "alive"]);
  await pressOn(page, "Remove kaas-1 from the broker set", "Enter");
  assert.deepEqual(await entries(), ["slot 0: kaas-0", "slot 1: kaas-2", "alive", "alive"]);
});

/** Opens the pins of billing, and returns the switch of kaas-1 and a point at which an item covers it. */
async function coverSwitch(page) {
  const entry = page.getByRole("button", { name: /^Drain kaas-1/ });
  await choose(page, "+ Pin", "billing");
  const [below, above] = await Promise.all([entry, item(page, "Pin it to kaas-2")].map((one) => one.boundingBox()));
  return { entry, x: Math.max(below.x, above.x) + 30, y: Math.max(below.y, above.y) + 3 };
}

test("the switch below a closed menu explains itself only once the pointer moves", async (t) => {
  const page = await openPage(t, { context: { viewport: { width: 1280, height: 720 } } });
  const { entry, x, y } = await coverSwitch(page);
  await page.mouse.click(x, y);
  await assertHeadline(page, /^Pinned billing to kaas-2/);
  const tooltip = () => entry.evaluate((node) => getComputedStyle(node, "::after").content);
  await page.locator(".file-entry:hover").waitFor();
  assert.equal(await tooltip(), "none");
  await page.mouse.move(x + 1, y);
  await rendered(page);
  assert.match(await tooltip(), /Drain kaas-1/);
});

test("further clicks on a group to pin neither press nor focus the switch below it", async (t) => {
  const page = await openPage(t, { context: { viewport: { width: 1280, height: 720 } } });
  const { entry, x, y } = await coverSwitch(page);
  await page.mouse.click(x, y, { clickCount: 3, delay: 50 });
  await settled(page);
  await assertHeadline(page, /^Pinned billing to kaas-2/);
  assert.equal(await entry.count(), 1);
  assert.equal(await entry.evaluate((node) => node === document.activeElement), false);
});

test("on a phone, the title of each row opens its entries", async (t) => {
  const page = await openPage(t, { context: { viewport: { width: 390, height: 844 } } });
  for (const text of ["kaas-orrery", "Take the two-minute tour"])
    await assertInViewport(page.getByText(text, { exact: true }));
  await choose(page, "Pins", "search");
  await item(page, "Pin it to kaas-0").click();
  await settled(page);
  assert.ok((await groupsOn(page, "kaas-0")).includes("search"));
  await choose(page, "Broker set", "Add a broker");
  await assertHeadline(page, /Scaled from 3 to 4 brokers/);
  await choose(page, "Alive set", "Drain kaas-3: it leaves the alive set, but keeps running");
  await settled(page);
  assert.deepEqual(await groupsOn(page, "kaas-3"), []);
});

test("the editor shows the form of a pin, and inserts one", async (t) => {
  const page = await openPage(t);
  await button(page, "Edit assignment.json").click();
  await assertInViewport(page.locator("code", { hasText: '"consumerGroups"' }));
  await button(page, "Insert a pin").click();
  await assertInViewport(page.locator(".cm-activeLine", { hasText: '"broker": "kaas-0"' }));
  await button(page, "Apply").click();
  await settled(page);
  assert.ok((await groupsOn(page, "kaas-0")).includes("billing"));
});

test("a kill has a short conclusion and its two worst costs, and Undo brings the followed group back", async (t) => {
  const page = await openPage(t);
  await chooseOldRelease(page);
  await pressOn(page, "Kill kaas-0", "Enter");
  assert.deepEqual(await mainCosts(page), [
    "18 s in which a group cannot commit",
    "3 s with no consumer, on 18 partitions",
  ]);
  await pressOn(page, "Undo", "Enter");
  assert.equal(await page.locator(".route-group").textContent(), "billing");
  await pressOn(page, "Kill kaas-1", "Enter");
  assert.deepEqual(await page.locator(".story-action, h1, .story-risk").allTextContents(), [
    "kaas-1 crashed",
    "4 of 10 groups moved to kaas-2",
    "4 groups can have offsets erased on real kaas 0.3.7. An early commit would overwrite offsets that the new coordinator has not read. They lost none in this run. Show how",
  ]);
  assert.equal((await mainCosts(page))[1], "984 records processed twice");
  assert.equal((await costs(page))["Records skipped"], undefined);
  await showSystem(page, "Both");
  await assertInViewport(page.locator(".story-risk"));
  await assertInViewport(button(page, "All costs"));
});

test("the cards and the table mark the groups that can lose offsets, only in kaas", async (t) => {
  const page = await openPage(t);
  await chooseOldRelease(page);
  await button(page, "Kill kaas-1").click();
  await settled(page);
  const mark = { has: page.getByRole("img", { name: /can lose offsets/ }) };
  const atRisk = ["billing", "checkout", "fraud-check", "search"];
  const chips = page.locator("[data-group]", mark);
  assert.deepEqual(await chips.evaluateAll((all) => all.map((chip) => chip.dataset.group)), atRisk);
  await choose(page, "View", "Table");
  assert.deepEqual(await page.locator("td", mark).allTextContents(), atRisk);
  const legend = page.locator(".cluster-table-legend");
  assert.equal(await legend.textContent(), "can lose offsets");
  await assertInViewport(legend);
  await showSystem(page, "Apache Kafka");
  assert.equal(await page.locator("td", mark).count(), 0);
  assert.equal(await legend.count(), 0);
});

test("typing a group's name in the menu of pins selects that group", async (t) => {
  const page = await openPage(t);
  await button(page, "New").click();
  await page.getByRole("textbox", { name: "Group ids" }).fill("billing\nbilling-eu\ninventory");
  await button(page, "Add 3 groups").click();
  await settled(page);
  for (const name of ["billing", "billing-eu"]) {
    await button(page, "+ Pin").press("Enter");
    await page.locator("[role=menuitem]:focus").waitFor();
    await page.keyboard.type(name);
    assert.equal(await page.locator(":focus").textContent(), name);
    await page.keyboard.press("Escape");
  }
});

test("a key that opens a menu's item starts the typed name again", async (t) => {
  const page = await openPage(t);
  await button(page, "Kill kaas-1").click();
  await settled(page);
  for (const key of ["Enter", "Space"]) {
    await button(page, "Edit pins").press("Enter");
    await page.locator("[role=menuitem]:focus").waitFor();
    for (const next of ["e", key, "r"]) await page.keyboard.press(next);
    assert.match(await page.locator(":focus").textContent(), /^Remove/);
    await page.keyboard.press("Escape");
  }
});

test("the inspector leaves the reason and the main costs in view, with those of its group", async (t) => {
  const page = await openPage(t);
  await chooseOldRelease(page);
  await button(page, "Kill kaas-1").click();
  await settled(page);
  await page.locator('[data-group="checkout"]').click();
  await assertInViewport(page.locator(".story-costs").getByText("(246 in checkout)"));
  await assertInViewport(page.locator(".story .answer-reason"));
  await assertInViewport(page.locator(".story-risk"));
});

test("a phone shows the main costs and the warning about offsets with the cards that they are about", async (t) => {
  const page = await openPage(t, { context: PHONE });
  await chooseOldRelease(page);
  await button(page, "Kill kaas-1").click();
  await settled(page);
  await assertInViewport(page.locator(".story-costs"));
  await assertInViewport(page.locator(".story-risk"));
  await assertInViewport(page.locator('[data-group="billing"]'));
});

test("the comparison of protocols opens on a difference", async (t) => {
  const page = await openPage(t);
  await choose(page, "Compare", "Rebalance protocols");
  await page.getByRole("heading", { level: 1, name: /^\S+: Eager is worse than Cooperative/ }).waitFor();
});
