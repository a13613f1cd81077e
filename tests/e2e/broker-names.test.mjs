// Apache Kafka's brokers have one name, also while it runs the steps of a kaas scenario.
import assert from "node:assert/strict";
import { test } from "node:test";

import { assertHeadline, showSystem } from "./support/cluster.mjs";
import { drawer, kill, showTab } from "./support/drawer.mjs";
import { button, openPage } from "./support/page.mjs";
import { inspect, region } from "./support/panels.mjs";

const context = { viewport: { width: 1440, height: 900 } };

/** Reads what is drawn and what a screen reader gets. A link keeps the id. */
async function assertOneName(scope) {
  const text = `${await scope.textContent()}\n${await scope.ariaSnapshot()}`;
  assert.match(text, /broker-\d/);
  assert.deepEqual(text.match(/.{0,50}(?<!broker=)kaas-\d.{0,30}/g), null);
}

test("no figure, panel or slide of Apache Kafka has a broker of kaas", async (t) => {
  const page = await openPage(t, { context });
  const check = () => assertOneName(page.locator("body"));
  await showSystem(page, "Both");
  await kill(page, "broker-1");
  await assertHeadline(page, /^kaas-1 crashed/);
  await assertOneName(region(page, "Apache Kafka"));
  await showSystem(page, "Apache Kafka");
  await assertHeadline(page, /^broker-1 crashed: 4 of 10 groups moved to broker-0 and broker-2/);
  await button(page, "broker-0").click();
  await check();
  await inspect(page, "analytics");
  for (const fold of await page.locator(".inspector [aria-expanded=false]:not([aria-haspopup])").elementHandles())
    await fold.click();
  await check();
  await showTab(page, "Events");
  for (const tab of await drawer(page).getByRole("tab").all()) {
    await tab.click();
    await check();
  }
  await button(page, "Steps and events").click();
  await page.locator("[data-group=analytics]").dblclick();
  await check();
  await button(page, "Present").click();
  await button(page, "Next").click();
  await check();
});
