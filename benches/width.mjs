// @ts-check
// Times every command and the main library calls on a usual input and on a larger one:
// `node benches/width.mjs [--other CHECKOUT] [--only PATTERN] [--scales 1,10] [--rounds 3] [--same-output]`.
// Run `cargo xtask build` first, in the other checkout too. It prints a Markdown table.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempDisposableSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";

import { writeInputs } from "./width/inputs.mjs";
import { ROWS } from "./width/rows.mjs";

/** @typedef {{ seconds: number, megabytes: number, output: string }} Measurement */

/** A row is not repeated after it has taken this many seconds. */
const LONG_SECONDS = 3;
/** Reports the CPU time since `startedAt`, or since the start of the process, and the peak resident memory. */
const REPORTER = `process.on("exit", () => {
  const { user, system } = process.cpuUsage(globalThis.startedAt);
  process.getBuiltinModule("fs").writeSync(3, JSON.stringify([user + system, process.resourceUsage().maxRSS]));
})`;

const { values } = parseArgs({
  options: {
    other: { type: "string" },
    only: { type: "string", default: "" },
    scales: { type: "string", default: "1,10" },
    rounds: { type: "string", default: "3" },
    "same-output": { type: "boolean" },
  },
});
const roots = [join(import.meta.dirname, ".."), ...(values.other ? [resolve(values.other)] : [])];
const scales = values.scales.split(",").map(Number);
// Further certificates slow every start of Node.
const env = { ...process.env, NO_COLOR: "1", NODE_EXTRA_CA_CERTS: undefined };

using inputs = mkdtempDisposableSync(join(tmpdir(), "width-"));
for (const scale of scales) writeInputs(join(inputs.path, String(scale)), scale);

const columns = scales.flatMap((scale) => [`${scale}×`, ...(values.other ? ["Other", "Ratio"] : [])]);
console.log(`| Row | Usual size | ${columns.join(" | ")} |\n|---|---|${"--:|".repeat(columns.length)}`);
for (const row of ROWS.filter(({ name }) => new RegExp(values.only).test(name))) {
  const cells = (row.usual ? scales : scales.slice(0, 1)).flatMap((scale) => {
    const [ours, theirs] = best(row, scale);
    if (!theirs) return [format(ours)];
    if (values["same-output"] && !row.printsBuild) assert.equal(ours.output, theirs.output, row.name);
    return [format(ours), format(theirs), (ours.seconds / theirs.seconds).toFixed(2)];
  });
  console.log(`| \`${row.name}\` | ${row.usual} | ${columns.map((_, index) => cells[index] ?? "").join(" | ")} |`);
}

/** @param {Measurement} measurement */
function format({ seconds, megabytes }) {
  return `${seconds.toFixed(seconds < 0.1 ? 3 : 2)} s, ${Math.round(megabytes)} MB`;
}

/**
 * The fastest round of each build. The builds alternate, so that noise affects both.
 * @param {import("./width/rows.mjs").Row} row
 * @param {number} scale
 */
function best(row, scale) {
  let fastest = roots.map((root) => measure(root, row, scale));
  const isShort = fastest.every(({ seconds }) => seconds < LONG_SECONDS);
  for (let round = 1; isShort && round < Number(values.rounds); round += 1) {
    fastest = fastest.map((earlier, index) => {
      const next = measure(roots[index], row, scale);
      return next.seconds < earlier.seconds ? next : earlier;
    });
  }
  return fastest;
}

/**
 * @param {string} root
 * @param {import("./width/rows.mjs").Row} row
 * @param {number} scale
 * @returns {Measurement}
 */
function measure(root, row, scale) {
  const cwd = join(inputs.path, String(scale));
  rmSync(join(cwd, "out"), { recursive: true, force: true });
  const args =
    "command" in row
      ? [join(root, "npm/dist/cli.js"), ...row.command(scale).split(" ")]
      : ["--input-type=module", "--eval", script(root, row, scale)];
  // A process inherits the peak memory of its parent, so a small one starts it.
  const { status, output } = spawnSync(
    "sh",
    [
      "-c",
      '"$@"; exit',
      "sh",
      process.execPath,
      "--import",
      `data:text/javascript,${encodeURIComponent(REPORTER)}`,
      ...args,
    ],
    { cwd, env, encoding: "utf8", maxBuffer: 2 ** 28, stdio: ["ignore", "pipe", "pipe", "pipe"] },
  );
  // A command exits with 1 if it finds a problem.
  assert.ok(status === 0 || (status === 1 && "command" in row), `${row.name} in ${root}: ${output[2]}`);
  const [microseconds, kilobytes] = JSON.parse(String(output[3]));
  return { seconds: microseconds / 1e6, megabytes: kilobytes / 1024, output: String(output[1]) };
}

/**
 * @param {string} root
 * @param {{ setup: string, call: string }} row
 * @param {number} scale
 */
function script(root, { setup, call }, scale) {
  return `import { readFileSync } from "node:fs";
    import * as orrery from ${JSON.stringify(pathToFileURL(join(root, "npm/dist/node.js")))};
    const scale = ${scale}, text = (name) => readFileSync(name, "utf8"), read = orrery.readVolume;
    ${setup};
    globalThis.startedAt = process.cpuUsage();
    ${call};`;
}
