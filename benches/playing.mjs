// @ts-check
/** @import { Page } from "playwright-core" */

/**
 * Selects 10× speed. The timeline stays open, so that it is drawn in every frame too.
 * @param {Page} page
 */
export async function selectTopSpeed(page) {
  await page.getByRole("button", { name: "Steps and events" }).click();
  await page.getByRole("button", { name: "Speed 1×" }).click();
  await page.getByRole("menuitemradio", { name: "10×" }).click();
}

/**
 * Plays the page's document for the duration of a measurement, so that it does not slow the other pages.
 * @template T
 * @param {Page} page
 * @param {(page: Page) => Promise<T>} measure
 * @param {number} start The virtual time from which to play. By default it is that of the first broker restart.
 */
export async function whilePlaying(page, measure, start = 60_000) {
  const pause = page.getByRole("button", { name: "Pause", exact: true });
  await page.getByRole("slider", { name: "Time" }).fill(String(start));
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await pause.waitFor();
  const result = await measure(page);
  if (!(await pause.isVisible())) throw new Error("the playback ended during the measurement");
  await pause.click();
  return result;
}
