// Small kaas volumes of any release, and a stand-in for the cluster that has one.
import { mkdirSync, utimesSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

import { folder } from "./project.mjs";
import { installTools, KUBECTL } from "./tools.mjs";

export const NOW_MS = 1_900_000_000_000;
const NOW = new Date(NOW_MS).toISOString();
const WRITTEN_MS = NOW_MS - 20_000;

export function offsets(offset = 500) {
  const fence = { controller_epoch: 1, assignment_version: 5 };
  return JSON.stringify({ offsets: { "orders/0": offset, "orders/1": offset }, fence });
}

/**
 * The files of a snapshot. `tags` has the image tag of all pods or of each, `pins` the broker of each pinned group,
 * `stored` the text of each offsets file by its name, and `files` further texts by path.
 */
export function volume({ tags, kaasVersion, brokers = 3, dead = [], pins = {}, stored = {}, files = {} }) {
  const ids = Array.from({ length: brokers }, (_, index) => `kaas-${index}`);
  const generatedAt = new Date(WRITTEN_MS).toISOString();
  const assignment = {
    controllerEpoch: 1,
    assignmentVersion: 5,
    generatedAt,
    controller: "kaas-0",
    brokers: ids.map((id) => ({ id, health: dead.includes(id) ? "dead" : "alive", lastSeen: generatedAt })),
    partitions: [0, 1].map((partition) => ({ topic: "orders", partition, broker: "kaas-0", epoch: 1, role: "leader" })),
    consumerGroups: Object.entries(pins).map(([groupId, broker]) => ({ groupId, broker, epoch: 1 })),
  };
  const pod = (id, index) => ({
    ready: !dead.includes(id),
    instance: `${id}/0`,
    version: Array.isArray(tags) ? tags[index] : tags,
  });
  const manifest = {
    format: 1,
    kaasVersion,
    source: { system: "kaas", release: "prod", stateDirectory: "/data/__cluster" },
    parts: [{ name: "volume", startedAt: NOW, endedAt: NOW, outcome: "complete" }],
    pods: Object.fromEntries(ids.map((id, index) => [id, pod(id, index)])),
  };
  const texts = {
    "kaas-orrery.json": JSON.stringify(manifest),
    ...Object.fromEntries(Object.entries(stored).map(([name, text]) => [`__consumer_offsets/${name}.json`, text])),
    ...Object.fromEntries(ids.map((id) => [`producer_ids/${id}.json`, '{"nextBlock":1000}'])),
    ...files,
  };
  return [
    { path: "assignment.json", kind: "file", text: JSON.stringify(assignment), modifiedMs: WRITTEN_MS },
    ...Object.entries(texts).map(([path, text]) => ({ path, kind: "file", text, modifiedMs: NOW_MS - 2000 })),
  ];
}

/** The file of a transaction slot with one entry of "eos", which belongs there if there is one slot. */
export function slot(fields) {
  const entry = { pid: 2 ** 40 + 1, epoch: 3, transactionTimeoutMs: 900_000, ...fields };
  return { "txn_state/slot-0.json": JSON.stringify({ eos: entry }) };
}

/** The environment in which `copy`, `guard` and printed commands reach these files in pods with this image. */
export function cluster(files, image) {
  const state = folder();
  for (const { path, text, modifiedMs } of files.filter(({ path }) => path !== "kaas-orrery.json")) {
    mkdirSync(dirname(join(state, path)), { recursive: true });
    writeFileSync(join(state, path), text);
    utimesSync(join(state, path), modifiedMs / 1000, modifiedMs / 1000);
  }
  return {
    PATH: installTools(folder(), {
      kubectl: KUBECTL,
      date: `echo $((${NOW_MS / 1000} + SKIPPED_S))`,
      // Each broker's answer to /healthz.
      timeout: `echo '{"status":"ok","heartbeat_age_ms":73}'`,
    }),
    KAAS_HEADLESS_SVC: "headless",
    PODS: [0, 1, 2].map((index) => `prod-kaas-${index},${index}/0,True,,prod,${image}`).join(" "),
    KAAS_CLUSTER_DIR: state,
    NODE_OPTIONS: `--import=${new URL("./virtual-clock.mjs", import.meta.url)}`,
  };
}
