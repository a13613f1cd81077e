// kafkajs clients on a lab.
import { setTimeout } from "node:timers/promises";
import { startLab } from "kaas-orrery/lab";
import kafkajs from "kafkajs";

const RETRY = { initialRetryTime: 100, maxRetryTime: 500, retries: 100 };

/** Starts a lab and returns it with factories for connected clients. All of them end with the test. */
export async function labWithClients(t, options) {
  const logs = [];
  const lab = await startLab({ ...options, log: (line) => logs.push(line) });
  const clients = [];
  t.after(async () => {
    await Promise.allSettled(clients.map((client) => client.disconnect()));
    await lab.close();
  });
  async function connect(kind, settings, clientId = kind) {
    const config = { clientId, brokers: lab.addresses, logLevel: kafkajs.logLevel.NOTHING, connectionTimeout: 30_000 };
    const client = new kafkajs.Kafka({ ...config, retry: RETRY })[kind]({ retry: RETRY, ...settings });
    clients.push(client);
    await client.connect();
    return client;
  }
  async function consumer(groupId, clientId, eachMessage = async () => {}) {
    // Few retries, so that kafkajs soon restarts the consumer and looks for its coordinator again.
    const settings = {
      groupId,
      sessionTimeout: 10_000,
      heartbeatInterval: 300,
      maxWaitTimeInMs: 200,
      retry: { ...RETRY, retries: 1 },
    };
    const client = await connect("consumer", settings, clientId);
    await client.subscribe({ topic: "events", fromBeginning: true });
    await client.run({ eachMessage });
    return client;
  }
  return { lab, logs, consumer, admin: () => connect("admin"), producer: (settings) => connect("producer", settings) };
}

/** Waits for a condition, until the test times out. */
export async function until(t, condition) {
  while (!(await condition())) await setTimeout(50, undefined, { signal: t.signal });
}
