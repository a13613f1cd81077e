// The drawer: steps, events and the group list.
import assert from "node:assert/strict";
import { test } from "node:test";

import {
  assertNoHorizontalScroll,
  drawer,
  kill,
  PHONE,
  position,
  rows,
  scenario,
  settled,
  showTab,
  texts,
} from "./support/drawer.mjs";
import {
  assertAccessible,
  assertInViewport,
  button,
  clipboard,
  idle,
  openPage,
  openScenario,
} from "./support/page.mjs";

test("the drawer takes its space from the cluster, and the focus moves in and out", async (t) => {
  const page = await openPage(t);
  await kill(page, "kaas-1");
  assert.equal(await page.getByRole("tabpanel").count(), 0);
  await button(page, "Steps and events").press("Enter");
  assert.equal(await page.locator("[role=tab]:focus").innerText(), "Events");
  await assertInViewport(page.getByRole("tabpanel"));
  await assertInViewport(page.locator("[data-group=search]"));
  await page.keyboard.press("Escape");
  assert.equal(await page.getByRole("tabpanel").count(), 0);
  assert.equal(await page.locator(":focus").innerText(), "Events");
});

test("a past step is moved, replaced and removed, and a branch keeps the original", async (t) => {
  const page = await openPage(t);
  await kill(page, "kaas-1");
  await showTab(page, "Steps");
  await button(page, "Keep as a branch").click();
  await button(page, "Change: Kill kaas-1").click();
  const submit = async (field, text, action) => {
    await drawer(page).getByRole("textbox", { name: field }).fill(text);
    await button(page, action).click();
    await settled(page);
  };
  await submit("Time in seconds", "soon", "Move");
  assert.match(await drawer(page).getByRole("alert").innerText(), /^Enter the seconds/);
  await submit("Time in seconds", "7.5", "Move");
  await button(page, "Change: Kill kaas-1").click();
  await submit("Scenario steps", '[{"cluster":"kill","broker":"kaas-9"}]', "Replace");
  assert.match(await drawer(page).getByRole("alert").innerText(), /kaas-9/);
  await submit("Scenario steps", '[{"cluster":"kill","broker":"kaas-2"}]', "Replace");
  await button(page, "00:07.500 Kill kaas-2 3 moves").waitFor();
  await button(page, "Remove: Kill kaas-2").click();
  await settled(page);

  await button(page, "Switch: Branch 1").click();
  await button(page, "Start kaas-1").waitFor();
  await button(page, "Discard: Branch 1").click();
  assert.equal(await page.getByText("Branch 1").count(), 0);
});

test("events are filtered and searched, and lead to their time and group", async (t) => {
  const page = await openPage(t);
  await kill(page, "kaas-1");
  await showTab(page, "Events");
  const search = page.getByRole("searchbox", { name: "Search events" });
  await page.getByRole("radio", { name: "Errors" }).click();
  await search.fill("billing-1 returned");
  assert.match(
    (await texts(rows(page, "Event log"))).join(),
    /^00:42.100 billing kaas-2 returned UNKNOWN_MEMBER_ID for Heartbeat Request billing-1\/\d+$/,
  );
  await page.getByRole("radio", { name: "All", exact: true }).click();
  await search.fill("BILLING StateChanged join phase");
  assert.deepEqual(await texts(rows(page, "Event log")), [
    "00:03.000 billing kaas-1 PreparingRebalance → CompletingRebalance, generation 1 End of the join phase",
    "00:45.100 billing kaas-2 PreparingRebalance → CompletingRebalance, generation 1 End of the join phase",
  ]);
  await page.getByRole("group", { name: "Event log" }).press("ArrowDown");
  await page.keyboard.press("Enter");
  assert.match(await position(page), /^00:03.000/);
  await button(page, "Only billing").waitFor();
  assert.equal(await rows(page, "Event log").first().getByRole("button").getAttribute("aria-current"), "time");
  await rows(page, "Event log").last().click();
  assert.match(await position(page), /^00:45.100/);
});

test("of 20,000 events only those near the visible ones are mounted, and long names leave room", async (t) => {
  const page = await openPage(t);
  const groups = Array.from({ length: 20_000 }, (_, index) => `payments.reconciliation.eu-west-${index}`);
  await openScenario(page, scenario([{ cluster: "addGroups", groups }]));
  await showTab(page, "Events");
  const events = rows(page, "Event log");
  await assertInViewport(events.filter({ hasText: groups.at(-1) }).getByText("created the group"));
  await page.getByRole("group", { name: "Event log" }).evaluate((list) => list.scrollTo(0, 0));
  await assertInViewport(events.filter({ hasText: groups[0] }));
  assert.ok((await events.count()) < 100);
});

test("the member id handshake is no error", async (t) => {
  const page = await openPage(t);
  await page.getByRole("radio", { name: "Both" }).click();
  await idle(page);
  await showTab(page, "Events");
  await drawer(page).getByRole("radio", { name: "Apache Kafka" }).click();
  await page.getByRole("searchbox", { name: "Search events" }).fill("returned MEMBER_ID_REQUIRED");
  assert.equal(await rows(page, "Event log").count(), 20);
  await page.getByRole("radio", { name: "Errors" }).click();
  await page.getByText("No matching events.").waitFor();
});

test("a broker that has not loaded the assignment lists a moved group", async (t) => {
  const page = await openPage(t);
  await openScenario(
    page,
    scenario([
      { cluster: "addGroups", groups: ["email", "search", "billing"] },
      { at: 1000, cluster: "drain", broker: "kaas-1" },
      { cluster: "recompute", apply: ["kaas-0", "kaas-2"] },
      { request: "JoinGroup", broker: "kaas-2", body: { groupId: "search" } },
    ]),
  );
  await showTab(page, "Group list");
  assert.deepEqual(await texts(rows(page, "Listed groups")), [
    "billing kaas-1",
    "email kaas-0",
    "search kaas-1, kaas-2 listed by 2 brokers",
  ]);
  await page.getByRole("combobox", { name: "Broker" }).selectOption("kaas-1");
  await button(page, "Copy 2 lines").click();
  assert.equal(await clipboard(page), "billing\nsearch");
  await page.getByRole("searchbox", { name: "Search the list" }).fill("BILL");
  assert.deepEqual(await texts(rows(page, "Listed groups")), ["billing kaas-1"]);
});

test("the name of a former tab in a URL opens the nearest one", async (t) => {
  const page = await openPage(t);
  for (const [name, tab] of [
    ["lanes", "Events"],
    ["impact", "Steps"],
    ["timers", "Events"],
  ]) {
    await page.evaluate((name) => location.assign(`#cluster.drawer=${name}`), name);
    await drawer(page).getByRole("tab", { name: tab, selected: true }).waitFor();
  }
});

test("every tab is accessible and fits a phone", async (t) => {
  const page = await openPage(t, { context: PHONE });
  await kill(page, "kaas-1");
  for (const name of ["Steps", "Events", "Requests", "Group list"]) {
    await showTab(page, name);
    await assertNoHorizontalScroll(page);
    await assertAccessible(page);
  }
});
