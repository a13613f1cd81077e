// Drives orrery.cluster.Applications, and counts by their keys the records that each group gets.
import { createInterface } from "node:readline";

import { Program, scratch, until } from "../processes.mjs";
import { java, keyValues } from "../toolchains.mjs";

const CLASSIC_TIMERS = { "session.timeout.ms": 10_000, "heartbeat.interval.ms": 1000 };

export class Applications {
  /** `{topic, partition, outcome}` of each record. The index is its key. */
  records = [];
  /** The partition numbers of each topic. */
  partitions = new Map();
  /** The topics whose partitions get a record every second. */
  traffic = new Set();
  groups = new Map();
  #members = new Map();
  #timer = setInterval(() => {
    for (const topic of this.traffic) this.#send(topic, this.partitions.get(topic), 1, 10);
  }, 1000);

  constructor(addresses) {
    this.program = new Program([...java("orrery.cluster.Applications"), addresses.join()]);
    createInterface({ input: this.program.child.stdout }).on("line", (line) => {
      const [event, name, key] = line.split("\t");
      if (event === "read") this.#members.get(name).read.push(Number(key));
      else if (event === "closed") this.#members.delete(name);
      else this.records[name].outcome = event;
    });
  }

  #command(...fields) {
    this.program.child.stdin.write(`${fields.join("\t")}\n`);
  }

  #send(topic, partitions, count, bytes) {
    for (const partition of partitions) {
      for (let sent = 0; sent < count; sent += 1) {
        this.#command("send", this.records.push({ topic, partition }) - 1, topic, partition, bytes);
      }
    }
  }

  /** Appends `count` records to each partition. */
  async send(topic, count, { partitions = this.partitions.get(topic), bytes = 10 } = {}) {
    this.#send(topic, partitions, count, bytes);
    const records = this.records.filter((record) => record.topic === topic);
    await this.program.until(`the writes to ${topic}`, () => records.every(({ outcome }) => outcome));
  }

  /** Starts a new group. Every record that is sent after this resolves is due. */
  async add(id, topic, { members = 1, isStatic = false, settings = {} } = {}) {
    const group = { topic, members, isStatic, settings, read: [] };
    this.groups.set(id, group);
    this.start(id);
    await this.catchUp(id);
    group.firstDue = this.records.length;
  }

  /** Sends records until the group reads a new one in each partition. It has then read or skipped all older ones. */
  async catchUp(id, partitions = this.partitions.get(this.groups.get(id).topic)) {
    const { topic, read } = this.groups.get(id);
    const first = this.records.length;
    const hasCaughtUp = async () => {
      const reached = new Set(read.filter((key) => key >= first).map((key) => this.records[key].partition));
      if (reached.size === partitions.length) return true;
      await this.send(topic, 1, { partitions });
      return false;
    };
    await until(`${id} to read each partition`, hasCaughtUp, 1000);
  }

  /** Starts the group's consumers if they are stopped, lets them catch up, and counts the acknowledged records. */
  async count(id) {
    const { topic, read, firstDue } = this.groups.get(id);
    const keys = [...this.records.keys()].slice(firstDue);
    this.start(id);
    await this.catchUp(id);
    const due = keys.filter((key) => this.records[key].topic === topic && this.records[key].outcome === "sent");
    return {
      due: due.length,
      unread: due.filter((key) => !read.includes(key)).length,
      repeated: due.filter((key) => read.indexOf(key) !== read.lastIndexOf(key)).length,
    };
  }

  start(id) {
    const group = this.groups.get(id);
    const protocol = group.settings["group.protocol"] ?? "classic";
    for (let index = 0; index < group.members; index += 1) {
      const name = `${id}-${index}`;
      if (this.#members.has(name)) continue;
      const settings = {
        ...(protocol === "streams"
          ? { "application.id": id, "commit.interval.ms": 1000, "state.dir": scratch }
          : { "group.id": id, "client.id": `consumer-${index}`, "auto.commit.interval.ms": 1000 }),
        ...(protocol === "classic" && CLASSIC_TIMERS),
        ...(group.isStatic && { "group.instance.id": `instance-${index}` }),
        "auto.offset.reset": "latest",
        ...group.settings,
      };
      this.#members.set(name, group);
      this.#command(protocol === "streams" ? "stream" : "consume", name, group.topic, ...keyValues(settings));
    }
  }

  async stop(id) {
    const names = [...this.#members.keys()].filter((name) => this.#members.get(name) === this.groups.get(id));
    for (const name of names) this.#command("close", name);
    await this.program.until(`the close of ${id}`, () => !names.some((name) => this.#members.has(name)));
  }

  /** Replaces the producer, whose metadata may be out of date. */
  refreshProducer() {
    this.#command("refresh", "producer");
  }

  close() {
    clearInterval(this.#timer);
    return this.program.kill();
  }
}
