import assert from "node:assert/strict";
import { test } from "node:test";
import { assertHeadline, staleCopies } from "./support/cluster.mjs";
import { chooseBadRule, openDesign } from "./support/design.mjs";
import { assertAccessible, assertInViewport, button, choose, openPage } from "./support/page.mjs";
import { brokerCard } from "./support/panels.mjs";

const FAULTY = "under the faulty rule “No sweep”";

test("journey 7: after a manual recompute, read and sweep, a faulty variant leaves the stale groups", async (t) => {
  const page = await openPage(t);
  const drained = brokerCard(page, "kaas-1");
  await choose(page, "View", "Manual recompute, read and sweep");
  await openDesign(page);
  await chooseBadRule(page, /^No sweep/);
  await assertInViewport(button(page, "Faulty rule · No sweep"));
  await button(page, "Show a case where they differ").waitFor();
  await choose(page, "Compare", "No other run");

  await choose(page, "Actions for kaas-1", "Drain");
  await assertHeadline(page, `kaas-1 is draining ${FAULTY}: no group has moved yet`, /has not recomputed/);
  await button(page, "Recompute").click();
  await assertHeadline(
    page,
    /^Recomputed assignment\.json v\d+ under .*: no group has moved yet$/,
    /^4 groups will move/,
  );
  await assertInViewport(drained.getByText(/^still on assignment v\d+$/));
  await button(page, "Read").click();
  await assertHeadline(page, /^Brokers read assignment\.json under .*: 4 of 10 groups moved to kaas-2/);
  await button(page, "Sweep").click();
  await assertHeadline(page, `Brokers swept their memory ${FAULTY}: 4 stale groups remain`, /memory of kaas-1\./);
  assert.equal(await staleCopies(drained).count(), 4);
  await assertInViewport(staleCopies(drained).last());
  await assertAccessible(page);

  await button(page, "Faulty rule · No sweep").click();
  await page.getByRole("radio", { name: /^Sweep of all groups in memory/ }).click();
  await button(page, "Back to the cluster").click();
  await assertHeadline(page, "Brokers swept their memory: no stale group remains");
  assert.equal(await staleCopies(page).count(), 0);
});
