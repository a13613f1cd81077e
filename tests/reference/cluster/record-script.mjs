// Records the client script's transcript on Apache Kafka. tests/node/lab/script.test.mjs replays it on the lab.
import { writeFileSync } from "node:fs";

import { createTopics, offsetsTopic } from "./admin.mjs";
import { runClientScript } from "./client-script.mjs";
import { TOPIC } from "./group-client.mjs";
import { startKafka } from "./kafka.mjs";
import { pathOf } from "./processes.mjs";

console.error("Recording the client script");
const settings = { "group.initial.rebalance.delay.ms": 0, "group.consumer.assignment.interval.ms": 0 };
const cluster = await startKafka({ brokers: 2, settings });
await createTopics(cluster, [TOPIC]);
await offsetsTopic(cluster);
writeFileSync(pathOf("../../cases/client-script.txt"), `${(await runClientScript(cluster)).join("\n")}\n`);
await cluster.close();
