// Topics with too few replicas: a plan must name the partitions that refuse a write, and a printed reassignment must help.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";

import kafkajs from "kafkajs";

import { printedCommands } from "../../../support/node/printed.mjs";
import { until } from "../processes.mjs";

/** The replicas of each partition, and `min.insync.replicas`. kafkajs writes to no partition of a topic that has one offline. */
const TOPICS = {
  archive: ["0,1", 2],
  audit: ["2", 2],
  clicks: ["0:1,1:2,2:0", 1],
  ledger: ["0:1:2,2:1:0", 3],
  payments: ["0:1,1:2,2:0", 2],
};
const PARTITIONS = Object.entries(TOPICS).flatMap(([topic, [replicas]]) =>
  replicas.split(",").map((_, partition) => ({ topic, partition })),
);
const names = (partitions) => partitions.map(({ topic, partition }) => `${topic}-${partition}`);

/** Sends one record with acks=all to each partition. */
async function refusing({ addresses }) {
  const client = new kafkajs.Kafka({
    brokers: addresses.slice(0, 1),
    logLevel: 0,
    connectionTimeout: 30_000,
    retry: { retries: 2 },
  });
  const refused = [];
  for (const { topic, partition } of PARTITIONS) {
    const producer = client.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
    await producer.connect();
    const written = await producer
      .send({ topic, acks: -1, messages: [{ partition, value: "probe" }] })
      .catch((error) => {
        console.log(`${topic}-${partition}: ${error.message}`);
        return [];
      });
    if (written.length === 0) refused.push({ topic, partition });
    await producer.disconnect();
  }
  return names(refused);
}

function toolsOf(rehearsal) {
  const tool = (name, rest) => rehearsal.shell(`${name}.sh ${rehearsal.cluster.source} ${rest}`);
  const settled = () =>
    until("the replicas", async () => {
      const rows = (await tool("kafka-topics", "--describe")).matchAll(/\tReplicas: (\S+)\tIsr: (\S*)(.*)/g);
      return [...rows].every(([, replicas, isr, rest]) => replicas.length === isr.length && !rest.includes("Adding"));
    });
  return { tool, settled };
}

/** A reassignment takes one replica from two partitions. The printed one must bring the old lists back, in their order. */
export async function removedReplicas(rehearsal) {
  const { tool, settled } = toolsOf(rehearsal);
  const replicas = async () => (await tool("kafka-topics", "--describe --topic orders")).match(/(?<=\tReplicas: )\S+/g);
  await rehearsal.createTopic("orders", 3);
  await rehearsal.applications.add("billing", "orders");
  await rehearsal.applications.send("orders", 50);
  await rehearsal.applications.catchUp("billing");
  await rehearsal.copy("before");
  const former = await replicas();
  const partitions = [0, 2].map((partition) => ({
    topic: "orders",
    partition,
    replicas: former[partition].split(",").slice(0, 2).map(Number),
  }));
  writeFileSync(join(rehearsal.directory, "fewer.json"), JSON.stringify({ version: 1, partitions }));
  await tool("kafka-reassign-partitions", "--execute --reassignment-json-file fewer.json");
  await settled();
  assert.notDeepEqual(await replicas(), former);
  await rehearsal.copy("after");
  await rehearsal.follow(await rehearsal.ask("diff before.tar.gz after.tar.gz --fail-on worse", 1));
  await settled();
  assert.deepEqual(await replicas(), former);
  await rehearsal.applications.send("orders", 50);
  await rehearsal.expectAllRead();
}

export async function fewReplicas(rehearsal) {
  const { applications, cluster, record } = rehearsal;
  const { tool, settled } = toolsOf(rehearsal);
  /** Takes broker 2 away as planned, and brings it back. */
  const check = async (copy, change, whileDown) => {
    const args = `plan ${copy}.tar.gz --${change} 2 --format json`;
    const { steps } = JSON.parse(await rehearsal.shell(`kaas-orrery ${args}`));
    await cluster.brokers[2].program.kill("SIGTERM");
    if (change === "remove") await rehearsal.shell(`kafka-cluster.sh unregister ${cluster.source} --id 2`);
    const refused = await refusing(cluster);
    assert.deepEqual(names(steps[0].unavailable), refused);
    record.writes.push({ args, refused });
    await whileDown?.();
    await cluster.brokers[2].start();
    await settled();
  };
  /** Follows the answer's first step. */
  const reassign = async (answer, partitions) => {
    writeFileSync(join(rehearsal.directory, "replicas.json"), JSON.stringify({ version: 1, partitions }));
    await rehearsal.runPrinted(printedCommands(answer)[0], { REASSIGNMENT: "replicas.json" });
    await settled();
  };

  record.writes = [];
  for (const [topic, [replicas, minIsr]] of Object.entries(TOPICS)) {
    await tool(
      "kafka-topics",
      `--create --topic ${topic} --replica-assignment ${replicas} --config min.insync.replicas=${minIsr}`,
    );
    rehearsal.setPartitions(topic, replicas.split(",").length);
  }
  await rehearsal.createTopic("orders", 3);
  await applications.add("billing", "orders");
  await applications.send("orders", 50);
  assert.deepEqual(await refusing(cluster), []);
  await rehearsal.copy("before");
  await check("before", "restart", async () => {
    await rehearsal.copy("down");
    for (const options of ["", " --ignore code=partition-offline"]) {
      assert.match(
        await rehearsal.follow(await rehearsal.ask(`analyze down.tar.gz${options}`, 1)),
        options ? /payments/ : /audit/,
      );
    }
  });
  await check("before", "remove");

  const answer = await rehearsal.ask("plan before.tar.gz --remove 2 --fail-on no-go", 1);
  const rows = (await tool("kafka-topics", "--describe")).matchAll(/Topic: (\S+)\tPartition: (\d+)/g);
  await reassign(
    answer,
    [...rows].map(([, topic, index]) => ({ topic, partition: Number(index), replicas: [0, 1] })),
  );
  await rehearsal.copy("moved");
  await rehearsal.ask("plan moved.tar.gz --remove 2 --fail-on no-go", 0);
  await check("moved", "remove");
  assert.deepEqual(record.writes.at(-1).refused, []);
  await rehearsal.expectAllRead();
}
