// The runbook and a drill.
import assert from "node:assert/strict";
import { test } from "node:test";

import { assertNoHorizontalScroll, PHONE } from "./support/drawer.mjs";
import { assertAccessible, assertInViewport, button, openPage } from "./support/page.mjs";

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

test("on a phone, the runbook finds an error without putting it in the URL", async (t) => {
  const page = await openPage(t, { path: "/#view=learn&learn.tab=runbook", context: PHONE });
  await page.getByLabel("Symptom, error message or log line").fill("Heartbeat failed: UNRELEASED_INSTANCE_ID");
  await assertInViewport(page.getByRole("heading", { name: "Two consumers use the same group.instance.id" }));
  await page.getByText("once the old session has expired").waitFor();
  assert.doesNotMatch(page.url(), /UNRELEASED/);
  assert.equal(await page.getByText("Only a guess").count(), 0);
  await page.getByLabel("Symptom, error message or log line").fill("compress avro schemas in the producer topic");
  await assertInViewport(page.getByText("Only a guess"));
  await assertNoHorizontalScroll(page);
  await assertAccessible(page);
  await showTab(page, "Drills");
  await showTab(page, "Consumer logs");
  await assertNoHorizontalScroll(page);
});

test("the chart of a ten-day outage shows who consumed before it", async (t) => {
  const page = await openPage(t, { path: "/#view=learn&learn.tab=drills&learn.drill=1" });
  await page.getByText("10 days without a consumer").waitFor();
  await page.locator(".drill-chart .owner").getByText("billing-1").first().waitFor();
});

test("deleting a frozen broker's pod gets a warning, unless the consumers are stopped first", async (t) => {
  const page = await openPage(t, { path: "/#view=learn&learn.tab=drills&learn.flavor=kaas&learn.drill=3" });
  const press = (name) => page.getByRole("button", { name }).press("Enter");
  await assertInViewport(page.getByRole("row", { name: "kaas-1 alive not Ready 0.3.63-preview" }));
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
  await assertInViewport(page.getByText(/^Solved/));
  await page.getByText("Delete the pod of kaas-1.").waitFor();
  await assertAccessible(page);
  await page.reload();
  await page.getByText(/^Solved/).waitFor();
});
