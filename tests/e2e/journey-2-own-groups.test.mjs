import assert from "node:assert/strict";
import { test } from "node:test";

import { assertHeadline, groupsOn, notes, showSystem } from "./support/cluster.mjs";
import { assertAccessible, assertInViewport, button, openPage } from "./support/page.mjs";
import { brokerCard, paste, region } from "./support/panels.mjs";

test("journey 2: three clicks fail over pasted groups, one shows Apache Kafka and one shows both", async (t) => {
  const page = await openPage(t);
  await button(page, "New").click();
  await page.getByRole("textbox", { name: "Group ids" }).and(page.locator(":focus")).waitFor();
  await paste(page, "orders\npayments\nbilling\nsearch\nemail\n");
  await button(page, "Add 5 groups").click();
  await button(page, "Kill kaas-1").click();
  await assertHeadline(
    page,
    /^kaas-1 crashed: 2 of 5 groups moved to kaas-2; 12 partitions/,
    /^The hash still selects kaas-1/,
  );
  assert.match(await notes(page), /each moved group rebalances/);
  assert.deepEqual(await groupsOn(page, "kaas-2"), ["billing", "search", "orders"]);

  await showSystem(page, "Apache Kafka");
  await assertHeadline(page, /^broker-1 crashed: \d of 5 groups moved/, /^Kafka replaces a crashed leader only after/);
  assert.match(await notes(page), /\d consumers carried on without a rebalance/);
  await assertInViewport(page.getByText("none", { exact: true }));
  await assertInViewport(page.getByText(/^\|hash\| mod 50 = /));
  await assertAccessible(page);

  await showSystem(page, "Both");
  await assertHeadline(
    page,
    "kaas-1 crashed: kaas is worse than Apache Kafka, with 36 partition-seconds without a consumer instead of 0",
    /^kaas keeps members only in memory/,
  );
  for (const [system, broker] of [
    ["kaas", "kaas-2"],
    ["Apache Kafka", "broker-2"],
  ]) {
    await assertInViewport(brokerCard(region(page, system), broker).locator("[data-group]").last());
  }
  await assertAccessible(page);
  await button(page, "Go to the first difference").click();
  await assertInViewport(
    region(page, "kaas")
      .getByRole("button", { name: /from kaas-1/ })
      .first(),
  );
});

test("groups fail over in both systems when the controller is killed, and have no coordinator without brokers", async (t) => {
  const page = await openPage(t);
  await button(page, "Kill kaas-0").click();
  for (const [system, broker] of [
    ["Apache Kafka", "broker-0"],
    ["kaas", "kaas-0"],
  ]) {
    await showSystem(page, system);
    await assertHeadline(page, new RegExp(`^${broker} crashed: \\d of 10 groups moved`));
    assert.deepEqual(await groupsOn(page, broker), []);
  }
  await button(page, "Kill kaas-1").click();
  await button(page, "Kill kaas-2").click();
  await assertHeadline(page, "kaas-2 crashed: 10 of 10 groups cannot commit", /^No broker is available/);
});
