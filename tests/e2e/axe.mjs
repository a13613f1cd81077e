import { readFileSync } from "node:fs";

/** Defines `axe` in the page. Importing axe-core would evaluate it in this process too, and its `source` is not minified. */
export async function loadAxe(page) {
  if (await page.evaluate(() => "axe" in globalThis)) return;
  await page.evaluate(readFileSync(new URL(import.meta.resolve("axe-core/axe.min.js")), "utf8"));
}
