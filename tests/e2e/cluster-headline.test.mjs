import assert from "node:assert/strict";
import { test } from "node:test";

import {
  assertHeadline,
  chooseOldRelease,
  costs,
  notes,
  showFigure,
  showSystem,
  withDetails,
} from "./support/cluster.mjs";
import {
  assertAccessible,
  assertInViewport,
  button,
  choose,
  openFile,
  openPage,
  openScenario,
  showView,
  snapshot,
} from "./support/page.mjs";
import { beginPin, brokerCard, groupChip, inspect, openAssignment, region } from "./support/panels.mjs";

const start = (group) => ({
  client: "start",
  id: group.replace("/", "-"),
  group,
  autoCommitIntervalMs: 5000,
  recordsPerSecond: 1,
});
const kill = (broker, at) => ({ at, cluster: "kill", broker });
const scenario = (steps, head) => ({
  scenario: 1,
  name: "test",
  title: "Test",
  flavor: "kaas",
  clock: "auto",
  elections: "auto",
  topics: { events: 2 },
  ...head,
  steps,
});

test("offsets that kaas cannot store or load are not called safe", async (t) => {
  const page = await openPage(t);
  const path = "__consumer_offsets/search.json";
  for (const unsafe of [
    scenario(["t/a", "t/b", "t/c", "t/d"].map(start)),
    scenario([{ cluster: "addGroups", groups: ["search"] }], { volume: { [path]: "{" } }),
    scenario([{ cluster: "writeFails", path }, start("search"), { at: 20000, client: "commit", id: "search" }]),
  ]) {
    await openScenario(page, unsafe);
    await button(page, "Kill kaas-1").click();
    await assertHeadline(page, /^kaas-1 crashed: (1 group|\d of 4 groups) moved/, /^(?!.*safe).*may be lost/);
  }
});

test("an action during a failover is reported together with the crash", async (t) => {
  const page = await openPage(t);
  const open = (at) =>
    openScenario(page, scenario([start("search"), start("orders"), kill("kaas-1", 20000), kill("kaas-2", at)]));
  for (const at of [20000, 20100]) {
    await open(at);
    await assertHeadline(page, /^kaas-1 crashed; kaas-2 crashed: 2 of 2 groups moved to kaas-0; 4 partitions/);
  }
  // A later crash has a failover of its own, so the headline names one crash, and the costs count both.
  await open(60000);
  await assertHeadline(page, "kaas-2 crashed: partitions of orders had no consumer for 3 s");
  assert.deepEqual((await costs(page))["Coordinator moves"], ["3"]);
});

test("a pin to an unknown broker is named, and its correction is explained", async (t) => {
  const page = await openPage(t);
  const editor = await openAssignment(page);
  await beginPin(editor, "search");
  await page.keyboard.type("kass-2");
  await button(editor, "Apply").click();
  await assertHeadline(page, /1 group of 10 cannot commit$/, /^search is pinned to kass-2, which is not a/);
  await button(editor, "Did you mean kaas-2?").click();
  await button(editor, "Apply").click();
  await button(editor, "Close").click();
  await inspect(page, "search");
  await assertInViewport(page.getByRole("heading", { name: "Why kaas-2?" }));
  assert.doesNotMatch(await groupChip(page, "search").innerText(), /kass-2/);
  await openAssignment(page);
  await (await inspect(page, "search")).waitFor();
  await button(page, "Kill kaas-2").click();
  await assertHeadline(page, /^kaas-2 crashed/);
  await button(page, "Close").click();
  assert.match(await notes(page), /1 group lost its pin .* also pinned 6 active groups/);
});

test("the headline names the timeout or election that took the time", async (t) => {
  const page = await openPage(t);
  const inspector = await inspect(page, "search");
  await choose(inspector, "Actions for search-1", "Crash");
  await assertHeadline(
    page,
    /^search-1 crashed: 3 partitions had no consumer for 4\d s$/,
    /waited for session\.timeout\.ms/,
  );
  await button(page, "Undo").click();
  await choose(inspector, "Actions for search-1", "Stall");
  await assertHeadline(
    page,
    /^search-1 stopped polling: \d partitions went unread for/,
    /^search-1 stopped polling, so the group waited for max\.poll\.interval\.ms \(300 s\)/,
  );
  await button(page, "Undo").click();
  await button(page, "Kill kaas-0").click();
  await showSystem(page, "Both");
  await assertInViewport(region(page, "kaas").getByText(/until a new one was elected after 1\d s/));
});

test("a volume opens with its groups that have no coordinator in view", async (t) => {
  const page = await openPage(t);
  await openFile(page, snapshot("messy"));
  await showView(page, "Cluster");
  await assertInViewport(
    page.getByRole("heading", { level: 1, name: 'No coordinator for "roaster-ctl" and "till-audit"' }),
  );
  await assertInViewport(page.locator(".story-answer .answer-reason", { hasText: "pinned to kaas-3" }));
  // Its 16 kinds of harm are longer than the window, so the answer scrolls.
  const lastHarm = page.locator(".story-answer .answer-harms > li").nth(15);
  await lastHarm.scrollIntoViewIfNeeded();
  await assertInViewport(lastHarm);
  await button(page, "Show till-audit").click();
  await assertInViewport(groupChip(page, "till-audit"));
  await brokerCard(page, "kaas-2").getByText("slot 3 (ids are sorted as text)").waitFor();
});

test("a kill says what it repeated, how offsets can be lost, and why the moved groups have no pin", async (t) => {
  const page = await openPage(t);
  await chooseOldRelease(page);
  await button(page, "Kill kaas-1").click();
  await withDetails(page, () =>
    page.getByRole("table", { name: "All groups since the action, at 10 records/s per partition" }).waitFor(),
  );
  assert.match(await notes(page), /loses offsets if a commit reaches the new coordinator before the first JoinGroup/);
  assert.deepEqual(await costs(page), { "Records processed twice": ["984"] });
  assert.match(await notes(page), /The 4 moved groups have no pin: the controller pins only groups that a running/);
});

test("a rolling restart in both systems names the worse one, and counts the moved groups of each", async (t) => {
  const page = await openPage(t);
  await button(page, "New").click();
  await page.getByRole("textbox", { name: "Group ids" }).fill(Array.from({ length: 31 }, (_, n) => `g${n}`).join("\n"));
  await button(page, "Add 31 groups").click();
  await showSystem(page, "Both");
  await button(page, "Rolling restart").click();
  await assertHeadline(
    page,
    /^Rolling restart of 3 brokers: kaas is worse than Apache Kafka, with 1,116 partition-seconds without a consumer instead of 0$/,
    /^kaas keeps members only in memory, so each move is a rebalance.* Only coordination is counted/,
  );
  await assertInViewport(page.locator(".story-answer .answer-limits").last());
  await showFigure(page, "Brokers");
  const name = /^Moved \d+ in kaas · \d+ in Apache Kafka in the restart's latest step$/;
  await page.getByRole("button", { name }).click();
  await page.getByText(/^\d+ matches in kaas$/).waitFor();
  const controls = page.getByRole("search").getByRole("button");
  assert.equal(await controls.count(), 3, "a criterion without matches is not offered");
  for (const width of [1280, 1000]) {
    await page.setViewportSize({ width, height: 720 });
    for (const control of await controls.all()) {
      assert.ok(await control.evaluate((node) => node.scrollWidth <= node.clientWidth), `cut at ${width} px`);
      await assertInViewport(control);
    }
    await page.waitForFunction(() => {
      const stage = document.querySelector(".cluster-figures");
      return stage.scrollHeight <= stage.clientHeight;
    });
  }
  await assertAccessible(page);
});

test("the search field keeps the focus while a name is typed", async (t) => {
  const page = await openPage(t);
  await button(page, "New").click();
  await page.getByRole("textbox", { name: "Group ids" }).fill(Array.from({ length: 31 }, (_, n) => `g${n}`).join("\n"));
  await button(page, "Add 31 groups").click();
  await page.getByRole("searchbox").click();
  await page.keyboard.type("g30", { delay: 100 });
  assert.equal(await page.getByRole("searchbox").inputValue(), "g30");
});

test("the filter counts the groups that their new coordinator has not loaded", async (t) => {
  const page = await openPage(t);
  await button(page, "+ Groups").click();
  await page.getByRole("textbox", { name: "Group ids" }).fill("idle");
  await page.getByLabel("Each group starts with").selectOption("editor-inactive");
  await button(page, "Add 1 group").click();
  await button(page, "Close").click();
  await page.keyboard.press("/");
  await button(page, "Not in its coordinator's memory 1").click();
  await page.getByText("1 group matches").waitFor();
});

test("a scenario in which no failover can run says what to set", async (t) => {
  const page = await openPage(t);
  await openScenario(page, scenario([start("search"), kill("kaas-1", 20000)], { clock: "manual" }));
  await assertHeadline(page, /cannot commit$/, /periodic tasks are off.*"failover": "auto"/);
});
