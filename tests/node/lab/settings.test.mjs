// What ordinary clients assume of a cluster: settings, addresses and member ids.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { startLab } from "kaas-orrery/lab";
import kafkajs from "kafkajs";

import { labWithClients, until } from "../../support/node/kafka.mjs";

const { TOPIC } = kafkajs.ConfigResourceTypes;
const once = { retry: { retries: 0 } };
const entries = (settings) => Object.entries(settings).map(([name, value]) => ({ name, value }));
const hasType = (type) => (error) => [error, error.cause, ...(error.errors ?? [])].some((own) => own?.type === type);

test("topics are created as the brokers' settings say", async (t) => {
  const config = { "num.partitions": 4, "message.max.bytes": 500 };
  const first = await labWithClients(t, { config });
  const send = async (clients, value) => (await clients.producer(once)).send({ topic: "new", messages: [{ value }] });
  await send(first, "x");
  assert.equal(first.lab.topics.new, 4);
  await assert.rejects(send(first, "x".repeat(500)), hasType("MESSAGE_TOO_LARGE"));
  const second = await labWithClients(t, { config: { "auto.create.topics.enable": false } });
  await assert.rejects(send(second, "x"), hasType("UNKNOWN_TOPIC_OR_PARTITION"));
  await assert.rejects(startLab({ config: { "num.partitions": 0 } }), /num.partitions must be a whole number from 1/);
});

test("a topic's settings are validated, kept, altered and applied", async (t) => {
  const { lab, ...clients } = await labWithClients(t, { flavor: "kafka" });
  const [admin, producer] = [await clients.admin(), await clients.producer(once)];
  const create = (settings) =>
    admin.createTopics({ topics: [{ topic: "t", replicationFactor: 3, configEntries: entries(settings) }] });
  const own = async () => {
    const { resources } = await admin.describeConfigs({ resources: [{ type: TOPIC, name: "t" }] });
    const set = resources[0].configEntries.filter(({ isDefault }) => !isDefault);
    return set.map(({ configName, configValue }) => `${configName}=${configValue}`);
  };
  await assert.rejects(create({ "retention.ms": "soon" }), hasType("INVALID_CONFIG"));
  await assert.rejects(create({ "retention.millis": "1" }), hasType("INVALID_CONFIG"));
  await create({ "retention.ms": "5" });
  assert.deepEqual(await own(), ["retention.ms=5"]);
  const configEntries = entries({ "min.insync.replicas": "3" });
  await admin.alterConfigs({ resources: [{ type: TOPIC, name: "t", configEntries }] });
  assert.deepEqual(await own(), ["min.insync.replicas=3"]);

  const send = (acks) => producer.send({ topic: "t", acks, messages: [{ value: "a" }, { value: "b" }] });
  await send(-1);
  const [{ leader }] = (await admin.fetchTopicMetadata({ topics: ["t"] })).topics[0].partitions;
  await admin.deleteTopicRecords({ topic: "t", partitions: [{ partition: 0, offset: "1" }] });
  assert.equal((await admin.fetchTopicOffsets("t"))[0].low, "1");
  await lab.apply({ cluster: "shutdown", broker: lab.brokers.find(({ nodeId }) => nodeId !== leader).id });
  await assert.rejects(send(-1), hasType("NOT_ENOUGH_REPLICAS"));
  assert.equal((await send(1))[0].baseOffset, "2");
});

test("topics and settings are accepted and rejected as by Kafka 4.4.0", async (t) => {
  const admin = await (await labWithClients(t, { flavor: "kafka" })).admin();
  const create = (topic, settings = {}) =>
    admin.createTopics({ topics: [{ topic, configEntries: entries(settings) }] });
  for (const settings of [
    { "compression.gzip.level": "0" },
    { "compression.gzip.level": "10" },
    { "compression.lz4.level": "18" },
    { "compression.zstd.level": "23" },
    { "min.compaction.lag.ms": "2", "max.compaction.lag.ms": "1" },
    { "remote.storage.enable": "true" },
    { "leader.replication.throttled.replicas": "0-1" },
  ]) {
    await assert.rejects(create("x.y", settings), hasType("INVALID_CONFIG"), JSON.stringify(settings));
  }
  await create("x.y", {
    "compression.gzip.level": "-1",
    "errors.deadletterqueue.group.enable": "false",
    "follower.replication.throttled.replicas": "*",
    "leader.replication.throttled.replicas": "0:1,1:2",
    "max.decompressed.message.bytes": "1000000",
    "remote.copy.lag.bytes": "-1",
    "remote.copy.lag.ms": "0",
  });
  await assert.rejects(create("x_y"), hasType("INVALID_TOPIC_EXCEPTION"));
  const { resources } = await admin.describeConfigs({ resources: [{ type: TOPIC, name: "x.y" }] });
  assert.equal(resources[0].configEntries.length, 37);
});

test("member ids differ between labs, unless the saved seed is given", async (t) => {
  async function join(seed) {
    const config = { "group.initial.rebalance.delay.ms": 0 };
    const { lab, consumer } = await labWithClients(t, { flavor: "kafka", config, seed });
    await consumer("g", "c");
    const { member } = lab.events().find(({ what }) => what === "memberAdded");
    return { member, seed: JSON.parse(lab.scenario().text).seed };
  }
  const first = await join();
  assert.notEqual((await join()).member, first.member);
  assert.deepEqual(await join(first.seed), first);
});

test("clients are told the advertised address", {
  skip: process.platform !== "linux" && "needs 127.0.0.2",
}, async (t) => {
  const { lab, logs, admin } = await labWithClients(t, { brokers: 1, listen: "127.0.0.2" });
  const { brokers } = await (await admin()).describeCluster();
  assert.deepEqual([`${brokers[0].host}:${brokers[0].port}`, logs], [lab.bootstrapServers, []]);
  assert.match(lab.bootstrapServers, /^127\.0\.0\.2:/);
  const mapped = await startLab({
    brokers: 1,
    listen: "127.0.0.3",
    port: brokers[0].port,
    advertise: "127.0.0.4:9092",
  });
  t.after(() => mapped.close());
  assert.equal(mapped.bootstrapServers, "127.0.0.4:9092");
});

test("two groups with one client id have unknown counts", async (t) => {
  const config = { "group.initial.rebalance.delay.ms": 0 };
  const { lab, consumer } = await labWithClients(t, { flavor: "kafka", config });
  await Promise.all(["a", "b"].map((group) => consumer(group, "same")));
  lab.produce({ events: 50 });
  await until(t, () => lab.report().groups.every(({ fetched }) => fetched === null));
  assert.equal(lab.report().status, "unknown");
  assert.match(lab.report().text, /its own client\.id/);
});

test("the CommonJS build, which Jest loads, starts a lab", async () => {
  const path = fileURLToPath(new URL("lab.cjs", import.meta.resolve("kaas-orrery/lab")));
  const lab = await createRequire(import.meta.url)(path).startLab({ page: true });
  assert.equal((await fetch(lab.pageUrl)).status, 200);
  await lab.close();
});

test("the lab serves each release of kaas", async (t) => {
  for (const [version, state] of [
    ["0.3.7", "Empty"],
    ["0.3.63", "Dead"],
    ["0.3.68", "Dead"],
  ]) {
    const clients = await labWithClients(t, { version });
    const { groups } = await (await clients.admin()).describeGroups(["unknown"]);
    assert.equal(groups[0].state, state, version);
  }
  await assert.rejects(startLab({ version: "0.4" }), /version/);
  await assert.rejects(startLab({ flavor: "kafka", version: "0.3.63" }), /only in the flavor kaas/);
});
