// Helpers for a presented walkthrough.
import { button, idle } from "./page.mjs";

export const stepTitle = (page) => page.locator(".present-step h1");

/** Waits until step `number` is drawn. */
export async function atStep(page, number) {
  await page.locator(`.present-dots button:nth-child(${number})[aria-current]`).waitFor();
  await page.locator(".present-room[aria-busy=false] > *").waitFor();
  await idle(page);
}

export async function goToStep(page, number) {
  await page.locator(`.present-dots button:nth-child(${number})`).click();
  await atStep(page, number);
}

export const explore = (page) => button(page, "Explore from here").click();

/** Opens a lesson of a folded chapter. */
export async function openLesson(page, title) {
  const chapters = page.getByRole("button", { name: /answered correctly/ });
  await chapters.first().waitFor();
  for (const chapter of await chapters.all()) await chapter.click();
  await page.getByRole("main").getByText(title).click();
}
