// @ts-check
// The lab beside one Apache Kafka node, franz-go's kfake and bare Node: `cargo xtask bench-lab [PART]...`.
// Every server is a new process, and rounds alternate between the servers. Memory is the resident size.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";

import { produce } from "../tests/reference/cluster/admin.mjs";
import { GroupClient, TOPIC } from "../tests/reference/cluster/group-client.mjs";
import { formatKafka } from "../tests/reference/cluster/kafka.mjs";
import { Program, run, until } from "../tests/reference/cluster/processes.mjs";
import { go } from "../tests/reference/cluster/toolchains.mjs";
import { connect, encode } from "../tests/reference/cluster/wire.mjs";

/** @typedef {{ program: Program, addresses: string[], readyMs: number }} Server */

const ROUNDS = Number(process.env.ROUNDS ?? 5);
const MINUTES = Number(process.env.MINUTES ?? 10);
const HEARTBEATS = Number(process.env.HEARTBEATS ?? 20_000);
// With the warm-up, 55 MB. The lab deletes records beyond 64 MiB.
const RECORDS = 50_000;
const CLI = fileURLToPath(new URL("../npm/dist/cli.js", import.meta.url));

// The floor for any server in Node: it responds to every chunk with a successful Heartbeat v3 response.
const BARE_NODE = `const response = Buffer.from("0000000a00000001000000000000", "hex");
  const server = net.createServer({ noDelay: true }, (socket) => socket.on("data", () => socket.write(response)));
  server.listen(0, "127.0.0.1", () => console.log("bootstrap.servers=127.0.0.1:" + server.address().port));`;

/** @type {Record<string, () => Promise<Server>>} */
const SERVERS = {
  lab: () => startLab("kafka"),
  kafka: startKafkaNode,
  kfake: () => startServer(go("kfake")),
  node: () => startServer([process.execPath, "--eval", BARE_NODE]),
};

const PARTS = [ready, latency, throughput, members];
const names = process.argv.slice(2);
if (names.some((name) => !PARTS.some((part) => part.name === name))) {
  console.error(`Unknown part. Choose from: ${PARTS.map((part) => part.name).join(", ")}`);
  process.exit(2);
}
for (const part of PARTS) {
  if (names.length === 0 || names.includes(part.name)) await part();
}

/** From the start of the process until it reports that it listens. Formatting Kafka's storage is not counted. */
async function ready() {
  const results = await compare(async (server) => ({ "ready, ms": server.readyMs, MB: megabytes(server) }));
  target("Ready time, lab / Kafka", results.lab["ready, ms"] / results.kafka["ready, ms"], 1 / 15);
  target("Memory, lab / Kafka", results.lab.MB / results.kafka.MB, 1 / 4);
}

/** Round trips of one member's heartbeats, after as many to warm up. */
async function latency() {
  const results = await compare(async (server, name) => {
    const [member] =
      name === "node"
        ? [await connectMember(new GroupClient(server.addresses[0], "bench"), { memberId: "m", groupGenerationId: 1 })]
        : await joinGroup(server, "bench", 1);
    const times = [];
    for (let count = 0; count < 2 * HEARTBEATS; count += 1) times.push(await member.heartbeat());
    member.close();
    const warm = times.slice(HEARTBEATS);
    return { "median, µs": 1000 * quantile(warm, 0.5), "p99, µs": 1000 * quantile(warm, 0.99) };
  });
  target("Heartbeat latency, lab / kfake", results.lab["median, µs"] / results.kfake["median, µs"], 1.5);
}

/** One franz-go client produces 1 kB records to six partitions on one broker, and then fetches them. */
async function throughput() {
  const client = go("throughput");
  const servers = { lab: () => startLab("kafka", "--brokers", "1"), kfake: SERVERS.kfake };
  const results = await compare(async (server) => {
    const rates = JSON.parse(await run([...client, server.addresses[0], String(RECORDS)]));
    return { "produce, MB/s": rates.produce, "fetch, MB/s": rates.fetch };
  }, servers);
  target("Produce throughput, kfake / lab", results.kfake["produce, MB/s"] / results.lab["produce, MB/s"], 2);
  target("Fetch throughput, kfake / lab", results.kfake["fetch, MB/s"] / results.lab["fetch, MB/s"], 2);
}

/**
 * In both flavours at once: 100 groups of 10, each member with its own connection.
 * Every 3 s each member sends a heartbeat and commits a new offset, and a producer appends 1.2 MB.
 * That reaches the limits on the recording, on records and on history within about three minutes.
 */
async function members() {
  await Promise.all(["kaas", "kafka"].map(sustainMembers));
}

/** @param {string} flavor */
async function sustainMembers(flavor) {
  const server = await startLab(flavor);
  const groups = Array.from({ length: 100 }, (_, index) =>
    sleep(index * 100).then(() => joinGroup(server, `group-${index}`, 10)),
  );
  const all = (await Promise.all(groups)).flat();
  const samples = [];
  for (let minute = 1; minute <= MINUTES; minute += 1) {
    const times = [];
    for (let round = 0; round < 20; round += 1) {
      const turns = all.map(async (member, index) => {
        await sleep(index * 3);
        const elapsed = await member.heartbeat();
        await member.commit(index % 10, minute * 20 + round);
        return elapsed;
      });
      times.push(...(await Promise.all(turns)));
      await produce(server, TOPIC, 20, "x".repeat(10_000));
    }
    samples.push(megabytes(server));
    const p99 = quantile(times, 0.99).toFixed(1);
    console.log(`${flavor}, ${all.length} members, minute ${minute}: ${samples.at(-1)} MB, p99 ${p99} ms`);
  }
  for (const member of all) member.close();
  await server.program.kill();
  const firstHalf = samples.slice(0, Math.ceil(MINUTES / 2));
  target(`${flavor}: peak memory / peak in the first half`, Math.max(...samples) / Math.max(...firstHalf), 1.1);
}

/**
 * Prints and returns the medians of each server's measurements.
 * @param {(server: Server, name: string) => Promise<Record<string, number>>} measure
 */
async function compare(measure, servers = SERVERS) {
  /** @type {Record<string, Record<string, number>[]>} */
  const rounds = {};
  for (let round = 1; round <= ROUNDS; round += 1) {
    console.error(`Round ${round} of ${ROUNDS}`);
    for (const [name, start] of Object.entries(servers)) {
      const server = await start();
      rounds[name] = [...(rounds[name] ?? []), await measure(server, name)];
      await server.program.kill();
    }
  }
  const results = Object.fromEntries(Object.entries(rounds).map(([name, rows]) => [name, medians(rows)]));
  console.table(results);
  return results;
}

/** @param {Record<string, number>[]} rows */
function medians(rows) {
  const column = (/** @type {string} */ key) => rows.map((row) => row[key]);
  return Object.fromEntries(Object.keys(rows[0]).map((key) => [key, Math.round(quantile(column(key), 0.5))]));
}

/**
 * @param {string} flavor
 * @param {string[]} options
 */
function startLab(flavor, ...options) {
  return startServer([process.execPath, CLI, "lab", "--flavor", flavor, "--topic", `${TOPIC}:10`, ...options]);
}

/** @param {string[]} command A server whose first line of output is `bootstrap.servers=...`. */
async function startServer(command) {
  const started = Date.now();
  const program = new Program(command);
  const { at, text } = await program.until("its address", () => program.output[0]);
  return { program, addresses: text.split("=")[1].split(","), readyMs: at - started };
}

/** Uses the heap and collector of kafka-server-start.sh. */
async function startKafkaNode() {
  const { addresses, brokers } = await formatKafka({ jvm: ["-Xms1G", "-Xmx1G", "-XX:+UseG1GC"] });
  const started = Date.now();
  const { at } = await brokers[0].start();
  return { program: /** @type {Program} */ (brokers[0].program), addresses, readyMs: at - started };
}

/**
 * Forms a stable classic group. The initial rebalance delay gathers its members in one generation.
 * @param {Server} server
 * @param {string} groupId
 * @param {number} size
 */
async function joinGroup(server, groupId, size) {
  const group = await GroupClient.find(server, groupId);
  const identities = Array.from({ length: size }, (_, index) => ({ groupInstanceId: `member-${index}` }));
  await Promise.all(
    identities.map((identity) => until("a join", async () => (await group.join(identity)).errorCode === 0)),
  );
  await Promise.all(identities.map((identity) => group.sync(identity, identities)));
  return Promise.all(identities.map((identity) => connectMember(group, identity)));
}

/**
 * @param {GroupClient} group
 * @param {object} identity
 */
async function connectMember({ address, groupId }, identity) {
  const { exchange, send, close } = await connect(address);
  const request = await encode("Heartbeat", 3, { groupId, ...identity });
  const heartbeat = async () => {
    const start = performance.now();
    const response = await exchange(request);
    const elapsed = performance.now() - start;
    assert.equal(response.readInt16BE(4), 0);
    return elapsed;
  };
  /** @type {(partition: number, offset: number) => Promise<void>} */
  const commit = async (partition, offset) => {
    const topics = [{ topic: TOPIC, partitions: [{ partition, offset }] }];
    const { responses } = await send("OffsetCommit", 5, { groupId, ...identity, topics });
    assert.equal(responses[0].partitions[0].errorCode, 0);
  };
  return { heartbeat, commit, close };
}

/** @param {Server} server */
function megabytes({ program }) {
  return Math.round((Number(execFileSync("ps", ["-o", "rss=", "-p", String(program.child.pid)])) * 1024) / 1e6);
}

/**
 * @param {number[]} values
 * @param {number} fraction
 */
function quantile(values, fraction) {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length * fraction)];
}

/**
 * @param {string} name
 * @param {number} ratio
 * @param {number} limit
 */
function target(name, ratio, limit) {
  const holds = ratio <= limit;
  console.log(`${name}: ${ratio.toFixed(3)} (target at most ${limit.toFixed(3)}: ${holds ? "met" : "missed"})`);
  if (!holds) process.exitCode = 1;
}
