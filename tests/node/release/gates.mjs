// Release cases: the gates of `analyze`, the decision of `plan`, lag in Kafka's tables, and `redact` in 0a1ad0a9.
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { commandCases, whole } from "./command.mjs";
import { keyed } from "./compare.mjs";
import { assignment, degraded, group, volume } from "./inputs.mjs";

const KAFKA = { flavor: "kafka" };
const BEFORE = "kafka-tables/catching-up/before.txt";
const AFTER = "kafka-tables/catching-up/after.txt";
const HEALTHY = "kaas-runs/rolling-restart-pod-replaced/volume.tar.gz";

const CONDITIONS = [{}, { failOn: "none" }, { failOn: "warning" }, { failOn: ["info"] }, { requireHealthy: true }];
const LIMITS = [
  { failOn: "lag>10" },
  { failOn: "lag>1000000" },
  { failOn: ["none", "lag>1000000"], requireHealthy: true },
];

const gated = ({ system, verdict, gate }) => ({ system, status: verdict.status, gate });
const trends = ({ groups, ...rest }) => ({ ...rest, groups: keyed(groups, "groupId") });
const decided = ({ verdict: { decision, decisionText } }) => ({ decision, decisionText });

function lagging({ lag: { topics, partitions, members, ...lag }, findings }) {
  const largest = { topics: topics.slice(0, 2), partitions: partitions.slice(0, 2), members: members.slice(0, 2) };
  return { ...lag, ...largest, findings: keyed(findings, "code", ({ severity }) => severity) };
}

export function* cases(context) {
  const { api, directory } = context;
  const at = (path) => join(directory, path);
  const text = (path) => readFileSync(at(path), "utf8");
  const [before, after] = [BEFORE, AFTER].map(text);
  const inputs = {
    "healthy volume": () => api.readVolume(at(HEALTHY)),
    "volume without times": () => volume,
    "partial copy": () => assignment,
    "degraded assignment": () => degraded,
    "offline partitions": () => text("kafka-tables/faults/offline.txt"),
    "lagging groups": () => after,
  };
  for (const [name, input] of Object.entries(inputs)) {
    for (const options of CONDITIONS) {
      yield [`${name} ${JSON.stringify(options)}`, async () => gated(api.analyze(await input(), options))];
    }
  }
  for (const options of LIMITS) yield [JSON.stringify(options), () => gated(api.analyze(after, options))];
  yield ["lag limit without lags", () => gated(api.analyze(text("kafka-tables/healthy/state.txt"), LIMITS[0]))];
  yield ["lag limit on a volume", () => api.analyze(volume, LIMITS[0])];
  yield ["unknown condition", () => api.analyze(volume, { failOn: "colour" })];
  yield ["analyzeVolume", async () => gated(await api.analyzeVolume(at(HEALTHY), { failOn: new Set(["info"]) }))];
  yield ["path for content", () => api.analyze("/data/volume.tar")];

  yield ["lag", () => lagging(api.analyze(after, KAFKA))];
  yield ["lag of a group", () => lagging(api.explain("hot-partition", after, KAFKA))];
  yield ["diff", () => trends(api.diff(before, after, KAFKA))];
  yield ["diff reversed", () => trends(api.diff(after, before))];
  for (const path of ["rpk-group-describe/table.txt", "kcat-metadata/table.txt", "markdown-table/paste.txt"]) {
    const read = ({ totals, brokers, groups }) => ({ groups: groups.slice(0, 2), count: totals.groups, brokers });
    yield [path, () => read(api.analyze(text(`pasted/${path}`)))];
  }

  for (const path of [HEALTHY, "large.json", "kafka-tables/healthy", "kafka-tables/faults/one-replica.txt"]) {
    yield [`decision ${path}`, async () => decided(api.plan(await api.readVolume(at(path)), { restart: "all" }))];
  }
  yield [
    "plan with lists",
    () => {
      const options = { active: new Set(["search"]), failOn: "moved>0" };
      const { steps, gates } = api.plan(volume, { down: new Set(["kaas-1", "kaas-2"]) }, options);
      return { steps: steps.map(({ code, brokers }) => [code, ...brokers]), gates };
    },
  ];

  const explained = ({ groupId, hash, coordinator }) => ({ groupId, hash, coordinator });
  yield ["explain redact", () => explained(api.explain("orders", volume, { redact: true }))];
  yield ["assign redact", () => api.assign("range", group, { redact: true })];
  yield ["compareAssignors redact", () => api.compareAssignors("range", "roundrobin", group, { redact: true }).differs];

  yield* commandCases(context, {
    documents: {
      [`analyze ${AFTER} --fail-on none,lag>1000`]: gated,
      [`diff ${BEFORE} ${AFTER} --interval 1m --redact`]: ({ groups }) => groups.slice(0, 3),
      [`explain slow --volume ${AFTER} --redact`]: explained,
      "assign group.json --redact": whole,
    },
  });
}
