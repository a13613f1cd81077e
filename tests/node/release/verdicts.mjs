// Release cases: the lab's report and its run of a service, on 127.0.0.1. Nothing that depends on time is recorded.
import { once } from "node:events";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";

import { consumerOf, kafkaClient } from "./client.mjs";
import { start, withoutRandomParts } from "./command.mjs";

const CLUSTER = { flavor: "kafka", brokers: 1, topics: { events: 1 }, config: { groupInitialRebalanceDelayMs: 0 } };
const FLAGS = "--no-page --flavor kafka --brokers 1 --topic events:1 --config group.initial.rebalance.delay.ms=0";
const SERVICE = [process.execPath, fileURLToPath(new URL("service.mjs", import.meta.url)), "{bootstrap}", "{instance}"];

const CALLS = {
  "report without groups": (lab) => lab.report(),
  "report unknown condition": (lab) => lab.report({ failOn: "slow" }),
  "waitUntilStable timeout": (lab) => lab.waitUntilStable({ group: "billing", members: 1, timeoutMs: 0 }),
  "produce unknown topic": (lab) => lab.produce({ orders: 1 }, { value: "{id}" }),
  "play wait": (lab) => lab.play("wait 1ms"),
  "play unknown fault": (lab) => lab.play("explode"),
  "play without instances": (lab) => lab.play("crash instance"),
  "run without a command": (lab) => lab.run({ command: [] }),
};
const FAULTS = [
  "kill kafka-0 for 1ms",
  "shutdown kafka-1 for 1ms",
  "silence leader of events-0 for 1ms",
  "lose Heartbeat for 1ms",
  "delay Fetch by 5ms for 1ms",
  "fail OffsetCommit with NOT_COORDINATOR for 1ms",
];

export function* cases(context) {
  const { startLab } = context.require("kaas-orrery/lab");
  const withLab = async (options, use) => {
    const lab = await startLab({ ...CLUSTER, ...options, log() {} });
    try {
      return await use(lab);
    } finally {
      await lab.close();
    }
  };
  const commonJs = context.manifest.exports["./lab"].require;
  yield ["types for require", () => existsSync(join(context.home, commonJs.types))];
  yield ["require without ES modules", () => typeof context.require(commonJs.default).startLab];
  for (const [name, call] of Object.entries(CALLS)) yield [name, () => withLab({}, call)];
  for (const fault of FAULTS) yield [fault, () => withLab({ brokers: 3 }, (lab) => played(lab, fault))];
  yield [
    "advertise and seed",
    () =>
      withLab({ listen: "127.0.0.1", advertise: "localhost", seed: 7 }, (lab) => ({
        addresses: withoutRandomParts(lab.bootstrapServers),
        seed: JSON.parse(lab.scenario().text).seed,
      })),
  ];
  yield ["reports on a consumer", () => withLab({ stallMs: 600_000, recoveryMs: 600_000 }, consumed)];
  yield ["lab -- COMMAND", () => judged(context)];
  yield ["lab --fail-on without a command", () => interrupted(context)];
}

/** The steps that a fault is saved as. */
async function played(lab, fault) {
  await lab.play(fault);
  return JSON.parse(lab.scenario().text).steps.flatMap(({ cluster }) => cluster ?? []);
}

/** Of five records, the consumer fetches all, processes the first twice and the second never, and commits in two steps. */
async function consumed(lab) {
  const kafka = kafkaClient(lab.bootstrapServers);
  const [producer, consumer] = [kafka.producer(), await consumerOf(kafka)];
  try {
    await producer.connect();
    await producer.send({ topic: "events", messages: Array(5).fill({ value: "x" }) });
    await new Promise((resolve, reject) => {
      const eachMessage = async ({ message }) => message.offset === "4" && resolve();
      consumer.on(consumer.events.CRASH, ({ payload }) => reject(payload.error));
      consumer.run({ autoCommit: false, eachMessage }).catch(reject);
    });
    await lab.waitUntilStable({ group: "billing" });
    const partition = { topic: "events", partition: 0 };
    for (const offset of [0, "0", 2n]) lab.processed({ group: "billing", ...partition, offset });
    await consumer.commitOffsets([{ ...partition, offset: "3" }]);
    const reports = {};
    for (const failOn of ["none", "repeated", "lag>1", "lag>2", ["skipped", "two-owners", "exited"]]) {
      const { status, exitCode, groups } = lab.report({ failOn });
      reports[failOn] = { status, exitCode, problems: groups[0].problems };
    }
    // While records wait, the default conditions depend on time.
    for (const offset of [3, 4]) lab.processed({ ...partition, offset });
    await consumer.commitOffsets([{ ...partition, offset: "5" }]);
    return { ...reports, default: untimed(lab.report({ group: "billing" })) };
  } finally {
    await Promise.all([producer.disconnect(), consumer.disconnect()]);
  }
}

function untimed({ groups, ...report }) {
  const group = (own) => ({ ...own, longestWaitMs: typeof own.longestWaitMs });
  return { ...report, groups: groups.map(group) };
}

/** A correct service passes. How many records it fetches depends on time. */
async function judged(context) {
  const service = "--instances 1 --members 1 --group billing --produce events:100 --value v-{id} --prints-records";
  const limits = "--fail-on default,lag>0 --stall-after 10m --recover-within 10m --timeout 5m";
  const lab = start(
    context,
    `lab ${FLAGS} ${service} ${limits} --format json`,
    "--fault",
    "pause instance 1 for 1ms",
    "--",
    ...SERVICE,
  );
  const [stdout, stderr, [status]] = await Promise.all([text(lab.stdout), text(lab.stderr), once(lab, "exit")]);
  if (stdout === "") throw new Error(stderr);
  const { groups, notes, ...report } = JSON.parse(stdout);
  const group = ({ groupId, status, lag, skipped, lost, problems, faults }) => ({
    groupId,
    status,
    counts: { lag, skipped, lost },
    problems,
    faults: faults.map(({ fault, atMs, recoveryMs }) => [typeof fault, typeof atMs, typeof recoveryMs]),
  });
  return { status, report: { ...report, groups: groups.map(group) } };
}

async function interrupted(context) {
  const flags = "--listen 127.0.0.1 --advertise localhost --seed 7 --fail-on default --format json";
  const lab = start(context, `lab ${FLAGS} ${flags}`);
  let notices = "";
  lab.stderr.on("data", (chunk) => {
    notices += chunk;
    if (!lab.killed && notices.includes("bootstrap.servers=")) lab.kill("SIGINT");
  });
  const [stdout, [status]] = await Promise.all([text(lab.stdout), once(lab, "close")]);
  const address = withoutRandomParts(/bootstrap\.servers=\S+/.exec(notices)[0]);
  return { status, address, report: JSON.parse(stdout) };
}
