// Records tests/cases/guard/steps: drawn steps under `guard` on real Kafka. The arguments are the layouts.
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readdirSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

import { createTopics, offsetsTopic, PARTITIONS } from "./admin.mjs";
import { Program, pathOf, run, scratch, textOf, until } from "./processes.mjs";
import { writeCallback, writeKafkaScripts } from "./rehearsals/scripts.mjs";
import { startCluster } from "./steps/cluster.mjs";
import { drawSteps, LAYOUTS } from "./steps/draw.mjs";
import { TOPIC, Witness } from "./steps/witness.mjs";

const SEED = 1;
const STEPS = 8;
const TIMEOUT_MS = 240_000;
const OUTPUT = pathOf("../../cases/guard/steps");

const layouts = process.argv.length > 2 ? process.argv.slice(2) : LAYOUTS;
for (const layout of layouts) assert.ok(LAYOUTS.includes(layout), `"${layout}" is none of: ${LAYOUTS.join(", ")}`);
mkdirSync(OUTPUT, { recursive: true });
for (const layout of layouts) await record(layout);

async function record(layout) {
  const cluster = await startCluster(layout);
  const bin = mkdtempSync(join(scratch, "bin-"));
  await createTopics(cluster, [TOPIC]);
  await offsetsTopic(cluster);
  await writeKafkaScripts(bin, cluster.addresses[0]);
  const witness = await Witness.start(cluster.addresses, PARTITIONS);
  const runs = [];
  for (const [index, step] of drawSteps(layout, SEED, STEPS).entries()) {
    await restoreLeaders(cluster, bin);
    const judge = witness.begin();
    const archive = `${layout}-${index + 1}.tar.gz`;
    const guarded = await guard(step, cluster, bin, archive);
    runs.push({ archive, step, witness: await judge(), timeoutMs: TIMEOUT_MS, ...guarded });
    console.log(JSON.stringify(runs.at(-1)));
    writeFileSync(join(OUTPUT, `${layout}.json`), `[\n${runs.map((one) => JSON.stringify(one)).join(",\n")}\n]\n`);
  }
  await Promise.all([witness.close(), cluster.close()]);
}

/** Waits until all replicas are in sync, and elects the preferred leaders, as a plan does between its steps. */
async function restoreLeaders({ addresses }, bin) {
  const tool = (name, ...args) => run([join(bin, `${name}.sh`), "--bootstrap-server", addresses.join(), ...args]);
  const isInSync = async () => (await tool("kafka-topics", "--describe", "--under-replicated-partitions")) === "";
  await until("the replicas", isInSync, 2000);
  await tool("kafka-leader-election", "--election-type", "preferred", "--all-topic-partitions");
}

/** Runs the step under `guard`, saves its snapshots, and waits until all nodes are back. */
async function guard(step, { addresses, nodes }, bin, archive) {
  let restarted;
  await writeCallback(join(bin, "step"), async () => {
    restarted = restart(step, nodes);
    if (step.delayS === 0) await restarted;
  });
  const directory = mkdtempSync(join(scratch, "guard-"));
  const program = new Program([
    ...["env", `PATH=${bin}${delimiter}${process.env.PATH}`, process.execPath, pathOf("../../../npm/dist/cli.js")],
    ...["guard", "--bootstrap-server", addresses.join(), "--expect-restart", "--timeout", `${TIMEOUT_MS / 1000}s`],
    ...["--output", directory, "--", "step"],
  ]);
  const exitCode = await program.exitCode;
  console.log(textOf(program.log) + textOf(program.output));
  assert.ok(restarted, "the step has not run");
  await restarted;
  await run(["tar", "czf", join(OUTPUT, archive), "-C", join(directory, readdirSync(directory)[0]), "."]);
  const failures = program.log.filter(({ text }) => text.includes("no snapshot was written"));
  return { exitCode, failedSnapshotsMs: failures.map(({ at }) => at) };
}

async function restart({ nodes: ids, signal, downS, delayS }, nodes) {
  await sleep(delayS * 1000);
  const exits = ids.map((id) => nodes.get(id).program.kill(signal));
  await sleep(downS * 1000);
  // Without a quorum, a controlled shutdown does not end. A service manager then kills the process.
  for (const id of ids) nodes.get(id).program.kill();
  await Promise.all(exits);
  await Promise.all(ids.map((id) => nodes.get(id).start()));
}
