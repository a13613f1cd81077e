// Helpers for the playback bar and the drawer.
import assert from "node:assert/strict";

import { button, choose, idle } from "./page.mjs";

export const PHONE = { viewport: { width: 390, height: 844 } };

export function drawer(page) {
  return page.getByRole("region", { name: "Steps and events" });
}

export async function showTab(page, name) {
  const toggle = button(page, "Steps and events");
  await page.locator(".story").waitFor({ state: "attached" });
  // The first screen has no playback controls.
  if (await toggle.isHidden()) await choose(page, "View", "Steps and events");
  else if ((await toggle.getAttribute("aria-expanded")) === "false") await toggle.click();
  await drawer(page).getByRole("tab", { name, exact: true }).click();
}

/** Waits until an action has been computed and played. */
export async function settled(page) {
  await idle(page);
  await page.getByRole("button", { name: "Play", exact: true, includeHidden: true }).waitFor({ state: "attached" });
}

export async function kill(page, broker) {
  await button(page, `Kill ${broker}`).click();
  await settled(page);
}

/** The time and the current action, as a screen reader announces them. */
export function position(page) {
  return page.getByRole("slider", { name: "Time" }).getAttribute("aria-valuetext");
}

export function rows(page, list) {
  return drawer(page).getByRole("group", { name: list }).getByRole("listitem");
}

export async function texts(locator) {
  return (await locator.allInnerTexts()).map((text) => text.replaceAll(/\s+/g, " ").trim());
}

export function scenario(steps, head) {
  return { scenario: 1, name: "test", title: "Test", flavor: "kaas", ...head, steps };
}

export async function assertNoHorizontalScroll(page) {
  assert.equal(await page.locator("html").evaluate((root) => root.scrollWidth - root.clientWidth), 0);
}
