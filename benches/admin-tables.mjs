// @ts-check
// Kafka's admin tables for a cluster of any size.
import { readFileSync } from "node:fs";

import { partitionFor } from "../npm/dist/node.js";

/** @param {string} name */
const sample = (name) =>
  readFileSync(new URL(`../tests/cases/kafka-tables/healthy/${name}.txt`, import.meta.url), "utf8");

const LEADERS = Array.from(sample("offsets-topic").matchAll(/Leader: (\d)/g), ([, id]) => id);
const coordinator = (/** @type {string} */ id) => LEADERS[Number(partitionFor(id))];

/**
 * The description of topics with ten partitions each on twelve brokers. Every hundredth has too few replicas for a restart.
 * @param {number} count
 */
export function topics(count) {
  const lines = Array.from({ length: count }, (_, number) => {
    const offsets = number % 100 === 0 ? [0, 1] : [0, 1, 2];
    const rows = Array.from({ length: 10 }, (_, index) => {
      const ids = offsets.map((offset) => 1 + ((number + index + offset) % 12));
      return `\tTopic: t${number}\tPartition: ${index}\tLeader: ${ids[0]}\tReplicas: ${ids}\tIsr: ${ids}\n`;
    });
    return `Topic: t${number}\tPartitionCount: 10\tReplicationFactor: ${offsets.length}\tConfigs: min.insync.replicas=2\n${rows.join("")}`;
  });
  return lines.join("");
}

/**
 * The four tables of a cluster in which each group has two members and six partitions with some lag.
 * @param {number} count
 * @param {number} [minute] Each partition receives and commits 10,000 records a minute.
 */
export function tables(count, minute = 0) {
  const ids = Array.from({ length: count }, (_, index) => `g${String(index).padStart(5, "0")}`);
  const offsets = [10, 910].map((offset) => String(offset + minute * 10_000).padEnd(16)).join("");
  const forAll = (/** @type {string} */ name) => {
    const table = sample(name)
      .split("\n\n")
      .find((text) => /^atlas /m.test(text))
      ?.replaceAll("10              10              0   ", `${offsets}900 `);
    return ids
      .map((id) => `\n${table?.replaceAll(/^atlas /gm, id).replace(/\(\d\)/, `(${coordinator(id)})`)}\n`)
      .join("");
  };
  return {
    topic: sample("offsets-topic"),
    list: ["GROUP STATE", ...ids.map((id) => `${id} Stable`), ""].join("\n"),
    groups: `2027-02-11T09:0${minute}:00Z\n${forAll("describe")}`,
    state: forAll("state"),
  };
}
