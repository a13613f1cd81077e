// Records tests/cases/kafka-runs/schedules: generated schedules of Java consumers. Arguments select batches by name.
// The README in tests/cases/kafka-runs has the method and the definitions.
import { mkdirSync, writeFileSync } from "node:fs";

import { pathOf } from "./processes.mjs";
import { END_MS, PARTITIONS, RECORDS_PER_SECOND } from "./schedules/draw.mjs";
import { playBatch } from "./schedules/play.mjs";

const kafka = (seed) => ({ flavor: "kafka", seed, groups: 27 });
const topics = (seed, groups) => ({ flavor: "kafka", seed, groups, hasTopics: true });
const BATCHES = {
  ...Object.fromEntries([0, 1, 2, 3, 4, 5].map((seed) => [`development-${seed}`, kafka(seed)])),
  ...Object.fromEntries([6, 7, 8].map((seed) => [`held-out-${seed}`, kafka(seed)])),
  "again-0": kafka(0),
  ...Object.fromEntries([9, 10].map((seed) => [`topics-development-${seed}`, topics(seed, 36)])),
  "topics-held-out-11": topics(11, 36),
  "topics-again-11": topics(11, 36),
  ...Object.fromEntries([0, 1].map((seed) => [`kaas-lab-${seed}`, { flavor: "kaas", seed, groups: 12 }])),
};

/** Formats the file with one schedule per line. */
function format(flavor, { schedules, ...rest }) {
  const head = { flavor, partitions: PARTITIONS, recordsPerSecond: RECORDS_PER_SECOND, endAt: END_MS, ...rest };
  const lines = schedules.map((schedule) => JSON.stringify(schedule));
  return `${JSON.stringify(head).slice(0, -1)},"schedules":[\n${lines.join(",\n")}\n]}\n`;
}

function write(directory, name, text) {
  mkdirSync(pathOf(directory), { recursive: true });
  writeFileSync(pathOf(`${directory}/${name}.json`), text);
}

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(BATCHES);
const unknown = names.find((name) => !Object.hasOwn(BATCHES, name));
if (unknown) throw new Error(`There is no batch ${unknown}. Choose from ${Object.keys(BATCHES).join(", ")}.`);
for (const [index, name] of names.entries()) {
  console.error(`Recording ${name} (${index + 1} of ${names.length}, about 4 minutes each)`);
  const { recording, raw } = await playBatch(BATCHES[name]);
  write("../../cases/kafka-runs/schedules", name, format(BATCHES[name].flavor, recording));
  write("../../../target/reference/schedules", name, JSON.stringify(raw));
}
