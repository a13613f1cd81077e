// @ts-check
// Generates the inputs of benches/width.mjs. At scale 1 they have a usual size.
import fs from "node:fs";
import { dirname, join } from "node:path";

const START = Date.parse("2026-09-02T09:00:00Z");
const LATER = START + 120_000;
const PARTITIONS = 6;
const LOAD = { producedPerSecond: 10, recordsPerSecond: 30, autoCommitIntervalMs: 5000 };
const FAILOVER = [
  { at: 20_000, cluster: "kill", broker: "kaas-1" },
  { at: 60_000, cluster: "restart", broker: "kaas-1" },
];
const DAY_MS = 86_400_000;

/**
 * @param {string} directory
 * @param {number} scale
 */
export function writeInputs(directory, scale) {
  const [groups, brokers] = [200 * scale, 3 * scale];
  volume(join(directory, "before"), groups, brokers, START);
  volume(join(directory, "after"), groups, brokers, LATER);
  volume(join(directory, "three"), groups, 3, START);
  tables(join(directory, "kbefore"), groups, brokers, START);
  tables(join(directory, "kafter"), groups, brokers, LATER);
  const files = {
    consumers: manyConsumers(6 * scale),
    groups: manyGroups(20 * scale),
    steps: manySteps(10 * scale),
    quiet: quietDays(scale),
    walkthrough: walkthrough(10 * scale),
    group: groupToAssign(6 * scale),
  };
  for (const [name, content] of Object.entries(files)) write(join(directory, `${name}.json`), content);
  for (const [name, line] of Object.entries(LOG_LINES)) log(join(directory, `${name}.log`), 10e6 * scale, line);
}

/** @param {number} length */
const range = (length) => Array.from({ length }, (_, index) => index);

/** @param {number} index */
const groupId = (index) => `svc-${["billing", "search", "mailer", "audit"][index % 4]}-${index}`;

/**
 * @param {string} path
 * @param {string | object} content
 * @param {number} [modifiedMs]
 */
function write(path, content, modifiedMs) {
  fs.mkdirSync(dirname(path), { recursive: true });
  fs.writeFileSync(path, typeof content === "string" ? content : JSON.stringify(content));
  if (modifiedMs) fs.utimesSync(path, modifiedMs / 1000, modifiedMs / 1000);
}

/**
 * Each group reads one topic, and half of them are pinned. Later, one in ten has lost an offset.
 * @param {string} path
 * @param {number} groups
 * @param {number} brokers
 * @param {number} now
 */
function volume(path, groups, brokers, now) {
  const [assignedAt, topics, isLater] = [START - 600_000, groups / 10, now === LATER];
  const stamp = new Date(assignedAt).toISOString();
  const assignment = {
    controllerEpoch: 1,
    assignmentVersion: 7,
    generatedAt: stamp,
    controller: "kaas-0",
    brokers: range(brokers).map((index) => ({ id: `kaas-${index}`, health: "alive", lastSeen: stamp })),
    partitions: range(topics * PARTITIONS).map((index) => ({
      topic: `topic-${Math.floor(index / PARTITIONS)}`,
      partition: index % PARTITIONS,
      broker: `kaas-${index % brokers}`,
      epoch: 1,
      role: "leader",
    })),
    consumerGroups: range(groups / 2).map((index) => ({
      groupId: groupId(2 * index),
      broker: `kaas-${index % brokers}`,
      epoch: 1,
    })),
  };
  write(`${path}/assignment.json`, assignment, assignedAt);
  for (const group of range(groups)) {
    const partitions = range(isLater && group % 10 === 0 ? PARTITIONS - 1 : PARTITIONS);
    const offset = 1000 + group + (isLater ? 500 : 0);
    const offsets = Object.fromEntries(partitions.map((index) => [`topic-${group % topics}/${index}`, offset]));
    const file = { offsets, fence: { controller_epoch: 1, assignment_version: 7 } };
    write(`${path}/__consumer_offsets/${groupId(group)}.json`, file, now - (group % 5) * 1000);
  }
  for (const index of range(brokers)) write(`${path}/producer_ids/kaas-${index}.json`, { nextBlock: 1 }, assignedAt);
  for (const name of ["txn_state", "marker_queue", "producer_fences"]) {
    fs.mkdirSync(`${path}/${name}`, { recursive: true });
  }
}

/**
 * Kafka's admin tables of the same cluster.
 * @param {string} path
 * @param {number} groups
 * @param {number} brokers
 * @param {number} now
 */
function tables(path, groups, brokers, now) {
  const topics = groups / 10;
  const described = range(topics).map((index) => describedTopic(`topic-${index}`, PARTITIONS, index, brokers));
  write(`${path}/topic.txt`, [describedTopic("__consumer_offsets", 50, 0, brokers), ...described].join(""));

  const offset = now === LATER ? 55_000 : 50_000;
  const offsets = range(groups).map((group) => {
    const rows = range(PARTITIONS).map((partition) => {
      const [client, number] = [`c-${partition % 2}`, String(2 * group + (partition % 2))];
      const member = `${client}-5b1e7c0a-3d42-4f6b-9a10-${number.padStart(12, "0")}`;
      const topic = `topic-${group % topics}`;
      return [groupId(group), topic, partition, offset, offset + 9, 9, member, "/10.8.0.10", client];
    });
    const header = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID".split(" ");
    return `\n${table([20, 15, 10, 15, 15, 15, 50], [header, ...rows])}`;
  });
  write(`${path}/groups.txt`, `${new Date(now).toISOString().replace(".000", "")}\n${offsets.join("")}`);

  const ids = range(groups).map(groupId);
  const states = ids.map((id) => {
    const hash = [...id].reduce((sum, char) => (Math.imul(sum, 31) + char.charCodeAt(0)) | 0, 0);
    const broker = (Math.abs(hash) % 50) % brokers;
    const header = ["GROUP", "COORDINATOR (ID)", "ASSIGNMENT-STRATEGY", "STATE", "#MEMBERS"];
    return `\n${table([20, 25, 20], [header, [id, `broker-${broker}:9092  (${broker})`, "range", "Stable", 2]])}`;
  });
  write(`${path}/state.txt`, states.join(""));
  write(`${path}/list.txt`, table([20], [["GROUP", "STATE"], ...ids.map((id) => [id, "Stable"])]));
}

/**
 * @param {string} name
 * @param {number} count
 * @param {number} firstLeader
 * @param {number} brokers
 */
function describedTopic(name, count, firstLeader, brokers) {
  const id = name.replace(/\W|_/g, "").padEnd(22, "Q").slice(0, 22);
  const rows = range(count).map((index) => {
    const replicas = range(3).map((replica) => (firstLeader + index + replica) % brokers);
    const state = `Leader: ${replicas[0]}\tReplicas: ${replicas}\tIsr: ${replicas}\tElr: \tLastKnownElr: `;
    return `\tTopic: ${name}\tPartition: ${index}\t${state}\n`;
  });
  const settings = "ReplicationFactor: 3\tConfigs: min.insync.replicas=2";
  return `Topic: ${name}\tTopicId: ${id}\tPartitionCount: ${count}\t${settings}\n${rows.join("")}`;
}

/**
 * @param {number[]} widths
 * @param {(string | number)[][]} rows
 */
function table(widths, rows) {
  const lines = rows.map((cells) => cells.map((cell, index) => String(cell).padEnd(widths[index] ?? 15)).join(" "));
  return lines.map((line) => `${line.trimEnd()}\n`).join("");
}

/**
 * @param {string} name
 * @param {number} partitions
 * @param {object[]} steps
 */
function scenario(name, partitions, steps) {
  return { scenario: 1, name, title: name, flavor: "kaas", failover: "auto", topics: { orders: partitions }, steps };
}

/** @param {number} count */
const startBilling = (count) => ({ client: "start", id: "c", count, group: "billing", ...LOAD });

/** @param {number} count */
function manyConsumers(count) {
  const crash = { at: 90_000, client: "crash", id: "c-1" };
  return scenario("consumers", 4 * count, [startBilling(count), ...FAILOVER, crash]);
}

/** @param {number} count */
function manyGroups(count) {
  const starts = range(count).map((index) => ({ ...startBilling(2), id: `g${index}`, group: groupId(index) }));
  return scenario("groups", PARTITIONS, [...starts, ...FAILOVER]);
}

/** @param {number} count */
function manySteps(count) {
  const later = range(count - 1).map((index) => {
    const [at, round] = [20_000 * (index + 1), Math.floor(index / 4)];
    const [broker, id] = [`kaas-${round % 3}`, `c-${round % 6}`];
    return [
      { at, cluster: "kill", broker },
      { at, cluster: "restart", broker },
      { at, client: "stop", id },
      { at, client: "start", id, group: "billing", ...LOAD },
    ][index % 4];
  });
  return scenario("steps", 24, [startBilling(6), ...later]);
}

/** @param {number} days */
function quietDays(days) {
  return scenario("quiet", 24, [startBilling(6), { at: days * DAY_MS, client: "stop", id: "c-1" }]);
}

/** @param {number} count */
function walkthrough(count) {
  const captions = range(count).map((index) => ({
    at: index === 0 ? 10_000 : 20_000 * index,
    group: "billing",
    figure: ["cluster", "group", "chart"][index % 3],
    title: "{group} is on {coordinator}",
  }));
  return { ...manySteps(count), walkthrough: captions };
}

/**
 * The first member is new, and the others own all partitions.
 * @param {number} count
 */
function groupToAssign(count) {
  const members = range(count).map((member) => {
    const owned = range(4 * count).filter((partition) => partition % (count - 1) === member - 1);
    const ownedPartitions = member === 0 ? {} : { orders: owned, refunds: owned };
    return { memberId: `m-${member}`, topics: ["orders", "refunds"], generation: 4, ownedPartitions };
  });
  return { topics: { orders: 4 * count, refunds: 4 * count }, members };
}

/** @typedef {(number: number, time: string) => string} LogLine */

/**
 * @param {string} path
 * @param {number} bytes
 * @param {LogLine} line
 */
function log(path, bytes, line) {
  const file = fs.openSync(path, "w");
  for (let first = 0, written = 0; written < bytes; first += 1000) {
    const lines = range(1000).map((index) =>
      line(first + index, new Date(START + (first + index) * 100).toISOString()),
    );
    written += fs.writeSync(file, `${lines.join("\n")}\n`);
  }
  fs.closeSync(file);
}

/**
 * Each log has one fault.
 * @type {Record<string, LogLine>}
 */
const LOG_LINES = {
  broker: (number, time) => `[${time.replace("T", " ").replace(".", ",").slice(0, -1)}] INFO ${brokerText(number)}`,
  spring: (number, time) => {
    const [level, logger, text] = applicationLine(number);
    return `${time}  ${level} 1 --- [ntainer#0-0-C-1] ${logger.padEnd(40)} : ${text}`;
  },
  json: (number, time) => {
    const [level, logger, message] = applicationLine(number);
    return JSON.stringify({ "@timestamp": time, level, logger_name: logger, thread_name: "main", message });
  },
};

/** @param {number} number */
function brokerText(number) {
  /** @param {string} text */
  const ofCoordinator = (text) => `[GroupCoordinator 1]: ${text} (kafka.coordinator.group.GroupCoordinator)`;
  if (number === 5001) return ofCoordinator("Member worker-7 in group billing has failed, removing it from the group");
  if (number % 20 > 0) {
    const segment = `Rolled new log segment at offset ${number} in 2 ms.`;
    return `[LocalLog partition=orders-${number % 48}, dir=/var/lib/kafka] ${segment} (kafka.log.LocalLog)`;
  }
  const index = number / 20;
  const [id, old] = [groupId(Math.floor(index / 3) % 200), Math.floor(index / 600)];
  const member = `worker-5bc8fbbc-bde5-4099-8164-${String(index).padStart(12, "0")}`;
  const reason = `Adding new member ${member} with group instance id None; client reason: not provided`;
  const rebalance = [
    `Preparing to rebalance group ${id} in state PreparingRebalance with old generation ${old} (__consumer_offsets-9) (reason: ${reason})`,
    `Stabilized group ${id} generation ${old + 1} (__consumer_offsets-9) with 3 members`,
    `Assignment received from leader ${member} for group ${id} for generation ${old + 1}. The group has 3 members, 0 of which are static.`,
  ];
  return ofCoordinator(rebalance[index % 3]);
}

/**
 * The level, the logger and the text.
 * @param {number} number
 */
function applicationLine(number) {
  if (number % 500 === 0) {
    const fault =
      "consumer poll timeout has expired. This means the time between subsequent calls to poll() was longer than the configured max.poll.interval.ms";
    const text = `[Consumer clientId=consumer-billing-1, groupId=billing] ${number === 5000 ? fault : "Node 1 disconnected."}`;
    return ["INFO", "o.a.k.c.c.internals.ConsumerCoordinator", text];
  }
  if (number % 50 === 1) {
    const text = `Payment for order ${number} was declined by the provider after ${number % 900} ms, retrying`;
    return ["WARN", "com.example.billing.PaymentClient", text];
  }
  const text = `Processed order ${number} for customer ${(number * 7919) % 100_000} in ${number % 90} ms with status ACCEPTED`;
  return ["INFO", "com.example.billing.OrderListener", text];
}
