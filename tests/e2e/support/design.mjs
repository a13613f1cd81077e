import { button, choose } from "./page.mjs";

export const openDesign = (page) => choose(page, "View", "Change the design…");

/** In the open view, proposes changes to kaas 0.3.7, whose repairs have run on real brokers. */
export async function designOldRelease(page) {
  await page.locator(".design-choices").getByRole("combobox").first().selectOption("0.3.7");
  await page.locator(".design-repairs tfoot").waitFor();
}

export const showSection = (page, name) => page.locator(".design-section").getByText(name, { exact: true }).click();

export const showBadRules = (page) => showSection(page, "Known bad rules");

/** Selects a faulty rule in the open view, and returns to the cluster. */
export async function chooseBadRule(page, name) {
  await showBadRules(page);
  await page.getByRole("radio", { name }).click();
  await button(page, "Back to the cluster").click();
}
