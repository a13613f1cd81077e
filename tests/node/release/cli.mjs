// Release cases: the commands and flags of f4fd655, with exit code and JSON. Text is checked only for the mark that a flag leaves.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";

import { ANY, CHINESE, commandCases, MARKDOWN, run, start, whole, withoutRandomParts } from "./command.mjs";
import { claimed, explored, keyed, twinned } from "./compare.mjs";

/** Command line, and a pattern for stdout. */
const TEXT = {
  "--version": /^\d+\.\d+\.\d+\S*\n$/,
  "--help": /analyze/,
  "-h plan": /--restart/,
  help: /analyze/,
  "help run": /--record/,
  "diff --help": /--redact/,
  "open -h": /--port/,
  "analyze large.json --all --format text --fail-on none": /^\W*g159 /m,
  "analyze volume --format md --fail-on info": MARKDOWN,
  "analyze degraded.json --fail-on warning": /payments/,
  "analyze torn.json": /assignment-refused/,
  "analyze volume --fail-on wrong --fail-on=error": /orders/,
  "analyze --explain slot-empty": /slot-empty/,
  "analyze --explain slot-empty --lang zh": CHINESE,
  "explain --volume volume --all --format md -- --help": MARKDOWN,
  "diff large.json degraded.json --all --format md": /g159/,
  "plan large.json --down kaas-1 --all --format md": /g159/,
  "plan volume --down kaas-1 --fail-on moved>0": ANY,
  "plan volume --down kaas-1 --fail-on touched>0 --fail-on moved>9": ANY,
  "plan volume --down kaas-1 --fail-on unowned>0": ANY,
  "plan volume --down kaas-1 --fail-on unserved>0 --fail-on moved>2": ANY,
  "assign group.json --all --format md": MARKDOWN,
  "run passes.json --trace --format text": /^t=0 kaas-1 BrokerStopped/m,
  "run new-scenario.json": ANY,
  "twin seeded.json --all --format md": MARKDOWN,
  "explore --depth 1 --all --format md": MARKDOWN,
  "export --html": /^<!doctype html>/i,
  "export --html volume.tar": /__consumer_offsets\/orders\.json/,
  "export passes.json --html": /"name":"passes"/,
  learn: /14/,
  "learn five-minute-rebalance --lang zh": CHINESE,
  "learn 3 --answer 3 --lang en": ANY,
  "learn 3 --answer 1": ANY,
  "claims hash-is-the-absolute-value --lang zh": CHINESE,
  "claims --verdict not-modelled --format md": MARKDOWN,
  "claims hash-is-the-absolute-value --scenario smallest-hash-is-partition-0": /"scenario": ?1/,
};

const planSummary = ({ moves, bill, steps }) => ({
  moves,
  bill,
  steps: steps.map(({ code, brokers }) => [code, ...brokers]),
});
/** Command line without `--format json`, and the part of each JSON document to record. */
const DOCUMENTS = {
  "analyze volume": whole,
  "analyze - --redact": ({ groups }) => groups,
  "explain orders --volume volume.tar.gz": whole,
  "explain search --brokers a,b --brokers c --dead b --draining c": whole,
  "diff volume degraded.json": whole,
  "diff degraded.json - --redact": whole,
  "plan volume --restart kaas-1,kaas-0": whole,
  "plan volume --restart all --how drain --batch 2 --active all --redact": planSummary,
  "plan volume --add kaas-3 --drain kaas-1 --add kaas-4,kaas-5 --remove kaas-1 --active entries": planSummary,
  "plan volume --rule divisor=alive-count --scale 2 --active active.txt": planSummary,
  "plan volume --down=kaas-1 --how crash --active active.json": planSummary,
  "assign group.json": whole,
  "assign group.json --assignor cooperative-sticky": whole,
  "assign group.json --assignor roundrobin --assignor sticky": whole,
  "assign group.json --assignor uniform,server-range": ({ differs }) => differs,
  "run suite snapshot.json": whole,
  "run seeded.json --seed 7 --trace": whole,
  "run clients.json endless.json": whole,
  "run fails.json torn.json": whole,
  "twin clients.json": twinned,
  "explore rules.json --depth 1": explored,
  "claims alive-count-reshuffles": claimed,
  "claims --verdict not-modelled": ({ claims }) => keyed(claims, "id", ({ verdict }) => verdict),
};

const REJECTED = [
  "",
  "analyse volume",
  "help nothing",
  "analyze volume volume",
  "analyze nowhere",
  "analyze volume --colour",
  "analyze volume --format xml",
  "analyze --explain nothing",
  "explain g",
  "explain g --brokers a --dead b",
  "explain g --brokers --all",
  "explain g --volume torn.json",
  "diff volume",
  "diff - -",
  "plan volume",
  "plan volume --down kaas-9",
  "plan volume --restart all --fail-on moved",
  "assign torn.json",
  "run empty",
  "run misnamed.json --format json",
  "run credentials.json --format json",
  "run passes.json --record --seed 1",
  "twin torn.json",
  "twin oversized.json",
  "explore --depth 0",
  "open nowhere",
  "open --port 65536",
  "export volume",
  "learn 0",
  "claims nothing",
];

export function* cases(context) {
  const { directory } = context;
  yield* commandCases(context, { text: TEXT, documents: DOCUMENTS, rejected: REJECTED });
  for (const line of ["run holes.json --record", "run rerecord.json --record --all"]) {
    const file = () => ({ file: JSON.parse(readFileSync(join(directory, line.split(" ")[1]))) });
    yield [line, () => run(context, line, file)];
  }
  for (const line of ["open", "open volume --port 0"]) yield [line, () => open(context, line)];
}

async function open(context, line) {
  const server = start(context, line);
  try {
    for await (const address of createInterface(server.stdout)) {
      const { status } = await fetch(address, { method: "HEAD" });
      return { status, address: withoutRandomParts(address) };
    }
  } finally {
    server.kill();
  }
}
