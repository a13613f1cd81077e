import assert from "node:assert/strict";
import { test } from "node:test";

import { assertHeadline, staleCopies } from "./support/cluster.mjs";
import { assertAccessible, assertInViewport, button, choose, openPage } from "./support/page.mjs";
import { brokerCard, groupChip, region, settled } from "./support/panels.mjs";

test("the tour shows hash, fallback, pin, sweep and rebalance on the live cluster, by keyboard", async (t) => {
  const page = await openPage(t);
  const tour = region(page, "Tour");
  const expectPage = async (name, coordinator) => {
    await settled(page);
    await assertInViewport(tour.getByRole("heading", { name }));
    await assertInViewport(groupChip(brokerCard(page, coordinator), "search"));
    await assertInViewport(page.getByRole("heading", { name: `Why ${coordinator}?` }));
  };
  const next = async (name, coordinator) => {
    await page.keyboard.press("Enter");
    await expectPage(name, coordinator);
  };
  await button(page, "Take the two-minute tour").click();
  await expectPage("1 of 6: Hash", "kaas-1");
  await assertAccessible(page);
  await next("Fallback", "kaas-2");
  await next("Pin", "kaas-1");
  await assertHeadline(page, "kaas-1 started: 4 of 10 groups moved to kaas-1");
  await next("Sweep", "kaas-0");
  await assertInViewport(staleCopies(brokerCard(page, "kaas-1")));
  await next("Rebalance", "kaas-0");
  assert.equal(await staleCopies(page).count(), 0);
  await assertHeadline(page, /^Brokers swept/, /^kaas-1 dropped 1 stale copy/);
  await button(tour, "Previous").click();
  await button(tour, "Previous").click();
  await expectPage("Pin", "kaas-1");
  await next("Sweep", "kaas-0");
  await next("Rebalance", "kaas-0");
  await next("Your turn", "kaas-0");
  await assertHeadline(page, "Added 1 consumer to search", /^3 consumers completed a rebalance/);
  await page.keyboard.press("Enter");
  await tour.waitFor({ state: "detached" });
});

test("the tour accepts an action made on the cluster, and leaves manual mode when it is ended", async (t) => {
  const page = await openPage(t);
  await button(page, "Take the two-minute tour").click();
  await button(brokerCard(page, "kaas-1"), "Kill kaas-1").click();
  for (const name of ["Next", "Start kaas-1", "Pin search to kaas-0"]) await button(region(page, "Tour"), name).click();
  await button(page, "Recompute").waitFor();
  await button(page, "End tour").click();
  await button(page, "Recompute").waitFor({ state: "detached" });
});

test("the tour starts from the menu, and offers the example when the cluster no longer suits it", async (t) => {
  const page = await openPage(t);
  await choose(page, "More", "Start the tour");
  await region(page, "search").waitFor();
  await page.getByRole("radio", { name: "Apache Kafka" }).click();
  await button(page, "Open the example").click();
  await assertInViewport(button(region(page, "Tour"), "Kill kaas-1"));
});
