// Helpers that drive the page by role and visible name.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { loadAxe } from "../axe.mjs";
import { open, ready, rendered } from "../support.mjs";

export { sampleArchive as snapshot } from "../../support/node/samples.mjs";
export { ready, rendered, serve, singleFile, unpacked } from "../support.mjs";

const CONTEXT = { viewport: { width: 1280, height: 720 }, permissions: ["clipboard-read", "clipboard-write"] };
const pagesByTest = new WeakMap();

/** Opens the page and waits for its first render. The test fails if the console shows an error or a warning. */
export async function openPage(t, { context, ...options } = {}) {
  const page = await open(t, { ...options, context: { ...CONTEXT, ...context } });
  const pages = pagesByTest.get(t) ?? [];
  pagesByTest.set(t, pages);
  pages.push(page);
  // A hook that throws skips the later ones, which close the browser. So only the last page's hook asserts.
  t.after(() => {
    if (page !== pages.at(-1)) return;
    const problems = pages.flatMap((opened) => opened.problems);
    assert.deepEqual(problems, []);
  });
  await ready(page);
  return page;
}

export function button(scope, name) {
  return scope.getByRole("button", { name, exact: true });
}

/** Opens a menu and selects an item of any kind. */
export async function choose(scope, menu, name) {
  await button(scope, menu).click();
  const item = (role) => scope.getByRole(role, { name, exact: true });
  const wanted = item("menuitem").or(item("menuitemradio")).or(item("menuitemcheckbox"));
  if (menu === "Share" && (await wanted.count()) === 0)
    await scope.getByRole("menuitem", { name: "Other formats" }).click();
  await wanted.click();
}

/** Resizes the window, and waits until the page has been laid out for it. */
export async function resize(page, size) {
  await page.setViewportSize(size);
  // Resize observers run in the next frame. In the one after it, the page sets a timer of 1 ms to measure.
  await page.evaluate(async () => {
    for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
    await new Promise((resolve) => setTimeout(resolve, 1));
  });
  await rendered(page);
}

export function showView(page, name) {
  return page.getByRole("banner").getByRole("link", { name, exact: true }).click();
}

/** Waits for the element and asserts that all of it can be seen without scrolling. */
export async function assertInViewport(locator) {
  await locator.waitFor();
  const problem = await locator.evaluate(async (element) => {
    const { boundingClientRect: box, intersectionRect: visible } = await new Promise((resolve) => {
      const observer = new IntersectionObserver(([entry]) => {
        observer.disconnect();
        resolve(entry);
      });
      observer.observe(element);
    });
    if (visible.width < box.width - 1 || visible.height < box.height - 1) return `clipped: ${JSON.stringify(box)}`;
    const [line] = element.getClientRects();
    const top = element.getRootNode().elementFromPoint(line.x + line.width / 2, line.y + line.height / 2);
    return element.contains(top) || top?.contains(element) ? null : `covered by ${top?.outerHTML.slice(0, 120)}`;
  });
  assert.equal(problem, null, `${locator} is ${problem}`);
}

/** Like `assertInViewport`, for a part of a document that the reader scrolls to. */
export async function assertReachable(locator) {
  await locator.evaluate((element) => element.scrollIntoView({ block: "center" }));
  await assertInViewport(locator);
}

/** Asserts that axe has no finding of any severity, and none about contrast in the other theme. */
export async function assertAccessible(page) {
  await loadAxe(page);
  const findings = await page.evaluate(async () => {
    const { dataset } = document.documentElement;
    const run = async (options) => {
      const { violations } = await globalThis.axe.run({ resultTypes: ["violations"], preload: false, ...options });
      return violations.flatMap(({ id, nodes }) =>
        nodes.map(({ html }) => `${dataset.theme} ${id}: ${html.slice(0, 160)}`),
      );
    };
    const { theme } = dataset;
    const found = await run({});
    dataset.theme = theme === "dark" ? "light" : "dark";
    found.push(...(await run({ runOnly: ["color-contrast"] })));
    dataset.theme = theme;
    return found;
  });
  assert.deepEqual(findings, []);
}

/** Picks a path or `{ name, mimeType, buffer }`, and waits until it has opened or failed. */
export async function openFile(page, file) {
  await page.locator("#open-files").setInputFiles(file);
  await idle(page);
}

export function openScenario(page, scenario) {
  const buffer = Buffer.from(JSON.stringify(scenario));
  return openFile(page, { name: "scenario.json", mimeType: "application/json", buffer });
}

/** Waits until no document is being opened. */
export async function idle(page) {
  await rendered(page);
  await page.locator("#progress[aria-busy=false]").waitFor({ state: "attached" });
}

/** Returns the file that `action` downloads. It is deleted when the page closes. */
export async function downloaded(page, action) {
  const [download] = await Promise.all([page.waitForEvent("download"), action()]);
  const folder = mkdtempSync(join(tmpdir(), "orrery-"));
  page.once("close", () => rmSync(folder, { recursive: true, force: true }));
  const name = download.suggestedFilename();
  const path = join(folder, name);
  await download.saveAs(path);
  return { name, path, text: readFileSync(path, "utf8") };
}

export function clipboard(page) {
  return page.evaluate(() => navigator.clipboard.readText());
}

/** Copies a link to the document from the Share menu. */
export async function copyLink(page, bar = page.getByRole("banner")) {
  await choose(bar, "Share", "Copy link");
  await page.getByText("Link copied").waitFor();
  const link = await clipboard(page);
  await button(page, "Dismiss").click();
  return link;
}

/** Runs a command of the palette. */
export async function command(page, name) {
  await page.keyboard.press("ControlOrMeta+k");
  await page.getByRole("dialog", { name: "All commands" }).waitFor();
  await page.keyboard.type(name);
  await page.keyboard.press("Enter");
}
