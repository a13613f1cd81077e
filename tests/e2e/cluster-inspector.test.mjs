import assert from "node:assert/strict";
import { test } from "node:test";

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
import { assertReading, assertTexts, groupChip, inspect, region, settled } from "./support/panels.mjs";

const items = (scope, name) => scope.getByRole("list", { name }).getByRole("listitem");
const rows = (scope, name) => scope.getByRole("table", { name }).locator("tbody tr");
const isFocused = (locator) => locator.evaluate((element) => element === document.activeElement);

async function openSteps(t, steps) {
  const page = await openPage(t);
  await openScenario(page, {
    scenario: 1,
    name: "test",
    title: "Test",
    flavor: "kaas",
    topics: { orders: 3, payments: 1 },
    steps,
  });
  return page;
}

/** kaas-1 has not loaded the version that moves `search` away from it. */
const LATE_BROKER = [
  { cluster: "addGroups", groups: ["search"] },
  { at: 1000, cluster: "drain", broker: "kaas-1" },
  { cluster: "recompute", apply: ["kaas-0", "kaas-2"] },
];

test("the inspector shows a broker that is behind, its stale group, and the group's history", async (t) => {
  const page = await openSteps(t, LATE_BROKER);
  const inspector = await inspect(page, "search");
  await assertTexts(region(inspector, "Why kaas-2?").getByRole("listitem"), [
    "FNV-1a 2150836393 mod 3 brokers = slot 1, kaas-1.",
    "kaas-1 is draining. 2 brokers are alive; slot 1 mod 2 picks the second of [kaas-0, kaas-2], so the fallback is kaas-2.",
    "Pinned to kaas-2 in assignment.json.",
  ]);
  await assertTexts(inspector.locator(".callout"), [
    "FindCoordinator on kaas-1 returns kaas-1 (version 1).",
    "kaas-1 holds it as a stale group (Empty, generation 0, 0 members). It drops the group when it loads version 2.",
  ]);
  for (const fold of ["Timers", "History", "Lookup details"]) await button(inspector, fold).click();
  await assertTexts(inspector.locator(".pill.accent"), ["1: kaas-1", "1: kaas-2"]);
  await assertTexts(items(inspector, "Timers"), ["manual kaas-1 loads version 2 and drops 1 stale group"]);
  await button(inspector, "Load the file now").click();
  await inspector.getByText("FindCoordinator on kaas-0, kaas-1, kaas-2 returns kaas-2 (version 2).").waitFor();
  await inspector.getByText("No timers pending.").waitFor();
  await assertTexts(inspector.locator(".callout"), []);

  const terms = items(inspector, "Coordinators");
  await assertTexts(terms.locator("b"), ["kaas-2", "kaas-1"]);
  assert.match(await terms.first().innerText(), /version 2.*draining/s);
  await terms.last().getByRole("button").click();
  await button(inspector, "Go to a time when it exists").click();
  await region(inspector, "Why kaas-1?").waitFor();
});

for (const system of ["kaas", "Apache Kafka"]) {
  test(`every listed change has the predicted result in ${system}`, async (t) => {
    const page = await openPage(t);
    await page.getByRole("radio", { name: new RegExp(`^${system}`) }).click();
    const inspector = await inspect(page, "search");
    const why = inspector.getByRole("heading", { name: /^Why/ });
    const unchanged = await why.innerText();
    await button(inspector, "What would move it").click();
    const changes = inspector.locator(".inspector-changes button");
    await inspector.getByRole("button", { name: "Changes that do not move it" }).click();
    const predictions = await changes.allTextContents();
    assert.equal(predictions.length, system === "kaas" ? 7 : 4);
    for (const [index, prediction] of predictions.entries()) {
      const [, broker] = prediction.split(" → ");
      await changes.nth(index).click();
      await settled(page);
      assert.equal(await why.innerText(), broker ? `Why ${broker}?` : unchanged, prediction);
      await button(page, "Undo").click();
      await settled(page);
    }
  });
}

test("members show their sessions, protocols, partitions and offsets", async (t) => {
  const request = (name, fields) => ({ broker: "kaas-1", request: name, ...fields });
  const join = (as, topics, assignors) => {
    const protocols = assignors.map((name) => ({ name, subscription: { topics } }));
    return request("JoinGroup", {
      as,
      clientId: as,
      body: { groupId: "search", memberId: as, sessionTimeoutMs: 45000, protocols },
    });
  };
  const offset = (committedOffset) => [{ name: "orders", partitions: [{ partitionIndex: 1, committedOffset }] }];
  const page = await openSteps(t, [
    join("c-1", ["orders", "payments"], ["range", "sticky"]),
    join("c-2", ["orders"], ["range"]),
    request("SyncGroup", { at: 3000, assignor: "range", member: "c-1" }),
    request("Heartbeat", { member: "c-1" }),
    request("OffsetCommit", { at: 4000, member: "c-1", body: { topics: offset(17911) } }),
    request("TxnOffsetCommit", {
      body: { transactionalId: "tx", groupId: "search", producerId: 7001, topics: offset(18391) },
    }),
  ]);
  const inspector = await inspect(page, "search");
  for (const fold of ["Offsets", "History", "Members", "Timers"]) await button(inspector, fold).click();
  await assertTexts(rows(inspector, "Members"), [
    "c-1 leader orders/0–1; payments/0 Subscribed to orders, payments 44.0 s",
    "c-2 orders/2 Subscribed to orders 41.0 s",
  ]);
  await assertTexts(items(inspector, "Supported protocols"), ["range: 2 of 2 selected", "sticky: 1 of 2"]);
  await assertTexts(rows(inspector, "Assignment"), [
    "orders/0 c-1 Equal share",
    "orders/1 c-1 Remainder, which goes to the first members",
    "orders/2 c-2 Equal share",
    "payments/0 c-1 Equal share",
  ]);
  await assertTexts(items(inspector, "Latest states").locator("b"), [
    "Stable",
    "CompletingRebalance",
    "PreparingRebalance",
    "Empty",
  ]);
  await assertTexts(rows(inspector, "Offsets"), ["orders/1 17,911 18,391 pending, producer 7001"]);
  await inspector.getByText("fenced at version 1, epoch 1.").waitFor();
  await assertAccessible(page);

  await button(inspector, "Wait 41.0 s").click();
  await assertTexts(items(inspector, "Latest states").locator("b").first(), ["PreparingRebalance"]);
  assert.equal(await rows(inspector, "Members").count(), 1);
});

test("a consumer can be ended, frozen, cut off and reconfigured", async (t) => {
  const page = await openSteps(
    t,
    ["a", "b"].map((id) => ({ client: "start", id, group: "search", topics: ["orders"] })),
  );
  const inspector = await inspect(page, "search");
  const consumers = region(inspector, "Consumers").getByRole("listitem");
  for (const [fault, shown, remedy] of [
    ["Crash", /not running/, "Restart"],
    ["Close", /not running/, "Restart"],
    ["Freeze", /frozen/, "Resume"],
    ["Cut off from all brokers", /network fault/, "End its network faults"],
  ]) {
    await choose(inspector, "Actions for b", fault);
    await assertTexts(consumers.first(), ["a · reading orders/0–2"]);
    assert.match(await consumers.last().innerText(), shown);
    await choose(inspector, "Actions for b", remedy);
    await assertReading(consumers, ["orders/0–1", "orders/2"]);
  }
  await choose(inspector, "Actions for b", "Settings…");
  await inspector.getByLabel("session.timeout.ms").fill("10000");
  await inspector.getByLabel("Topics (empty: all)").fill("payments");
  await assertAccessible(page);
  await button(inspector, "Apply and restart").click();
  await assertTexts(consumers, ["a · reading orders/0–2", "b · reading payments/0"]);
  assert.ok(await isFocused(button(inspector, "Actions for b")));
  await choose(inspector, "Actions for b", "Settings…");
  assert.equal(await inspector.getByLabel("session.timeout.ms").inputValue(), "10000");

  await button(inspector, "Offsets").click();
  await inspector.getByText("To commit, select Commit offsets").waitFor();
  await choose(inspector, "Actions for b", "Commit offsets");
  await assertTexts(rows(inspector, "Offsets"), ["payments/0 0"]);
});

test("a broker's inspector shows its status, injects faults, leads to its groups and returns the focus", async (t) => {
  const page = await openSteps(t, LATE_BROKER);
  await button(page, "kaas-1").click();
  const inspector = region(page, "kaas-1");
  await assertTexts(rows(inspector, "Broker status"), [
    "Process draining",
    "Health in the assignment draining",
    "Hash slot 1",
    "Loaded version 1",
    "Version on the volume 2",
    "Controller kaas-0, epoch 1",
    "Groups in memory 1",
  ]);
  await inspector.getByText("Groups that hash to its slot fall back to kaas-2.").waitFor();
  await assertAccessible(page);
  await page.keyboard.press("Escape");
  assert.ok(await isFocused(button(page, "kaas-1")));

  await page.keyboard.press("Enter");
  for (const name of [
    "Network faults",
    "Cut off from consumers",
    "Reconnect to consumers",
    "Isolate from the controller",
  ]) {
    await button(inspector, name).click();
  }
  await button(inspector, "Reconnect to the controller").waitFor();
  await button(items(inspector, "Stale groups"), "search").click();
  await region(page, "Why kaas-2?").waitFor();
  assert.ok(await isFocused(region(page, "search")));
});

test("with both systems shown, the inspector explains each", async (t) => {
  const page = await openPage(t);
  await page.getByRole("radio", { name: "Both", exact: true }).click();
  const inspector = await inspect(page, "search");
  await assertInViewport(region(inspector, "Why kaas-1?"));
  await inspector.getByRole("tab", { name: "Apache Kafka" }).click();
  await assertInViewport(region(inspector, "Why broker-0?").getByText("hashCode is -906336856"));
  assert.equal(await button(inspector, "Pin to broker").count(), 0);
  await assertAccessible(page);
});

test("a group of a volume shows its findings", async (t) => {
  const page = await openPage(t);
  await openFile(page, snapshot("messy"));
  await showView(page, "Cluster");
  const findings = region(await inspect(page, "roaster-ctl"), "Findings in the opened files");
  await assertInViewport(findings.getByText(/roaster-ctl/).first());
  await button(findings, "What to do").first().click();
  await assertAccessible(page);
});

test("on a phone the inspector comes into view and returns to its group", async (t) => {
  const page = await openPage(t, { context: { viewport: { width: 390, height: 844 }, hasTouch: true } });
  const inspector = await inspect(page, "search");
  await assertInViewport(region(inspector, "Why kaas-1?"));
  await button(inspector, "Close").click();
  assert.ok(await isFocused(groupChip(page, "search")));
});
