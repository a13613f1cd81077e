// Plays one batch of schedules with real Java consumers.
import { setTimeout as sleep } from "node:timers/promises";

import { Program } from "../processes.mjs";
import { java, keyValues } from "../toolchains.mjs";
import { kaas, kafka } from "./clusters.mjs";
import { drawBatch, drawTopicBatch, END_MS, PARTITIONS, RECORDS_PER_SECOND } from "./draw.mjs";
import { FIRST_TOPIC, measure, RECREATED_TOPIC, withReachedAt } from "./measure.mjs";

const classic = (assignor, { sessionTimeoutMs }) => ({
  "group.protocol": "classic",
  "partition.assignment.strategy": `org.apache.kafka.clients.consumer.${assignor}`,
  "session.timeout.ms": sessionTimeoutMs,
});
const PROTOCOLS = {
  eager: (settings) => classic("RangeAssignor", settings),
  cooperative: (settings) => classic("CooperativeStickyAssignor", settings),
  consumer: () => ({ "group.protocol": "consumer" }),
};

/** A JVM with consumers of many groups. */
class Host extends Program {
  constructor(cluster) {
    super([...java("orrery.cluster.ScheduledConsumers"), cluster.addresses.join()]);
    this.topic = cluster.topic;
  }

  send(...words) {
    this.child.stdin.write(`${words.join(" ")}\n`);
  }

  start(groupId, settings, { consumer, instance, autoOffsetReset }, topic = this.topic) {
    const id = `${groupId}.${consumer}`;
    const properties = keyValues({
      "group.id": groupId,
      "client.id": id,
      "auto.offset.reset": autoOffsetReset ?? settings.autoOffsetReset ?? "latest",
      "max.poll.interval.ms": settings.maxPollIntervalMs,
      ...PROTOCOLS[settings.protocol](settings),
      // With the default limit, a poll would not return the whole backlog of a slow group.
      ...(settings.metadataMaxAgeMs && {
        "metadata.max.age.ms": settings.metadataMaxAgeMs,
        "max.poll.records": 10_000,
      }),
      ...(instance && { "group.instance.id": instance }),
    });
    const { pollMs, pollVariationPercent = 0, usesPattern = false } = settings;
    this.send("start", id, topic, pollMs, pollVariationPercent, usesPattern, ...properties);
  }

  /** Loads the classes of each protocol, which would otherwise delay the first consumers. */
  async warmUp(name, protocols) {
    const count = (event) => this.output.filter(({ text }) => text.includes(`"${event}"`)).length;
    for (const protocol of protocols) {
      const settings = { protocol, pollMs: 0, sessionTimeoutMs: 45_000, maxPollIntervalMs: 300_000 };
      this.start(`${name}-${protocol}`, settings, { consumer: "c" });
    }
    await this.until("the first assignments", () => count("assigned") >= protocols.length);
    await sleep(1000);
    for (const protocol of protocols) this.send("close", `${name}-${protocol}.c`);
    await this.until("the first closes", () => count("closed") >= protocols.length);
  }
}

/** Longer than the producer needs to finish what it has sent. */
const HALT_MS = 200;

/** Changes a topic and its traffic. Resolves to the time at which the change was confirmed. */
async function changeTopic(cluster, producer, topic, change) {
  if (change.action === "deleteTopic") {
    producer.send("halt", topic);
    await sleep(HALT_MS);
  }
  await cluster.changeTopics([topic], change);
  const now = Date.now();
  if (change.action === "addPartitions")
    producer.send("produce", topic, PARTITIONS, change.partitions, now, FIRST_TOPIC);
  if (change.action === "createTopic") producer.send("produce", topic, 0, change.partitions, now, RECREATED_TOPIC);
  return now;
}

/** Returns the batch's recording, and its raw events and requests. */
export async function playBatch(options) {
  const batch = options.hasTopics ? drawTopicBatch(options) : drawBatch(options);
  const [requests, commitDelays] = [[], new Map()];
  const commitDelayOf = (clientId) => commitDelays.get(clientId.split(".")[0]);
  const cluster = await { kafka, kaas }[options.flavor](batch, { requests, commitDelayOf });
  const hosts = [...batch.killTimes, END_MS].map(() => new Host(cluster));
  const protocols = [...new Set(batch.schedules.map(({ settings }) => settings.protocol))];
  await Promise.all(hosts.map((host, index) => host.warmUp(`warm-up${index}`, protocols)));

  const schedules = batch.schedules.map((schedule) => ({
    ...schedule,
    groupId: cluster.groupId(schedule.name),
    topic: options.hasTopics ? `t${schedule.name}` : cluster.topic,
  }));
  const topics = [...new Set(schedules.map(({ topic }) => topic))];
  if (options.hasTopics) await cluster.changeTopics(topics, { action: "createTopic", partitions: PARTITIONS });

  const origin = cluster.originAfter(Date.now() + 3000);
  const at = (time, act) => sleep(origin + time - Date.now()).then(act);
  const producer = hosts.at(-1);
  producer.send("traffic", origin, RECORDS_PER_SECOND);
  for (const topic of topics) producer.send("produce", topic, 0, PARTITIONS, origin, FIRST_TOPIC);
  const events = [];
  for (const { groupId, topic, settings, actions, topicChanges = [] } of schedules) {
    for (const change of topicChanges) {
      at(change.at, async () => {
        change.at = (await changeTopic(cluster, producer, topic, change)) - origin;
      });
    }
    commitDelays.set(groupId, settings.commitDelayMs);
    const hostOf = new Map();
    for (const step of actions) {
      const { action, consumer, instance, autoOffsetReset } = step;
      const id = `${groupId}.${consumer}`;
      if (action === "start") hostOf.set(consumer, hosts.at(step.host ?? -1));
      const host = hostOf.get(consumer);
      at(step.at, () => {
        if (action === "start") host.start(groupId, settings, step, topic);
        if (action === "kill") host.kill();
        if (action === "start" || action === "kill")
          events.push({ event: action, id, at: Date.now(), instance, autoOffsetReset });
        else host.send(action, id, step.ms ?? "");
      });
    }
  }
  const faults = await Promise.all(
    batch.faults.map((fault) =>
      at(fault.at, async () => ({ ...fault, at: Date.now() - origin, doneAt: (await cluster.play(fault)) - origin })),
    ),
  );
  await at(END_MS, () => {
    if (hosts.at(-1).exited) throw new Error("The consumers' JVM has ended early.");
    return Promise.all(hosts.map((host) => host.kill()));
  });
  await cluster.close();

  const timeline = (entries) =>
    entries
      .map((entry) => ({ ...entry, at: entry.at - origin }))
      .filter((entry) => entry.at >= 0 && entry.at <= END_MS)
      .sort((a, b) => a.at - b.at);
  const reported = hosts.flatMap((host) => host.output.map(({ text }) => JSON.parse(text)));
  const raw = {
    events: timeline([...events, ...reported]),
    requests: timeline(requests.map(({ clientId, ...request }) => ({ ...request, id: clientId }))),
  };
  const own = (entries, groupId) =>
    entries
      .filter(({ id }) => id.startsWith(`${groupId}.`))
      .map((entry) => ({ ...entry, consumer: entry.id.split(".")[1] }));
  const recording = {
    faults,
    elections: timeline(cluster.elections()).map((election) => withReachedAt(election, raw.requests)),
    schedules: schedules.map(({ name, groupId, settings, topicChanges }) => ({
      name,
      groupId,
      settings,
      topicChanges,
      ...measure(own(raw.events, groupId), own(raw.requests, groupId), topicChanges),
    })),
  };
  return { recording, raw };
}
