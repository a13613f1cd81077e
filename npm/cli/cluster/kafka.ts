// Reads Apache Kafka's admin tables through its scripts.
import { createReadStream } from "node:fs";
import { appendFile, readFile, stat } from "node:fs/promises";
import { join } from "node:path";

import { ask } from "../../lib/error.js";
import { openInput } from "../../lib/input.js";
import { progress } from "../terminal.ts";
import { type ClusterReader, END_OF_TAR, type Part, tarEntry } from "./archive.ts";
import { fillCache } from "./class-cache.ts";
import { failure, type Limits, NOT_FOUND, type ProgramError } from "./program.ts";
import { quorumReader } from "./quorum.ts";
import { findScripts, type Scripts } from "./scripts.ts";

export interface KafkaFlags {
  bootstrapServer: string;
  commandConfig?: string;
}

/** All tables, or only those that `guard` needs. */
export type Scope = "all" | "gate";

interface Table {
  name: string;
  call: string;
  isOptional?: boolean;
  /**
   * The outage in which the tool can fail. The copy is then kept, because another table shows the cause.
   * The tools of Kafka 3 ask each leader for end offsets, and kafka-topics asks the controllers for reassignments.
   */
  failsWithout?: "leader" | "quorum";
}

interface Reading {
  part: Part;
  hasStreamsGroups?: boolean;
  hasOfflinePartition?: boolean;
  /** A failure that this outage would explain. */
  failed?: { error: ProgramError; outage: NonNullable<Table["failsWithout"]> };
}

/** It is read after the others, so that it shows any failover during which they have omitted a group. */
const TOPICS: Table = { name: "topic.txt", call: "kafka-topics --describe", failsWithout: "quorum" };
const OFFSETS: Table = {
  name: "groups.txt",
  call: "kafka-consumer-groups --describe --all-groups",
  failsWithout: "leader",
};
const GROUP_TYPES = { name: "all-groups.txt", call: "kafka-groups --list", isOptional: true };
const TABLES: Table[] = [
  { name: "list.txt", call: "kafka-consumer-groups --list --state" },
  OFFSETS,
  { name: "state.txt", call: "kafka-consumer-groups --describe --all-groups --state" },
  {
    name: "under-replicated.txt",
    call: "kafka-topics --describe --under-replicated-partitions",
    failsWithout: "quorum",
  },
  GROUP_TYPES,
];
const STREAMS_TABLES = [
  { name: "streams.txt", call: "kafka-streams-groups --describe --all-groups --offsets --verbose", isOptional: true },
  { name: "streams-state.txt", call: "kafka-streams-groups --describe --all-groups --state", isOptional: true },
];
/** The lines of stderr that belong to a table. In the others, a JVM may repeat options that hold passwords. */
const NOTICES = /^(?:Error|Warning: \w+ group|\w+ group ').*$/gm;
/** The tools list the groups and then describe them, and fail if one is deleted in between. */
const ATTEMPTS_MAX = 3;
/** The limit for each request. Its default is 5 s before Kafka 4, which is too short for thousands of groups. */
const REQUEST_MS = { first: 30_000, least: 5000 };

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
  const readQuorum = quorumReader(connection);
  let found: Scripts | undefined;
  /** Whether any copy has had a Streams group. Undefined until the first has told. */
  let hasStreams: boolean | undefined;
  let requestMs = REQUEST_MS.first;
  return async (scratch) => {
    progress("progress-running", { name: prefix[0] ?? "sh" });
    found ??= await findScripts(prefix, join(scratch, "search"), limits);
    const [scripts, startMs] = [found, Date.now()];
    const limitMs = requestMs;
    // After a failure, the limit may have been too short.
    requestMs = Math.min(2 * requestMs, REQUEST_MS.first);
    const read = (table: Table) => {
      const limit = table.call.startsWith("kafka-consumer-groups") ? ["--timeout", String(limitMs)] : [];
      return readTable(table, scripts, [...connection, ...limit], scratch);
    };
    const tables = scope === "all" ? TABLES : [OFFSETS, ...(hasStreams === false ? [] : [GROUP_TYPES])];
    // A broker's pod has little memory to spare.
    const each = prefix.length > 0 ? inTurn : sideBySide;
    const results = await each(tables, read);
    const listsStreams = results.some(({ hasStreamsGroups }) => hasStreamsGroups);
    if (listsStreams) results.push(...(await each(STREAMS_TABLES, read)));
    const topics = await read(TOPICS);
    results.unshift(topics);
    const quorum = await readQuorum(scripts, scratch);
    const outages = { leader: topics.hasOfflinePartition, quorum: quorum.failure === "unanswered" };
    for (const { failed } of results) if (failed && !outages[failed.outage]) throw failed.error;
    // A request to a broker that has just stopped runs into its limit, and no copy is taken meanwhile.
    requestMs = Math.min(Math.max(Date.now() - startMs, REQUEST_MS.least), REQUEST_MS.first);
    if (scope === "gate" && prefix.length === 0 && hasStreams === undefined) {
      await fillCache((options) =>
        scripts.run("kafka-consumer-groups", [...connection, "--list"], join(scratch, "search"), options),
      );
    }
    hasStreams ||= listsStreams;
    const parts = results.map(({ part }) => part);
    // The manifest does not list the quorum, because older releases refuse a part that they do not know.
    const tar = packed(scratch, parts.concat(quorum.part ?? []));
    const source = { bootstrapServer, commandConfig: commandConfig ?? null, usedExec: prefix.length > 0 };
    return {
      source: { system: "kafka", ...source, ...scripts.place },
      parts,
      quorumFailure: quorum.failure,
      tar,
    };
  };
}

async function readTable(table: Table, scripts: Scripts, options: string[], scratch: string): Promise<Reading> {
  const { name, call, isOptional, failsWithout } = table;
  progress("progress-running", { name: call });
  const [script, ...args] = call.split(" ");
  const [file, startedAt] = [join(scratch, name), new Date()];
  for (let attempt = 1; ; attempt += 1) {
    const ended = await scripts.run(script, [...options, ...args], file);
    const isMissing = isOptional && ended.status === NOT_FOUND;
    const part: Part = { name, startedAt, endedAt: new Date(), outcome: isMissing ? "no-tool" : "complete" };
    if (isMissing) return { part };

    // The tools of Kafka 3.8 and 3.9 do not end their last line.
    await appendFile(file, ["", ...(ended.stderr.match(NOTICES) ?? [])].join("\n\n").concat("\n"));
    const input = await openInput(file, { expectsText: true });
    const { hasFailed, lacksGroup, isUnreachable, ...facts } = ask(() => input.toolOutput());
    if (!hasFailed && ended.status === 0) return { part, ...facts };
    if (lacksGroup && attempt < ATTEMPTS_MAX) continue;
    const stdout = await readFile(file, "utf8");
    const error = failure(call, ended, stdout.match(/^Error.*$/gm)?.join("\n") ?? stdout);
    if (failsWithout && hasFailed && !isUnreachable)
      return { part: { ...part, outcome: "failed" }, failed: { error, outage: failsWithout } };
    throw error;
  }
}

async function inTurn<T>(tables: Table[], read: (table: Table) => Promise<T>): Promise<T[]> {
  const results = [];
  for (const table of tables) results.push(await read(table));
  return results;
}

/** After a failure, no program is left running. */
async function sideBySide<T>(tables: Table[], read: (table: Table) => Promise<T>): Promise<T[]> {
  const results = tables.map(read);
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
