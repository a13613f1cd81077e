// Release cases: questions to the runbook, and the faults that `diagnose` gained in bc3443c8.
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { commandCases } from "./command.mjs";
import { tests } from "./inputs.mjs";

/** Each question with an entry that the search must find. Its rank may change. */
const QUESTIONS = {
  "offsets expire low traffic topic": "offsets-expired",
  "migrate to KIP-848": "consumer-protocol",
  "added-partitions": "added-partitions",
};
const LOGS = [
  ["added-a.log", "added-b.log"],
  ["commit-from-outside-the-group.log"],
  ["idle-close-at-five-minutes.log"],
  ["millisecond-loop.log"],
  ["topic-unassigned.log"],
];

const read = (name) => ({ name, text: readFileSync(join(tests, "cases/on-call", name), "utf8") });

function summary({ status, diagnoses }) {
  return { status, causes: diagnoses.map(({ groupId, cause }) => ({ groupId, cause })) };
}

export function* cases(context) {
  const { api } = context;
  for (const [question, entry] of Object.entries(QUESTIONS)) {
    yield [question, () => api.runbook(question).some(({ id }) => id === entry)];
  }
  for (const names of LOGS) yield [names.join(" "), () => summary(api.diagnose(names.map(read)))];
  yield* commandCases(context, {
    text: { "runbook offsets expire low traffic topic": /\S/, "learn added-partitions": /--answer/ },
  });
}
