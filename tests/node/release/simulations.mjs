// Release cases: deployments, the consumer protocol, elections and a lab's recording.
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { commandCases, MARKDOWN, run } from "./command.mjs";
import { digest } from "./compare.mjs";
import { scenario } from "./inputs.mjs";

const SMALL = "deploy --consumers 2 --partitions 4";

function compared({ outcomes, ...rest }) {
  return { ...rest, outcomes: outcomes.map((outcome) => ({ ...outcome, scenario: digest(outcome.scenario) })) };
}

export function* cases(context) {
  const { api, directory } = context;
  for (const options of [
    undefined,
    { consumers: 3, partitions: 7, downtimeMs: 2000, pauseMs: 9000, pollMs: 500 },
    { consumers: 2, staticMembers: true },
    { consumers: 2, kill: true },
    { consumers: 2, flavor: "kaas" },
    { consumers: 0 },
    { colour: true },
  ]) {
    yield [`compareDeployment ${JSON.stringify(options)}`, () => compared(api.compareDeployment(options))];
  }
  for (const [flavor, groupProtocol] of [
    ["kafka", "consumer"],
    ["kafka", "classic"],
    ["kaas", "classic"],
  ]) {
    yield [`failover ${flavor} ${groupProtocol}`, () => failover(api, flavor, groupProtocol)];
  }
  yield ["consumer group", () => consumerGroup(api)];
  yield ["lab recording", () => api.runScenario(readFileSync(join(directory, "lab-recording.json"), "utf8"))];
  yield* commandCases(context, {
    text: { [`${SMALL} --flavor kaas --format md`]: MARKDOWN },
    documents: {
      [`${SMALL} --downtime-ms 2000 --pause-ms 9000 --poll-ms 500 --static-members --kill`]: compared,
      "run lab-recording.json": ({ ok }) => ok,
    },
    rejected: ["deploy --consumers 101"],
  });
  const line = `${SMALL} --scenario consumer`;
  yield [line, () => run(context, line, (stdout) => ({ scenario: JSON.parse(stdout) }))];
}

function failover(api, flavor, groupProtocol) {
  const consumers = ["c1", "c2"].map((id) => ({ client: "start", id, group: "g", topics: ["t"], groupProtocol }));
  const [coordinator, other] = flavor === "kaas" ? ["b0", "b1"] : ["b1", "b0"];
  const steps = [
    ...consumers,
    { at: 15000, cluster: "shutdown", broker: coordinator },
    { at: 30000, request: "ListGroups", broker: other },
  ];
  const clock = flavor === "kaas" ? { clock: "auto" } : {};
  const head = { flavor, brokers: ["b0", "b1"], topics: { t: 2 }, elections: "auto", ...clock };
  const report = api.runScenario(scenario(steps, head));
  return { ...report, trace: digest(report.trace) };
}

function consumerGroup(api) {
  const cluster = new api.Cluster({ flavor: "kafka", topics: { t: 2 } });
  const member = { groupId: "g", memberId: "a", memberEpoch: 0, rebalanceTimeoutMs: 10000 };
  const body = { ...member, subscribedTopicNames: ["t"], topicPartitions: [] };
  cluster.apply({ request: "ConsumerGroupHeartbeat", body });
  cluster.apply({ request: "ConsumerGroupDescribe", body: { groupIds: ["g"] } });
  return { answers: cluster.answers(), events: cluster.events(), groups: cluster.state().groups };
}
