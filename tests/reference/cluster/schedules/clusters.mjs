// The two clusters on which schedules run. In both, the faults affect the coordinator and no partition of the topic.
import assert from "node:assert/strict";

import { createTopics, offsetsTopic, withAdmin } from "../admin.mjs";
import { KafkaNode } from "../kafka.mjs";
import { freePorts } from "../processes.mjs";
import { SMALL_JVM } from "../toolchains.mjs";
import { PARTITIONS } from "./draw.mjs";
import { startProxy } from "./proxy.mjs";

/** The longest period of the kaas tasks that move groups. */
const ALIVE_CHECK_MS = 2000;

const local = (port) => `127.0.0.1:${port}`;

/** Broker 0 is the controller and has the records. Brokers 1 and 2 have the only partition of __consumer_offsets. */
export async function kafka({ consumerSessionTimeoutMs }, traffic) {
  const [controller, ...ports] = await freePorts(9);
  const [own, internal, advertised] = [ports.slice(0, 3), ports.slice(3, 6), [ports[0], ...ports.slice(6)]];
  const nodes = own.map((port, id) => {
    const listeners = (clientPort) => `PLAINTEXT://${local(clientPort)},INTERNAL://${local(internal[id])}`;
    return new KafkaNode(SMALL_JVM, {
      "node.id": id,
      "process.roles": id === 0 ? "broker,controller" : "broker",
      listeners: listeners(port) + (id === 0 ? `,CONTROLLER://${local(controller)}` : ""),
      "advertised.listeners": listeners(advertised[id]),
      "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT",
      "inter.broker.listener.name": "INTERNAL",
      "controller.quorum.voters": `0@${local(controller)}`,
      "controller.listener.names": "CONTROLLER",
      "offsets.topic.num.partitions": 1,
      "auto.leader.rebalance.enable": false,
      "auto.create.topics.enable": false,
      "group.consumer.session.timeout.ms": consumerSessionTimeoutMs,
      "group.consumer.min.session.timeout.ms": consumerSessionTimeoutMs,
    });
  });
  const proxies = await Promise.all(
    [1, 2].map((id) => startProxy({ ...traffic, port: advertised[id], target: own[id] })),
  );
  await Promise.all(nodes.map((node) => node.format()));
  await Promise.all(nodes.map((node) => node.start()));
  const programs = nodes.map((node, broker) => ({ broker, program: node.program }));
  const cluster = { addresses: [local(own[0])] };
  const on = (replicas) => (_, partition) => ({ partition, replicas });
  const topics = [
    { topic: "events", replicaAssignment: Array.from({ length: PARTITIONS }, on([0])) },
    { topic: "__consumer_offsets", replicaAssignment: Array.from({ length: 1 }, on([1, 2])) },
  ];
  await withAdmin(cluster, (admin) => admin.createTopics({ topics, waitForLeaders: false, timeout: 30_000 }));
  await offsetsTopic(cluster);
  return {
    ...cluster,
    topic: "events",
    originAfter: (time) => time,
    groupId: (name) => `g${name}`,
    /** Applies a change of topics, whose partitions are all on broker 0. */
    changeTopics: (names, { action, partitions }) =>
      withAdmin(cluster, (admin) => {
        if (action === "deleteTopic") return admin.deleteTopics({ topics: names });
        if (action === "addPartitions") {
          const assignments = Array(partitions - PARTITIONS).fill([0]);
          return admin.createPartitions({
            topicPartitions: names.map((topic) => ({ topic, count: partitions, assignments })),
          });
        }
        const replicaAssignment = Array.from({ length: partitions }, on([0]));
        const topics = names.map((topic) => ({ topic, replicaAssignment }));
        return admin.createTopics({ topics, waitForLeaders: false, timeout: 30_000 });
      }),
    /** Resolves to the time at which the broker's port closed, or at which it was unfenced. */
    async play({ action, broker }) {
      const node = nodes[broker];
      if (action === "restart") {
        const started = node.start();
        programs.push({ broker, program: node.program });
        return (await started).at;
      }
      const { program } = node;
      const signalledAt = Date.now();
      await program.kill(action === "kill" ? "SIGKILL" : "SIGTERM");
      if (action === "kill") return signalledAt;
      return program.log.find(({ text }) => text.includes("Stopping socket server request processors")).at;
    },
    /** When a broker had loaded the offsets partition. */
    elections: () =>
      programs.flatMap(({ broker, program }) =>
        program.log
          .filter(({ text }) => text.includes("Finished loading of metadata from __consumer_offsets-0"))
          .map(({ at }) => ({ at, broker })),
      ),
    async close() {
      await Promise.all(nodes.map((node) => node.program.kill()));
      for (const proxy of proxies) proxy.close();
    },
  };
}

/** The lab's kaas flavour. Its brokers are the model's, so only the consumers are real. */
export async function kaas(_, traffic) {
  const { startLab } = await import("kaas-orrery/lab");
  // The lab needs two ranges of three ports. Recording fails if one of the others is taken.
  const [port] = await freePorts(1);
  const first = port + 3;
  const lab = await startLab({
    flavor: "kaas",
    seed: 0,
    topics: { unused: 1 },
    port,
    advertise: local(first),
  });
  const startedAt = Date.now();
  const proxies = await Promise.all(
    lab.brokers.map((_, index) => startProxy({ ...traffic, port: first + index, target: port + index })),
  );
  const cluster = { addresses: [local(first)] };
  const names = Array.from({ length: 80 }, (_, number) => `events${number}`);
  await createTopics(cluster, names, PARTITIONS);
  const { topics } = await withAdmin(cluster, (admin) => admin.fetchTopicMetadata({ topics: names }));
  const spared = topics.find(({ partitions }) => partitions.every(({ leader }) => leader !== 1));
  assert.ok(spared, "kaas-1 leads a partition of every topic.");
  return {
    ...cluster,
    topic: spared.name,
    /** Keeps the periodic tasks in the phase that they have in a scenario. */
    originAfter: (time) => startedAt + Math.ceil((time - startedAt) / ALIVE_CHECK_MS) * ALIVE_CHECK_MS,
    groupId(name) {
      for (let suffix = 0; ; suffix += 1) {
        if (lab.coordinator(`g${name}-${suffix}`) === "kaas-1") return `g${name}-${suffix}`;
      }
    },
    async play({ action, broker }) {
      await lab.apply({ cluster: action, broker: `kaas-${broker}` });
      return Date.now();
    },
    elections: () => [],
    async close() {
      await lab.close();
      for (const proxy of proxies) proxy.close();
    },
  };
}
