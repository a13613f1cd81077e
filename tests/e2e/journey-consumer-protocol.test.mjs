import assert from "node:assert/strict";
import { test } from "node:test";

import { assertAccessible, assertInViewport, button, choose, openPage } from "./support/page.mjs";
import { inspect, region, settled } from "./support/panels.mjs";

test("kaas rejects a KIP-848 consumer, and Apache Kafka migrates its group and reconciles it", async (t) => {
  const page = await openPage(t);
  const inspector = await inspect(page, "search");
  const assertHeadline = (text) => assertInViewport(page.locator(".cluster-headline").getByText(text));
  const assertState = (state) => assertInViewport(region(inspector, "State").getByText(state, { exact: true }));
  const assignment = region(inspector, "Current and target assignment");

  await choose(inspector, "Add with a protocol", /^Consumer protocol/);
  await assertHeadline("kaas does not support group.protocol=consumer");
  await button(inspector, "Close").click();
  await button(page, "Show it in Apache Kafka").click();
  await assertHeadline("search now uses the consumer protocol");
  await inspect(page, "search");
  await assignment.waitFor();
  assert.equal(await assignment.getByText("classic").count(), 2);
  await assertInViewport(assignment);
  await button(inspector, "+ Consumer").click();
  assert.doesNotMatch(await assignment.getByRole("row", { name: "search-4" }).innerText(), /classic/);
  await button(page, "Undo").click();

  for (const id of ["search-1", "search-2"]) {
    await choose(inspector, `Actions for ${id}`, "Settings…");
    await inspector.getByLabel("group.protocol").selectOption("consumer");
    assert.equal(await inspector.getByLabel("session.timeout.ms").isVisible(), false);
    await button(inspector, "Apply and restart").click();
    await settled(page);
  }
  await button(inspector, "+ Consumer").click();
  await assertHeadline("The coordinator revoked 1 partition;");
  await button(inspector, "Previous state").click();
  await assertState("Reconciling");
  await assertInViewport(inspector.getByText("search-4 · joining"));
  await assertInViewport(region(inspector, "State").getByText(/^Waiting for /));
  assert.match(
    await assignment.getByRole("row", { name: "search-4" }).innerText(),
    /awaits partitions\s+\d+\s+none\s+\d$/,
  );
  await assertAccessible(page);

  await button(inspector, "Next state").click();
  await assertState("Stable");
  await button(inspector, "Sequence diagram").click();
  const sequence = page.getByRole("group", { name: "Sequence diagram" });
  await sequence
    .getByRole("button", { name: /ConsumerGroupHeartbeat: epoch \d+, 1 partition/ })
    .last()
    .click();
  await assertInViewport(page.getByText("memberEpoch", { exact: true }));
});
