// What counts as compatible: a result may gain fields and its prose may change. Everything else must stay.
import { createHash } from "node:crypto";

import { ANSWER, answerDifferences } from "./answer-shape.mjs";

const PROSE = "<prose>";
const PROSE_FIELDS = new Set(
  `about action advice args assumption assumptions briefing change checks columns consumers coverage decisionText
   difference effects explanation fetch gaps headline inputs message note notes offsetsAdvice offsetsSummary problem
   reason reasons remedies replaySummary replayVerdict says sentence stopped summary systems text title unchecked
   unknown warnings why`.split(/\s+/),
);
/** One or more sentences. Rewording advice can add, split or remove an alternative. */
const SENTENCES = "<sentences>";

/** The result of a call as JSON data, or the error that it threw. */
export async function outcome(call) {
  try {
    return JSON.parse(JSON.stringify((await call()) ?? null, plain), (_, value) => inFileOrder(value));
  } catch (error) {
    if (error.name !== "OrreryError") throw error;
    return { throws: { ...error, message: error.message } };
  }
}

/** Releases listed a volume's findings by file, as the Rust API does. offsets.test.mjs checks their order by harm. */
export function inFileOrder(report) {
  if (!Array.isArray(report?.findings) || !("assignmentAccepted" in report) || report.system === "kafka") return report;
  const bytes = (one, other) => Buffer.compare(Buffer.from(one ?? ""), Buffer.from(other ?? ""));
  const order = (one, other) =>
    bytes(one.file, other.file) ||
    one.line - other.line ||
    one.column - other.column ||
    bytes(one.code, other.code) ||
    bytes(one.path, other.path);
  return { ...report, findings: report.findings.toSorted(order) };
}

function plain(_, value) {
  return ArrayBuffer.isView(value) ? { [value.constructor.name]: [...value] } : value;
}

/** Replaces sentences by a placeholder. Single words, trace lines and JSON text are data, even in a prose field. */
export function maskProse(value, inProse = false) {
  if (typeof value === "string") {
    return inProse && /\s|\p{Script=Han}/u.test(value) && !/^(t=\d|\{.*\}\s*$)/s.test(value) ? PROSE : value;
  }
  if (Array.isArray(value)) return value.map((item) => maskProse(item, inProse));
  if (!isObject(value)) return value;
  const masked = (key, field) =>
    key === "alternatives" && isSentences(field) ? SENTENCES : maskProse(field, inProse || PROSE_FIELDS.has(key));
  return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, masked(key, field)]));
}

/** One line for each place where `actual` is not compatible with the recorded value. */
export function differences(recorded, actual, path = "$") {
  if (recorded === PROSE && typeof actual === "string" && actual !== "") return [];
  if (recorded === ANSWER) return answerDifferences(actual, path);
  if (recorded === SENTENCES && isSentences(actual)) return [];
  if (Array.isArray(recorded) && Array.isArray(actual) && recorded.length === actual.length) {
    return recorded.flatMap((item, index) => differences(item, actual[index], `${path}[${index}]`));
  }
  if (isObject(recorded) && isObject(actual) && "throws" in recorded === "throws" in actual) {
    return Object.entries(recorded).flatMap(([key, field]) => differences(field, actual[key], `${path}.${key}`));
  }
  return recorded === actual ? [] : [`${path}: was ${brief(recorded)}, is ${brief(actual)}`];
}

/** The parts of `later` that `earlier` does not record, or undefined if there are none. */
export function additions(earlier, later) {
  if (earlier === undefined) return later;
  if (Array.isArray(earlier) && Array.isArray(later)) {
    const added = later.map((item, index) => additions(earlier[index], item));
    if (added.every((item) => item === undefined)) return undefined;
    return added.map((item, index) => item ?? (isObject(later[index]) ? {} : later[index]));
  }
  if (!isObject(earlier) || !isObject(later)) return undefined;
  const added = Object.entries(later)
    .map(([key, field]) => [key, additions(earlier[key], field)])
    .filter(([, field]) => field !== undefined);
  return added.length > 0 ? Object.fromEntries(added) : undefined;
}

/** A hash of a large result without its prose. JSON text is parsed first. */
export function digest(value) {
  const data = typeof value === "string" ? JSON.parse(value) : value;
  return (
    data &&
    createHash("sha256")
      .update(JSON.stringify(maskProse(data)))
      .digest("hex")
      .slice(0, 16)
  );
}

/** Turns a list that may grow into an object, so that a new element counts as an addition. */
export function keyed(list, key, value = (item) => item) {
  return Object.fromEntries(list.map((item) => [item[key], value(item)]));
}

/** An `explore` result with its verdicts by invariant and its scenarios parsed. */
export function explored(result) {
  const verdicts = keyed(result.verdicts, "invariant", ({ sentence, steps, scenario }) => ({
    sentence,
    steps: { text: steps },
    scenario: JSON.parse(scenario),
  }));
  return { ...result, verdicts };
}

/** A claim with its scenarios reduced to their names. */
export function claimed(claim) {
  const named = (item) => (item.scenario ? { ...item, scenario: JSON.parse(item.scenario).name } : item);
  return { ...claim, evidence: claim.evidence.map(named) };
}

/** A `twins` result with its scenario parsed. */
export function twinned(result) {
  return { ...result, scenario: JSON.parse(result.scenario) };
}

function isSentences(value) {
  return Array.isArray(value) && value.length > 0 && value.every((item) => typeof item === "string" && item !== "");
}

function isObject(value) {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function brief(value) {
  return JSON.stringify(value)?.slice(0, 300) ?? "missing";
}
