// Release cases: a `Cluster` that fails over by itself, and the batches and commits of a deployment, which bc3443c8 added.
import { commandCases } from "./command.mjs";
import { scenario } from "./inputs.mjs";

const WORKLOAD = { producedPerSecond: 10, recordsPerSecond: 30, autoCommitIntervalMs: 5000 };
const SMALL = { consumers: 2, partitions: 4 };
const start = (fields) => ({ client: "start", id: "c", group: "billing", topics: ["t"], ...WORKLOAD, ...fields });

function coordinator(cluster) {
  return cluster.state().groups.find(({ id }) => id === "billing")?.coordinator ?? null;
}

function deployed({ outcomes, ...rest }) {
  return { ...rest, outcomes: outcomes.map((outcome) => ({ ...outcome, scenario: typeof outcome.scenario })) };
}

export function* cases(context) {
  const { api } = context;
  for (const flavor of ["kaas", "kafka"]) {
    for (const failover of ["auto", "manual"]) {
      yield [`${flavor} ${failover}`, () => killCoordinator(new api.Cluster({ flavor, topics: { t: 2 }, failover }))];
    }
  }
  yield ["unknown failover", () => new api.Cluster({ failover: "soon" })];

  const head = { flavor: "kafka", topics: { t: 2 } };
  const batches = { groupProtocol: "consumer", pollMs: 2000, pollVariationPercent: 50 };
  yield [
    "records at risk",
    () => {
      const steps = [start(batches), { at: 21000, client: "crash", id: "c" }];
      const { recordsAtRisk, groups } = api.runScenario(scenario(steps, head));
      return [recordsAtRisk, groups[0].recordsAtRisk];
    },
  ];
  yield [
    "a placeholder for the readers of partitions",
    () => {
      const steps = [start(), { at: 20000, expectReaders: "billing", is: { partitions: "?" } }];
      return JSON.parse(api.recordScenario(scenario(steps, head))).steps.at(-1).is;
    },
  ];

  for (const options of [{ pollVariationPercent: 60 }, { manualCommits: true }]) {
    yield [JSON.stringify(options), () => deployed(api.compareDeployment({ ...SMALL, ...options }))];
  }
  yield* commandCases(context, {
    text: { "deploy --consumers 2 --partitions 4 --all": /KIP-848/ },
    documents: { "deploy --consumers 2 --partitions 4 --poll-variation-percent 0 --manual-commits": deployed },
  });
}

function killCoordinator(cluster) {
  const before = coordinator(cluster.apply(start()).advanceTo(20000));
  const after = coordinator(cluster.apply({ cluster: "kill", broker: before }).advanceTo(120000));
  const { client } = cluster.events().find(({ what }) => what === "clientAssigned");
  return { before, after, client, noFailover: cluster.impact().noFailover };
}
