import assert from "node:assert/strict";
import { test } from "node:test";

import { assertInViewport, button, openFile, openPage, resize, snapshot } from "./support/page.mjs";
import { brokerCard, groupChip, settled } from "./support/panels.mjs";

test("the groups without a coordinator are on a dead broker or on none, and no card or row claims them all", async (t) => {
  const page = await openPage(t);
  await resize(page, { width: 1440, height: 900 });
  await openFile(page, snapshot("messy"));
  await button(page, "roaster-ctl, no coordinator").click();
  await button(page, "Show in Cluster").click();
  await assertInViewport(groupChip(brokerCard(page, "kaas-3"), "roaster-ctl"));
  await assertInViewport(page.getByRole("img", { name: /^How roaster-ctl finds/ }));
  await assertInViewport(groupChip(brokerCard(page, "No broker"), "till-audit"));
  assert.equal(await brokerCard(page, "No coordinator").count(), 0);
  // The placement chart appears after several actions.
  for (const name of ["Kill kaas-1", "Start kaas-1"]) await button(page, name).click();
  await settled(page);
  await resize(page, { width: 1280, height: 720 });
  await page.getByRole("radio", { name: "Over time" }).click();
  await assertInViewport(page.locator("svg text").filter({ hasText: /^no broker$/ }));
});
