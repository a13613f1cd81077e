// The programs on a rehearsal's PATH.
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";

import { pathOf, run } from "../processes.mjs";
import { java, SMALL_JVM } from "../toolchains.mjs";

/** Maven has Kafka's tools, but not the scripts that start them. */
const MAIN_CLASSES = {
  "kafka-acls": "org.apache.kafka.tools.AclCommand",
  "kafka-broker-api-versions": "org.apache.kafka.tools.BrokerApiVersionsCommand",
  "kafka-cluster": "org.apache.kafka.tools.ClusterTool",
  "kafka-configs": "org.apache.kafka.tools.ConfigCommand",
  "kafka-console-consumer": "org.apache.kafka.tools.consumer.ConsoleConsumer",
  "kafka-consumer-groups": "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand",
  "kafka-get-offsets": "org.apache.kafka.tools.GetOffsetShell",
  "kafka-groups": "org.apache.kafka.tools.GroupsCommand",
  "kafka-leader-election": "org.apache.kafka.tools.LeaderElectionCommand",
  "kafka-log-dirs": "org.apache.kafka.tools.LogDirsCommand",
  "kafka-metadata-quorum": "org.apache.kafka.tools.MetadataQuorumCommand",
  "kafka-reassign-partitions": "org.apache.kafka.tools.reassign.ReassignPartitionsCommand",
  "kafka-streams-groups": "org.apache.kafka.tools.streams.StreamsGroupCommand",
  "kafka-topics": "org.apache.kafka.tools.TopicCommand",
  "kafka-transactions": "org.apache.kafka.tools.TransactionsCommand",
};

const quote = (word) => `'${word.replaceAll("'", "'\\''")}'`;

/** Writes an executable that runs `command` with its own arguments appended. */
export function writeScript(path, command) {
  writeFileSync(path, `#!/bin/sh\nexec ${command.map(quote).join(" ")} "$@"\n`, { mode: 0o755 });
}

/** Writes the scripts. One call to the broker at `address` fills a class data archive, which shortens their start. */
export async function writeKafkaScripts(directory, address) {
  mkdirSync(directory, { recursive: true });
  const archive = join(directory, "classes.jsa");
  // The JVM archives classes only if the class path has no directory.
  const jars = process.env.KAFKA_CLASSPATH.split(delimiter).filter((path) => path.endsWith(".jar"));
  const properties = { "log4j2.configurationFile": pathOf("rehearsals/tools-log4j2.properties") };
  const tool = (name, option) =>
    java(MAIN_CLASSES[name], properties, [...SMALL_JVM, "-Xlog:disable", option], jars.join(delimiter));
  const training = tool("kafka-consumer-groups", `-XX:ArchiveClassesAtExit=${archive}`);
  await run([...training, "--bootstrap-server", address, "--describe", "--all-groups"]);
  for (const name of Object.keys(MAIN_CLASSES)) {
    writeScript(join(directory, `${name}.sh`), tool(name, `-XX:SharedArchiveFile=${archive}`));
  }
}

/** Writes an executable that calls `handle` in this process with its arguments, and prints the result. */
export async function writeCallback(path, handle) {
  const server = createServer(async (socket) => {
    const [line] = await once(createInterface({ input: socket }), "line");
    socket.end((await handle(...line.split(" "))) ?? "");
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  const script = `exec 3<>/dev/tcp/127.0.0.1/${server.address().port} && echo "$*" >&3 && cat <&3`;
  writeScript(path, ["bash", "-c", script, "bash"]);
}
