// Helpers for the headline and the cards of the Cluster view.
import assert from "node:assert/strict";

import { assertInViewport, button, choose, rendered } from "./page.mjs";
import { brokerCard, settled } from "./panels.mjs";

/** Asserts the settled headline, and optionally its reason, steps and limits, and that it is in view. */
export async function assertHeadline(page, title, details) {
  await settled(page);
  const heading = page.getByRole("heading", { level: 1 });
  // The heading's name is the whole conclusion. Its text leaves the action and the costs to the lines around it.
  const visible = await heading.textContent();
  const text = (await heading.getAttribute("aria-label")) ?? (await heading.innerText());
  assert.ok(text.replace(/\s/g, "").includes(visible.replace(/\s/g, "")), `"${visible}" is not in "${text}"`);
  if (title instanceof RegExp) assert.match(text, title);
  else assert.equal(text, title);
  const liveRegion = page.locator("[aria-live]", { has: heading });
  const parts = page.locator(".story-answer :is(.answer-reason, .answer-steps, .answer-limits, .story-links > *)");
  if (details) assert.match((await parts.allTextContents()).join(" "), details);
  await assertInViewport(liveRegion);
}

/** Calls `read` while the answer's other costs and its notes are open. */
export async function withDetails(page, read) {
  const toggle = () =>
    page
      .locator(".story-links [aria-expanded]")
      .evaluateAll((all) => all.map((one) => one.click()))
      .then(() => rendered(page));
  await toggle();
  const result = await read();
  await toggle();
  return result;
}

/** The costs in the headline: the values of each row, by its label. */
export async function costs(page) {
  await settled(page);
  const rows = await withDetails(page, () =>
    page
      .locator(".story-answer .answer-costs tbody tr")
      .evaluateAll((all) => all.map((row) => [...row.cells].map((cell) => cell.textContent))),
  );
  return Object.fromEntries(rows.map(([label, ...values]) => [label, values]));
}

/** Opens the headline's notes, returns their text and closes them. */
export async function notes(page) {
  await settled(page);
  return withDetails(page, () => page.locator(".story-answer .answer-notes").innerText());
}

/** The ids of the groups that a broker coordinates, in the order shown. */
export function groupsOn(scope, broker) {
  return brokerCard(scope, broker)
    .locator("[data-group]")
    .evaluateAll((chips) => chips.map((chip) => chip.dataset.group));
}

export function staleCopies(scope) {
  return scope.getByRole("button", { name: /, stale group$/ });
}

export async function showSystem(page, name) {
  await page.getByRole("radiogroup", { name: "System", exact: true }).getByRole("radio", { name }).click();
  await settled(page);
}

/** Switches the document to kaas 0.3.7, in which every move can erase offsets. */
export async function chooseOldRelease(page) {
  await choose(page, "View", "kaas 0.3.7");
  await settled(page);
}

/** Kills kaas-1, starts it and kills it again, which returns its groups to a broker that has cached their offsets. */
export async function crashTwice(page) {
  for (const action of ["Kill kaas-1", "Start kaas-1", "Kill kaas-1"]) {
    await button(brokerCard(page, "kaas-1"), action).click();
    await settled(page);
  }
}

export function legend(page) {
  return page.getByRole("list", { name: "Legend" }).getByRole("listitem");
}

/** The list of actions and phases. */
export function story(page) {
  return page.getByRole("navigation", { name: "Actions and phases" });
}

/** Selects the last line of the list that has this name. */
export function selectLine(page, name) {
  return story(page).getByRole("button").filter({ hasText: name }).last().click();
}

/** Chooses "Brokers", "Consumers" or "Over time" in a window that has no room for both figures. */
export function showFigure(page, name) {
  return page.getByRole("radiogroup", { name: "Figure", exact: true }).getByRole("radio", { name }).click();
}
