// An Apache Kafka cluster in KRaft mode on 127.0.0.1.
import { mkdtempSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { freePorts, Program, run, scratch } from "./processes.mjs";
import { java, keyValues, SMALL_JVM } from "./toolchains.mjs";

export const KAFKA_VERSION = "4.4.0";

const CLUSTER_ID = "q1Sh-9_ISia_zwGINzRvyQ";
const CONTROLLER_ID = 100;

/** Formats and starts a cluster. */
export async function startKafka(options) {
  const cluster = await formatKafka(options);
  await cluster.start();
  return cluster;
}

/** A single broker is its own controller. Several have a separate one, which keeps the quorum when they fail. */
export async function formatKafka({ brokers: count = 1, settings = {}, jvm = SMALL_JVM, classpath } = {}) {
  const [controller, ...addresses] = (await freePorts(count + 1)).map((port) => `127.0.0.1:${port}`);
  const node = (id, roles, listeners) =>
    new KafkaNode(
      jvm,
      {
        "node.id": id,
        "process.roles": roles,
        listeners,
        "controller.quorum.voters": `${count === 1 ? 0 : CONTROLLER_ID}@${controller}`,
        "controller.listener.names": "CONTROLLER",
        "offsets.topic.replication.factor": count,
        "default.replication.factor": count,
        ...settings,
      },
      classpath,
    );
  const brokers = addresses.map((address, id) =>
    count === 1
      ? node(id, "broker,controller", `PLAINTEXT://${address},CONTROLLER://${controller}`)
      : node(id, "broker", `PLAINTEXT://${address}`),
  );
  const nodes = count === 1 ? brokers : [...brokers, node(CONTROLLER_ID, "controller", `CONTROLLER://${controller}`)];
  await Promise.all(nodes.map((node) => node.format()));
  return {
    addresses,
    brokers,
    nodes,
    start: () => Promise.all(nodes.map((node) => node.start())),
    close: () => Promise.all(nodes.map((node) => node.program.kill())),
  };
}

/** One process with its own configuration and data. */
export class KafkaNode {
  directory = mkdtempSync(join(scratch, "data-"));
  configFile = `${this.directory}.properties`;

  constructor(jvm, settings, classpath) {
    this.jvm = jvm;
    this.classpath = classpath;
    writeFileSync(this.configFile, keyValues({ ...settings, "log.dirs": this.directory }).join("\n"));
  }

  format(options = []) {
    const tool = java("kafka.tools.StorageTool", {}, SMALL_JVM, this.classpath);
    return run([...tool, "format", "-t", CLUSTER_ID, "-c", this.configFile, ...options]);
  }

  /** Resolves to the log line that reports the start. */
  start() {
    this.program = new Program([...java("kafka.Kafka", {}, this.jvm, this.classpath), this.configFile]);
    return this.program.until("Kafka's start", () =>
      this.program.log.find(({ text }) => text.includes("Kafka Server started")),
    );
  }
}

/** The partition of __consumer_offsets that stores a group. */
export function offsetsPartition(groupId, partitions) {
  const hash = groupId.split("").reduce((hash, unit) => (Math.imul(hash, 31) + unit.charCodeAt(0)) | 0, 0);
  return (Math.abs(hash) & 0x7fffffff) % partitions;
}
