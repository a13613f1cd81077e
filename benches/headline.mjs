// @ts-check
// The time from a click on "Rolling restart" to its headline, with 7 brokers and 200 groups in both systems.
// Beside it, the time in which "Change the design" shows its first table, and simulates all its events on that cluster.
//
// `node benches/headline.mjs [OTHER_ORRERY_HTML]` prints the medians, and their ratios to the restart of another build.
// `--profile FILE` also saves a CPU profile. Its functions have names in a build with ORRERY_NAMES=1.
import { writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";

import { chromium } from "playwright-core";

import { executable, FLAGS, singleFile } from "../tests/e2e/support.mjs";

const PATIENCE_MS = 300_000;
const { values, positionals } = parseArgs({ allowPositionals: true, options: { profile: { type: "string" } } });
const ROUNDS = values.profile ? 1 : 5;
/** The cluster and its five events, under kaas and under the design. The searches follow them. */
const DESIGN_SIMULATIONS = 12;
/** All events of both designs may take this many rolling restarts. */
const DESIGN_RATIO_MAX = 3;
const CONSUMER = {
  client: "start",
  at: 0,
  producedPerSecond: 10,
  recordsPerSecond: 30,
  autoCommitIntervalMs: 5000,
  autoOffsetReset: "latest",
};
const SCENARIO = {
  scenario: 1,
  name: "headline",
  title: "Seven brokers",
  flavor: "kaas",
  clock: "auto",
  elections: "auto",
  brokers: Array.from({ length: 7 }, (_, index) => `kaas-${index}`),
  topics: { events: 6 },
  steps: Array.from({ length: 400 }, (_, index) => ({
    ...CONSUMER,
    id: `consumer-${index}`,
    group: `group-${index % 200}`,
  })),
};

const browser = await chromium.launch({ executablePath: executable(), args: FLAGS });

/**
 * @param {string} url
 * @param {object} scenario
 */
async function open(url, scenario) {
  const page = await browser.newPage({
    viewport: { width: 1280, height: 720 },
    reducedMotion: "reduce",
    locale: "en-US",
  });
  page.setDefaultTimeout(PATIENCE_MS);
  await page.goto(url);
  await page.getByRole("heading", { level: 1 }).waitFor();
  const buffer = Buffer.from(JSON.stringify(scenario));
  await page.locator("#open-files").setInputFiles({ name: "scenario.json", mimeType: "application/json", buffer });
  await page.locator("[data-broker]").nth(6).waitFor();
  await page.locator("#progress[aria-busy=false]").waitFor({ state: "attached" });
  return page;
}

/**
 * The times until the first table is shown, and until all events are known for kaas and for a design.
 * @param {string} url
 */
async function measureDesign(url) {
  const page = await open(url, { ...SCENARIO, rules: { offsetsLoad: "after-move" } });
  await page.getByRole("button", { name: "View", exact: true }).click();
  const times = await page
    .getByRole("menuitem", { name: "Change the design…" })
    .evaluate(async (/** @type {HTMLElement} */ item, simulations) => {
      const start = performance.now();
      const until = async (/** @type {() => unknown} */ isDone) => {
        while (!isDone()) await new Promise(requestAnimationFrame);
        return performance.now() - start;
      };
      const done = () => Number(document.querySelector(".design-headline progress")?.getAttribute("value"));
      item.click();
      return {
        first: await until(() => document.querySelector(".design-results table")),
        all: await until(() => done() >= simulations),
      };
    }, DESIGN_SIMULATIONS);
  await page.context().close();
  return times;
}

/** @param {string} url */
async function measure(url) {
  const page = await open(url, SCENARIO);
  await page.getByRole("radio", { name: "Both" }).click();
  await page.getByRole("region", { name: "Apache Kafka" }).waitFor();
  const profiler = values.profile ? await page.context().newCDPSession(page) : undefined;
  await profiler?.send("Profiler.enable");
  await profiler?.send("Profiler.start");
  const ms = await page
    .getByRole("button", { name: "Rolling restart", exact: true })
    .evaluate(async (/** @type {HTMLElement} */ restart) => {
      const start = performance.now();
      restart.click();
      while (!document.querySelector(".cluster-headline")?.textContent?.includes("Rolling restart"))
        await new Promise(requestAnimationFrame);
      return performance.now() - start;
    });
  if (values.profile) writeFileSync(values.profile, JSON.stringify((await profiler?.send("Profiler.stop"))?.profile));
  await page.context().close();
  return ms;
}

try {
  const builds = [singleFile, ...positionals.map((path) => pathToFileURL(path).href)].map((url) => ({
    url,
    times: /** @type {number[]} */ ([]),
    designs: /** @type {{ first: number, all: number }[]} */ ([]),
  }));
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const { url, times, designs } of builds) {
      times.push(await measure(url));
      designs.push(await measureDesign(url));
    }
  }
  const median = (/** @type {number[]} */ times) => times.sort((a, b) => a - b)[ROUNDS >> 1] ?? Number.NaN;
  const [own = Number.NaN, other] = builds.map(({ times }) => median(times));
  console.log(`This build: ${Math.round(own)} ms`);
  if (other) console.log(`The other: ${Math.round(other)} ms. Ratio: ${(own / other).toFixed(2)}`);
  const [all = Number.NaN, otherAll] = builds.map(({ designs }) => median(designs.map(({ all }) => all)));
  const [first = Number.NaN] = builds.map(({ designs }) => median(designs.map(({ first }) => first)));
  const ratio = all / (other ?? own);
  console.log(`A design's first table: ${Math.round(first)} ms`);
  console.log(`All its events: ${Math.round(all)} ms. Ratio: ${ratio.toFixed(2)}, at most ${DESIGN_RATIO_MAX}`);
  if (otherAll) console.log(`In the other: ${Math.round(otherAll)} ms. Ratio: ${(all / otherAll).toFixed(2)}`);
  if (ratio > DESIGN_RATIO_MAX) process.exitCode = 1;
} finally {
  await browser.close();
}
