// @ts-check
// Asks the core about one snapshot.
import { answerLanguage } from "./answer.js";
import * as check from "./arguments.js";
import { core } from "./core.js";
import { ask, refuse } from "./error.js";
import { withHandle } from "./failure.js";
import { collectFindings } from "./findings.js";
import { findTables } from "./kafka-tables.js";
import { opened, whole } from "./output.js";

/** @import { Snapshot } from "./core-glue.js" */
/** @import { AnalysisOptions, AnalyzeOptions, Report } from "./types.js" */

export const ANALYSIS_OPTIONS = ["now", "transactionSlots", "version"];
export const GATE_OPTIONS = ["failOn", "requireHealthy", "ignore", "lang"];
export const TRANSACTION_SLOTS_MAX = 2 ** 32 - 1;

export const analyze = /** @type {typeof import("./types.js").analyze} */ (
  (/** @type {unknown} */ files, /** @type {AnalyzeOptions & { flavor?: string }} */ settings) =>
    withHandle(judgedSnapshot(files, "files", settings), (snapshot) => {
      const ofVolume = snapshot.isTables() ? [] : ANALYSIS_OPTIONS;
      const options = check.options(settings, "options", ["redact", ...ofVolume, "flavor", ...GATE_OPTIONS]);
      const { result, output } = openReport(snapshot, options);
      return whole({ result: { ...result, findings: collectFindings(result.findings) }, output });
    })
);

/**
 * @param {Snapshot} snapshot
 * @param {AnalyzeOptions} options
 * @returns {import("./output.js").Opened<Report>}
 */
export function openReport(snapshot, options) {
  return opened(ask(() => withHandle(analysis(options), (own) => own.of(inVersion(snapshot, options)))));
}

/**
 * Gives a volume the release of kaas that the options name.
 * @param {Snapshot} snapshot
 * @param {{ version?: unknown }} options
 */
export function inVersion(snapshot, { version }) {
  if (version === undefined) return snapshot;
  if (snapshot.isTables()) refuse("kafka-kaas-option", { name: "version" });
  ask(() => snapshot.setVersion(JSON.stringify(check.text(version, "version"))));
  return snapshot;
}

/**
 * Checks the options of an analysis.
 * @param {AnalyzeOptions} options
 */
export function analysis(options) {
  const { failOn = [], requireHealthy = false, ignore = [], redact = false } = options;
  const [texts, entries] = [check.list(failOn, "failOn"), check.list(ignore, "ignore")];
  const [isStrict, isRedacted] = [check.flag(requireHealthy, "requireHealthy"), check.flag(redact, "redact")];
  const [facts, language] = [analysisArguments(options), answerLanguage(options)];
  return ask(() => new (core().Analysis)(texts, isStrict, entries, isRedacted, ...facts, language));
}

/**
 * Reads an argument that may be a volume or tables.
 * @param {unknown} value
 * @param {string} name
 * @param {{ flavor?: unknown }} [options]
 */
export function judgedSnapshot(value, name, options) {
  return findTables(value, options) ?? loaded(judgedFiles(value, name));
}

/**
 * The files of a volume that is to be judged. Text may be a damaged assignment.json, which is a finding. But an
 * object without any field of that file is the caller's mistake, and says nothing about a cluster.
 * @param {unknown} value
 * @param {string} name
 */
export function judgedFiles(value, name) {
  const { files, written } = check.volume(value, name);
  if (!written && !core().isAssignment(files[0].text ?? "")) {
    const expected = "a list of files, or assignment.json as text or as an object";
    refuse("argument-type", { name, expected, found: "an object without controllerEpoch or assignmentVersion" });
  }
  return files;
}

/**
 * Loads the checked files of a volume into the module.
 * @param {unknown[]} files
 */
export function loaded(files) {
  return ask(() => core().Snapshot.ofVolume(files));
}

/**
 * The same for the duration of a call.
 * @template T
 * @param {unknown[]} files
 * @param {(volume: Snapshot) => T} use
 */
export function withLoaded(files, use) {
  return withHandle(loaded(files), use);
}

/**
 * @param {AnalysisOptions} options
 * @returns {[string | undefined, number | undefined]}
 */
export function analysisArguments({ now, transactionSlots }) {
  const time = now instanceof Date ? now.toJSON() : now;
  if (time !== undefined && !(typeof time === "string" && core().isTimestamp(time))) {
    check.wrong(now, "now", "a Date or an RFC 3339 time");
  }
  if (transactionSlots !== undefined) check.integer(transactionSlots, "transactionSlots", 1, TRANSACTION_SLOTS_MAX);
  return [time, transactionSlots];
}
