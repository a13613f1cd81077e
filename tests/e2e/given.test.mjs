// Pages that `kaas-orrery export --html` writes: they begin with what was put into them.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";

import { open, ready, unpacked } from "./support.mjs";

test("a page with a volume in it shows what is wrong there, and has it on the stage", async (t) => {
  const page = await given(t, unpacked(t, "messy"));
  await page.getByRole("heading", { name: "Volume of this page" }).waitFor();
  const { totals } = JSON.parse(readFileSync(new URL("../snapshots/messy.report.json", import.meta.url), "utf8"));
  const counts = [totals.errors, totals.warnings, totals.infos].map(String);
  assert.deepEqual(await page.locator(".fl .gh2 span").allInnerTexts(), counts);
  await page.getByRole("navigation", { name: "Views" }).getByRole("button", { name: "Stage" }).click();
  await page.locator("[data-broker=kaas-10]").waitFor();
  assert.deepEqual(page.problems, []);
});

test("a page with a scenario in it plays that, and after a reload shows where somebody was", async (t) => {
  const page = await given(t, fileURLToPath(new URL("../scenarios/add-broker-shields-entries.json", import.meta.url)));
  const place = page.locator(".clock small");
  const end = await place.innerText();
  await page.getByRole("button", { name: "Step back" }).click();
  await page.waitForFunction((end) => document.querySelector(".clock small").innerText !== end, end);
  const before = await place.innerText();
  // The link to the main view changes the address.
  await page.evaluate(() => (location.hash = "main"));
  await page.reload();
  await ready(page);
  assert.equal(await place.innerText(), before);
  assert.deepEqual(page.problems, []);
});

/** Opens a page from disk with this in it. */
async function given(t, input) {
  const folder = mkdtempSync(join(tmpdir(), "orrery-"));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const path = join(folder, "page.html");
  const cli = fileURLToPath(new URL("../../npm/dist/cli.js", import.meta.url));
  writeFileSync(path, execFileSync(process.execPath, [cli, "export", "--html", input], { maxBuffer: Infinity }));
  const page = await open(t, { url: pathToFileURL(path).href });
  await ready(page);
  return page;
}
