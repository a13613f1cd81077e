// Release cases: the symptoms and settings that `diagnose` gained in 3f80fc2e, and `runbook --all`.
import { commandCases } from "./command.mjs";

const CONSUMER = "[Consumer clientId=c, groupId=billing]";
const JOINED = `INFO ${CONSUMER} Successfully joined group with generation 4`;
const STALE = `ERROR ${CONSUMER} OffsetCommit failed for member m with stale member epoch error. Last epoch sent: 7`;

/** One line every 10 minutes. */
const log = (...lines) => lines.map((line, index) => `2026-01-01 10:${index}0:00,000 ${line}\n`).join("");

const TEXTS = {
  "blocked-listener.log": log(`INFO ${CONSUMER} Revoke previously assigned partitions t-0`, "INFO GET /health"),
  "failing-commits.log": log(STALE, STALE),
  "topic-permission.log": log(`ERROR ${CONSUMER} Not authorized to access topics: [events]`),
  "other-warning.log": log(JOINED, "WARN com.example.Kitchen - The teapot is empty"),
  "fatal-line.log": log(JOINED, "FATAL com.example.Kitchen - The teapot is broken"),
  "comments.json": '{\n  // Both are in ms.\n  "session.timeout.ms": 6000,\n  "heartbeat.interval.ms": 6000\n}\n',
};

function summary({ status, diagnoses, unknownLines }) {
  const causes = diagnoses.map(({ groupId, cause, confidence }) => ({ groupId, cause, confidence }));
  return { status, causes, unknownLines: unknownLines.map(({ code }) => code) };
}

export function* cases(context) {
  for (const [name, text] of Object.entries(TEXTS)) yield [name, () => summary(context.api.diagnose({ name, text }))];
  yield* commandCases(context, { text: { "runbook rebalance --all": /max\.poll\.records/ } });
}
