// The page plays the same actions in either release of kaas.
import assert from "node:assert/strict";
import { test } from "node:test";

import { button, copyLink, idle, openPage } from "./support/page.mjs";

test("a first crash puts offsets at risk only in 0.3.7, and a link keeps the version", async (t) => {
  const page = await openPage(t);
  await button(page, "Kill kaas-1").click();
  const risk = page.getByText(/can lose offsets/).first();
  await risk.waitFor();
  await button(page, "View").click();
  await page.getByRole("menuitemradio", { name: "kaas 0.3.63" }).click();
  await idle(page);
  await risk.waitFor({ state: "detached" });
  const linked = await openPage(t, { path: `/${new URL(await copyLink(page)).hash}` });
  await linked.getByRole("radio", { name: "kaas 0.3.63" }).waitFor();
  await linked
    .getByText(/^kaas-1 crashed/)
    .first()
    .waitFor();
  assert.equal(await linked.getByText(/can lose offsets/).count(), 0);
});
