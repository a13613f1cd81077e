// Real clients and Apache's admin tool against the lab. Run by `cargo xtask interop`.
import assert from "node:assert/strict";
import { describe, test } from "node:test";

import { startLab } from "kaas-orrery/lab";

import { PARTITIONS, produce, withAdmin } from "./admin.mjs";
import { launchConsumer } from "./consumers.mjs";
import { Program, run, textOf, until } from "./processes.mjs";
import { go, java, python } from "./toolchains.mjs";

const TOPIC = "orders";
const GROUP = "billing";

// Debian 12's kcat is built on librdkafka 2.0, which lacks the consumer protocol.
const CLIENTS = {
  classic: ["kcat", "confluent-kafka", "java", "franz-go"],
  consumer: ["confluent-kafka", "java", "franz-go"],
};
const SYSTEMS = [
  ["kaas", "classic"],
  ["kafka", "classic"],
  ["kafka", "consumer"],
];

// Installing a client blocks the event loop, and with it every lab.
python("consumer.py");
go("franz");

for (const [flavor, protocol] of SYSTEMS) {
  describe(`${flavor}, ${protocol} protocol`, { concurrency: true }, () => {
    for (const client of CLIENTS[protocol]) {
      test(`${client} resumes at the committed offsets after a failover`, (t) =>
        withLab(t, { flavor }, (fixture) => failover(fixture, client, protocol)));
    }
    test("kafka-consumer-groups lists, describes, resets and deletes", (t) =>
      withLab(t, { flavor }, (fixture) => administer(fixture, flavor, protocol)));
  });
}

test("kaas refuses the consumer protocol", (t) =>
  withLab(t, { flavor: "kaas" }, async ({ start }) => {
    const consumer = await start("java", "consumer");
    await until("the consumer to fail", () => consumer.exited);
    assert.match(textOf(consumer.log), /UnsupportedVersionException/);
  }));

describe("a kaas group that moved and was deleted", { concurrency: true }, () => {
  for (const [rules, listed] of [
    [{}, ""],
    [{ sweep: "none" }, ""],
    [{ sweep: "none", readFilter: "off" }, GROUP],
  ]) {
    test(`is ${listed ? "still" : "not"} listed with the rules ${JSON.stringify(rules)}`, (t) =>
      withLab(t, { flavor: "kaas", rules }, async (fixture) => {
        await moveAndDelete(fixture);
        assert.equal(await consumerGroups(fixture.lab, "--list"), listed);
      }));
  }
});

for (const flavor of ["kaas", "kafka"]) {
  test(`${flavor} takes a topic from kafka-topics and records from the idempotent Java producer`, (t) =>
    withLab(t, { flavor }, async ({ lab }) => {
      await run(tool(lab, "TopicCommand", "--create", "--topic", "notes", "--partitions", "1"));
      assert.match(await run(tool(lab, "TopicCommand", "--describe", "--topic", "notes")), /PartitionCount: 1/);
      const producer = new Program(tool(lab, "ConsoleProducer", "--topic", "notes"));
      producer.child.stdin.end("one\ntwo\n");
      assert.equal(await producer.exitCode, 0, textOf(producer.log));
      assert.match(textOf(producer.log), /ProducerId set to/);
      assert.equal(await run(["kcat", "-b", lab.bootstrapServers, "-C", "-e", "-t", "notes"]), "one\ntwo\n");
    }));
}

test("kcat reaches the end of a partition that has committed offsets but no records", (t) => {
  const volume = { "__consumer_offsets/g.json": { offsets: { [`${TOPIC}/0`]: 42 } } };
  const scenario = { scenario: 1, name: "gap", title: "Gap", flavor: "kaas", volume, steps: [{ cluster: "heal" }] };
  return withLab(t, { scenario }, async ({ lab }) => {
    const kcat = new Program(["kcat", "-b", lab.bootstrapServers, "-C", "-e", "-t", TOPIC, "-p", "0"]);
    t.after(() => kcat.kill());
    await until("kcat to exit", () => kcat.exited);
    assert.match(textOf(kcat.log), /Reached end of topic orders \[0\] at offset 42/);
  });
});

test("a drill is solved with kafka-consumer-groups", async (t) => {
  const log = [];
  const lab = await startLab({ drill: 1, log: (line) => log.push(line) });
  t.after(() => lab.close());
  assert.equal(await consumerGroups(lab, "--list"), "");
  assert.doesNotMatch(log.join(), /Drill solved/);
  await consumerGroups(
    lab,
    "--group",
    "billing",
    "--topic",
    "invoices",
    "--reset-offsets",
    "--to-earliest",
    "--execute",
  );
  assert.match(log.join(), /Drill solved/);
});

async function failover({ lab, start }, client, protocol) {
  const consumers = await Promise.all([1, 2, 3].map(() => start(client, protocol)));
  await untilShared(consumers);
  const { groups } = await withAdmin(lab, (admin) => admin.describeGroups([GROUP]));
  // DescribeGroups knows only classic groups. This catches a client that silently fell back to that protocol.
  assert.equal(groups[0].members.length, protocol === "classic" ? 3 : 0);
  await produceAndCommit(lab, 5);
  assert.deepEqual(recordsRead(consumers), recordRange(0, 5));

  const killed = lab.coordinator(GROUP);
  await lab.apply({ cluster: "kill", broker: killed });
  await until("a new coordinator", () => ![killed, null].includes(lab.coordinator(GROUP)));
  await untilCommitted(lab, 5);
  await produceAndCommit(lab, 10);
  await untilShared(consumers);
  // A rebalance may repeat uncommitted records, but never committed ones.
  assert.deepEqual(recordsRead(consumers, 5), recordRange(0, 5));
  assert.deepEqual([...new Set(recordsRead(consumers))], recordRange(0, 10));
  assert.deepEqual(await Promise.all(consumers.map((consumer) => consumer.close())), [0, 0, 0]);

  // Kafka fails over without a rebalance, so only a new consumer is certain to fetch the offsets.
  const successor = await start(client, protocol);
  await produceAndCommit(lab, 15);
  assert.deepEqual(recordsRead([successor]), recordRange(10, 15));
}

async function administer({ lab, start }, flavor, protocol) {
  const onGroup = (...args) => consumerGroups(lab, "--group", GROUP, ...args);
  const consumer = await start("confluent-kafka", protocol);
  await produceAndCommit(lab, 5);
  assert.equal(await consumerGroups(lab, "--list"), GROUP);
  // Like the real kaas, that flavour describes no assignments and returns no offsets unless the request names topics.
  const described = flavor === "kaas" ? [] : PARTITIONS;
  const rows = (await onGroup("--describe")).matchAll(new RegExp(`${GROUP} +${TOPIC} +(\\d) +5 +5 +0 +\\S{2}`, "g"));
  assert.deepEqual([...rows].map(([, partition]) => Number(partition)).sort(), described);
  assert.match(await onGroup("--describe", "--members"), new RegExp(`rdkafka +${described.length}$`));
  assert.match(await onGroup("--describe", "--state"), /Stable +1$/);
  // kaas refuses with the wrong error code: see `wire-code-67` in docs/MODEL.md.
  assert.match(await onGroup("--delete"), flavor === "kaas" ? /InvalidPrincipalType/ : /GroupNotEmpty/);
  await consumer.close();

  await onGroup("--reset-offsets", "--topic", TOPIC, "--to-offset", "2", "--execute");
  assert.deepEqual(
    await committedOffsets(lab),
    PARTITIONS.map(() => 2),
  );
  assert.match(await onGroup("--delete"), /was successful/);
  assert.equal(await consumerGroups(lab, "--list"), "");
  assert.deepEqual(
    await committedOffsets(lab),
    PARTITIONS.map(() => -1),
  );
}

async function moveAndDelete({ lab, start }) {
  const consumer = await start("confluent-kafka", "classic");
  await produceAndCommit(lab, 5);
  const target = lab.brokers.find(({ id }) => id !== lab.coordinator(GROUP)).id;
  await lab.apply({ cluster: "pin", groups: [GROUP], broker: target });
  await until("the consumer to rejoin", () => consumer.events("assigned").length > 1);
  assert.equal(lab.coordinator(GROUP), target);
  await consumer.close();
  assert.match(await consumerGroups(lab, "--delete", "--group", GROUP), /was successful/);
}

/** Runs `body` with a lab and a function that starts consumers. Shows their logs if it fails. */
async function withLab(t, options, body) {
  const lab = await startLab({ ...options, topics: { [TOPIC]: PARTITIONS.length }, log: (line) => t.diagnostic(line) });
  const consumers = [];
  const start = async (client, protocol) => {
    const settings = { "group.id": GROUP, ...(protocol === "consumer" && { "group.protocol": protocol }) };
    const consumer = await launchConsumer(lab, { client, topic: TOPIC, settings });
    consumers.push(consumer);
    consumer.start();
    return consumer;
  };
  try {
    await body({ lab, start });
  } catch (error) {
    for (const { log } of consumers) t.diagnostic(textOf(log.slice(-15)));
    throw error;
  } finally {
    await Promise.all(consumers.map((consumer) => consumer.kill()));
    await lab.close();
  }
}

function untilShared(consumers) {
  return until("two partitions per consumer", () => {
    const shares = consumers.map((consumer) => consumer.assignment());
    return shares.every((share) => share.length === 2) && new Set(shares.flat()).size === PARTITIONS.length;
  });
}

/** Appends five records to each partition and waits until the group has committed `end`. */
async function produceAndCommit(lab, end) {
  await produce(lab, TOPIC, 5);
  await untilCommitted(lab, end);
}

function untilCommitted(lab, end) {
  return until(
    `commits at offset ${end}`,
    async () => (await committedOffsets(lab)).every((offset) => offset === end),
    1000,
  );
}

async function committedOffsets(lab) {
  const [{ partitions }] = await withAdmin(lab, (admin) => admin.fetchOffsets({ groupId: GROUP, topics: [TOPIC] }));
  return partitions.map(({ offset }) => Number(offset));
}

function recordsRead(consumers, below = Infinity) {
  const records = consumers.flatMap((consumer) => consumer.events("record")).filter(({ offset }) => offset < below);
  return records.map(({ partition, offset }) => `${partition}@${offset}`).sort();
}

function recordRange(from, to) {
  const offsets = Array.from({ length: to - from }, (_, index) => from + index);
  return PARTITIONS.flatMap((partition) => offsets.map((offset) => `${partition}@${offset}`)).sort();
}

function tool(lab, name, ...args) {
  return [...java(`org.apache.kafka.tools.${name}`), "--bootstrap-server", lab.bootstrapServers, ...args];
}

async function consumerGroups(lab, ...args) {
  return (await run(tool(lab, "consumer.group.ConsumerGroupCommand", "--timeout", "60000", ...args))).trim();
}
