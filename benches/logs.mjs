// @ts-check
// Compares `kaas-orrery diagnose` with a Node readline loop on large logs, each in a process of its own.
//
// Usage: node benches/logs.mjs [--json] [MEGABYTES]. Exits with 1 if a target is missed.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { appendFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

const LOGS = [
  { name: "5 % of lines match", every: 20, ratioMax: 2 },
  { name: "every line matches", every: 1, ratioMax: 4 },
];
const MEMORY_MB_MAX = 300;
const CLI = fileURLToPath(new URL("../npm/dist/cli.js", import.meta.url));
const PRINT_MEMORY = 'data:text/javascript,process.on("exit",()=>console.error(process.resourceUsage().maxRSS))';
const READLINE = `(async () => {
  let lines = 0;
  for await (const _ of readline.createInterface({ input: fs.createReadStream(process.argv[1]), crlfDelay: Infinity })) lines++;
  console.log(lines);
})()`;
const FAULT = "[GroupCoordinator 1]: Member worker-7 in group billing has failed, removing it from the group";

/** @type {((n: number) => string)[]} */
const OTHER_LINES = [
  (n) =>
    `[LocalLog partition=orders-${n % 48}, dir=/var/lib/kafka] Rolled new log segment at offset ${n} in 2 ms. (kafka.log.LocalLog)`,
  (n) =>
    `[ProducerStateManager partition=orders-${n % 48}] Wrote producer snapshot at offset ${n} with 3 producer ids in 1 ms. (org.apache.kafka.storage.internals.log.ProducerStateManager)`,
  (n) =>
    `[Partition orders-${n % 48} broker=1] ISR updated to 1,2,0 and version updated to ${n} (kafka.cluster.Partition)`,
];

/** @param {number} n */
function groupLine(n) {
  const [group, generation] = [`group-${Math.floor(n / 3) % 2000}`, Math.floor(n / 6000)];
  const member = `worker-5bc8fbbc-bde5-4099-8164-${String(n).padStart(12, "0")}`;
  const messages = [
    `Preparing to rebalance group ${group} in state PreparingRebalance with old generation ${generation} (__consumer_offsets-9) (reason: Adding new member ${member} with group instance id None; client reason: not provided)`,
    `Stabilized group ${group} generation ${generation + 1} (__consumer_offsets-9) with 3 members`,
    `Assignment received from leader ${member} for group ${group} for generation ${generation + 1}. The group has 3 members, 0 of which are static.`,
  ];
  return `[GroupCoordinator 1]: ${messages[n % 3]} (kafka.coordinator.group.GroupCoordinator)`;
}

/**
 * Writes a broker log with one fault in the middle.
 * @param {string} path
 * @param {number} bytes
 * @param {number} every One line in this many is about a group.
 */
function writeLog(path, bytes, every) {
  let hasFault = false;
  for (let n = 0, written = 0; written < bytes;) {
    const prefix = `[${new Date(Date.UTC(2026, 2, 9) + n * 10).toISOString()}] INFO `;
    let chunk = "";
    for (const end = n + 1000; n < end; n++)
      chunk += `${prefix}${n % every === 0 ? groupLine(n / every) : OTHER_LINES[n % 3](n)}\n`;
    if (!hasFault && written >= bytes / 2) [chunk, hasFault] = [`${chunk}${prefix}${FAULT}\n`, true];
    appendFileSync(path, chunk);
    written += chunk.length;
  }
}

/** @param {string[]} args */
function measure(args) {
  const start = performance.now();
  const { stdout, stderr } = spawnSync(process.execPath, ["--import", PRINT_MEMORY, ...args], {
    encoding: "utf8",
    maxBuffer: 2 ** 28,
  });
  return {
    seconds: (performance.now() - start) / 1000,
    megabytes: (Number(stderr) * 1024) / 1e6,
    result: JSON.parse(stdout),
  };
}

const { values, positionals } = parseArgs({ options: { json: { type: "boolean" } }, allowPositionals: true });
const directory = mkdtempSync(join(tmpdir(), "kaas-orrery-bench-"));
try {
  for (const { name, every, ratioMax } of LOGS) {
    const path = join(directory, "server.log");
    writeLog(path, Number(positionals[0] ?? 1000) * 1e6, every);
    const baseline = measure(["-e", READLINE, path]);
    const { seconds, megabytes, result } = measure([CLI, "diagnose", path, "--format", "json"]);
    rmSync(path);
    assert.equal(result.files[0].lines, baseline.result);
    assert.equal(result.diagnoses[0].member, "worker-7");
    const ratio = seconds / baseline.seconds;
    const holds = ratio <= ratioMax && megabytes < MEMORY_MB_MAX;
    const text = `${holds ? "holds " : "MISSED"}  diagnose, ${name}: ${seconds.toFixed(1)} s, ${ratio.toFixed(2)} times readline (target ${ratioMax}), ${megabytes.toFixed(0)} MB (target ${MEMORY_MB_MAX})`;
    console.log(values.json ? JSON.stringify({ name, seconds, ratio, megabytes, holds }) : text);
    if (!holds) process.exitCode = 1;
  }
} finally {
  rmSync(directory, { recursive: true });
}
