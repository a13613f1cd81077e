// The repair of a shorter retention moves a stopped broker's replicas away. It must never move the only good copy of a partition.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { cli, folder, tests } from "../../support/node/project.mjs";
import { installTools } from "../../support/node/tools.mjs";

const cwd = join(tests, "cases/safe/kafka/retention");
const { steps } = JSON.parse(
  cli(1, ["diff", "before.tar.gz", "changed.tar.gz", "--format=json"], { cwd }).stdout,
).answer;
const { command } = steps.find((step) => step.command?.includes("BACKUP_DIR"));

/** The leader and the in-sync replicas of each partition of the topic. */
const PARTITIONS = [
  ["2", "2,3"],
  ["none", ""],
  ["1", "1"],
  ["2", "2,1"],
  ["11", "11,21"],
];
const TABLE = PARTITIONS.map(
  ([leader, isr], index) =>
    `\tTopic: audit\tPartition: ${index}\tLeader: ${leader}\tReplicas: 1,2,3\tIsr: ${isr}\tElr: \tLastKnownElr: `,
).join("\n");

function setAside(nodeId, topics) {
  const [DATA_DIR, BACKUP_DIR] = [folder(), join(folder(), "set aside")];
  writeFileSync(join(DATA_DIR, "meta.properties"), `version=1\nnode.id=${nodeId}\n`);
  for (const name of ["__cluster_metadata-0", ...PARTITIONS.map((_, index) => `audit-${index}`)])
    mkdirSync(join(DATA_DIR, name));
  const before = readdirSync(DATA_DIR);
  const PATH = installTools(folder(), { "kafka-topics.sh": topics });
  const { status } = spawnSync("bash", ["-c", command], {
    env: { PATH, TABLE, DATA_DIR, BACKUP_DIR, BOOTSTRAP: "b:9" },
  });
  return [status === 0, before.filter((name) => !readdirSync(DATA_DIR).includes(name))];
}

test("only the replicas that another broker leads without this one are moved", () => {
  assert.deepEqual(setAside(1, 'echo "$TABLE"'), [true, ["audit-0", "audit-4"]]);
});

test("nothing is moved on another broker's host, or without an answer from the cluster", () => {
  assert.deepEqual(setAside(11, 'echo "$TABLE"'), [false, []]);
  assert.deepEqual(setAside(1, "echo TimeoutException; exit 1"), [false, []]);
});
