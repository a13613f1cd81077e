// What somebody feels of the built page in Chromium: ratios in one run, with few groups and with very many.
//
// `node benches/page.mjs` prints them, `--json` prints one JSON object instead. Exit 1 if a limit is missed.
// `--volumes` only loads large volumes: how long the page stands still at most while it reads and analyses one.
// Each round asks every page once, in turn, so that a slow moment of the machine hits all of them; a ratio is the
// median of the ratios of the rounds, noise is their middle half.

import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { open, ready, singleFile } from "../tests/e2e/support.mjs";
import { playingFigures } from "./figures.mjs";
import { selectTopSpeed, whilePlaying } from "./playing.mjs";
import { rollingRestart } from "./restart.mjs";
import { writeVolume } from "./volume.mjs";

const GROUPS = [40, 2_000, 100_000];
const BROKERS = 8;
const ROUNDS = 9;
const FRAMES = 60;
/** Rounds of opening a volume and leaving it, and after how many the heap is looked at. */
const VISITS = [20, 200];
const PATIENCE_MS = 600_000;
/** How long the page may do nothing but its own work. */
const TASK_MS = 100;

if (!existsSync(new URL(singleFile))) {
  console.error("dist is not built: cargo xtask build");
  process.exit(2);
}
const folder = mkdtempSync(join(tmpdir(), "orrery-bench-"));
const last = [() => rmSync(folder, { recursive: true, force: true })];
const t = { after: (run) => last.push(run) };
try {
  const files = Number(process.env.FILES ?? 100_000);
  const loads = [await load(`${files} offsets files`, writeVolume(join(folder, "files"), files)), await load(`${GROUPS[2]} entries`, volume(GROUPS[2]))];
  execFileSync("tar", ["-czf", "files.tar.gz", "files"], { cwd: folder });
  loads.push(await load(`${files} offsets files in a tar.gz`, join(folder, "files.tar.gz"), "#open-files"));
  for (const { name, openedMs, tasks, ownMs } of loads) {
    console.error(`${name}: opened after ${Math.round(openedMs)} ms; ${tasks} tasks over 50 ms, the longest ${ownMs} ms`);
  }
  const standing = loads.map(({ name, ownMs }) => ({ name: `longest task in ms while it loads ${name}`, median: ownMs, noise: [], limit: TASK_MS, holds: ownMs <= TASK_MS }));
  if (process.argv.includes("--volumes")) {
    print({ times: [], clicks: [], ratios: standing });
    process.exitCode = standing.every(({ holds }) => holds) ? 0 : 1;
  } else await all(standing);
} finally {
  for (const run of last.reverse()) await run();
}

async function all(standing) {
  const pages = {};
  for (const groups of GROUPS) pages[groups] = await stage(groups);
  const empty = await open(t, { waitForRenders: false, url: "about:blank", context: { viewport: { width: 1280, height: 800 } } });
  const running = await run();
  const figures = await playingFigures(t, folder);
  const rounds = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    const measured = { empty: await frames(empty), "frames while 2,000 consumers act": await whilePlaying(running, frames) };
    for (const [name, { page, start }] of Object.entries(figures)) measured[name] = await whilePlaying(page, frames, start);
    for (const [groups, page] of Object.entries(pages)) {
      measured[`click ${groups}`] = await click(page, round % 2 ? "alive" : "dead");
      measured[`frames ${groups}`] = await frames(page);
    }
    rounds.push(measured);
  }
  const heap = await heaps();
  const [few, , many] = GROUPS;
  const frame = (name) => (round) => middle(round[name]);
  const ratios = [
    ...standing,
    atMost(`frame at ${many} groups / empty page`, 2, rounds, frame(`frames ${many}`), frame("empty")),
    atMost("frame while 2,000 consumers act / empty page", 2, rounds, frame("frames while 2,000 consumers act"), frame("empty")),
    ...Object.keys(figures).map((name) => atMost(`${name} / empty page`, 2, rounds, frame(name), frame("empty"))),
    atMost(`first change after a click at ${many} groups / at ${few}`, 3, rounds, (round) => round[`click ${many}`].first, (round) => round[`click ${few}`].first),
    { name: `heap after ${VISITS[1]} visits of a volume / after ${VISITS[0]}`, median: heap[1] / heap[0], noise: [], limit: 1.1, holds: heap[1] / heap[0] <= 1.1 },
  ];
  const times = [...GROUPS.map((groups) => `frames ${groups}`), "frames while 2,000 consumers act", ...Object.keys(figures), "empty"].map((name) => {
    const all = rounds.flatMap((round) => round[name]).sort((a, b) => a - b);
    return { name, medianMs: middle(all), p95Ms: all[Math.floor(all.length * 0.95)] };
  });
  const clicks = GROUPS.map((groups) => {
    const of = (what) => middle(rounds.map((round) => round[`click ${groups}`][what]));
    return { groups, firstMs: of("first"), doneMs: of("done") };
  });
  if (process.argv.includes("--json")) console.log(JSON.stringify({ rounds: ROUNDS, times, clicks, heap, ratios }));
  else print({ times, clicks, ratios });
  process.exitCode = ratios.every(({ holds }) => holds) ? 0 : 1;
}

/**
 * Opens a volume and watches the tasks of the page. What Chromium does before it hands the files of a folder over is not
 * among them: for 5,000 files it stands still for seconds, on an empty page too.
 */
async function load(name, path, input = "#open-folder") {
  const page = await open(t, { waitForRenders: false, url: singleFile });
  page.setDefaultTimeout(PATIENCE_MS);
  await ready(page);
  await page.evaluate(() => {
    globalThis.tasks = [];
    new PerformanceObserver((list) => globalThis.tasks.push(...list.getEntries())).observe({ type: "longtask" });
    document.addEventListener("change", () => (globalThis.given ??= performance.now()), true);
  });
  await page.locator(input).setInputFiles(path);
  await page.getByRole("button", { name: "Show the cluster" }).waitFor();
  const loaded = await page.evaluate(async () => {
    const openedMs = performance.now() - globalThis.given;
    // Includes the autosave, which follows after one second.
    await new Promise((resolve) => setTimeout(resolve, 1500));
    const own = globalThis.tasks.filter(({ startTime }) => startTime > globalThis.given).map(({ duration }) => duration);
    return { openedMs, tasks: own.length, ownMs: Math.max(0, ...own) };
  });
  await page.context().close();
  return { name, ...loaded };
}

/** A page with so many groups on the stage. */
async function stage(groups) {
  const page = await open(t, { waitForRenders: false, url: singleFile, context: { viewport: { width: 1280, height: 800 } } });
  page.setDefaultTimeout(PATIENCE_MS);
  await ready(page);
  await page.locator("#open-folder").setInputFiles(volume(groups));
  await page.getByRole("button", { name: "Show the cluster" }).click();
  await page.locator("[data-broker]").nth(BROKERS - 1).waitFor();
  return page;
}

/** A page on which nine brokers start again one after the other, and all their consumers notice. */
async function run() {
  const page = await open(t, { waitForRenders: false, url: singleFile, context: { viewport: { width: 1280, height: 800 } } });
  page.setDefaultTimeout(PATIENCE_MS);
  await ready(page);
  const file = join(folder, "rolling-restart.json");
  writeFileSync(file, JSON.stringify(rollingRestart(200)));
  await page.locator("#open-files").setInputFiles(file);
  await page.getByRole("button", { name: "Nine brokers, one after the other" }).waitFor();
  await page.locator("#progress[aria-busy=false]").waitFor({ state: "attached" });
  await selectTopSpeed(page);
  return page;
}

function volume(groups) {
  const directory = join(folder, `groups-${groups}`, "__cluster");
  mkdirSync(directory, { recursive: true });
  const generatedAt = "2026-01-01T00:00:00Z";
  const brokers = Array.from({ length: BROKERS }, (_, n) => ({ id: `kaas-${n}`, health: "alive", lastSeen: generatedAt }));
  const consumerGroups = Array.from({ length: groups }, (_, n) => ({ groupId: `team-${n % 97}.service-${n}`, broker: `kaas-${n % BROKERS}`, epoch: 1 }));
  const file = { controllerEpoch: 1, assignmentVersion: 1, generatedAt, controller: "kaas-0", brokers, partitions: [], consumerGroups };
  writeFileSync(join(directory, "assignment.json"), JSON.stringify(file));
  return join(folder, `groups-${groups}`);
}

/** Milliseconds from a click on a broker's health to the first picture that shows a change, and to the last. */
async function click(page, health) {
  const first = await page.evaluate((health) => {
    const button = document.querySelector(`[aria-label="${health === "dead" ? "Kill" : "Start"} kaas-4"]`);
    return new Promise((resolve) => {
      const start = performance.now();
      globalThis.clicked = start;
      new MutationObserver((_, observer) => {
        observer.disconnect();
        requestAnimationFrame(() => {
          document.body.getBoundingClientRect();
          resolve(performance.now() - start);
        });
      }).observe(document.querySelector("#main"), { subtree: true, childList: true, attributes: true, characterData: true });
      button.click();
    });
  }, health);
  await page.locator(`[aria-label="${health === "dead" ? "Start" : "Kill"} kaas-4"]`).waitFor();
  await page.locator(".cluster-headline[aria-busy=false]").waitFor();
  const done = await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => resolve(performance.now() - globalThis.clicked))));
  return { first, done };
}

/** Milliseconds between frames while a box on the page changes. */
async function frames(page) {
  return page.evaluate((count) => {
    const box = document.body.appendChild(document.createElement("div"));
    box.style.position = "fixed";
    box.style.top = "50%";
    box.style.left = "50%";
    return new Promise((resolve) => {
      const times = [];
      const next = (time) => {
        times.push(time);
        box.textContent = times.length;
        if (times.length <= count) return requestAnimationFrame(next);
        box.remove();
        resolve(times.slice(1).map((time, at) => time - times[at]));
      };
      requestAnimationFrame(next);
    });
  }, FRAMES);
}

/** Bytes in use after some visits of a volume, and after many. */
async function heaps() {
  const page = await open(t, { waitForRenders: false, url: singleFile });
  await ready(page);
  const session = await page.context().newCDPSession(page);
  const path = volume(GROUPS[0]);
  const heaps = [];
  for (let visit = 1; visit <= VISITS[1]; visit += 1) {
    await page.locator("#open-folder").setInputFiles(path);
    await page.getByRole("button", { name: "Show the cluster" }).waitFor();
    await page.getByRole("navigation", { name: "Views" }).getByRole("link", { name: "Cluster" }).click();
    await page.locator(".cluster-figures").waitFor();
    if (!VISITS.includes(visit)) continue;
    await session.send("HeapProfiler.collectGarbage");
    const { usedSize, backingStorageSize = 0 } = await session.send("Runtime.getHeapUsage");
    heaps.push(usedSize + backingStorageSize);
  }
  return heaps;
}

function atMost(name, limit, rounds, above, below) {
  const values = rounds.map((round) => above(round) / below(round)).sort((a, b) => a - b);
  const quartile = (n) => values[Math.floor((values.length * n) / 4)];
  return { name, median: quartile(2), noise: [quartile(1), quartile(3)], limit, holds: quartile(2) <= limit };
}

function middle(values) {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)];
}

function print({ times, clicks, ratios }) {
  console.log(`the page in Chromium; ${ROUNDS} rounds of ${FRAMES} frames and a click each; median [middle half]`);
  for (const { name, medianMs, p95Ms } of times) console.log(`  ${name.padEnd(44)} ${medianMs.toFixed(1).padStart(9)} ms, p95 ${p95Ms.toFixed(1)} ms`);
  for (const { groups, firstMs, doneMs } of clicks) console.log(`  ${`click on health, ${groups} groups`.padEnd(44)} ${firstMs.toFixed(1).padStart(9)} ms, all shown after ${doneMs.toFixed(0)} ms`);
  for (const { name, median, noise, limit, holds } of ratios) {
    const spread = noise.length ? ` [${noise.map((value) => value.toFixed(3)).join(" .. ")}]` : "";
    console.log(`${(holds ? "holds" : "MISSED").padEnd(6)} ${name.padEnd(60)} ${median.toFixed(3).padStart(8)}${spread} <= ${limit}`);
  }
}
