// Release cases: `diagnose`, in the library and on the command line.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

import { CHINESE, commandCases, MARKDOWN, run } from "./command.mjs";
import { digest } from "./compare.mjs";
import { volume } from "./inputs.mjs";

const EXPIRED = "Member m-1 in group billing has failed, removing it from the group";
const POLL_TIMEOUT = "logs/reports/01/input.log";

function report({ diagnoses, timeline, ...rest }) {
  const diagnosis = ({ scenario, replay, ...fields }) => ({
    ...fields,
    scenario: digest(scenario),
    replay: replay && {
      ...replay,
      verdict: typeof replay.verdict,
      fixed: replay.fixed && { ...replay.fixed, scenario: digest(replay.fixed.scenario) },
    },
  });
  return { ...rest, diagnoses: diagnoses.map(diagnosis), timeline: timeline.slice(0, 2), events: timeline.length };
}

function summary({ status, diagnoses, unexplained, harmless }) {
  const diagnosis = ({ groupId, cause, member, confidence, occurrences, evidence, replay }) => [
    groupId,
    cause,
    member,
    confidence,
    occurrences,
    evidence.map(({ line }) => line),
    replay?.reproduced ?? null,
  ];
  const codes = (remarks) => remarks.map(({ code }) => code);
  return { status, diagnoses: diagnoses.map(diagnosis), unexplained: codes(unexplained), harmless: codes(harmless) };
}

export function* cases(context) {
  const { api, directory } = context;
  const at = (path) => join(directory, path);
  const file = (name) => ({ name, bytes: readFileSync(at(name)) });
  for (const [set, select] of Object.entries({ reports: report, second: summary })) {
    for (const id of readdirSync(at(`logs/${set}`)).sort()) {
      const name = readdirSync(at(`logs/${set}/${id}`)).find((name) => name.startsWith("input"));
      yield [`${set} ${id}`, () => select(api.diagnose(file(`logs/${set}/${id}/${name}`)))];
    }
  }
  const inputs = {
    text: EXPIRED,
    bytes: Buffer.from(EXPIRED),
    list: [{ path: "broker.log", text: EXPIRED }, file("consumer.properties")],
    table: [EXPIRED, file("kafka-tables/faults/offline.txt")],
    archive: file("logs/kaas/broker-killed.tar.gz"),
    unrecognized: "Hello",
  };
  for (const [name, input] of Object.entries(inputs)) yield [name, () => summary(api.diagnose(input))];
  yield ["redact", () => report(api.diagnose(file(POLL_TIMEOUT), { redact: true }))];
  yield ["volume", () => report(api.diagnose(EXPIRED, { volume }))];
  yield ["number", () => api.diagnose(7)];
  yield ["unknown option", () => api.diagnose(EXPIRED, { colour: true })];
  yield [
    "diagnoseFiles",
    async () => {
      let progress = false;
      const options = { redact: true, volume: at("volume"), onProgress: () => (progress = true) };
      return [summary(await api.diagnoseFiles(new Set([at(POLL_TIMEOUT)]), options)), progress];
    },
  ];
  yield* commandCases(context, {
    text: {
      [`diagnose ${POLL_TIMEOUT} --all --format md`]: MARKDOWN,
      [`diagnose - <${POLL_TIMEOUT} --lang zh`]: CHINESE,
      [`diagnose ${POLL_TIMEOUT} --scenario passes.json`]: /invoice-mailer/,
    },
    documents: {
      [`diagnose ${POLL_TIMEOUT} consumer.properties --volume volume --redact`]: report,
      "diagnose logs/reports/19/input.log.gz": summary,
      "diagnose group.json": summary,
    },
    rejected: ["diagnose nowhere"],
  });
  const replay = () => ({ scenario: digest(readFileSync(at("replay.json"), "utf8")) });
  yield ["diagnose --scenario", () => run(context, `diagnose ${POLL_TIMEOUT} --scenario replay.json`, replay)];
}
