// Edits of copies of real clusters, and seeded combinations of faults. Each fault says how an answer must name it.
import { execFileSync } from "node:child_process";
import { readFileSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { Random } from "../../reference/cluster/random.mjs";
import { folder, tests } from "./project.mjs";

/** Unpacks a copy of tests/cases, and applies each `[file, edit]` to its text. The files keep their times. */
export function edited(archive, ...edits) {
  const directory = folder();
  execFileSync("tar", ["-xzf", join(tests, "cases", archive), "-C", directory]);
  for (const [name, edit] of edits) {
    const path = join(directory, name);
    const [{ mtime }, text] = [statSync(path), readFileSync(path, "utf8")];
    const changed = edit(text);
    if (changed === text) throw new Error(`An edit of ${name} changes nothing: ${edit}`);
    writeFileSync(path, changed);
    utimesSync(path, mtime, mtime);
  }
  return directory;
}

/** An edit of a JSON file that changes its value in place. */
export function inJson(name, change) {
  const edit = (text) => {
    const value = JSON.parse(text);
    change(value);
    return JSON.stringify(value);
  };
  return [name, edit];
}

/** An edit of the selected rows of `--describe`. `change` returns the new offset, which may be "-", and log end. */
export function inRows(isSelected, change) {
  const row = /^(\S+)( +)(\S+)( +)(\d+)( +)(\d+) +(\d+) +\d+ +(?=\S)/gm;
  const replace = (line, group, gap1, topic, gap2, partition, gap3, offset, end) => {
    const old = { group, topic, partition: Number(partition), offset: Number(offset), end: Number(end) };
    if (!isSelected(old)) return line;
    const now = { ...old, ...change(old) };
    const cells = [now.offset, now.end, now.offset === "-" ? "-" : now.end - now.offset];
    return [group, gap1, topic, gap2, partition, gap3, ...cells.map((cell) => String(cell).padEnd(16))].join("");
  };
  return ["groups.txt", (text) => text.replace(row, replace)];
}

const inPartition = (topic, index, from, to) => [
  "topic.txt",
  (text) => text.replace(new RegExp(`(Topic: ${topic}\tPartition: ${index}\t.*)${from}`), `$1${to}`),
];

export const KAFKA = "harms/several-harms/before.tar.gz";
export const KAAS = "../fixtures/stored-2d641cc0/kaas-copy.tar.gz";

/** Ten minutes later, 2,400 records have arrived in each partition, and the groups with members have read them. */
export const LATER = [
  inJson("kaas-orrery.json", ({ parts }) => {
    const later = (time) => new Date(Date.parse(time) + 600_000).toISOString();
    for (const part of parts) Object.assign(part, { startedAt: later(part.startedAt), endedAt: later(part.endedAt) });
  }),
  inRows(
    () => true,
    ({ group, offset, end }) => ({ offset: offset + (["batch", "idle"].includes(group) ? 0 : 2400), end: end + 2400 }),
  ),
];

const at = (id, index) => (row) => row.group === id && row.partition === index;

/** What a step can do to Apache Kafka. */
export const STEP_FAULTS = [
  { label: "Topic lost", name: "bulk", edit: ["topic.txt", (text) => text.replace(/.*Topic: bulk\t.*\n/g, "")] },
  { label: "Partition offline", name: "archive-1", edit: inPartition("archive", 1, "Leader: 2", "Leader: none") },
  { label: "Writes refused", name: "archive-5", edit: inPartition("archive", 5, "Isr: 1,2,3", "Isr: 1") },
  { label: "Offset lost", name: "c-early", edit: inRows(at("c-early", 3), () => ({ offset: "-" })) },
  { label: "Offset moved back", name: "c-latest", edit: inRows(at("c-latest", 2), () => ({ offset: 7 })) },
  { label: "Records lost", name: "events-0", edit: inRows(at("events-app", 0), () => ({ offset: 3, end: 3 })) },
  {
    label: "Group stalled",
    name: "k-early",
    edit: inRows(
      ({ group }) => group === "k-early",
      ({ offset }) => ({ offset: offset - 2400 }),
    ),
  },
];

const offsetsOf = (group) => `__consumer_offsets/${group}.json`;
export const pinned = (group, broker) =>
  inJson("assignment.json", (file) => {
    const others = file.consumerGroups.filter(({ groupId }) => groupId !== group);
    file.consumerGroups = [...others, { groupId: group, broker, epoch: 1 }];
  });

/** What can be wrong in a volume of kaas. */
export const VOLUME_FAULTS = [
  { label: "No coordinator", name: "nightly", edit: pinned("nightly", "kaas-7") },
  { label: "Offsets cannot be loaded", name: "billing", edit: [offsetsOf("billing"), (text) => text.slice(0, 20)] },
  {
    label: "Commits fail",
    name: "coupons",
    edit: inJson(offsetsOf("coupons"), ({ fence }) => Object.assign(fence, { controller_epoch: 99 })),
  },
  {
    label: "Offsets look wrong",
    name: "search",
    edit: inJson(offsetsOf("search"), ({ offsets }) => Object.assign(offsets, { "orders/0": -5 })),
  },
  { label: "Producer ids at risk", name: "kaas-1", edit: ["producer_ids/kaas-1.json", () => "{"] },
  {
    label: "Broker not Ready",
    name: "kaas-0",
    edit: inJson("kaas-orrery.json", ({ pods }) => Object.assign(pods["kaas-0"], { ready: false })),
  },
  {
    label: "Broker not back",
    name: "kaas-2",
    edit: inJson("assignment.json", (file) => {
      file.brokers[2].health = "dead";
      file.consumerGroups = file.consumerGroups.filter(({ broker }) => broker !== "kaas-2");
    }),
  },
];

/** Two to five faults of one system, and the copies that have them: one of kaas, or two of Apache Kafka. */
export function incident(seed) {
  const random = new Random(seed);
  const isKafka = seed % 2 === 0;
  const shuffled = (isKafka ? STEP_FAULTS : VOLUME_FAULTS)
    .map((fault) => [random.between(0, 1e6), fault])
    .sort(([a], [b]) => a - b);
  const faults = shuffled.slice(0, random.between(2, 5)).map(([, fault]) => fault);
  const edits = faults.map(({ edit }) => edit);
  const copies = isKafka ? [edited(KAFKA), edited(KAFKA, ...LATER, ...edits)] : [edited(KAAS, ...edits)];
  return { faults, copies };
}
