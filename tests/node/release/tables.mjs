// Release cases: the output of Kafka's admin tools in `analyze`, `explain`, `plan` and `assign`.
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { ANY, commandCases, MARKDOWN, whole } from "./command.mjs";

const KAFKA = { flavor: "kafka" };
const HEALTHY = "kafka-tables/healthy";

const findings = ({ verdict, totals, findings }) => ({ verdict, totals, findings });
const planSummary = ({ moves, touched, bill, gates, steps }) => ({
  moves,
  touched,
  bill,
  gates,
  steps: steps.map(({ code, brokers, moved, unserved }) => [code, brokers, moved.length, unserved]),
});

export function* cases(context) {
  const { api, directory } = context;
  const text = (name) => readFileSync(join(directory, `kafka-tables/${name}.txt`), "utf8");
  const tables = ["offsets-topic", "list-state-type", "describe", "state", "members"].map((name) => ({
    path: `${name}.txt`,
    text: text(`healthy/${name}`),
  }));
  yield ["analyze", () => api.analyze(tables, KAFKA)];
  yield ["analyze redact", () => api.analyze(text("faults/idle"), { ...KAFKA, redact: true })];
  yield ["analyze readVolume", async () => api.analyze(await api.readVolume(join(directory, HEALTHY)), KAFKA).totals];
  for (const name of ["offline", "one-replica", "two-down"]) {
    yield [`analyze ${name}`, () => findings(api.analyze(text(`faults/${name}`), KAFKA))];
  }
  yield ["analyze cut", () => api.analyze(text("healthy/offsets-topic").slice(0, 1000), KAFKA)];
  yield ["explain", () => api.explain("atlas", tables, KAFKA)];
  yield ["explain offline", () => api.explain("atlas", text("faults/offline"), KAFKA)];
  yield ["explain without tables", () => api.explain("atlas", null, { ...KAFKA, partitions: 7 })];
  yield ["plan down", () => api.plan(tables, { down: "2" })];
  yield ["plan redact", () => api.plan(tables, { drain: "kafka-1" }, { ...KAFKA, redact: true }).moved];
  for (const changes of [
    { restart: "all" },
    { restart: ["1", "2"], how: "kill", batch: 2 },
    [{ add: "4" }, { remove: "1" }],
    { scale: 2 },
  ]) {
    const options = { failOn: ["moved>5", "unserved>0"], consumers: { count: 3 } };
    yield [`plan ${JSON.stringify(changes)}`, () => planSummary(api.plan(tables, changes, options))];
  }
  yield ["groupFromTables", () => api.groupFromTables(tables, "atlas")];
  yield ["groupFromTables without a group", () => api.groupFromTables(tables)];
  yield ["assign next", () => api.assign("sticky", api.groupFromTables(tables, "atlas").group).next];
  yield* commandCases(context, {
    text: {
      [`analyze ${HEALTHY} --require-healthy --all --format md`]: MARKDOWN,
      [`analyze ${HEALTHY}/state.txt --fail-on error`]: ANY,
      [`plan ${HEALTHY} --down 1 --down 2 --fail-on unserved>0`]: ANY,
    },
    documents: {
      "analyze - <kafka-tables/faults/offline.txt --redact": findings,
      [`explain atlas --volume ${HEALTHY}/offsets-topic.txt --volume ${HEALTHY}/state.txt`]: whole,
      "explain atlas --flavor kafka --partitions 7": whole,
      [`plan ${HEALTHY} --restart all --how kill --fail-on moved>99`]: planSummary,
      [`assign ${HEALTHY} --group atlas --assignor range,cooperative-sticky`]: whole,
    },
    rejected: [`assign ${HEALTHY}`, `diff ${HEALTHY} volume`],
  });
}
