import assert from "node:assert/strict";
import { test } from "node:test";

import { selectLine } from "./support/cluster.mjs";
import { assertAccessible, assertInViewport, button, choose, openPage } from "./support/page.mjs";
import { assertReading, inspect, region, settled } from "./support/panels.mjs";

for (const [system, coordinator, successor] of [
  ["kaas", "kaas-1", "kaas-2"],
  ["Apache Kafka", "broker-0", "broker-1"],
]) {
  test(`journey 5: consumers join, stall and survive their coordinator in ${system}`, async (t) => {
    const page = await openPage(t);
    await page.getByRole("radio", { name: new RegExp(`^${system}`) }).click();
    const inspector = await inspect(page, "search");
    const consumers = region(inspector, "Consumers").getByRole("listitem");
    // The column is lower than the inspector of five consumers.
    const assertReachable = async (locator) => {
      await locator.evaluate((element) => element.scrollIntoView({ block: "center" }));
      await assertInViewport(locator);
    };
    const assertState = async (state, waitingFor) => {
      await assertReachable(region(inspector, "State").getByText(state, { exact: true }));
      await assertReachable(region(inspector, "State").getByText(waitingFor));
    };
    await assertInViewport(region(inspector, `Why ${coordinator}?`));
    for (const members of [3, 4, 5]) {
      await button(inspector, "+ Consumer").click();
      await assertState("Stable", `${members} members`);
    }

    await settled(page);
    await button(inspector, "Previous state").click();
    await button(inspector, "Previous state").click();
    await assertState("PreparingRebalance", "search-1, search-2, search-3, search-4 to rejoin");
    await button(inspector, "Next state").click();
    await assertState("CompletingRebalance", "to send the assignment in SyncGroup");
    await button(inspector, "Next state").click();
    await assertState("Stable", "5 members");
    await button(inspector, "Sequence diagram").click();
    await assertInViewport(
      page.getByRole("group", { name: "Sequence diagram" }).getByRole("button", { name: "SyncGroup" }).last(),
    );
    await assertAccessible(page);
    await button(page, "Steps and events").click();

    await choose(inspector, "Actions for search-5", "Stall");
    await assertState("Stable", "4 members");
    await button(page, `Kill ${coordinator}`).click();
    await assertReachable(region(inspector, `Why ${successor}?`));
    await assertState("Stable", "4 members");
    await assertReachable(consumers.filter({ hasText: "search-5 · stalled" }));

    await choose(inspector, "Actions for search-5", "Resume");
    await assertState("Stable", "5 members");
    await assertReading(consumers, ["partitions 0–1", "partition 2", "partition 3", "partition 4", "partition 5"]);
    await assertReachable(consumers.last());
  });
}

test("the group's figure says which partitions a crash left unconsumed, and compared runs have no switch", async (t) => {
  const page = await openPage(t, { path: "/#view=cluster&group=billing&cluster.figure=group" });
  const partitions = (name) => page.getByRole("img", { name });
  await choose(page, "Actions for billing-2", "Crash");
  await settled(page);
  const [seconds] = /\d+ s/.exec(await page.getByRole("heading", { level: 1 }).innerText());
  assert.equal(await partitions(new RegExp(`^events/\\d: billing-1, assigned after a gap of ${seconds}$`)).count(), 3);
  await selectLine(page, "The session timeout expires");
  await assertInViewport(page.getByText("silent for 45 s"));
  const waiting = partitions(/^events\/\d: no consumer$/);
  assert.equal(await waiting.count(), 3);
  assert.equal(await waiting.filter({ hasText: `for ${seconds}` }).count(), 3);
  await assertAccessible(page);

  await choose(page, "Compare", "Rebalance protocols");
  await assertInViewport(page.getByRole("img", { name: /^Ownership chart. Cooperative/ }));
  assert.equal(await page.getByRole("radiogroup", { name: "Figure", exact: true }).count(), 0);
});
