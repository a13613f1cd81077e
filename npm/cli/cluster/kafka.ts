// Reads Apache Kafka's admin tables through its scripts.
import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { join } from "node:path";

import { progress } from "../terminal.ts";
import { type BrokerSettings, type ClusterReader, END_OF_TAR, type Part, tarEntry } from "./archive.ts";
import { fillCache } from "./class-cache.ts";
import { logStartReader } from "./log-starts.ts";
import type { Limits } from "./program.ts";
import { type QuorumReading, quorumReader } from "./quorum.ts";
import { findScripts, type Scripts } from "./scripts.ts";
import { settingsReader } from "./settings.ts";
import { type Reading, readTable, type Table } from "./table.ts";

export interface KafkaFlags {
  bootstrapServer: string;
  commandConfig?: string;
}

/** All tables, or only those that `guard` needs. */
export type Scope = "all" | "gate";

const TOPICS: Table = { name: "topic.txt", call: "kafka-topics --describe" };
const OFFSETS: Table = { name: "groups.txt", call: "kafka-consumer-groups --describe --all-groups" };
const GROUP_TYPES = { name: "all-groups.txt", call: "kafka-groups --list", isOptional: true };
const TABLES: Table[] = [
  { name: "list.txt", call: "kafka-consumer-groups --list --state" },
  OFFSETS,
  { name: "state.txt", call: "kafka-consumer-groups --describe --all-groups --state" },
  { name: "under-replicated.txt", call: "kafka-topics --describe --under-replicated-partitions" },
  GROUP_TYPES,
];
const STREAMS_TABLES = [
  { name: "streams.txt", call: "kafka-streams-groups --describe --all-groups --offsets --verbose", isOptional: true },
  { name: "streams-state.txt", call: "kafka-streams-groups --describe --all-groups --state", isOptional: true },
];
/** The limit for each request. Its default is 5 s before Kafka 4, which is too short for thousands of groups. */
const REQUEST_MS = { first: 30_000, least: 5000 };
/** After its first copy, `guard` ends a local call that takes this many times as long as a whole copy. */
const CALL_FACTOR = 4;
/** The topics wait for the groups at least this long, or twice as long as a whole copy takes. */
const PATIENCE_MS = 10_000;
/** kafka-groups waits six minutes for a broker that it cannot reach. It gets this long once another tool has shown an outage. */
const GRACE_MS = 10_000;
const LOG_STARTS_GRACE_MS = 2000;

export function kafkaReader(
  { bootstrapServer, commandConfig }: KafkaFlags,
  prefix: string[],
  limits: Limits,
  scope: Scope,
): ClusterReader {
  const connection = [
    "--bootstrap-server",
    bootstrapServer,
    ...(commandConfig ? ["--command-config", commandConfig] : []),
  ];
  const isLocal = prefix.length === 0;
  const readQuorum = quorumReader(connection);
  const readLogStarts = logStartReader(connection);
  const readSettings = settingsReader(connection);
  let found: Scripts | undefined;
  /** Whether any copy has had a Streams group. Undefined until one has told. */
  let hasStreams: boolean | undefined;
  /** How long the last whole copy took, or else the first. */
  let usualMs: number | undefined;
  /** Like that time, but doubled after each failure, because the limits that follow from it may have been too short. */
  let expectedMs = REQUEST_MS.first;
  return async (scratch, readsSettings = true) => {
    progress("progress-running", { name: prefix[0] ?? "sh" });
    found ??= await findScripts(prefix, join(scratch, "search"), limits);
    const [startMs, isFirst] = [Date.now(), usualMs === undefined];
    // A call that is ended here would go on in a broker's pod.
    const scripts =
      isLocal && !isFirst ? found.limited({ timeoutMs: Math.min(CALL_FACTOR * expectedMs, limits.timeoutMs) }) : found;
    const cutOff = new AbortController();
    // A request to a broker that has just stopped runs into its limit.
    const requestMs = Math.min(expectedMs, REQUEST_MS.first);
    const endSoon = () => setTimeout(() => cutOff.abort(), GRACE_MS).unref();
    const read = async (table: Table) => {
      const limit = table.call.startsWith("kafka-consumer-groups") ? ["--timeout", String(requestMs)] : [];
      const own = table === GROUP_TYPES ? scripts.limited({ cutOff: cutOff.signal }) : scripts;
      const reading = await readTable(table, own, [...connection, ...limit], scratch);
      if (table === OFFSETS && reading.error) endSoon();
      return reading;
    };
    // A broker's pod has little memory to spare.
    const each = isLocal ? sideBySide : inTurn;
    const readEach = (tables: Table[]) => each(tables.map((table) => () => read(table)));
    const readGroups = async () => {
      const results = await readEach(
        scope === "all" ? TABLES : [OFFSETS, ...(hasStreams === false ? [] : [GROUP_TYPES])],
      );
      return results.some(({ hasStreamsGroups }) => hasStreamsGroups)
        ? results.concat(await readEach(STREAMS_TABLES))
        : results;
    };
    const patienceMs = isLocal ? Math.max(PATIENCE_MS, 2 * (usualMs ?? 0)) : undefined;
    const readTables = () =>
      each<Reading[] | QuorumReading>([
        () => withTopics(readGroups(), () => read(TOPICS), patienceMs),
        async () => {
          const reading = await readQuorum(scripts, scratch);
          if (reading.failure === "unanswered") endSoon();
          return reading;
        },
      ]) as Promise<[Reading[], QuorumReading]>;
    const tables = readTables();
    const [logStarts, brokerSettings] = (await each<unknown>([
      () =>
        beside(tables, isLocal, LOG_STARTS_GRACE_MS, (cutOff) => readLogStarts(scripts.limited({ cutOff }), scratch)),
      async () =>
        readsSettings
          ? beside(tables, isLocal, GRACE_MS, (cutOff) => readSettings(scripts.limited({ cutOff }), scratch))
          : undefined,
    ])) as [Part | undefined, BrokerSettings | undefined];
    const [results, quorum] = await tables;

    const failed = results.filter(({ error }) => error);
    if (failed.length === 0 || usualMs === undefined) usualMs = Math.max(Date.now() - startMs, REQUEST_MS.least);
    expectedMs = Math.max(usualMs, failed.length > 0 ? Math.min(2 * expectedMs, REQUEST_MS.first) : 0);
    // The tools of Kafka 3 ask each leader for end offsets, and any tool can fail without a quorum.
    const isExplained = ({ part, wasRefused }: Reading) =>
      quorum.failure === "unanswered" || (part.name === OFFSETS.name && wasRefused && results[0].hasOfflinePartition);
    // If the first copy fails, the options or the login are wrong. Later ones keep what has arrived.
    const isKept = !isFirst && (quorum.part || results.some(({ hasTable }) => hasTable));
    const unexplained = failed.find((reading) => !isExplained(reading));
    if (unexplained && !isKept) throw unexplained.error;

    if (scope === "gate" && isLocal && isFirst) {
      await fillCache((options) =>
        scripts.run("kafka-consumer-groups", [...connection, "--list"], join(scratch, "search"), options),
      );
    }
    if (failed.every(({ part }) => part.name !== GROUP_TYPES.name))
      hasStreams ||= results.some(({ hasStreamsGroups }) => hasStreamsGroups);
    const parts = results.map(({ part }) => part).concat(quorum.part ?? [], logStarts ?? []);
    const source = { bootstrapServer, commandConfig: commandConfig ?? null, usedExec: !isLocal };
    return {
      source: { system: "kafka", ...source, ...scripts.place },
      parts,
      brokerSettings,
      quorumFailure: quorum.failure,
      quorumCall: quorum.call,
      errors: failed.flatMap(({ error }) => error ?? []),
      tar: packed(scratch, parts),
    };
  };
}

/**
 * The topics come first in the result. They are read after the groups, so that they show any failover during which a
 * group was omitted. If the groups take longer than `patienceMs`, the topics are also read in the meantime.
 */
async function withTopics(groups: Promise<Reading[]>, readTopics: () => Promise<Reading>, patienceMs?: number) {
  let early: Promise<Reading> | undefined;
  const startEarly = () => {
    early = readTopics();
    // It is awaited below.
    early.catch(() => {});
  };
  const timer = patienceMs === undefined ? undefined : setTimeout(startEarly, patienceMs);
  await Promise.allSettled([groups]);
  clearTimeout(timer);
  const [topics, results] = [await early, await groups];
  if (topics && [topics, ...results].some(({ error }) => error)) return [topics, ...results];
  const last = await readTopics();
  // The part keeps the time for which the first call has blocked, because that is evidence.
  if (topics) last.part.startedAt = new Date(+last.part.startedAt - (+topics.part.endedAt - +topics.part.startedAt));
  return [last, ...results];
}

/**
 * Makes a call that waits for every broker, and so must not hold up the tables. On this machine it runs beside those, and is
 * cut off `graceMs` after them. Elsewhere no call can be ended, so it runs only after tables that show no outage.
 */
async function beside<T>(
  tables: Promise<[Reading[], QuorumReading]>,
  isLocal: boolean,
  graceMs: number,
  read: (cutOff: AbortSignal) => Promise<T>,
): Promise<T | undefined> {
  const cutOff = new AbortController();
  if (!isLocal) {
    const [results] = await tables;
    const hasOutage = results.some(({ error, hasOfflinePartition }) => error || hasOfflinePartition);
    return hasOutage ? undefined : read(cutOff.signal);
  }
  const ended = tables.finally(() => setTimeout(() => cutOff.abort(), graceMs).unref());
  const result = read(cutOff.signal);
  await Promise.allSettled([ended, result]);
  return result;
}

async function inTurn<T>(tasks: (() => Promise<T>)[]): Promise<T[]> {
  const results = [];
  for (const task of tasks) results.push(await task());
  return results;
}

/** After a failure, no program is left running. */
async function sideBySide<T>(tasks: (() => Promise<T>)[]): Promise<T[]> {
  const results = tasks.map((task) => task());
  await Promise.allSettled(results);
  return Promise.all(results);
}

async function* packed(scratch: string, parts: Part[]): AsyncIterable<Buffer> {
  for (const { name, endedAt } of parts.filter(({ outcome }) => outcome !== "no-tool")) {
    const file = join(scratch, name);
    yield* tarEntry(name, (await stat(file)).size, endedAt, createReadStream(file));
  }
  yield END_OF_TAR;
}
