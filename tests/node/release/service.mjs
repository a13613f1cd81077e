// The service that verdicts.mjs runs in a lab. Its arguments are `{bootstrap}` and `{instance}`.
import assert from "node:assert/strict";
import { writeSync } from "node:fs";

import { consumerOf, kafkaClient } from "./client.mjs";

const [bootstrap, instance] = process.argv.slice(2);
for (const name of ["KAFKA_BOOTSTRAP_SERVERS", "KAFKA_BROKERS", "SPRING_KAFKA_BOOTSTRAP_SERVERS"]) {
  assert.equal(process.env[name], bootstrap);
}
assert.equal(process.env.ORRERY_INSTANCE, instance);

const consumer = await consumerOf(kafkaClient(bootstrap));
await consumer.run({ eachMessage: async ({ message }) => writeSync(1, `${message.value}\n`) });
