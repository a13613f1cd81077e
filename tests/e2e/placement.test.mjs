// The three inputs and the placement chart.
import assert from "node:assert/strict";
import { test } from "node:test";

import { assertHeadline, selectLine, showSystem } from "./support/cluster.mjs";
import { PHONE, position } from "./support/drawer.mjs";
import { assertAccessible, assertInViewport, button, openPage, rendered, showView } from "./support/page.mjs";
import { brokerCard, groupChip, paste, region, settled } from "./support/panels.mjs";

const TALL = { context: { viewport: { width: 1440, height: 900 } } };

const charts = (scope) => scope.getByRole("img", { name: /In total: \d+ move/ });

test("both sets are edited in the figure, and the chart keeps the moves of every action", async (t) => {
  const page = await openPage(t, TALL);
  await button(page, "Kill kaas-1").click();
  await assertHeadline(page, /^kaas-1 crashed: 4 of 10 groups moved to kaas-2;/);
  await button(page, "Return kaas-1 to the alive set by starting it").click();
  await settled(page);
  assert.match(
    await charts(page).getAttribute("aria-label"),
    /In total: 8 moves, and a group cannot commit for up to 2/,
  );

  await page.getByRole("button", { name: /kaas-2 from the broker set/ }).press("Enter");
  await assertHeadline(page, /^Removed kaas-2: /);
  await assertInViewport(page.getByText("removed", { exact: true }));
  assert.equal(await page.locator(".cluster-figures:focus-within").count(), 1);
  await assertAccessible(page);
});

test("a preview continues the chart, and the route of a group ends when the pointer leaves it", async (t) => {
  const page = await openPage(t, TALL);
  for (const name of ["Kill kaas-1", "Start kaas-1"]) await button(page, name).click();
  await settled(page);
  const preview = page.locator(".cluster-placement").getByText("preview");
  // A button previews only once the pointer has entered it.
  await page.mouse.move(0, 0);
  await button(brokerCard(page, "kaas-1"), "Kill kaas-1").hover();
  await preview.waitFor();
  await groupChip(page, "shipping").hover();
  await preview.waitFor({ state: "detached" });
  await page.locator(".route-group", { hasText: "shipping" }).waitFor();
  await page.mouse.move(0, 0);
  await page.getByRole("button", { name: /^Open billing/ }).click();
  for (let count = 0; count < 2; count++) await button(page, "Undo").click();
  await assertHeadline(page, "Who consumes each partition of billing?");
});

test("dragging across the chart seeks, and a click on a pause leads into it", async (t) => {
  const page = await openPage(t, TALL);
  for (const name of ["Kill kaas-1", "Start kaas-1"]) {
    await button(page, name).click();
    await settled(page);
  }
  const { x, y, width } = await page.locator(".cluster-lanes").boundingBox();
  await page.mouse.move(x + width - 2, y + 5);
  await page.mouse.down();
  await page.mouse.move(x + 2, y + 5, { steps: 4 });
  await page.mouse.up();
  await rendered(page);
  assert.match(await position(page), /^00:00/);
  const pause = await page.locator(".paused").boundingBox();
  await page.mouse.click(pause.x + 20, pause.y + pause.height - 2);
  await rendered(page);
  assert.match(await position(page), /^00:4[2-4]/);
});

test("New starts from the given brokers, whose rolling restart is one edit in both systems", async (t) => {
  const page = await openPage(t);
  await button(page, "New").click();
  await page.getByRole("textbox", { name: "Group ids" }).and(page.locator(":focus")).waitFor();
  await paste(page, Array.from({ length: 30 }, (_, n) => `service-${n}`).join("\n"));
  await page.getByLabel("Brokers in the cluster").selectOption("5");
  await button(page, "Add 30 groups").click();
  await settled(page);
  await brokerCard(page, "kaas-4").locator("[data-group]").first().waitFor();
  await showSystem(page, "Both");
  await button(page, "Rolling restart").click();
  await assertHeadline(page, /^Rolling restart of 5 brokers: kaas is worse than Apache Kafka/);
  assert.equal(await charts(page).count(), 2);
  await button(page, "Undo").click();
  await charts(page).first().waitFor({ state: "detached" });
});

test("with both systems shown, Plan simulates its steps in both", async (t) => {
  const page = await openPage(t);
  await showSystem(page, "Both");
  await showView(page, "Plan");
  const both = charts(region(page, "These steps in both systems"));
  assert.match(await both.nth(1).getAttribute("aria-label"), /^Apache Kafka/);
  const [, kaas] = /^kaas\. In total: (\d+) moves/.exec(await both.first().getAttribute("aria-label"));
  await button(page, "Cost of each step").click();
  assert.match(await page.getByRole("row", { name: /^Total/ }).innerText(), new RegExp(`^Total\\s+${kaas}\\s`));
  await assertAccessible(page);
});

test("the lesson on finding the coordinator draws FindCoordinator", async (t) => {
  const page = await openPage(t, { path: "/#lesson=finding-the-coordinator&step=4" });
  for (const text of ["FindCoordinator", "broker-1"]) {
    await assertInViewport(page.locator("svg").getByText(text, { exact: true }).first());
  }
});

test("at 1280x720, the chart of a kill is whole and names its costs", async (t) => {
  const page = await openPage(t);
  await button(page, "Kill kaas-1").click();
  await settled(page);
  await assertInViewport(page.locator(".cluster-lanes"));
  await assertInViewport(page.locator(".tick").last());
  for (const text of [/^cannot commit.* 2 s/, /consumer.* 3 s/]) {
    await page.locator(".cluster-placement").getByText(text).waitFor();
  }
});

for (const [name, context] of [
  ["at 1280x720", {}],
  ["on a phone", PHONE],
]) {
  test(`${name}, the charts of a rolling restart are in view in both systems`, async (t) => {
    const page = await openPage(t, { context });
    await showSystem(page, "Both");
    await button(page, "Rolling restart").click();
    await assertHeadline(page, /^Rolling restart of 3 brokers: /);
    await assertInViewport(page.locator(".most-paused").first());
    await assertInViewport(page.locator(".most-paused").last());
    assert.match((await page.locator(".most-paused").allTextContents()).join("|"), /^(.*no consumer), max 4\|\1$/);
    await assertAccessible(page);
  });
}

test("Plan leaves out the actions after the playhead", async (t) => {
  const page = await openPage(t);
  await showSystem(page, "Both");
  await button(page, "Kill kaas-1").first().click();
  await settled(page);
  await page.getByRole("slider", { name: "Time" }).fill("9000");
  assert.match(await position(page), /^00:09/);
  await showView(page, "Plan");
  const both = region(page, "These steps in both systems");
  const [, kaas] = /^kaas\. In total: (\d+) moves/.exec(await charts(both).first().getAttribute("aria-label"));
  await button(page, "Cost of each step").click();
  assert.match(await page.getByRole("row", { name: /^Total/ }).innerText(), new RegExp(`^Total\\s+${kaas}\\s`));
  assert.equal(await both.getByRole("img", { name: /Kill kaas-1/ }).count(), 0);
});

test("in Apache Kafka, a phase has its caption", async (t) => {
  const page = await openPage(t, TALL);
  await showSystem(page, "Apache Kafka");
  await button(page, "Kill broker-2").click();
  await settled(page);
  await selectLine(page, "Leaders of offsets partitions change");
  await assertInViewport(page.locator(".story-caption"));
});

test("the link to a group with a long id stays clear of the legend", async (t) => {
  const page = await openPage(t);
  await button(page, "New").click();
  await page.getByRole("textbox", { name: "Group ids" }).and(page.locator(":focus")).waitFor();
  await paste(page, "W".repeat(120));
  await button(page, "Add 1 group").click();
  // Its figure has a legend even while all consumers are reading.
  await showSystem(page, "Apache Kafka");
  const link = await page.getByRole("button", { name: /^Open WWW/ }).boundingBox();
  const legend = await page.getByRole("list", { name: "Legend" }).first().boundingBox();
  const isApart = (start, size) =>
    legend[start] + legend[size] <= link[start] || link[start] + link[size] <= legend[start];
  assert.ok(
    (isApart("x", "width") || isApart("y", "height")) && link.x + link.width <= 1280,
    JSON.stringify([legend, link]),
  );
});

test("the focus stays in the list when its line closes", async (t) => {
  const page = await openPage(t);
  await button(page, "Rolling restart").click();
  await settled(page);
  await selectLine(page, "Rolling restart");
  await selectLine(page, "Controller writes");
  await page.keyboard.press("End");
  await page.locator(".story-steps [aria-expanded]:focus").waitFor();
  await page.keyboard.press("ControlOrMeta+z");
  await page.locator("main:focus").waitFor();
});
