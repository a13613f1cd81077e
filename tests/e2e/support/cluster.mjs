// Helpers for the headline and the cards of the Cluster view.
import assert from "node:assert/strict";

import { assertInViewport } from "./page.mjs";
import { brokerCard, settled } from "./panels.mjs";

/** Asserts the settled headline, and optionally the line under it, and that both are in view. */
export async function assertHeadline(page, title, details) {
  await settled(page);
  const heading = page.getByRole("heading", { level: 1 });
  const text = await heading.innerText();
  if (title instanceof RegExp) assert.match(text, title);
  else assert.equal(text, title);
  const liveRegion = page.locator("[aria-live]", { has: heading });
  if (details) assert.match(await liveRegion.getByRole("paragraph").innerText(), details);
  await assertInViewport(liveRegion);
}

/** The ids of the groups that a broker coordinates, in the order shown. */
export function groupsOn(scope, broker) {
  return brokerCard(scope, broker)
    .locator("[data-group]")
    .evaluateAll((chips) => chips.map((chip) => chip.dataset.group));
}

export function staleCopies(scope) {
  return scope.getByRole("button", { name: /, stale copy$/ });
}

export async function showSystem(page, name) {
  await page.getByRole("radiogroup", { name: "System", exact: true }).getByRole("radio", { name }).click();
  await settled(page);
}

export function legend(page) {
  return page.getByRole("list", { name: "Legend" }).getByRole("listitem");
}
