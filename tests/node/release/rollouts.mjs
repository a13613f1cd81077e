// Release cases: the gate `worse`, ignore lists, and unknown values in Kafka's tables, which bc3443c8 added.
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { commandCases } from "./command.mjs";
import { keyed } from "./compare.mjs";
import { tests } from "./inputs.mjs";

const PAIRS = JSON.parse(readFileSync(join(tests, "cases/rollouts/pairs.json"), "utf8"));
const IGNORE_FILE = join(tests, "fixtures/stored-bc3443c8/ignore.txt");
const RECORDED = "kaas-runs/broker-killed/snapshots/1-before.tar.gz";
const MESSY = "snapshots/messy.tar";

const outcome = ({ status, exitCode }) => ({ status, exitCode });

/** A later release may find more, so each problem is pinned under its code. */
function gated({ gate, problems, ignored }) {
  return { gate: outcome(gate), problems: keyed(problems, "code"), ignored };
}

function exempted({ gate, ignored }) {
  return { gate: outcome(gate), ignored };
}

function pathsOf(name) {
  const { before, after } = PAIRS.find((pair) => pair.name === name);
  return [before, after].map((copy) => `${name}/${copy}`);
}

export function* cases(context) {
  const { api, directory } = context;
  execFileSync("tar", ["-xzf", join(tests, "cases/rollouts/pairs.tar.gz")], { cwd: directory });
  const read = (path) => api.readVolume(join(directory, path));
  async function compare(name, options) {
    const [before, after] = await Promise.all(pathsOf(name).map(read));
    return api.diff(before, after, { failOn: "worse", ...options });
  }

  for (const { name, now, hidden } of PAIRS) {
    if (!hidden) yield [name, async () => gated(await compare(name, { now }))];
  }
  yield [
    "now as a Date",
    async () => gated(await compare("harm-kaas-frozen", { now: new Date(Date.UTC(2026, 11, 25, 0, 30)) })),
  ];
  yield ["diff with ignore", async () => gated(await compare("harm-lost", { ignore: ["group=*", "topic=mistyped"] }))];
  yield ["diff with redact", async () => gated(await compare("harm-lost", { redact: true }))];

  const ignore = readFileSync(IGNORE_FILE, "utf8");
  writeFileSync(join(directory, "ignore.txt"), ignore);
  yield ["analyze with a stored ignore list", async () => exempted(api.analyze(await read(MESSY), { ignore }))];
  yield ["analyze with a bad entry", async () => api.analyze(await read(MESSY), { ignore: "billing" })];
  const limits = { failOn: "moved>17", ignore: "group=billing" };
  yield ["plan with ignore", async () => exempted(api.plan(await read(RECORDED), { restart: "all" }, limits))];

  yield [
    "unknown values in tables",
    () => {
      const { brokers, totals } = api.analyze(readFileSync(join(directory, "kafka-tables/healthy/state.txt"), "utf8"));
      return {
        health: brokers.map(({ health }) => health),
        isUnknown: [totals.unserved, totals.offsets].map(Number.isNaN),
      };
    },
  ];

  const [lost, frozen] = ["harm-lost", "harm-kaas-frozen"].map((name) => pathsOf(name).join(" "));
  yield* commandCases(context, {
    documents: {
      [`diff ${lost} --fail-on worse`]: gated,
      [`diff ${lost} --fail-on worse --ignore code=offset-lost --ignore group=mistyped`]: gated,
      [`diff ${frozen} --fail-on worse --now 2026-12-25T00:29:26Z`]: gated,
      [`analyze ${MESSY} --ignore-file ignore.txt`]: exempted,
      [`plan ${RECORDED} --restart all --fail-on moved>0 --ignore group=billing`]: exempted,
    },
    rejected: [`analyze ${MESSY} --ignore billing`, `analyze ${MESSY} --ignore-file missing.txt`],
  });
}
