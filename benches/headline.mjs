// @ts-check
// The time from a click on "Rolling restart" to its headline, with 7 brokers and 200 groups in both systems.
//
// `node benches/headline.mjs [OTHER_ORRERY_HTML]` prints the median, and its ratio to that of another build.
// `--profile FILE` also saves a CPU profile. Its functions have names in a build with ORRERY_NAMES=1.
import { writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";

import { chromium } from "playwright-core";

import { executable, FLAGS, singleFile } from "../tests/e2e/support.mjs";

const PATIENCE_MS = 300_000;
const { values, positionals } = parseArgs({ allowPositionals: true, options: { profile: { type: "string" } } });
const ROUNDS = values.profile ? 1 : 5;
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

/** @param {string} url */
async function measure(url) {
  const page = await browser.newPage({
    viewport: { width: 1280, height: 720 },
    reducedMotion: "reduce",
    locale: "en-US",
  });
  page.setDefaultTimeout(PATIENCE_MS);
  await page.goto(url);
  await page.getByRole("heading", { level: 1 }).waitFor();
  const buffer = Buffer.from(JSON.stringify(SCENARIO));
  await page.locator("#open-files").setInputFiles({ name: "scenario.json", mimeType: "application/json", buffer });
  await page.locator("[data-broker]").nth(6).waitFor();
  await page.locator("#progress[aria-busy=false]").waitFor({ state: "attached" });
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
  }));
  for (let round = 0; round < ROUNDS; round += 1) for (const { url, times } of builds) times.push(await measure(url));
  const [own = Number.NaN, other] = builds.map(({ times }) => times.sort((a, b) => a - b)[ROUNDS >> 1]);
  console.log(`This build: ${Math.round(own)} ms`);
  if (other) console.log(`The other: ${Math.round(other)} ms. Ratio: ${(own / other).toFixed(2)}`);
} finally {
  await browser.close();
}
