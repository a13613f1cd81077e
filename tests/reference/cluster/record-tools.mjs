// Copies a cluster and restores a group with the scripts of each given Apache Kafka distribution, and records their
// output. tests/node/copy/kafka-tools.test.mjs replays it. The last distribution also runs the broker.
// Usage: node record-tools.mjs DIRECTORY...
// ORRERY_CLI names the cli.js of another build.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { promisify } from "node:util";

import { CALL_NAME, installTools } from "../../support/node/tools.mjs";
import { createTopics, offsetsTopic, withAdmin, withProducer } from "./admin.mjs";
import { startKafka } from "./kafka.mjs";
import { Program, pathOf, scratch, until } from "./processes.mjs";
import { java, SMALL_JVM } from "./toolchains.mjs";
import { connect } from "./wire.mjs";

const CLI = process.env.ORRERY_CLI ?? pathOf("../../../npm/dist/cli.js");
const SCRIPTS = ["kafka-topics.sh", "kafka-consumer-groups.sh", "kafka-groups.sh"];
const TOPICS = ["eu-west.payments.card-settlements.v2", "orders"];
const PARTITIONS = [0, 1];
const [RUNNING, STOPPED, LOST] = ["billing", "archive", "night batch"];

/** Runs the script of the same name in $DISTRIBUTION, and keeps its output in a new directory in $CALLS. */
const RECORDER = `${CALL_NAME}
  out=$(mktemp -d -p "$CALLS"); printf %s "$call" > "$out/call"
  "$DISTRIBUTION/bin/\${0##*/}" "$@" > "$out/stdout" 2> "$out/stderr"; status=$?
  echo $status > "$out/status"; cat "$out/stdout"; cat "$out/stderr" >&2; exit $status`;

const distributions = process.argv.slice(2).map((path) => resolve(path));
assert.ok(distributions.length > 0, "Give the directories of Kafka distributions.");
const classpath = join(distributions.at(-1), "libs/*");
const cluster = await startKafka({ classpath, settings: { "offsets.topic.num.partitions": 2 } });
const connection = ["--bootstrap-server", cluster.addresses[0]];

await createTopics(cluster, TOPICS, PARTITIONS.length);
await offsetsTopic(cluster);
const messages = PARTITIONS.flatMap((partition) => Array(30).fill({ partition, value: "payload" }));
for (const topic of TOPICS) await withProducer(cluster, (producer) => producer.send({ topic, messages }));
const consumer = new Program([
  ...java("org.apache.kafka.tools.consumer.ConsoleConsumer", {}, SMALL_JVM, classpath),
  ...[...connection, "--topic", "orders", "--group", RUNNING, "--from-beginning"],
]);
await commit(STOPPED, TOPICS[0]);
await until("a commit", async () => (await offsetsOf(RUNNING)).join() === "orders,0,30,orders,1,30", 1000);

for (const distribution of distributions) {
  await record(distribution).catch((error) => {
    console.error(error);
    process.exitCode = 1;
  });
}
await consumer.kill();
await cluster.close();

async function record(distribution) {
  const [, version] = /kafka-clients-([\d.]+)\.jar/.exec(readdirSync(join(distribution, "libs")).join());
  console.error(`Recording the scripts of ${version}`);
  const cwd = mkdtempSync(join(scratch, "tools-"));
  const scripts = SCRIPTS.filter((name) => existsSync(join(distribution, "bin", name)));
  const PATH = installTools(join(cwd, "bin"), Object.fromEntries(scripts.map((name) => [name, RECORDER])));
  const recording = {};
  const run = async (phase, program, ...args) => {
    const CALLS = join(cwd, phase);
    mkdirSync(CALLS);
    const env = { ...process.env, PATH, CALLS, DISTRIBUTION: distribution, LOG_DIR: cwd };
    await promisify(execFile)(program, args, { cwd, env, timeout: 300_000 }).finally(() => {
      if (readdirSync(CALLS).length > 0) recording[phase] = callsIn(CALLS, distribution);
    });
  };
  const refused = (phase, ...args) => run(phase, "kafka-consumer-groups.sh", ...connection, ...args).catch(() => {});

  for (const topic of TOPICS) await commit(LOST, topic);
  const offsets = await offsetsOf(LOST);
  await run("before", process.execPath, CLI, "copy", ...connection, "-o", "before.tar.gz");
  await withAdmin(cluster, (admin) => admin.deleteGroups([LOST]));
  assert.deepEqual(await offsetsOf(LOST), []);
  await run("after", process.execPath, CLI, "copy", ...connection, "-o", "after.tar.gz");
  await run("diff", process.execPath, CLI, "diff", "before.tar.gz", "after.tar.gz", "--restore", "out");
  await run("restore", "bash", "out/restore.sh", ...connection);
  assert.deepEqual(await offsetsOf(LOST), offsets);

  await refused("missing", "--describe", "--group", "missing");
  const reset = ["--reset-offsets", "--dry-run", "--export", "--from-file", "out/1-nightbatch.csv"];
  await refused("running", `--group=${RUNNING}`, ...reset);
  writeFileSync(pathOf(`../../cases/kafka-tools/${version}.json`), `${JSON.stringify(recording, null, 2)}\n`);
}

function callsIn(directory, distribution) {
  const calls = readdirSync(directory).map((name) => {
    const read = (file) => readFileSync(join(directory, name, file), "utf8").replaceAll(distribution, "/opt/kafka");
    return [read("call"), { status: Number(read("status")), stdout: read("stdout"), stderr: read("stderr") }];
  });
  return Object.fromEntries(calls.sort());
}

async function commit(groupId, topic) {
  const partitions = PARTITIONS.map((partition) => ({ partition, offset: String(10 + partition) }));
  const broker = await connect(cluster.addresses[0]);
  await until("the coordinator", async () => {
    const request = { groupId, groupGenerationId: -1, memberId: "", topics: [{ topic, partitions }] };
    const { responses } = await broker.send("OffsetCommit", 5, request);
    return responses[0].partitions.every(({ errorCode }) => errorCode === 0);
  });
  broker.close();
}

async function offsetsOf(groupId) {
  const topics = await withAdmin(cluster, (admin) => admin.fetchOffsets({ groupId }));
  return topics
    .flatMap(({ topic, partitions }) => partitions.map((row) => `${topic},${row.partition},${row.offset}`))
    .sort();
}
