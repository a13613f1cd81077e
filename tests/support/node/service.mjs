// A kafkajs service for the lab to judge. Its argument is the defect that it has, if any.
import { writeSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import kafkajs from "kafkajs";

const defect = process.argv[2];
const retry = { initialRetryTime: 100, maxRetryTime: 300, retries: 1 };
const kafka = new kafkajs.Kafka({
  clientId: "billing-service",
  brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(","),
  logLevel: kafkajs.logLevel.NOTHING,
  connectionTimeout: 30_000,
  retry,
});
const consumer = kafka.consumer({
  groupId: "billing",
  sessionTimeout: 6000,
  rebalanceTimeout: 6000,
  heartbeatInterval: 300,
  maxWaitTimeInMs: 200,
  retry: { ...retry, restartOnFailure: async () => defect !== "never-reconnects" },
});

/** The second line lets a test count without the lab. */
const report = (partition, { value, offset }) => writeSync(1, `${value}\ndone ${partition} ${offset}\n`);

async function eachMessage({ partition, message, heartbeat }) {
  while (defect === "hangs" && Number(message.offset) >= 2) await setTimeout(300).then(heartbeat);
  if (defect === "commits-first") setTimeout(1500).then(() => report(partition, message));
  else if (defect !== "silent") report(partition, message);
}

console.log(`pid ${process.pid}\nPYTHONUNBUFFERED=${process.env.PYTHONUNBUFFERED}`);
// The process stays, as one with a health check does.
setInterval(() => {}, 1000);
const stop = () => consumer.disconnect().finally(() => process.exit(defect === "fails-to-stop" ? 1 : 0));
if (defect !== "hangs") process.on("SIGTERM", defect === "ignores-sigterm" ? () => {} : stop);
if (defect === "exits-on-error") consumer.on(consumer.events.CRASH, () => process.exit(3));
await consumer.subscribe({ topic: "events", fromBeginning: true });
await consumer.run({ eachMessage });
