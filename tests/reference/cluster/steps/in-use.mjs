// Restarts one broker with the two lines of a plan, while other teams work. The broker can return with a fault.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

import { createTopics, PARTITIONS, withAdmin } from "../admin.mjs";
import { writeCallback } from "../rehearsals/scripts.mjs";
import { election, guard, restoreLeaders, runWith } from "./guard.mjs";

const UPLOAD_BYTES = 6000;
const BACKLOG = 50;
const CRASH = { upMs: 20_000, downMs: 8000 };
const SETTINGS = {
  retention: "log.retention.ms=10000\nlog.retention.check.interval.ms=5000\nlog.initial.task.delay.ms=5000",
  "message-size": "message.max.bytes=5000",
};

/** Each prepares the work of another team, and returns what that team does during the step. */
const ROUTINES = {
  "new-service": (team, name) => async () => {
    await team.addTopic(name);
    await team.applications.add(name, name);
    team.applications.traffic.add(name);
  },
  deployment: (team) => async () => {
    await team.applications.stop("web");
    await sleep(3000);
    team.applications.groups.get("web").members = 5 - team.applications.groups.get("web").members;
    team.applications.start("web");
  },
  "short-lived-group": (team, name) => async () => {
    await team.applications.add(name, "clicks");
    await sleep(15_000);
    await team.applications.stop(name);
    await team.admin((admin) => admin.deleteGroups([name]));
  },
  "deleted-topic": async (team, name) => {
    await team.addTopic(name);
    return () => team.admin((admin) => admin.deleteTopics({ topics: [name] }));
  },
  "topic-deleted-under-consumer": async (team, name) => {
    await team.addTopic(name);
    await team.applications.add(name, name);
    return async () => {
      await team.admin((admin) => admin.deleteTopics({ topics: [name] }));
      // Until this consumer stops, kafka-consumer-groups fails for all groups.
      await sleep(20_000);
      await team.applications.stop(name);
    };
  },
  "deleted-group": async (team, name) => {
    await team.applications.add(name, "clicks");
    await team.applications.stop(name);
    return () => team.admin((admin) => admin.deleteGroups([name]));
  },
};
export const ROUTINE_NAMES = Object.keys(ROUTINES);

export class ClusterInUse {
  static async start(cluster, bin, witness) {
    const own = Object.assign(new ClusterInUse(), { cluster, bin, witness, applications: witness.applications });
    for (const [topic, group, members] of [
      ["clicks", "web", 2],
      ["uploads", "thumbnails", 1],
      ["invoices", "ledger", 1],
    ]) {
      await own.addTopic(topic);
      await own.applications.add(group, topic, { members });
    }
    own.applications.traffic.add("clicks");
    setInterval(() => own.applications.send("uploads", 1, { bytes: UPLOAD_BYTES }), 1000).unref();
    return own;
  }

  admin(use) {
    return withAdmin(this.cluster, use);
  }

  async addTopic(name) {
    await createTopics(this.cluster, [name]);
    this.applications.partitions.set(name, PARTITIONS);
  }

  /** `name` is that of the archives, and of what the other teams create. */
  async run(step, name) {
    const { cluster, bin, applications } = this;
    const node = cluster.nodes.get(step.node);
    const config = readFileSync(node.configFile, "utf8");
    const work = [];
    for (const routine of step.routines) work.push(await ROUTINES[routine](this, `${name}-${routine}`));
    await applications.stop("ledger");
    applications.groups.get("ledger").firstDue = applications.records.length;
    await applications.send("invoices", BACKLOG);

    const judge = this.witness.begin();
    const crashes = { count: 0, isOver: false };
    let during;
    await writeCallback(join(bin, "step"), async () => {
      await node.program.kill("SIGTERM");
      writeFileSync(node.configFile, `${config}\n${SETTINGS[step.fault] ?? ""}`);
      await node.start();
      during = Promise.all([...work.map((act) => act()), step.fault === "crashes" && keepCrashing(node, crashes)]);
    });
    const lines = await this.#runLines(name, step);
    crashes.isOver = true;
    await during;
    // A stop can come before the broker leads anything. The witness then sees what that stop has prevented.
    await restoreLeaders(cluster, bin);
    if (step.fault) await sleep(15_000);
    if (SETTINGS[step.fault]) {
      await node.program.kill("SIGTERM");
      writeFileSync(node.configFile, config);
      await node.start();
    }
    const seen = await judge();
    const { unread: deleted } = await applications.count("ledger");
    const isHarmful = seen.isHarmful || deleted > 0 || crashes.count > 0;
    return { step, witness: { ...seen, deleted, crashes: crashes.count, isHarmful }, lines };
  }

  /** After a stop without a fault, the printed way on decides whether the next line runs. */
  async #runLines(name, { fault }) {
    const lines = [];
    for (const [line, args] of [
      ["restart", ["--expect-restart", "--", "step"]],
      ["election", ["--", ...election(this.cluster.addresses)]],
    ]) {
      const { answer, recorded } = await guard(this.cluster, this.bin, `${name}-${line}.tar.gz`, args);
      const own = {
        ...recorded,
        expectsRestart: line === "restart",
        harms: answer.harms.flatMap(({ kinds }) => kinds),
      };
      lines.push(own);
      if (own.exitCode === 0) continue;
      const wayOn = answer.steps.find(({ action }) => action.startsWith("Check again"));
      if (fault || !wayOn) break;
      const { exitCode, output } = await runWith(this.bin, ["bash", "-c", wayOn.command]);
      console.log(wayOn.command, output);
      own.wayOnExitCode = exitCode;
      if (exitCode !== 0) break;
    }
    return lines;
  }
}

async function keepCrashing(node, crashes) {
  for (;;) {
    await sleep(CRASH.upMs);
    if (crashes.isOver) return;
    await node.program.kill();
    crashes.count += 1;
    await sleep(CRASH.downMs);
    await node.start();
  }
}
