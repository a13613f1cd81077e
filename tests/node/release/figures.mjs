// Release cases: `figure` and `--format svg`. Shapes, colours and positions are not recorded.
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { CHINESE, commandCases, run } from "./command.mjs";
import { brokers, scenarios, volume } from "./inputs.mjs";
import { drawn, rootAttribute } from "./svg.mjs";

const TOPIC = "kafka-tables/healthy/offsets-topic.txt";
const EXPLAIN = { kind: "explain", group: "search", files: volume };
const PLAN = { kind: "plan", files: volume, changes: { down: "kaas-1" } };
const DEPLOY = { kind: "deploy", options: { consumers: 1, partitions: 2 } };
const RUN = { kind: "run", scenario: scenarios.clients };

export function* cases(context) {
  const { api, directory } = context;
  const tables = readFileSync(join(directory, TOPIC), "utf8");
  const kafka = { flavor: "kafka", partitions: 7 };
  /** The subject, the names to look for, and the style. */
  const figures = {
    explain: [EXPLAIN, ["search", "kaas-1"]],
    "explain rules": [{ ...EXPLAIN, options: { rules: { divisor: "alive-count" }, flavor: "kaas" } }, ["search"]],
    "explain tables": [{ ...EXPLAIN, files: tables }, ["search"]],
    "explain without tables": [{ ...EXPLAIN, files: null, options: kafka }, ["search"]],
    "explain markup": [{ ...EXPLAIN, group: '<script>&"' }],
    plan: [PLAN, brokers],
    "plan redact": [{ ...PLAN, options: { redact: true } }, ["orders", "search"]],
    "plan tables": [{ kind: "plan", files: tables, changes: [{ down: "2" }] }],
    deploy: [DEPLOY],
    run: [RUN, ["search", ...brokers]],
    "run rates": [RUN, ["search"], { producedPerSecond: 5, processedPerSecond: 50 }],
    "run snapshot": [{ kind: "run", scenario: scenarios.snapshot, options: { seed: 7, snapshot: volume } }, brokers],
    "unknown kind": [{ kind: "pie" }],
    "unknown field": [{ kind: "deploy", consumers: 2 }],
    "unknown group": [RUN, [], { group: "nothing" }],
    "too narrow": [EXPLAIN, [], { width: 319 }],
  };
  for (const [name, [subject, names, style]] of Object.entries(figures)) {
    yield [name, () => drawn(api.figure(subject, style), names)];
  }

  const styled = (style) => api.figure(EXPLAIN, style);
  const width = (style) => Number(rootAttribute(styled(style), "width"));
  yield ["width", () => [320, 1160, 4000].map((pixels) => width({ width: pixels }) - width())];
  yield ["theme", () => ({ isLight: ["light", "dark"].map((theme) => styled({ theme }) === styled()) })];
  yield ["lang", () => ({ isChinese: ["en", "zh"].map((lang) => CHINESE.test(styled({ lang }))) })];

  const rates = { producedPerSecond: 5, processedPerSecond: 50 };
  for (const [flags, subject, style] of [
    ["explain search volume --lang zh", EXPLAIN, { lang: "zh" }],
    ["plan volume --down kaas-1 --fail-on moved>0", { ...PLAN, options: { failOn: "moved>0" } }],
    [
      "deploy --consumers 1 --partitions 2 --produced-per-second 5 --processed-per-second 50",
      { ...DEPLOY, options: { ...DEPLOY.options, ...rates } },
    ],
    ["run clients.json --group search --at 5000", RUN, { group: "search", at: 5000 }],
    ["run fails.json", { kind: "run", scenario: scenarios.fails }],
  ]) {
    const line = `${flags} --format svg`;
    const observe = (stdout) => ({ ...drawn(stdout), sameAsLibrary: stdout === api.figure(subject, style) });
    yield [line, () => run(context, line, observe)];
  }
  yield* commandCases(context, { rejected: ["explain search volume --redact --format svg"] });
}
