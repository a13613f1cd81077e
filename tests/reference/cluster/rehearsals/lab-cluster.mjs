// The lab's kaas flavour behind a stand-in for kubectl, as the release `prod` in the namespace `kafka`.
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

import { runScenario } from "kaas-orrery";
import { startLab } from "kaas-orrery/lab";

import { installTools } from "../../../support/node/tools.mjs";
import { scratch } from "../processes.mjs";
import { writeCallback } from "./scripts.mjs";

const STATE = "/data/__cluster";
const POD_START_MS = 8000;

/** `exec` runs on this machine, with `directory` in place of the pod's state directory. There are no pods to list. */
const kubectl = (directory) => `set -o pipefail
case "$1 $2" in "-n kafka") shift 2 ;; "--namespace=kafka "*) shift ;; *) echo "wrong namespace" >&2; exit 1 ;; esac
case "$*" in
  "delete pod prod-kaas-"[012]) delete-pod "\${3#prod-}" ;;
  "get pods "*) ;;
  "exec sts/prod-kaas -c broker -- "*)
    shift 5; state=${STATE}; volume pull
    { KAAS_CLUSTER_DIR=${directory} "\${@/#$state/${directory}}" 2>&1 >&3 | sed "s|${directory}|$state|g" >&2; } 3>&1
    status=$?; volume push; exit $status ;;
  *) echo "the stand-in cannot run: $*" >&2; exit 1 ;;
esac`;

export async function startLabCluster(bin) {
  const head = { scenario: 1, name: "rehearsal", title: "Rehearsal", flavor: "kaas", clock: "auto", elections: "auto" };
  const scenario = {
    ...head,
    topics: {},
    startedAt: new Date().toISOString(),
    steps: [{ at: 0, cluster: "recompute" }],
  };
  const lab = await startLab({ scenario, config: { "auto.create.topics.enable": false } });
  const volume = new Volume(lab);
  const cluster = {
    system: "kaas",
    addresses: lab.addresses,
    close: () => lab.close(),
    source: "--release prod -n kafka",
    variables: { BOOTSTRAP: lab.addresses[0] },
    lab,
    volume,
  };
  installTools(bin, { kubectl: kubectl(volume.directory) });
  await writeCallback(join(bin, "volume"), (verb) => (verb === "pull" ? volume.pull() : volume.push()));
  await writeCallback(join(bin, "delete-pod"), async (broker) => {
    await cluster.onRestart(broker, () => lab.apply({ cluster: "shutdown", broker }));
    cluster.restarted = sleep(POD_START_MS).then(() => lab.apply({ cluster: "restart", broker }));
  });
  return cluster;
}

/** Mirrors the lab's state directory, which exists only in memory. */
class Volume {
  directory = mkdtempSync(join(scratch, "state-"));
  #texts = new Map();

  constructor(lab) {
    this.lab = lab;
    mkdirSync(join(this.directory, "__consumer_offsets"));
  }

  /** Writes the files that brokers have changed. A replay that expects them to be absent reports their contents. */
  pull() {
    const { text, endsAt, complete } = this.lab.scenario();
    assert.ok(complete);
    const startMs = Date.now() - endsAt;
    const changes = this.lab.events().filter(({ what }) => ["fileWritten", "fileRemoved"].includes(what));
    const byBrokers = changes.filter(({ broker, path }) => broker || path === "assignment.json");
    const files = [...new Map(byBrokers.map(({ path, at }) => [path, at]))];
    const scenario = JSON.parse(text);
    const firstStep = scenario.steps.length;
    scenario.steps.push(...files.map(([path]) => ({ at: endsAt, expectFile: path, is: null })));
    const { failures } = runScenario(scenario);
    assert.deepEqual(
      failures.filter(({ step }) => step < firstStep),
      [],
    );
    for (const [index, [path, at]] of files.entries()) {
      this.#store(path, failures.find(({ step }) => step === firstStep + index)?.actual, new Date(startMs + at));
    }
  }

  #store(path, json, time) {
    const file = join(this.directory, path);
    this.#texts.delete(path);
    rmSync(file, { force: true });
    if (!json) return;
    if (path === "assignment.json") {
      // The simulation does not place the partitions of topics, which a real assignment lists.
      const leader = { broker: json.controller, epoch: 1, role: "leader" };
      json.partitions = Object.entries(this.lab.topics).flatMap(([topic, length]) =>
        Array.from({ length }, (_, partition) => ({ topic, partition, ...leader })),
      );
    }
    this.#texts.set(path, JSON.stringify(json));
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, this.#texts.get(path));
    utimesSync(file, time, time);
  }

  /** Gives the lab the files that were edited in the directory. */
  async push() {
    for (const [path, old] of this.#texts) {
      const text = readFileSync(join(this.directory, path), "utf8");
      this.#texts.set(path, text);
      if (text !== old) await this.lab.apply({ cluster: "putFile", path, text });
    }
  }

  edit(path, change) {
    this.pull();
    writeFileSync(join(this.directory, path), change(this.#texts.get(path)));
    return this.push();
  }
}
