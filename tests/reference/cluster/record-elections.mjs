// Records tests/cases/kafka-runs/elections.json: leaders, ISRs and ELRs as brokers stop and return in a drawn order.
// The README in that directory has the method and the definitions.
import { writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

import { withAdmin } from "./admin.mjs";
import { KafkaNode } from "./kafka.mjs";
import { freePorts, pathOf, run, until } from "./processes.mjs";
import { Random } from "./random.mjs";
import { java, SMALL_JVM } from "./toolchains.mjs";

const STEPS = 48;
const BROKERS = [1, 2, 3];
/** The controller notices a killed broker only when its session ends. */
const SETTLING_MS = { kill: 11_000, shutdown: 0, restart: 2000 };

/** Every ordered selection of one or more brokers. */
function selections(brokers) {
  return brokers.flatMap((first) => {
    const rests = [[], ...selections(brokers.filter((other) => other !== first))];
    return rests.map((rest) => [first, ...rest]);
  });
}

/** Broker 0 is the controller and has no replicas, so that it can describe the others. */
async function startCluster() {
  const [controller, ...addresses] = (await freePorts(5)).map((port) => `127.0.0.1:${port}`);
  const nodes = addresses.map(
    (address, id) =>
      new KafkaNode(SMALL_JVM, {
        "node.id": id,
        "process.roles": id === 0 ? "broker,controller" : "broker",
        listeners: `PLAINTEXT://${address}${id === 0 ? `,CONTROLLER://${controller}` : ""}`,
        "controller.quorum.voters": `0@${controller}`,
        "controller.listener.names": "CONTROLLER",
        "auto.leader.rebalance.enable": false,
      }),
  );
  await Promise.all(nodes.map((node) => node.format()));
  await Promise.all(nodes.map((node) => node.start()));
  return { nodes, addresses: addresses.slice(0, 1) };
}

/** Each partition as `[leader, ISR, ELR]`, in the order of the topics and their partitions. */
async function describe({ addresses }) {
  const command = java("org.apache.kafka.tools.TopicCommand");
  const text = await run([...command, "--bootstrap-server", addresses[0], "--describe"]);
  const ids = (list) => list.split(",").filter(Boolean).map(Number).sort();
  const rows = [...text.matchAll(/Topic: (\S+)\tPartition: (\d+)\tLeader: (\w+)\t.*\tIsr: (\S*)\tElr: (\S*)\t/g)];
  rows.sort((a, b) => a[1].localeCompare(b[1]) || a[2] - b[2]);
  return rows.map(([, , , leader, isr, elr]) => [leader === "none" ? null : Number(leader), ids(isr), ids(elr)]);
}

async function settledPartitions(cluster) {
  let before;
  return until("two equal descriptions", async () => {
    const [earlier, partitions] = [before, await describe(cluster)];
    before = JSON.stringify(partitions);
    return before === earlier && partitions;
  });
}

console.error(`Recording ${STEPS} steps (about 12 minutes)`);
const cluster = await startCluster();
const replicas = selections(BROKERS).sort((a, b) => a.length - b.length);
const minIsrs = [1, 2, 3];
const topics = minIsrs.flatMap((minIsr) =>
  [1, 2, 3].map((factor) => ({
    topic: `min-isr-${minIsr}-replicas-${factor}`,
    replicaAssignment: replicas
      .filter((own) => own.length === factor)
      .map((own, partition) => ({ partition, replicas: own })),
    configEntries: [{ name: "min.insync.replicas", value: String(minIsr) }],
  })),
);
await withAdmin(cluster, (admin) => admin.createTopics({ topics, waitForLeaders: false, timeout: 30_000 }));
await sleep(5000);

const [random, running, steps] = [new Random("elections"), new Set(BROKERS), []];
while (steps.length < STEPS) {
  // Stops are likelier than starts, so that partitions often lose all their replicas.
  const stopped = BROKERS.filter((broker) => !running.has(broker));
  const broker = random.pick([...running, ...running, ...stopped]);
  const action = running.delete(broker) ? random.pick(["kill", "shutdown"]) : "restart";
  if (action === "restart") running.add(broker);
  const node = cluster.nodes[broker];
  await (action === "restart" ? node.start() : node.program.kill(action === "kill" ? "SIGKILL" : "SIGTERM"));
  await sleep(SETTLING_MS[action]);
  steps.push(JSON.stringify({ action, broker, partitions: await settledPartitions(cluster) }));
}
const head = JSON.stringify({ minIsrs, replicas }).slice(0, -1);
writeFileSync(pathOf("../../cases/kafka-runs/elections.json"), `${head},"steps":[\n${steps.join(",\n")}\n]}\n`);
await Promise.all(cluster.nodes.map((node) => node.program.kill()));
