// Release cases: the typed `answer`, and the methods of `Cluster` and the scenario fields that b3cfa9e7 added.
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { CHINESE, commandCases } from "./command.mjs";
import { keyed } from "./compare.mjs";
import { scenario, tests, volume } from "./inputs.mjs";

const HEAD = { topics: { t: 2 }, failover: "auto" };
const START = { client: "start", id: "c", group: "search", topics: ["t"] };
const KILL = { cluster: "kill", broker: "kaas-1" };
const FAILOVER = scenario([START, { at: 10000, ...KILL }], HEAD);
const LOG = join(tests, "cases/on-call/commit-from-outside-the-group.log");

/** The shape of the answer, and its language. */
function worded({ answer }) {
  return { answer, isChinese: CHINESE.test(answer.conclusion) };
}

/** Adds what a script decides by. Costs may gain rows and change their order. */
function decided({ answer }) {
  const { tone, worse, costs } = answer;
  const figures = ({ unit, values }) => ({ unit, values: values.map(({ text, ...figure }) => figure) });
  const sides = costs.columns.map(({ side }) => side);
  return { ...worded({ answer }), tone, worse, sides, costs: keyed(costs.rows, "metric", figures) };
}

export function* cases(context) {
  const { api, directory } = context;
  const read = (name) => api.readVolume(join(tests, `cases/gates/${name}.tar.gz`));
  const lang = "zh";

  yield ["analyze", async () => decided(api.analyze(await read("hidden-error"), { lang }))];
  yield ["diff", async () => decided(api.diff(await read("before"), await read("erased"), { failOn: "worse", lang }))];
  yield ["plan", () => worded(api.plan(volume, { restart: "all" }, { paths: "volume", lang }))];
  yield ["diagnose", () => decided(api.diagnose(readFileSync(LOG, "utf8"), { lang }))];
  yield ["diagnoseFiles", async () => worded((await api.diagnoseFiles([LOG], { lang })).diagnoses[0])];
  yield ["run", () => decided(api.runScenario(FAILOVER, { lang }))];
  yield ["twin", () => decided(api.twins(FAILOVER, { lang }))];
  yield ["unknown language", () => api.analyze(volume, { lang: "fr" })];

  yield [
    "Cluster.answer",
    () => {
      const cluster = new api.Cluster(HEAD).apply(START).advanceTo(10000).apply(KILL).advanceTo(60000);
      const answer = cluster.answer();
      const translated = worded({ answer: cluster.answer({ lang }) });
      return { ...decided({ answer }), caption: typeof answer.costs.caption, translated };
    },
  ];
  yield [
    "Cluster.assignment of a volume, edited",
    async () => {
      const cluster = new api.Cluster({ volume: await api.readVolume(join(directory, "volume")) });
      const assignment = cluster.assignment();
      assignment.assignmentVersion++;
      assignment.consumerGroups[0].broker = "kaas-2";
      const before = cluster.assignment();
      return { before, after: cluster.apply({ cluster: "setAssignment", assignment }).assignment() };
    },
  ];
  yield ["Cluster.assignment in Kafka", () => new api.Cluster({ flavor: "kafka" }).assignment()];
  yield [
    "rollingRestart",
    () => {
      const restart = { cluster: "rollingRestart", downtimeMs: 2000, pauseMs: 3000 };
      return JSON.parse(api.recordScenario(scenario([restart, { expectOwner: "search", is: { broker: "?" } }], HEAD)))
        .steps;
    },
  ];
  yield [
    "a guess of the runbook",
    () => api.runbook("consumer leaks memory with large compressed messages")[0].isGuess,
  ];

  yield* commandCases(context, {
    documents: { "analyze degraded.json --lang zh": decided, "run fails.json": decided },
  });
}
