import assert from "node:assert/strict";
import { test } from "node:test";

import { assertHeadline, groupsOn, notes, showSystem } from "./support/cluster.mjs";
import { assertInViewport, button, openPage } from "./support/page.mjs";
import { brokerCard } from "./support/panels.mjs";

const NONE_MOVED = "Scaled from 3 to 5 brokers: no group moved";

test("journey 3: scaling from 3 to 5 brokers gives the total and why a new broker stays empty", async (t) => {
  const page = await openPage(t);
  await addTwoBrokers(page);
  // The first recompute places the unpinned groups among four brokers and pins them there.
  await assertHeadline(
    page,
    /^Scaled from 3 to 5 brokers: 8 of 10 groups moved; 48 partitions had no consumer/,
    /^kaas-4 stays empty: All 10 groups are now pinned/,
  );
  assert.match(await notes(page), /^At 4 brokers, the controller rehashed/);
  await assertInViewport(brokerCard(page, "kaas-4"));
  assert.deepEqual(await groupsOn(page, "kaas-4"), []);
  await showSystem(page, "Apache Kafka");
  await assertHeadline(page, NONE_MOVED, /^broker-3 and broker-4 stay empty: .*__consumer_offsets/);
});

test("both new brokers stay empty once a restart has pinned the groups", async (t) => {
  const page = await openPage(t);
  await button(page, "Kill kaas-1").click();
  await button(page, "Start kaas-1").click();
  await addTwoBrokers(page);
  await assertHeadline(page, NONE_MOVED, /^kaas-3 and kaas-4 stay empty: All 10 groups are now pinned/);
});

async function addTwoBrokers(page) {
  await button(page, "+ Broker").click();
  await button(page, "+ Broker").click();
}
