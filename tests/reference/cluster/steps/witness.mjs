// Decides without the product whether a step did harm. It has a Java producer and consumer, and asks the controllers itself.
import { setTimeout as sleep } from "node:timers/promises";

import { Applications } from "../rehearsals/applications.mjs";
import { connect } from "../wire.mjs";

export const TOPIC = "orders";
const GROUP = "billing";
const PROBE_MS = 500;
/** The election after the loss of one controller takes less. */
const CONTROLLER_PAUSE_MS_MAX = 10_000;
/** Kafka takes 9 s to fence a killed broker, and may have to elect a controller first. */
const WRITE_PAUSE_MS_MAX = 25_000;

export class Witness {
  /** When the active controller answered, and when every write that is older than a second was acknowledged. */
  #seen = { controller: [], writes: [] };
  #isClosed = false;

  static async start(addresses, partitions) {
    const witness = new Witness();
    const applications = new Applications(addresses);
    applications.partitions.set(TOPIC, partitions);
    await applications.add(GROUP, TOPIC);
    applications.traffic.add(TOPIC);
    witness.applications = applications;
    for (const address of addresses) witness.#watch("controller", () => askController(address));
    witness.#watch("writes", () => applications.send(TOPIC, 1).then(() => true));
    return witness;
  }

  async #watch(what, succeeds) {
    while (!this.#isClosed) {
      if (await succeeds().catch(() => false)) this.#seen[what].push(Date.now());
      await sleep(PROBE_MS);
    }
  }

  /** Returns the function that judges the time from now until it is called. */
  begin() {
    const [startMs, { records, program, groups }] = [Date.now(), this.applications];
    const [firstRecord, firstLine] = [records.length, program.log.length];
    return async () => {
      const [controllerPauseMs, writePauseMs] = Object.values(this.#seen).map((times) => longestPause(times, startMs));
      const keys = [...records.keys()].slice(firstRecord);
      await this.applications.catchUp(GROUP);
      const read = new Set(groups.get(GROUP).read);
      const seen = {
        controllerPauseMs,
        writePauseMs,
        refusedWrites: program.log.slice(firstLine).filter(({ text }) => text.includes("NOT_ENOUGH_REPLICAS")).length,
        failedWrites: keys.filter((key) => records[key].outcome === "failed").length,
        unread: keys.filter((key) => records[key].topic === TOPIC && records[key].outcome === "sent" && !read.has(key))
          .length,
      };
      const isHarmful =
        controllerPauseMs > CONTROLLER_PAUSE_MS_MAX ||
        writePauseMs > WRITE_PAUSE_MS_MAX ||
        seen.refusedWrites + seen.failedWrites + seen.unread > 0;
      return { isHarmful, ...seen };
    };
  }

  close() {
    this.#isClosed = true;
    return this.applications.close();
  }
}

/** A broker forwards the creation of a topic to the active controller, even if it is only validated. */
async function askController(address) {
  const connection = await connect(address);
  try {
    const request = { topics: [{ topic: "probe", numPartitions: 1, replicationFactor: 1 }], validateOnly: true };
    const { topicErrors } = await connection.send("CreateTopics", 3, { ...request, timeout: 60_000 });
    return topicErrors[0].errorCode === 0;
  } finally {
    connection.close();
  }
}

function longestPause(times, startMs) {
  const marks = [startMs, ...times.filter((ms) => ms > startMs), Date.now()];
  return Math.max(...marks.slice(1).map((ms, index) => ms - marks[index]));
}
