// @ts-check
// The command on very large inputs and at its limits: `node benches/scale.mjs [--json] [NAME]`.
// Every measurement is a new process. Times are CPU times, and memory is the peak resident size.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

/** @typedef {{ seconds: number, megabytes: number }} Usage */

const ROUNDS = Number(process.env.ROUNDS ?? 5);
const GIB_IN_MB = 2 ** 30 / 1e6;
const TIME = "2026-01-01T00:00:00Z";
const CLI = fileURLToPath(new URL("../npm/dist/cli.js", import.meta.url));
const LONG_RUNS = fileURLToPath(new URL("../tests/cases/inputs/long-run", import.meta.url));
const PARSE = 'globalThis.kept = process.argv.slice(1).map((file) => JSON.parse(fs.readFileSync(file, "utf8")))';
const REPORT_USAGE = `data:text/javascript,import { writeSync } from "node:fs";
  process.on("exit", () => writeSync(3, JSON.stringify(process.resourceUsage())))`;

const { values: options, positionals: names } = parseArgs({
  options: { json: { type: "boolean" } },
  allowPositionals: true,
});
const directory = mkdtempSync(join(tmpdir(), "kaas-orrery-scale-"));
/** @type {{ name: string, value: number, limit: number, holds: boolean }[]} */
const results = [];
try {
  for (const benchmark of [speed, capacity, refusals, streaming]) {
    if (names.length === 0 || names.includes(benchmark.name)) await benchmark();
  }
} finally {
  rmSync(directory, { recursive: true });
}
if (options.json) console.log(JSON.stringify({ rounds: ROUNDS, results }));
process.exitCode = results.every(({ holds }) => holds) ? 0 : 1;

async function speed() {
  const [before, after] = [writeVolume("before", 1_000_000, 9), writeVolume("after", 1_000_000, 8)];
  for (const [command, ...volumes] of [
    ["analyze", before],
    ["diff", before, after],
  ]) {
    const rounds = [];
    for (let round = 0; round < ROUNDS; round++) {
      const baseline = await measure(["--eval", PARSE, ...volumes.map(assignmentOf)]);
      rounds.push({ baseline, ours: await measure([CLI, command, ...volumes]) });
    }
    for (const [unit, limit] of /** @type {const} */ ([
      ["seconds", 4],
      ["megabytes", 2],
    ])) {
      const own = median(rounds.map(({ ours }) => ours[unit])).toFixed(1);
      const ratio = median(rounds.map(({ ours, baseline }) => ours[unit] / baseline[unit]));
      record(`${command}, 1,000,000 entries (${own} ${unit}) / read and JSON.parse`, ratio, limit);
    }
  }
}

async function capacity() {
  const [before, after] = [writeVolume("before", 2_000_000, 9), writeVolume("after", 2_000_000, 8)];
  const commands = {
    analyze: ["analyze", before],
    "analyze as JSON": ["analyze", before, "--format", "json"],
    diff: ["diff", before, after],
    "diff as JSON": ["diff", before, after, "--format", "json"],
    explain: ["explain", "orders", "--volume", before],
  };
  for (const [name, args] of Object.entries(commands)) {
    const { seconds, megabytes } = await measure([CLI, ...args]);
    record(`${name}, 2,000,000 entries (${seconds.toFixed(1)} seconds), MB`, megabytes, GIB_IN_MB);
  }
}

/** A refusal may take as long as the analysis of 1,000,000 entries may. */
async function refusals() {
  const baseline = await measure(["--eval", PARSE, assignmentOf(writeVolume("before", 1_000_000, 9))]);
  const oversized = assignmentOf(writeVolume("oversized", 1000, 9));
  truncateSync(oversized, 2 ** 31);
  const values = join(directory, "values.json");
  writeRepeated(values, '{"controllerEpoch":1,"unknown":[', "0,", 50_000_000, "0]}");
  const entries = join(directory, "entries.json");
  writeRepeated(entries, '{"consumerGroups":[', '{"groupId":"g","broker":"b","epoch":1},', 3_100_000, "{}]}");
  for (const [name, command, path] of [
    ["a file of 2 GiB", "analyze", oversized],
    ["50,000,000 JSON values", "analyze", values],
    ["3,100,000 entries", "analyze", entries],
    ["500 consumers for a day", "run", join(LONG_RUNS, "day.json")],
    ["3 consumers for ten years", "run", join(LONG_RUNS, "tenyears.json")],
  ]) {
    const { seconds, megabytes } = await measure([CLI, command, path], { status: command === "run" ? 3 : 2 });
    record(
      `refusing ${name} (${seconds.toFixed(1)} seconds) / parsing 1,000,000 entries`,
      seconds / baseline.seconds,
      4,
    );
    record(`refusing ${name}, MB`, megabytes, GIB_IN_MB);
  }
}

async function streaming() {
  const volume = writeVolume("data", 100, 3);
  for (const name of ["first.log", "last.log"]) {
    writeFileSync(join(volume, name), "");
    truncateSync(join(volume, name), 2.5e9);
  }
  for (const [name, flags] of [
    ["tar", "-cf"],
    ["tar.gz", "-czf"],
  ]) {
    const tar = spawn("tar", [flags, "-", "first.log", "__cluster", "last.log"], { cwd: volume });
    const { seconds, megabytes } = await measure([CLI, "analyze", "-"], { input: tar.stdout }).finally(() =>
      tar.kill(),
    );
    record(`5 GB of ${name} on stdin (${seconds.toFixed(1)} seconds), MB`, megabytes, 200);
  }
}

/**
 * Runs Node and reads its output through a pipe.
 * @param {string[]} args
 * @param {{ status?: number, input?: import("node:stream").Readable }} [expected]
 * @returns {Promise<Usage>}
 */
async function measure(args, { status = 0, input } = {}) {
  const child = spawn(process.execPath, ["--import", REPORT_USAGE, ...args], {
    stdio: [input ?? "ignore", "pipe", "pipe", "pipe"],
  });
  const [, output, errors, report] = /** @type {import("node:stream").Readable[]} */ (child.stdio);
  output.resume();
  const [[code], stderr, usage] = await Promise.all([once(child, "close"), text(errors), text(report)]);
  assert.equal(code, status, `${args.join(" ")}: ${stderr}`);
  const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(usage);
  return { seconds: (userCPUTime + systemCPUTime) / 1e6, megabytes: (maxRSS * 1024) / 1e6 };
}

/**
 * Writes a demanding volume: its entries are unsorted, have no offsets files and mostly differ from the hash.
 * @param {string} name
 * @param {number} entries
 * @param {number} brokerCount
 */
function writeVolume(name, entries, brokerCount) {
  const volume = join(directory, name);
  mkdirSync(join(volume, "__cluster/__consumer_offsets"), { recursive: true });
  const brokers = Array.from({ length: brokerCount }, (_, n) => ({ id: `kaas-${n}`, health: "alive", lastSeen: TIME }));
  const head = {
    controllerEpoch: 1,
    assignmentVersion: 9,
    generatedAt: TIME,
    controller: "kaas-0",
    brokers,
    partitions: [],
  };
  const entry = (/** @type {number} */ n) =>
    `{"groupId":"team-${n % 97}.app-${n}","broker":"kaas-${n % brokerCount}","epoch":1}`;
  const start = `${JSON.stringify(head).slice(0, -1)},"consumerGroups":[`;
  writeRepeated(assignmentOf(volume), start, (n) => `${entry(n)},`, entries - 1, `${entry(entries - 1)}]}`);
  return volume;
}

/**
 * Writes in pieces to keep this process small, because on Linux a child's peak memory starts from its parent's.
 * @param {string} path
 * @param {string} start
 * @param {string | ((index: number) => string)} item
 * @param {number} count
 * @param {string} end
 */
function writeRepeated(path, start, item, count, end) {
  writeFileSync(path, start);
  for (let first = 0; first < count; first += 1000) {
    const length = Math.min(1000, count - first);
    const piece =
      typeof item === "string" ? item.repeat(length) : Array.from({ length }, (_, n) => item(first + n)).join("");
    writeFileSync(path, piece, { flag: "a" });
  }
  writeFileSync(path, end, { flag: "a" });
}

/** @param {string} volume */
function assignmentOf(volume) {
  return join(volume, "__cluster/assignment.json");
}

/** @param {number[]} values */
function median(values) {
  return values.sort((a, b) => a - b)[Math.floor(values.length / 2)];
}

/**
 * @param {string} name
 * @param {number} value
 * @param {number} limit
 */
function record(name, value, limit) {
  const holds = value <= limit;
  results.push({ name, value, limit, holds });
  if (!options.json)
    console.log(`${holds ? "holds " : "MISSED"} ${name.padEnd(80)} ${value.toFixed(2)} <= ${limit.toFixed(0)}`);
}
