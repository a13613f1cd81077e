// Records tests/cases/guard/steps: drawn steps under `guard` on real Kafka. The arguments are the layouts.
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

import { createTopics, offsetsTopic, PARTITIONS } from "./admin.mjs";
import { scratch } from "./processes.mjs";
import { writeCallback, writeKafkaScripts } from "./rehearsals/scripts.mjs";
import { startCluster } from "./steps/cluster.mjs";
import { drawSteps, drawStepsInUse, LAYOUTS } from "./steps/draw.mjs";
import { guard, OUTPUT, restoreLeaders } from "./steps/guard.mjs";
import { ClusterInUse, ROUTINE_NAMES } from "./steps/in-use.mjs";
import { TOPIC, Witness } from "./steps/witness.mjs";

const SEED = 1;
const STEPS = 8;
/** Combined nodes, on which other teams work. */
const IN_USE = "in-use";
const STEPS_IN_USE = 12;
const FAULTS = ["crashes", "retention", "message-size"];

const all = [...LAYOUTS, IN_USE];
const layouts = process.argv.length > 2 ? process.argv.slice(2) : all;
for (const layout of layouts) assert.ok(all.includes(layout), `"${layout}" is none of: ${all.join(", ")}`);
mkdirSync(OUTPUT, { recursive: true });
for (const layout of layouts) await record(layout);

async function record(layout) {
  const cluster = await startCluster(layout === IN_USE ? "combined" : layout);
  const bin = mkdtempSync(join(scratch, "bin-"));
  await createTopics(cluster, [TOPIC]);
  await offsetsTopic(cluster);
  await writeKafkaScripts(bin, cluster.addresses[0]);
  const witness = await Witness.start(cluster.addresses, PARTITIONS);
  const inUse = layout === IN_USE && (await ClusterInUse.start(cluster, bin, witness));
  const steps = inUse ? drawStepsInUse(SEED, STEPS_IN_USE, ROUTINE_NAMES, FAULTS) : drawSteps(layout, SEED, STEPS);
  const runs = [];
  for (const [index, step] of steps.entries()) {
    await restoreLeaders(cluster, bin);
    const name = `${layout}-${index + 1}`;
    runs.push(await (inUse ? inUse.run(step, name) : runStep(step, name, cluster, bin, witness)));
    console.log(JSON.stringify(runs.at(-1)));
    writeFileSync(join(OUTPUT, `${layout}.json`), `[\n${runs.map((one) => JSON.stringify(one)).join(",\n")}\n]\n`);
  }
  await Promise.all([witness.close(), cluster.close()]);
}

/** Runs the step under `guard`, and waits until all nodes are back. */
async function runStep(step, name, cluster, bin, witness) {
  const judge = witness.begin();
  let restarted;
  await writeCallback(join(bin, "step"), async () => {
    restarted = restart(step, cluster.nodes);
    if (step.delayS === 0) await restarted;
  });
  const { recorded } = await guard(cluster, bin, `${name}.tar.gz`, ["--expect-restart", "--", "step"]);
  assert.ok(restarted, "the step has not run");
  await restarted;
  return { step, witness: await judge(), ...recorded };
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
