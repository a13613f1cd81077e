// Release cases: the options and inputs for kaas volumes that 76c84844 added, and the data in an exported page.
import { join } from "node:path";

import { ANY, CHINESE, commandCases, run } from "./command.mjs";
import { keyed } from "./compare.mjs";
import { assignment, volume } from "./inputs.mjs";

/** Recorded from kaas, with their modification times. */
const recorded = (name) => `kaas-runs/${name}/volume.tar.gz`;
const KILLED = recorded("broker-killed");

const summary = ({ verdict, snapshotTime, transactionSlots, totals, findings }) => ({
  verdict,
  snapshotTime,
  transactionSlots,
  totals,
  findings: keyed(findings, "code", ({ severity, file, groups, command }) => ({ severity, file, groups, command })),
});
const planSummary = ({ moves, bill, gates, steps }) => ({ moves, bill, gates, steps: steps.map(({ code }) => code) });

export function* cases(context) {
  const { api, directory } = context;
  const at = (path) => join(directory, path);
  for (const name of ["broker-killed", "broker-frozen", "marker-for-dead-broker", "transactions"]) {
    yield [name, async () => summary(await api.analyzeVolume(at(recorded(name))))];
  }
  for (const options of [{ now: new Date("2030-01-01") }, { transactionSlots: 8 }, { redact: true }, { now: "soon" }]) {
    const files = () => api.readVolume(at(recorded("transactions")));
    yield [`analyze ${JSON.stringify(options)}`, async () => summary(api.analyze(await files(), options))];
  }
  yield ["file times", async () => (await api.readVolume(at(KILLED))).slice(0, 3).map((file) => file.modifiedMs)];
  const consumers = {
    count: 3,
    heartbeatIntervalMs: 1000,
    sessionTimeoutMs: 9000,
    maxPollIntervalMs: 60000,
    partitions: 4,
  };
  const failOn = ["moved>0", "touched>9", "unserved>0", "unowned>0", "recovery>1"];
  for (const how of ["crash", "replace", "kill", "drain"]) {
    const options = { active: "all", consumers, failOn };
    yield [`plan ${how}`, () => planSummary(api.plan(volume, { restart: "all", how }, options))];
  }
  yield ["plan partial copy", () => api.plan(assignment, { down: "kaas-1" }, { failOn: ["moved>9"] }).gates];
  yield ["plan unknown limit", () => api.plan(volume, { down: "kaas-1" }, { failOn: ["colour>1"] })];
  const settings = "--consumers 3 --heartbeat-interval-ms 1000 --session-timeout-ms 9000 --max-poll-interval-ms 60000";
  yield* commandCases(context, {
    text: {
      [`analyze ${recorded("other-clients")} --require-healthy --lang zh`]: CHINESE,
      [`analyze ${KILLED} --require-healthy`]: ANY,
      "analyze volume --require-healthy": ANY,
      "analyze large.json --fail-on error": ANY,
      "analyze cut.tar": /^/,
      "plan large.json --down kaas-1 --fail-on moved>99": ANY,
      [`explain orders ${KILLED} --now now --transaction-slots 8`]: /orders/,
      "explain search --brokers 3 --dead KAAS-1": /kaas-2/,
    },
    documents: {
      [`analyze ${KILLED} --now 2030-01-01T00:00:00Z --transaction-slots 8 --redact`]: summary,
      [`plan volume --restart kaas-1,kaas-0:how=kill:batch=2 ${settings} --partitions 4 --fail-on recovery>1`]:
        planSummary,
    },
  });
  const given = (html) => ({ given: JSON.parse(/<script type="application\/json" id="given">(.*?)<\//.exec(html)[1]) });
  for (const path of ["volume", "passes.json", "kafka-tables/faults/idle.txt"]) {
    yield [`export --html ${path}`, () => run(context, `export --html ${path}`, given)];
  }
}
