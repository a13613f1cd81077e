// The runbook and a drill.
import assert from "node:assert/strict";
import { test } from "node:test";

import { assertNoHorizontalScroll, PHONE } from "./support/drawer.mjs";
import { assertAccessible, assertInViewport, button, copyLink, openPage, showView } from "./support/page.mjs";

const SOLUTIONS = [
  { cause: "offset-lost", fix: "stop-consumers,restore-offsets,start-consumers" },
  { cause: "entry-names-dead-broker", fix: "stop-consumers,new-assignment,start-consumers" },
  { cause: "broker-not-ready", fix: "stop-consumers,delete-pod,start-consumers" },
  { cause: "offsets-file-refused", fix: "put-file-back" },
  { cause: "kaas-no-current-controller", fix: "repair-api" },
];

const showTab = (page, name) => page.getByRole("tab", { name, exact: true }).click();

test("a drill is solved after a wrong cause and a wrong fix, and Back returns to it from its replay", async (t) => {
  const page = await openPage(t, { path: "/#view=learn" });
  await showTab(page, "Drills");
  await page.getByRole("radio", { name: "Incidents of any group" }).click();
  await assertInViewport(page.getByText("some records were processed twice"));
  await assertInViewport(page.locator(".drill-chart").getByRole("img").first());
  await assertInViewport(page.getByText(/records skipped/));
  assert.equal(await page.getByText("finds no committed offset").count(), 0);
  await showTab(page, "Broker events");
  await assertInViewport(page.getByText("tombstone records"));
  await button(page, "A consumer took too long between polls").click();
  await assertInViewport(page.getByText("Incorrect"));
  await assertAccessible(page);
  await button(page, "The committed offsets expired").click();
  await page.locator(".drill-cause:focus").waitFor();
  await page.getByRole("button", { name: "smaller batches" }).click();
  await assertInViewport(page.getByText("The fix did not work"));
  await page.getByRole("button", { name: "offsets.retention.minutes" }).click();
  await assertInViewport(page.getByText(/The fix worked.*recovers none of the/));
  await page.getByRole("row", { name: "Offsets lost 6 0" }).waitFor();
  await page.getByRole("row", { name: /^Records skipped [1-9][\d,]* 0$/ }).waitFor();
  await assertAccessible(page);

  await button(page, "Watch it with the fix").click();
  const figure = page.locator(".present-room");
  await figure.getByRole("img", { name: /^Original:/ }).waitFor();
  await figure.getByRole("img", { name: /^With the fix:/ }).waitFor();
  await page.goBack();
  await page.getByText("The fix worked").waitFor();
  await button(page, "Next drill").click();
  await page.getByRole("heading", { name: "Drill 2" }).waitFor();
  await page.getByRole("group", { name: "Name the cause" }).waitFor();
});

test("on a phone, the runbook finds an error, and its URL has none of the secrets beside it", async (t) => {
  const page = await openPage(t, { path: "/#view=learn&learn.tab=runbook", context: PHONE });
  await page
    .getByLabel("Symptom, error message or log line")
    .fill("Heartbeat failed: UNRELEASED_INSTANCE_ID password=hunter2");
  await assertInViewport(page.getByRole("heading", { name: "Two consumers use the same group.instance.id" }));
  await page.getByText("once the old session has expired").waitFor();
  assert.match(page.url(), /UNRELEASED/);
  assert.doesNotMatch(
    await page.evaluate(() => JSON.stringify([localStorage, history.state, location.href])),
    /hunter2/,
  );
  assert.equal(await page.getByText("Only a guess").count(), 0);
  await page.getByLabel("Symptom, error message or log line").fill("compress avro schemas in the producer topic");
  await assertInViewport(page.getByText("Only a guess"));
  await assertNoHorizontalScroll(page);
  await assertAccessible(page);
  await showTab(page, "Drills");
  for (const name of ["Groups", "Consumer logs"]) {
    await showTab(page, name);
    await assertNoHorizontalScroll(page);
    const edges = await page
      .locator(".drill td")
      .evaluateAll((cells) => cells.map((cell) => cell.getBoundingClientRect().right));
    assert.ok(edges.length > 0 && Math.max(...edges) <= PHONE.viewport.width, name);
  }
  await assertAccessible(page);
});

test("an entry has numbered steps with fields, and survives Back and its link", async (t) => {
  const page = await openPage(t, { path: "/#view=learn&learn.tab=runbook" });
  const [query, title] = ["committed offsets stopped advancing", "No coordinator"];
  const assertShown = async () => {
    await page.getByRole("heading", { name: title, exact: true }).waitFor();
    assert.equal(await page.getByRole("searchbox").inputValue(), query);
  };
  await page.getByRole("searchbox").pressSequentially(query);
  await page.getByRole("button", { name: /^Broker not Ready/ }).press("Enter");
  await page.getByLabel("Helm release").first().fill("prod");
  await page.getByLabel("Broker id").first().fill("kaas-1");
  await page.locator(".step[data-number='1']").getByText("kubectl describe pod prod-kaas-1").waitFor();
  await page.locator("li:has(> .step-warning + .step)").getByRole("button", { name: /Copy/ }).first().waitFor();
  await assertAccessible(page);
  await button(page, "Open the lesson").click();
  await page.locator(".present-title").waitFor();
  await page.goBack();
  await page.getByRole("button", { name: /^No coordinator/ }).click();
  await assertShown();
  const link = await copyLink(page);
  await page.reload();
  await assertShown();
  await showView(page, "Cluster");
  const other = await copyLink(page);
  await page.goto(link);
  await assertShown();
  await page.goto(other);
  await showView(page, "Learn");
  assert.notEqual(await page.getByRole("searchbox").inputValue(), query);
});

test("solved drills are kept, and the last one ends the path", async (t) => {
  const page = await openPage(t, { path: "/#view=learn" });
  const home = page.url();
  for (let seed = 1; seed <= 5; seed++) {
    const { cause } = SOLUTIONS[seed - 1];
    await page.goto(
      `${home}&learn.tab=drills&learn.flavor=kaas&learn.drill=${seed}&learn.cause=${cause}&learn.fix=${SOLUTIONS[seed - 1].fix}`,
    );
    await page.getByRole("heading", { name: `Drill ${seed} of 5 Solved` }).waitFor();
    await (seed < 5
      ? button(page, `Continue with drill ${seed + 1}`)
      : page.getByText("which ends the path")
    ).waitFor();
  }
  await page.getByRole("button", { name: "Cause a new assignment" }).click();
  await page.getByText(/^Solved: /).waitFor({ state: "detached" });
  await page.goto(home);
  await page.reload();
  await page.getByText("5 of 5 drills solved").waitFor();
});

test("the chart of a ten-day outage shows who consumed before it", async (t) => {
  const page = await openPage(t, { path: "/#view=learn&learn.tab=drills&learn.drill=1" });
  await page.getByText("10 days without a consumer").waitFor();
  await page.locator(".drill-chart .owner").getByText("billing-1").first().waitFor();
});

test("deleting a frozen broker's pod gets a warning, unless the consumers are stopped first", async (t) => {
  const page = await openPage(t, { path: "/#view=learn&learn.tab=drills&learn.flavor=kaas&learn.drill=3" });
  const press = (name) => page.getByRole("button", { name }).press("Enter");
  await assertInViewport(page.getByRole("row", { name: "kaas-1 alive not Ready 0.3.68-preview" }));
  await press("pinned to a dead broker");
  await assertInViewport(page.getByText("Incorrect"));
  await press("The coordinator is frozen");
  await page.locator(".drill-cause:focus").waitFor();
  for (const name of ["Cause a new assignment", "Run these actions"]) await press(name);
  await assertInViewport(page.getByText(/^Not solved\. The group still cannot commit/));
  for (const name of ["Cause a new assignment", "Delete the pod", "Run these actions"]) await press(name);
  const warning = page.getByText("The group was moved while its consumers ran");
  await assertInViewport(warning);
  for (const name of ["Delete the pod", "Stop the consumers", "Delete the pod", "Start all", "Run these actions"])
    await press(name);
  await warning.waitFor({ state: "detached" });
  await assertInViewport(page.getByText(/^Solved:/));
  await page.getByText("Delete the pod of kaas-1.").waitFor();
  await assertAccessible(page);
  await page.reload();
  await page.getByText(/^Solved:/).waitFor();
});

test("on a phone, the next drill begins with its briefing", async (t) => {
  const { cause, fix } = SOLUTIONS[0];
  const path = `/#view=learn&learn.tab=drills&learn.flavor=kaas&learn.drill=1&learn.cause=${cause}&learn.fix=${fix}`;
  const page = await openPage(t, { path, context: PHONE });
  await button(page, "Continue with drill 2").click();
  await page.waitForFunction(() => document.querySelector(".drill-head").getBoundingClientRect().top >= 0);
  await assertInViewport(page.locator(".drill-head + .callout"));
});
