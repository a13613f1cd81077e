// @ts-check
/** @import { Page } from "playwright-core" */

/**
 * Plays the page's document for the duration of a measurement, so that it does not slow the other pages.
 * @template T
 * @param {Page} page
 * @param {(page: Page) => Promise<T>} measure
 */
export async function whilePlaying(page, measure) {
  const pause = page.getByRole("button", { name: "Pause", exact: true });
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await pause.waitFor();
  const result = await measure(page);
  if (!(await pause.isVisible())) throw new Error("the playback ended during the measurement");
  await pause.click();
  return result;
}
