// Three brokers of Apache Kafka, and the program `restart-broker ID`.
import { join } from "node:path";

import { offsetsTopic } from "../admin.mjs";
import { startKafka } from "../kafka.mjs";
import { writeCallback } from "./scripts.mjs";

/** Long enough that a stopped static member is still in its group when the restore begins. */
export const STATIC_SESSION_MS = 25_000;

export async function startKafkaCluster(bin) {
  const settings = {
    "min.insync.replicas": 2,
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:ANONYMOUS",
    "offsets.topic.num.partitions": 6,
    "auto.create.topics.enable": false,
    "group.initial.rebalance.delay.ms": 0,
    "group.consumer.min.session.timeout.ms": STATIC_SESSION_MS,
    "group.consumer.session.timeout.ms": STATIC_SESSION_MS,
  };
  const { addresses, brokers, close } = await startKafka({ brokers: 3, settings });
  const cluster = {
    system: "kafka",
    addresses,
    brokers,
    close,
    source: `--bootstrap-server ${addresses[0]}`,
    variables: { RESTART: 'restart-broker "$1"' },
  };
  await offsetsTopic(cluster);
  await writeCallback(join(bin, "restart-broker"), async (id) => {
    await cluster.onRestart(id, () => brokers[id].program.kill("SIGTERM"));
    // Like a service manager, it does not wait until the broker is ready.
    cluster.restarted = brokers[id].start();
  });
  return cluster;
}
