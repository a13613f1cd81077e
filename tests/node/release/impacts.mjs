// Release cases: the impact on consumers, the client steps of `Cluster` and the placement figure, which 3f80fc2e added.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { commandCases } from "./command.mjs";
import { scenario, tests } from "./inputs.mjs";
import { drawn } from "./svg.mjs";

/** Its titles consist of placeholders, whose values are data. */
const WALKTHROUGH = join(tests, "fixtures/stored-3f80fc2e/walkthrough.json");

const HEAD = { flavor: "kafka", brokers: ["b0", "b1"], topics: { t: 1 }, offsetsLeaders: { "*": "b0" } };
const WORKLOAD = { producedPerSecond: 2, recordsPerSecond: 10, autoCommitIntervalMs: 5000 };
const start = (id, fields) => ({ client: "start", id, group: "g", topics: ["t"], ...fields });

/** The steps of a run, which a `Cluster` takes too. */
const RUNS = {
  "repeated records": [start("a", WORKLOAD), { at: 14000, client: "crash", id: "a" }, start("b", WORKLOAD)],
  "skipped records": [
    start("a", { ...WORKLOAD, autoCommitIntervalMs: null }),
    { at: 14000, client: "crash", id: "a" },
    start("b", { ...WORKLOAD, autoOffsetReset: "latest" }),
  ],
  "uncounted records": [start("a")],
  "network fault": [start("a", WORKLOAD), { at: 14000, cluster: "cut", id: "a" }, { at: 70000, cluster: "heal" }],
};

/** The steps before a consumer's state is recorded, and the event that they must cause. */
const CONSUMERS = {
  "autoOffsetReset none": [[start("a", { autoOffsetReset: "none" })], "clientOffsetMissing"],
  "classic regex": [[{ client: "start", id: "a", group: "g", regex: "t.*" }], "clientAssigned"],
  closing: [
    [start("a", WORKLOAD), { at: 14000, cluster: "kill", broker: "b0" }, { at: 15000, client: "stop", id: "a" }],
    "clientClosing",
  ],
};

function impact({ countedUntilMs, repeatedRecords, skippedRecords, unconsumedMs, groups }) {
  return { countedUntilMs, repeatedRecords, skippedRecords, unconsumedMs, groups };
}

export function* cases(context) {
  const { api, directory } = context;
  for (const [name, steps] of Object.entries(RUNS)) {
    yield [`run ${name}`, () => impact(api.runScenario(scenario(steps, HEAD)))];
    yield [`Cluster ${name}`, () => applied(api, steps).advanceTo(90000).impact()];
  }
  for (const [name, [steps, what]] of Object.entries(CONSUMERS)) yield [name, () => consumer(api, steps, what)];
  yield ["placement steps", () => exported(api.exportWalkthrough(readFileSync(WALKTHROUGH, "utf8")))];

  writeFileSync(join(directory, "repeated.json"), JSON.stringify(scenario(RUNS["repeated records"], HEAD)));
  yield* commandCases(context, { documents: { "run repeated.json": impact } });
}

function applied(api, steps) {
  const cluster = new api.Cluster(HEAD);
  for (const { at, ...step } of steps) (at ? cluster.advanceTo(at) : cluster).apply(step);
  return cluster;
}

function consumer(api, steps, what) {
  const expectation = { at: 20000, expectClient: "a", is: { state: "?", assignment: "?" } };
  const { is } = JSON.parse(api.recordScenario(scenario([...steps, expectation], HEAD))).steps.at(-1);
  const events = applied(api, steps).advanceTo(expectation.at).events();
  return { ...is, event: events.find((event) => event.what === what) };
}

function exported({ passed, warnings, files: [document, ...figures] }) {
  return {
    passed,
    warnings,
    headings: document.text.match(/^#+ .*/gm),
    figures: Object.fromEntries(figures.map(({ name, text }) => [name, drawn(text, ["kaas-0", "kaas-1", "kaas-2"])])),
  };
}
