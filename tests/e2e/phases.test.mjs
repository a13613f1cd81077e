// An action's phases, the preview of an edit, records and the ranking of protocols.
import assert from "node:assert/strict";
import { test } from "node:test";

import { notes, selectLine, story } from "./support/cluster.mjs";
import { PHONE, showTab } from "./support/drawer.mjs";
import { assertAccessible, assertInViewport, button, choose, openPage } from "./support/page.mjs";
import { brokerCard, groupChip, openAssignment, paste, region, settled } from "./support/panels.mjs";

const headline = (page, name) => page.getByRole("heading", { level: 1, name }).waitFor();

async function withNewConsumer(t) {
  const page = await openPage(t, { path: "/#group=billing&cluster.figure=group" });
  await button(page, "+ Consumer").click();
  return page;
}

test("the phases of a scale-out stay, and each shows its own change", async (t) => {
  const page = await openPage(t);
  await button(page, "+ Broker").click();
  await settled(page);
  assert.deepEqual(await story(page).locator("button > span").allInnerTexts(), [
    "Add kaas-3",
    "The controller notices the change",
    "The controller writes assignment.json",
    "Brokers load the file, and 8 groups move",
    "Brokers sweep their former groups from memory",
    "Consumers find their coordinator and rejoin",
    "Consumers resume, after the initial rebalance delay",
  ]);
  const answer = () => page.locator(".story-answer").innerText();
  const settledAnswer = await answer();
  await selectLine(page, "The controller writes");
  await assertInViewport(page.locator(".story-caption", { hasText: "assignment.json v2 lists the brokers" }));
  assert.equal(await answer(), `Result at the end\n\n${settledAnswer}`);
  await groupChip(brokerCard(page, "kaas-0"), "analytics").waitFor();
  await button(page, "Next phase").click();
  await groupChip(brokerCard(page, "kaas-3"), "analytics").waitFor();
  await assertAccessible(page);
});

test("on a phone, the headline stays in view, and the phases have their names", async (t) => {
  const page = await openPage(t, { context: PHONE });
  await button(page, "Kill kaas-2").click();
  await page.locator(".cluster-figures .figure-part").last().scrollIntoViewIfNeeded();
  await assertInViewport(page.getByRole("heading", { level: 1, name: /^kaas-2 crashed/ }));
  await selectLine(page, "Controller notices");
  await assertInViewport(page.locator(".story-caption"));
});

test("the preview of assignment.json is its result, and unknown names are no success", async (t) => {
  const page = await openPage(t);
  await openAssignment(page);
  const brokers = [0, 1, 2, 3].map((id) => ({ id: `kaas-${id}`, health: "alive", lastSeen: "" }));
  const file = { controllerEpoch: 1, assignmentVersion: 1, generatedAt: "", controller: "kaas-0", partitions: [] };
  await paste(page, JSON.stringify({ ...file, brokers, consumerGroup: [] }));
  await page.getByText("Brokers ignore the field $.consumerGroup. Did you mean consumerGroups?").waitFor();
  const preview = await page.getByText(/^Not applied yet/).innerText();
  const moves = /moves (\d+) groups/.exec(preview)?.[1];
  await button(page, "Apply").click();
  await headline(page, moves ? new RegExp(`[:;] ${moves} of 10 groups moved`) : /no group moved/);
  await paste(page, JSON.stringify({ ...file, brokers: brokers.slice(0, 3), consumerGroup: [] }));
  await button(page, "Apply").click();
  await page.getByText(/^Brokers ignore the field/).waitFor();
  assert.equal(await page.locator(".editor-status .ok").count(), 0);
});

test("the state diagram stays beside the sequence diagram, and records replace the chart", async (t) => {
  const page = await withNewConsumer(t);
  await button(page, "Records").click();
  await page.getByText("committed offset 420").first().waitFor();
  await selectLine(page, "PreparingRebalance");
  await showTab(page, "Requests");
  await assertInViewport(region(page, "Steps and events").getByRole("img", { name: /PreparingRebalance.*JoinGroup/ }));
});

test("a comparison of protocols says where the ranking turns, and why kaas has no KIP-848", async (t) => {
  const page = await withNewConsumer(t);
  await choose(page, "Compare", "Rebalance protocols");
  await headline(page, /^billing: Eager is worse than Cooperative/);
  await page.getByRole("combobox", { name: "Time to take over a partition (ms)" }).selectOption("0");
  await headline(
    page,
    "billing: Eager is better than Cooperative, with 0 partition-seconds without a consumer instead of 6",
  );
  assert.match(await notes(page), /kaas has no KIP-848 run, because it does not serve ConsumerGroupHeartbeat/);
  await assertInViewport(page.getByText(/From about \d+ ms on, Cooperative is better than Eager/));
  await page.getByRole("combobox", { name: "Time to take over a partition (ms)" }).selectOption("2000");
  await headline(page, /^billing: Eager is worse than Cooperative/);
  await button(page, "Present").click();
  await page.locator(".present-dots button").last().click();
  await page.locator(".present-step h1", { hasText: /^billing: Eager is worse than Cooperative/ }).waitFor();
  const costs = page.getByRole("group", { name: /^The last action/ });
  await costs.getByRole("img", { name: /^Partition-seconds .*, Eager [1-9]/ }).waitFor();
});
