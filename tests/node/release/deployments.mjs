// Release cases: the options of a deployment that 0a1ad0a9 added.
import { commandCases } from "./command.mjs";

const SMALL = { consumers: 2, partitions: 4 };
const FLAGS = [
  "deploy --consumers 2 --partitions 4 --assign-ms 200 --revoke-ms 100 --batch 2 --surge --compare-static",
  "--session-timeout-ms 10000 --heartbeat-interval-ms 1000 --max-poll-interval-ms 60000",
].join(" ");

function compared({ outcomes, ...rest }) {
  return { ...rest, outcomes: outcomes.map((outcome) => ({ ...outcome, scenario: typeof outcome.scenario })) };
}

export function* cases(context) {
  for (const options of [
    { assignMs: 500, revokeMs: 300, maxPollIntervalMs: 60000 },
    { kill: true, sessionTimeoutMs: 10000, heartbeatIntervalMs: 1000 },
    { batch: 2 },
    { surge: true },
    { sessionTimeoutMs: 5999 },
    { sessionTimeoutMs: 6000, heartbeatIntervalMs: 6000 },
  ]) {
    yield [JSON.stringify(options), () => compared(context.api.compareDeployment({ ...SMALL, ...options }))];
  }
  yield* commandCases(context, { documents: { [FLAGS]: compared } });
}
