// A real browser on the built page: `const page = await open(t)`. Everything closes with the test.
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { fileURLToPath } from "node:url";

import { chromium } from "playwright-core";
import sirv from "sirv";

import { unpackSample } from "../support/node/samples.mjs";
import { loadAxe } from "./axe.mjs";
import { trackRenders, waitForRendersAfterActions } from "./rendering.mjs";

export { rendered } from "./rendering.mjs";

const root = new URL("../../", import.meta.url);

/** The page in one file, as a double click opens it. */
export const singleFile = new URL("dist/orrery.html", root).href;

/**
 * Opens a page. Options: `url` (default: dist/web from a server of its own), `path` (behind that
 * server's address), `context` (options of Playwright's newContext, for example colorScheme),
 * `waitForRenders` (see rendering.mjs; benchmarks switch it off, and then get V8's default flags too).
 * The page comes with `problems`: console errors and warnings (refusals of the policy are among
 * them) and uncaught errors, as text, in order; and with `violations`: the directives that refused
 * something so far.
 */
export async function open(t, { url, path = "/", context: options = {}, waitForRenders = true } = {}) {
  const context = await (await browser(t, waitForRenders ? TEST_FLAGS : FLAGS)).newContext({ reducedMotion: "reduce", ...options });
  if (waitForRenders) await context.addInitScript(trackRenders);
  const page = await context.newPage();
  if (waitForRenders) waitForRendersAfterActions(page);
  page.problems = [];
  page.on("console", (message) => {
    if (["error", "warning"].includes(message.type())) page.problems.push(`${message.type()}: ${message.text()}`);
  });
  page.on("pageerror", (error) => page.problems.push(`uncaught: ${error.message}`));
  page.violations = [];
  await page.exposeBinding("reportViolation", (_, directive) => page.violations.push(directive));
  await page.addInitScript(() => {
    globalThis.violations = [];
    addEventListener("securitypolicyviolation", ({ effectiveDirective }) => {
      globalThis.violations.push(effectiveDirective);
      globalThis.reportViolation(effectiveDirective);
    });
  });
  await page.goto(url ?? (await serve(t)) + path);
  return page;
}

/** Waits until the module has painted: the skeleton is gone. */
export async function ready(page) {
  await page.locator(".skeleton").waitFor({ state: "detached" });
}

/** The directives that refused something, in alphabetical order, once there are `count` of them. */
export async function violations(page, count) {
  await page.waitForFunction((wanted) => globalThis.violations.length >= wanted, count);
  return page.evaluate(() => globalThis.violations.toSorted());
}

/** What axe calls serious or worse on the page as it is, or in a part of it. */
export async function serious(page, part = "html") {
  await loadAxe(page);
  const { violations } = await page.evaluate((selector) => globalThis.axe.run(selector, { resultTypes: ["violations"] }), part);
  return violations
    .filter(({ impact }) => ["serious", "critical"].includes(impact))
    .map(({ id, nodes }) => ({ id, nodes: nodes.map(({ html }) => html.slice(0, 160)) }));
}

/** Unpacks a sample volume of tests/snapshots for this test, and returns its folder. */
export function unpacked(t, name) {
  const folder = mkdtempSync(join(tmpdir(), "orrery-"));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  return unpackSample(name, folder);
}

/**
 * One browser for all tests of a file, each with a context of its own: a start takes as long as many a test. It closes
 * soon after the last test that wanted it.
 */
async function browser(t, args) {
  users += 1;
  running ??= chromium.launch({ executablePath: executable(), args });
  const started = await running;
  t.after(async () => {
    await Promise.all(started.contexts().map((context) => context.close()));
    users -= 1;
    setTimeout(() => {
      if (users > 0 || !running) return;
      running = undefined;
      started.close();
    }, 100);
  });
  return started;
}

let users = 0;
let running;

/** Serves a folder, if none is named dist/web, on a free port of this machine and returns its address. */
export async function serve(t, folder = fileURLToPath(new URL("dist/web", root))) {
  const server = createServer(sirv(folder));
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  t.after(() => {
    server.closeAllConnections();
    return new Promise((resolve) => server.close(resolve));
  });
  return `http://127.0.0.1:${server.address().port}`;
}

export function executable() {
  const { CHROME, PATH = "" } = process.env;
  const onPath = (name) => PATH.split(delimiter).map((folder) => join(folder, name));
  const candidates = CHROME ? [CHROME, ...onPath(CHROME)] : BROWSERS.flatMap(onPath);
  const found = candidates.find((path) => existsSync(path));
  if (found) return found;
  const problem = CHROME ? `CHROME is ${CHROME}, which does not exist` : `none of ${BROWSERS.join(", ")} is on PATH`;
  throw new Error(`${problem}: set CHROME to the path of Chromium or Chrome`);
}

const BROWSERS = ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "chrome"];
const DISABLED_FEATURES = [
  // Even when headless, Chromium loads its address bar's popups for every context, at about the cost of the page itself.
  "WebUIOmniboxPopup",
  "WebUIOmniboxAimPopup",
  "SpareRendererForSitePerProcess",
  // This flag replaces Playwright's. Of its list, these keep tests stable and the browser off the network.
  "AimEnabled",
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "DestroyProfileOnBrowserClose",
  "HttpsUpgrades",
  "LensOverlay",
  "MediaRouter",
  "NetworkTimeServiceQuerying",
  "OptimizationHints",
  "PaintHolding",
  "PreconnectToSearch",
];
export const FLAGS = [
  `--disable-features=${DISABLED_FEATURES.join(",")}`,
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];
// A test ends too soon to gain from V8's optimising Wasm compiler. Benchmarks keep it.
const TEST_FLAGS = [...FLAGS, "--js-flags=--liftoff-only"];
