// Draws schedules from seeds. The groups of a batch share one cluster, and so the faults of its brokers.
// Times are milliseconds from the first record.
import { Random } from "../random.mjs";

/** Every number of members up to MEMBERS_MAX divides it, so no share depends on a random member id. */
export const PARTITIONS = 6;
export const RECORDS_PER_SECOND = 10;
export const END_MS = 170_000;

const MEMBERS_MAX = 3;
/** Leaves time for a stall or a session timeout, and for the rebalance that follows. */
const LAST_ACTION_MS = 105_000;
/** Each of these is one JVM that gets SIGKILL, with the consumers that are to die at that time. */
const KILLS = 5;

/** The protocols of each flavour. kaas has no consumer protocol. */
const PROTOCOLS = { kafka: ["eager", "cooperative", "consumer"], kaas: ["eager", "cooperative"] };

/** What is special about each schedule of a batch with topics, in turn. */
const THEMES = ["add", "recreate", "slow", "add", "recreate", "none"];

export function drawBatch({ flavor, seed, groups }) {
  const random = new Random(`${flavor}/${seed}`);
  const batch = {
    consumerSessionTimeoutMs: random.pick([15_000, 45_000]),
    killTimes: Array.from({ length: KILLS }, (_, index) => 12_000 + index * 18_000 + random.between(0, 12_000)),
    faults: drawFaults(random, flavor === "kaas" ? seed % 2 : seed % 3, flavor),
  };
  const schedules = Array.from({ length: groups }, (_, index) => {
    const own = new Random(`${flavor}/${seed}/${index}`);
    const settings = drawSettings(own, PROTOCOLS[flavor][index % PROTOCOLS[flavor].length], batch);
    return { name: `${seed}-${index}`, settings, actions: drawActions(own, settings, batch) };
  });
  return { ...batch, schedules };
}

/** No broker fails. Each group has a topic of its own that may change, and its batches may vary or be too long. */
export function drawTopicBatch({ seed, groups }) {
  const batch = { ...drawBatch({ flavor: "kafka", seed, groups: 0 }), faults: [] };
  const schedules = Array.from({ length: groups }, (_, index) => {
    const random = new Random(`topics/${seed}/${index}`);
    const theme = THEMES[Math.floor(index / PROTOCOLS.kafka.length) % THEMES.length];
    const settings = {
      ...drawSettings(random, PROTOCOLS.kafka[index % PROTOCOLS.kafka.length], batch),
      commitDelayMs: 0,
      pollMs: random.pick([0, 350, 900, 2500]),
      pollVariationPercent: random.pick([0, 30, 30]),
      autoOffsetReset: random.pick(["earliest", "latest", "latest"]),
      metadataMaxAgeMs: random.pick([15_000, 40_000]),
    };
    const name = `${seed}-${index}`;
    if (theme === "slow") return { name, topicChanges: [], ...drawSlowGroup(random, settings) };
    return { name, settings, actions: drawActions(random, settings, batch), topicChanges: drawChanges(random, theme) };
  });
  return { ...batch, schedules };
}

function drawChanges(random, theme) {
  const at = random.between(25_000, 90_000);
  const change = (action, partitions, delay = 0) => ({ at: at + delay, action, partitions });
  if (theme === "add") return [change("addPartitions", 2 * PARTITIONS)];
  if (theme === "recreate")
    return [change("deleteTopic"), change("createTopic", PARTITIONS, random.between(2000, 12_000))];
  return [];
}

/** Every batch exceeds `max.poll.interval.ms`. */
function drawSlowGroup(random, settings) {
  const maxPollIntervalMs = random.pick([10_000, 12_000]);
  const pollMs = maxPollIntervalMs + random.pick([1000, 2000, 4000, 8000]);
  const start = (_, index) => ({
    at: random.between(1000, 2500) + 1500 * index,
    action: "start",
    consumer: `c${index}`,
  });
  return {
    settings: { ...settings, isStatic: false, maxPollIntervalMs, pollMs, pollVariationPercent: 0 },
    actions: Array.from({ length: random.pick([1, 1, 2]) }, start),
  };
}

/** Broker 1 is the first coordinator, and in Kafka broker 2 has the other replica. */
function drawFaults(random, theme, flavor) {
  let at = random.between(5000, 15_000);
  const step = (action, broker, leastMs, mostMs) => {
    at += random.between(leastMs, mostMs);
    return { at, action, broker };
  };
  const either = () => random.pick(["kill", "shutdown"]);
  if (theme === 2) {
    return [
      step(either(), 1, 15_000, 25_000),
      step(either(), 2, 18_000, 24_000),
      step("restart", 1, 6000, 10_000),
      step("restart", 2, 12_000, 18_000),
    ];
  }
  const [first, second] = theme === 0 ? ["kill", "shutdown"] : ["shutdown", "kill"];
  const faults = [step(first, 1, 15_000, 25_000), step("restart", 1, 14_000, 20_000)];
  return flavor === "kaas" ? faults : [...faults, step(second, 2, 28_000, 34_000)];
}

function drawSettings(random, protocol, batch) {
  return {
    protocol,
    pollMs: random.pick([0, 350, 900]),
    commitDelayMs: random.pick([0, 0, 400, 2000]),
    isStatic: random.oneIn(4),
    usesPattern: protocol !== "consumer" && random.oneIn(5),
    sessionTimeoutMs: protocol === "consumer" ? batch.consumerSessionTimeoutMs : random.pick([10_000, 45_000]),
    maxPollIntervalMs: random.pick([12_000, 300_000]),
  };
}

/** A `start` has the index of its process' kill time in `host`, if it has one. */
function drawActions(random, settings, { killTimes, faults }) {
  // Some groups lose a consumer before their first commit.
  const diesEarly = random.oneIn(6);
  let at = diesEarly ? killTimes[0] - random.between(4000, 8000) : random.between(1000, 10_000);
  const actions = [];
  const processes = [];
  const start = (fields) => {
    const consumer = `c${processes.length}`;
    actions.push({ at, action: "start", consumer, ...(settings.isStatic && { instance: consumer }), ...fields });
    processes.push({ consumer, start: actions.at(-1), busyUntil: at + 2000 });
  };
  const end = (process, action) => {
    actions.push({ at, action, consumer: process.consumer });
    // A member that has not left keeps its share until its session ends.
    const lingers = action === "kill" || settings.isStatic;
    process.goneAt = at + (lingers ? settings.sessionTimeoutMs + 15_000 : 0);
    if (!settings.isStatic || random.oneIn(3)) return;
    at += random.between(3000, 14_000);
    process.goneAt = at;
    start({ instance: process.start.instance });
  };
  const kill = (process) => {
    const host = killTimes.findIndex((time) => time >= at);
    if (host < 0) return;
    process.start.host = host;
    at = killTimes[host];
    end(process, "kill");
  };
  const running = () => processes.filter(({ goneAt }) => goneAt === undefined);

  start();
  if (random.oneIn(2)) {
    at += random.between(200, 1500);
    start();
  }
  if (diesEarly) kill(processes[0]);
  for (;;) {
    const fault = faults.find((one) => one.at > at && one.at < at + 30_000 && one.action !== "restart");
    at = fault && random.oneIn(2) ? fault.at + random.between(500, 6000) : at + random.between(3000, 26_000);
    if (at > LAST_ACTION_MS) break;
    const members = processes.filter(({ goneAt = Infinity }) => goneAt > at).length;
    const ready = running().filter(({ busyUntil }) => busyUntil < at);
    const choices = [
      ...(members < MEMBERS_MAX ? ["start", "start"] : []),
      ...(ready.length > 0 ? ["stall"] : []),
      ...(ready.length > 0 && running().length > 1 ? ["close", "close", "kill"] : []),
    ];
    if (choices.length === 0) continue;
    const action = random.pick(choices);
    const process = ready.length > 0 && random.pick(ready);
    if (action === "start") start(random.oneIn(5) && { autoOffsetReset: "none" });
    if (action === "close") end(process, "close");
    if (action === "kill") kill(process);
    if (action === "stall") {
      actions.push({ at, action, consumer: process.consumer, ms: random.between(4000, 24_000) });
      process.busyUntil = at + actions.at(-1).ms + 2000;
    }
  }
  return actions;
}
