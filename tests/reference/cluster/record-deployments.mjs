// Records rolling deployments of Java consumers on one broker. The argument names a file in tests/cases/kafka-runs.
// The README in that directory has the method and the definitions.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

import { createTopics, offsetsTopic } from "./admin.mjs";
import { KAFKA_VERSION, startKafka } from "./kafka.mjs";
import { Program, pathOf } from "./processes.mjs";
import { java, keyValues } from "./toolchains.mjs";

// The defaults of src/core/measure/deployment.
const CONSUMERS = 6;
const PARTITIONS = 24;
const DOWNTIME_MS = 10_000;
const PAUSE_MS = 20_000;
const SPREAD_MS = 5000;

const TOPIC = "events";
const NAME = process.argv[2];
const HAS_RECORDS = NAME !== "deployments";
const RECORDS_PER_SECOND = 10;
// A poll that returns records does not wait for its timeout.
const POLL_WAIT_MS = HAS_RECORDS ? 0 : 100;
// The time before the first stop and after the last start. No listener may be called in its last QUIET_MS.
const SETTLING_MS = 60_000;
const QUIET_MS = 10_000;
const CONCURRENT_RUNS = 36;

const CONSTANT = [
  { repeats: 5, options: { pollMs: 0 } },
  { repeats: 5, options: { pollMs: 1000 } },
  { repeats: 5, options: { pollMs: 1000, assignMs: 500 } },
  { repeats: 3, options: { pollMs: 1000, staticMembers: true } },
  { repeats: 3, options: { pollMs: 1000, revokeMs: 200 } },
];

const varying = (autoCommit, options) => ({
  repeats: 3,
  autoCommit,
  options: { pollVariationPercent: 30, ...options },
});
const FILES = {
  deployments: CONSTANT,
  "deployments-with-records": CONSTANT,
  "deployments-varying-development": [
    varying(false, { pollMs: 1000 }),
    varying(true, { pollMs: 1000 }),
    varying(false, { pollMs: 2500, assignMs: 50 }),
    varying(true, { pollMs: 2500, assignMs: 50 }),
  ],
  "deployments-varying-held-out": [
    varying(true, { pollMs: 1500, consumers: 4 }),
    varying(true, { pollMs: 400, assignMs: 150 }),
    varying(false, { pollMs: 3500, pollVariationPercent: 15, consumers: 4 }),
    varying(true, { pollMs: 800, pollVariationPercent: 60, revokeMs: 100, consumers: 3 }),
  ],
};
if (!Object.hasOwn(FILES, NAME))
  throw new Error(`There is no file ${NAME}. Choose from ${Object.keys(FILES).join(", ")}.`);

const classic = (assignor) => ({
  "group.protocol": "classic",
  "partition.assignment.strategy": `org.apache.kafka.clients.consumer.${assignor}`,
});
const PROTOCOLS = {
  eager: classic("RangeAssignor"),
  cooperative: classic("CooperativeStickyAssignor"),
  consumer: { "group.protocol": "consumer" },
};

/** A pseudo-random time below SPREAD_MS that depends only on `key`. */
function jitter(key) {
  return createHash("sha256").update(key).digest().readUInt32BE() % SPREAD_MS;
}

/** Adds up a group's events. The group's start, before the first `closing`, does not count. */
function measure(events) {
  const partitions = Array.from({ length: PARTITIONS }, () => ({ owners: new Set() }));
  const closing = new Set();
  const totals = { unconsumedMs: 0, revoked: 0, moved: 0 };
  const first = events.findIndex(({ event }) => event === "closing");
  for (const [index, { event, consumer, at, partitions: numbers }] of events.entries()) {
    const counts = first >= 0 && index >= first;
    if (event === "closing") closing.add(consumer);
    if (event === "closed") {
      closing.delete(consumer);
      assert.ok(!partitions.some(({ owners }) => owners.has(consumer)), `${consumer} closed without revoking.`);
    }
    for (const partition of numbers.map((number) => partitions[number])) {
      if (event === "assigned") {
        if (counts && partition.owners.size === 0) totals.unconsumedMs += at - partition.releasedAt;
        if (counts && partition.lastOwner !== consumer) totals.moved += 1;
        partition.owners.add(consumer);
        partition.lastOwner = consumer;
      } else {
        if (counts && !closing.has(consumer)) totals.revoked += 1;
        partition.owners.delete(consumer);
        partition.releasedAt = at;
      }
    }
  }
  return { totals, owners: partitions.map(({ owners }) => [...owners]) };
}

class Run {
  constructor(fields) {
    Object.assign(this, fields);
    this.ids = Array.from({ length: this.options.consumers ?? CONSUMERS }, (_, number) => `${this.groupId}-${number}`);
  }

  start(id) {
    const { pollMs, pollVariationPercent = 0, assignMs = 0, revokeMs = 0, staticMembers } = this.options;
    const settings = keyValues({
      "bootstrap.servers": this.cluster.addresses.join(),
      "group.id": this.groupId,
      "client.id": id,
      "enable.auto.commit": this.autoCommit ?? false,
      ...PROTOCOLS[this.protocol],
      ...(staticMembers && { "group.instance.id": id }),
    });
    this.send("start", id, Math.max(pollMs - POLL_WAIT_MS, 0), pollVariationPercent, assignMs, revokeMs, ...settings);
  }

  close(id) {
    const closes = () => this.events().filter(({ event, consumer }) => event === "closed" && consumer === id).length;
    const before = closes();
    this.send("close", id);
    return this.jvm.until(`the close of ${id}`, () => closes() > before);
  }

  send(...words) {
    this.jvm.child.stdin.write(`${words.join(" ")}\n`);
  }

  events() {
    return this.jvm.output.filter(({ text }) => text.includes(`"${this.groupId}-`)).map(({ text }) => JSON.parse(text));
  }

  /** Waits until the group has settled, and returns the totals so far. */
  async settle() {
    await sleep(SETTLING_MS);
    const events = this.events();
    const { totals, owners } = measure(events);
    const share = (id) => owners.filter((ids) => ids.length === 1 && ids[0] === id).length;
    const settled = this.ids.every((id) => share(id) === PARTITIONS / this.ids.length);
    assert.ok(settled && events.at(-1).at < Date.now() - QUIET_MS, `${this.groupId} has not settled.`);
    return totals;
  }

  async record() {
    for (const id of this.ids) setTimeout(() => this.start(id), jitter(`${id}/start`));
    await this.settle();
    for (const id of this.ids) {
      await Promise.all([this.close(id), sleep(DOWNTIME_MS)]);
      this.start(id);
      if (id !== this.ids.at(-1)) await sleep(PAUSE_MS + jitter(`${id}/pause`));
    }
    const totals = await this.settle();
    await Promise.all(this.ids.map((id) => this.close(id)));
    return totals;
  }
}

/** Formats the file with one run per line. */
function format(cases) {
  const entries = cases.map(({ options, autoCommit, protocol, runs }) => {
    const lines = runs.map((run) => `    ${JSON.stringify(run)}`).join(",\n");
    return `  ${JSON.stringify({ options, autoCommit, protocol }).slice(0, -1)},"runs":[\n${lines}\n  ]}`;
  });
  return `{"kafka":"${KAFKA_VERSION}","cases":[\n${entries.join(",\n")}\n]}\n`;
}

const cases = FILES[NAME].flatMap((workload) =>
  Object.keys(PROTOCOLS).map((protocol) => ({ ...workload, protocol, runs: [] })),
);
const pending = cases.flatMap((entry, index) =>
  Array.from({ length: entry.repeats }, (_, repeat) => ({ ...entry, repeat, groupId: `case${index}-run${repeat}` })),
);
// Spreads each case over the recording, so that a busy minute does not affect all its runs.
pending.sort((a, b) => a.repeat / a.repeats - b.repeat / b.repeats);

console.error(`Recording ${pending.length} rolling deployments (about 6 minutes for each ${CONCURRENT_RUNS})`);
const cluster = await startKafka();
await createTopics(cluster, [TOPIC], PARTITIONS);
await offsetsTopic(cluster);
const jvm = new Program([...java("orrery.cluster.ConsumerThreads"), TOPIC]);
await jvm.until("the start of the consumers' JVM", () => jvm.output.length > 0);
if (HAS_RECORDS) {
  jvm.child.stdin.write(`produce ${cluster.addresses.join()} ${Date.now()} ${PARTITIONS} ${RECORDS_PER_SECOND}\n`);
}
await Promise.all(
  Array.from({ length: CONCURRENT_RUNS }, async (_, lane) => {
    // Keeps the groups from rebalancing all at once.
    await sleep(lane * 1000);
    for (let plan = pending.shift(); plan; plan = pending.shift()) {
      plan.runs[plan.repeat] = await new Run({ ...plan, cluster, jvm }).record();
    }
  }),
);
writeFileSync(pathOf(`../../cases/kafka-runs/${NAME}.json`), format(cases));
await jvm.kill();
await cluster.close();
