// The sequence diagram, and hand-written requests with their predictions.
import assert from "node:assert/strict";
import { test } from "node:test";

import { assertNoHorizontalScroll, drawer, kill, PHONE, rows, scenario, settled, showTab } from "./support/drawer.mjs";
import {
  assertAccessible,
  assertInViewport,
  button,
  choose,
  clipboard,
  copyLink,
  idle,
  openPage,
  openScenario,
} from "./support/page.mjs";

const messages = (page) => page.locator(".sequence-sentence").allTextContents();
const select = (page, name, value) => drawer(page).getByRole("combobox", { name, exact: true }).selectOption(value);
const prediction = (page) =>
  page.getByRole("status", { name: "Predicted response" }).and(page.locator("[aria-busy=false]"));

/** Opens the form on a cluster whose only group, search, has no members. */
async function openForm(t) {
  const page = await openPage(t);
  await openScenario(page, scenario([{ cluster: "addGroups", groups: ["search"] }]));
  await showTab(page, "Requests");
  await button(page, "Send a request").click();
  return page;
}

async function send(page) {
  await button(page, "Send").click();
  await settled(page);
}

test("the diagram shows the selected group's rejoin and folds its heartbeats", async (t) => {
  const page = await openPage(t, { path: "/#group=search" });
  await kill(page, "kaas-1");
  await showTab(page, "Requests");
  const all = await messages(page);
  assert.ok(all.every((message) => message.includes("search-")));
  assert.deepEqual(all.filter((message) => message.includes("search-1")).slice(-8), [
    "search-1 to kaas-1: Heartbeat: connection closed",
    "search-1 to kaas-0: FindCoordinator: kaas-2",
    "search-1 to kaas-2: Heartbeat: UNKNOWN_MEMBER_ID",
    "search-1 to kaas-2: JoinGroup",
    "kaas-2 to search-1: JoinGroup: generation 1, leader",
    "search-1 to kaas-2: SyncGroup",
    "kaas-2 to search-1: SyncGroup: 3 partitions",
    "search-1 to kaas-2: OffsetFetch: OK",
  ]);
  await assertInViewport(drawer(page).getByText("kaas-2 CompletingRebalance → Stable"));
  await drawer(page)
    .getByText(/^\d+ heartbeats\b/)
    .last()
    .waitFor();
  await button(page, "Send a request").click();
  await prediction(page).waitFor();
  await assertAccessible(page);
  await page.setViewportSize(PHONE.viewport);
  await assertNoHorizontalScroll(page);
});

test("a JoinGroup is predicted, sent and awaited, and its member syncs", async (t) => {
  const page = await openForm(t);
  await assertInViewport(prediction(page).getByText("generation 1, leader"));
  await assertInViewport(prediction(page).getByText("After 3 s"));
  await send(page);
  assert.equal((await messages(page)).at(-1), "consumer-1 to kaas-1: JoinGroup r1: waiting for the response");
  await button(page, "Wait for the response").click();
  await settled(page);
  await select(page, "Request", "SyncGroup");
  await prediction(page).getByText("4 partitions").waitFor();
  await send(page);
  const joined = ["consumer-1 to kaas-1: JoinGroup r1", "kaas-1 to consumer-1: JoinGroup r1: generation 1, leader"];
  assert.deepEqual(await messages(page), [
    ...joined,
    "consumer-1 to kaas-1: SyncGroup r2",
    "kaas-1 to consumer-1: SyncGroup r2: 4 partitions",
  ]);
  await button(page, "Undo").click();
  await settled(page);
  assert.deepEqual(await messages(page), joined);
});

test("a response shows the rule and the assignment that decided it", async (t) => {
  const page = await openForm(t);
  await select(page, "Broker", "kaas-2");
  await send(page);
  await page.getByRole("button", { name: "JoinGroup r1: NOT_COORDINATOR" }).click();
  const details = page.getByRole("region", { name: "JoinGroup r1" });
  await assertInViewport(details.getByText("Rule coordinates, from coordinator.rs"));
  await assertInViewport(details.getByText("kaas-2 has assignment v1, which places the group on kaas-1 by hash."));
  await button(details, "Response").click();
  await details.getByText('"errorCode": "NOT_COORDINATOR"').waitFor();
  await assertAccessible(page);
  await button(details, "Close").click();
  await details.waitFor({ state: "detached" });
});

test("Quick send joins, commits and leaves, and a link replays the requests", async (t) => {
  const page = await openForm(t);
  for (const item of [
    "Join and sync a new member",
    "Join and sync a new member",
    "Commit an offset",
    "Leave the group",
  ]) {
    await choose(page, "Quick send", item);
    await settled(page);
  }
  const sent = await messages(page);
  assert.deepEqual(
    sent.flatMap((message) => message.split(": ").slice(2)),
    [
      "generation 1, leader",
      "4 partitions",
      "generation 2, leader",
      "generation 2",
      "2 partitions",
      "2 partitions",
      "OK",
      "OK",
    ],
  );
  const shared = await openPage(t, { url: await copyLink(page) });
  await idle(shared);
  assert.deepEqual(await messages(shared), sent);
});

for (const [system, count] of [
  ["kaas", 18],
  ["Apache Kafka", 15],
]) {
  test(`every request of ${system} gets the predicted response`, async (t) => {
    const page = await openForm(t);
    await page.getByRole("radio", { name: new RegExp(`^${system}`) }).click();
    await idle(page);
    await choose(page, "Quick send", "Join and sync a new member");
    await settled(page);
    const apis = await page.getByRole("combobox", { name: "Request" }).getByRole("option").allTextContents();
    assert.equal(apis.length, count);
    for (const api of apis) {
      await select(page, "Request", api);
      const predicted = await prediction(page).getByRole("strong").innerText();
      const isDelayed = (await prediction(page).innerText()).includes("unless you intervene");
      await send(page);
      if (isDelayed) await button(page, "Wait for the response").click();
      await settled(page);
      const response = (await messages(page)).findLast((message) => message.includes(` ${api} `));
      assert.equal(response?.split(": ").at(-1), predicted, api);
    }
  });
}

test("invalid input is reported with its path, and nothing typed is lost", async (t) => {
  const page = await openForm(t);
  await select(page, "Request", "OffsetCommit");
  const topics = page.getByRole("textbox", { name: "topics" });
  const invalid = '[{"name": "t", "partitions": [{"partitionIndex": "x"}]}]';
  await topics.fill(invalid);
  await prediction(page).getByText("$.body.topics[0].partitions[0].partitionIndex").waitFor();
  assert.equal(await topics.getAttribute("aria-invalid"), "true");
  assert.ok(await button(page, "Send").isDisabled());
  await select(page, "Request", "Heartbeat");
  await button(page, "Steps and events").click();
  await showTab(page, "Requests");
  await select(page, "Request", "OffsetCommit");
  assert.equal(await topics.inputValue(), invalid);

  await button(page, "JSON").click();
  const step = page.getByRole("textbox", { name: "Request step as JSON" });
  await step.fill('{"as":"r1","request":"OffsetFetch",\n"body":{"groups":[{"groupId":7}]}}');
  await prediction(page).getByText("line 2, column 30").waitFor();
  await step.fill('{"as":"r1","request":"ListGroups","broker":"kaas-1"}');
  await send(page);
  assert.deepEqual(await messages(page), ["client to kaas-1: ListGroups r1: 1 group"]);
  assert.match(await step.inputValue(), /^\{"as":"r2"/);
});

test("ids stay text in the page and in the Mermaid copy", async (t) => {
  const page = await openForm(t);
  for (const id of ["$r1.memberId", "<img src=x>;", "a".repeat(10_240)]) {
    await page.getByRole("textbox", { name: "groupId" }).fill(id);
    await send(page);
    await page.locator(`[data-group="${id}"]`).waitFor();
  }
  assert.equal(await page.locator("img").count(), 0);
  await button(page, "Copy as Mermaid").click();
  const copied = await clipboard(page);
  assert.match(copied, /^sequenceDiagram\n {2}participant c0 as consumer-1\n/);
  assert.match(copied, /\n {2}c1->>b\d: 00#58;\d\d\.000 JoinGroup r2\n.* #60;img src#61;x#62;#59; /);
});

test("of a thousand requests only those near the visible ones are mounted", async (t) => {
  const page = await openPage(t);
  const heartbeat = (_, at) => ({
    at,
    request: "Heartbeat",
    as: `h${at}`,
    broker: "kaas-1",
    body: { groupId: "search" },
  });
  await openScenario(page, scenario(Array.from({ length: 1000 }, heartbeat)));
  await showTab(page, "Requests");
  const diagram = rows(page, "Sequence diagram");
  await assertInViewport(diagram.filter({ hasText: "Heartbeat h999: UNKNOWN_MEMBER_ID" }));
  assert.ok((await diagram.count()) < 100);
  assert.equal(await diagram.first().getAttribute("aria-setsize"), "1000");
  await page.getByRole("group", { name: "Sequence diagram" }).evaluate((list) => list.scrollTo(0, 0));
  await assertInViewport(diagram.filter({ hasText: "Heartbeat h0:" }));
});
