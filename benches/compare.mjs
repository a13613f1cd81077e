// @ts-check
// Compares this build with another one: `node benches/compare.mjs OTHER_CHECKOUT`.
// Run `cargo xtask build` in both first. Rounds alternate between the builds, so noise affects both.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

import { chromium } from "playwright-core";

import { executable, FLAGS } from "../tests/e2e/support.mjs";
import { host } from "./host.mjs";
import { rollingRestart } from "./restart.mjs";

const ROUNDS = 11;
const HEARTBEATS = 2_000;
/** 50 Mbit/s. */
const CONNECTION = { offline: false, latency: 20, downloadThroughput: 50e6 / 8, uploadThroughput: -1 };

const otherCheckout = process.argv[2];
if (otherCheckout === undefined) {
  console.error("Usage: node benches/compare.mjs OTHER_CHECKOUT");
  process.exit(2);
}
const thisRoot = new URL("../", import.meta.url);
const otherRoot = pathToFileURL(`${resolve(otherCheckout)}/`);

console.log(`Medians of ${ROUNDS} rounds: this build, the other build, their ratio [middle half]`);
await compare(`${HEARTBEATS} heartbeats, Kafka`, (root) => heartbeats(root, "kafka"));
await compare(`${HEARTBEATS} heartbeats, kaas`, (root) => heartbeats(root, "kaas"));
const ids = Array.from({ length: 1_000_000 }, (_, index) => `group-${index}`);
await compare("routing 1,000,000 ids", async (root) => {
  const { coordinatorsFor } = await library(root);
  const brokers = ["kaas-0", "kaas-1", "kaas-2"];
  return time(() => assert.equal(coordinatorsFor(ids, { brokers, alive: brokers }).length, ids.length));
});
await compare("import and first call", (root) => importTime(root, "node.js"));
await compare("import and first call, inline", (root) => importTime(root, "inline.js"));
await compare("rolling restart, 250 consumers", async (root) => {
  const { runScenario } = await library(root);
  return time(() => assert.ok(runScenario(rollingRestart(25)).ok));
});
await compare("usable page, from a file", (root) => pageTime(new URL("dist/orrery.html", root).href));
await using ourSite = await host(thisRoot);
await using theirSite = await host(otherRoot);
/** @param {URL} root */
const site = (root) => (root === thisRoot ? ourSite : theirSite).url;
await compare("usable page, hosted", (root) => pageTime(site(root)));
await compare("the same, second visit", (root) => pageTime(site(root), 2));

/**
 * @param {string} name
 * @param {(root: URL) => number | Promise<number>} measure The value for one checkout.
 */
async function compare(name, measure) {
  const rounds = [];
  for (let round = 0; round <= ROUNDS; round += 1) {
    rounds.push({ ours: await measure(thisRoot), theirs: await measure(otherRoot) });
  }
  // The first round warms up.
  rounds.shift();
  const [, ours] = quartiles(rounds.map((round) => round.ours));
  const [, theirs] = quartiles(rounds.map((round) => round.theirs));
  const [low, ratio, high] = quartiles(rounds.map((round) => round.ours / round.theirs));
  console.log(`${name.padEnd(32)} ${ours} ms, ${theirs} ms, ${ratio} [${low} .. ${high}]`);
}

/** @param {number[]} values */
function quartiles(values) {
  values.sort((a, b) => a - b);
  return [1, 2, 3].map((n) => values[Math.floor((values.length * n) / 4)]?.toFixed(2));
}

/** @param {() => void} run */
function time(run) {
  const start = performance.now();
  run();
  return performance.now() - start;
}

/**
 * @param {URL} root
 * @returns {Promise<typeof import("../npm/types.js")>}
 */
function library(root) {
  return import(new URL("npm/dist/node.js", root).href);
}

/**
 * Sends heartbeats through `Cluster.apply` and reads all responses.
 * @param {URL} root
 * @param {"kaas" | "kafka"} flavor
 */
async function heartbeats(root, flavor) {
  const { Cluster } = await library(root);
  return time(() => {
    const cluster = new Cluster({ flavor });
    cluster.apply({ as: "j", request: "JoinGroup", apiVersion: 3, body: { groupId: "audit" } }).advanceTo(3000);
    for (let sent = 0; sent < HEARTBEATS; sent += 1) cluster.apply({ request: "Heartbeat", member: "j" });
    assert.equal(cluster.answers().length, HEARTBEATS + 1);
    cluster.free();
  });
}

/**
 * Measured inside a new process, without Node's own start-up.
 * @param {URL} root
 * @param {string} entry
 */
function importTime(root, entry) {
  const url = JSON.stringify(new URL(`npm/dist/${entry}`, root));
  const script = `const start = performance.now();
    (await import(${url})).fnv1a32("group");
    console.log(String(performance.now() - start));`;
  return Number(execFileSync(process.execPath, ["--input-type=module", "--eval", script]));
}

/**
 * From navigation until the page shows its first buttons. The first visit has an empty cache.
 * @param {string} url
 */
async function pageTime(url, visits = 1) {
  // Without a profile, the cache is in memory and too small for the module.
  await using browser = await chromium.launchPersistentContext("", { executablePath: executable(), args: FLAGS });
  const page = await browser.newPage();
  await (await browser.newCDPSession(page)).send("Network.emulateNetworkConditions", CONNECTION);
  await page.addInitScript(`globalThis.usable = new Promise((resolve) => {
    new MutationObserver(() => document.querySelector("main button") && resolve(performance.now()))
      .observe(document, { childList: true, subtree: true });
  })`);
  let elapsed = 0;
  for (let visit = 0; visit < visits; visit += 1) {
    await page.goto("about:blank");
    await page.goto(url);
    elapsed = Number(await page.evaluate("usable"));
  }
  return elapsed;
}
