// @ts-check
// Analyses of volumes that are in the Wasm module.
import { answerLanguage } from "./answer.js";
import * as check from "./arguments.js";
import { core } from "./core.js";
import { ask, refuse } from "./error.js";
import { withHandle } from "./failure.js";
import { LazyList } from "./lazy-list.js";

/** @import { LoadedVolume } from "./core-glue.js" */
/** @import { ShownFinding, Table } from "./answer.js" */
/** @import { AnalysisOptions, Explanation, Finding, GateOptions, KaasDiff, KaasGroupReport, KaasReport, List } from "./types.js" */

/** @typedef {Omit<KaasReport, "groups" | "findings"> & { groups: LazyList<KaasGroupReport>, findings: LazyList<Finding> }} LazyReport */
/** @typedef {import("./types.js").DiffOptions & { failOn?: List }} DiffOptions */
/** @typedef {"lostOffsets" | "resetOffsets" | "moved" | "onlyBefore" | "onlyAfter"} LongList */
/** @typedef {Omit<KaasDiff, LongList> & { [Name in LongList]: LazyList<KaasDiff[Name][number]> }} LazyDiff */
/** @typedef {{ name: string, severity: Finding["severity"], isOverview: boolean, findings: LazyList<ShownFinding> }} FindingKind */

export const ANALYSIS_OPTIONS = ["now", "transactionSlots"];
export const GATE_OPTIONS = ["failOn", "requireHealthy", "ignore", "lang"];
export const DIFF_OPTIONS = ["failOn", "ignore", "now", "lang", "paths", "restore", "earlier"];
export const TRANSACTION_SLOTS_MAX = 2 ** 32 - 1;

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
 * @param {LoadedVolume} volume
 * @param {AnalysisOptions & GateOptions & { redact?: boolean }} options
 * @returns {{ report: LazyReport, kinds: FindingKind[], described: string | null, relevant: Table[], free: () => void }} `kinds` has the findings again, by kind.
 *   `described` is the kind of the finding that the answer is about, and `relevant` has the tables that bear on it.
 */
export function openReport(volume, options) {
  return inParts(
    withConditions(
      options,
      (given) => new (core().VolumeReport)(volume, given, ...analysisArguments(options), answerLanguage(options)),
    ),
  );
}

/**
 * Reads the report on a volume or on tables.
 * @param {import("./core-glue.js").VolumeReport | import("./core-glue.js").TablesReport} handle
 */
export function inParts(handle) {
  const { answer, described, tables: relevant } = JSON.parse(handle.answer());
  const report = { answer, ...JSON.parse(handle.json()) };
  const { groups, errors, warnings, infos } = report.totals;
  report.groups = new LazyList(groups, handle.groups.bind(handle));
  report.findings = new LazyList(errors + warnings + infos, handle.findings.bind(handle));
  /** @type {FindingKind[]} */
  const kinds = Array.from(JSON.parse(handle.kinds()), ({ name, severity, isOverview, count }, index) => {
    return { name, severity, isOverview, findings: new LazyList(count, handle.findingsOfKind.bind(handle, index)) };
  });
  return { report, kinds, described, relevant, free: () => handle.free() };
}

/**
 * @param {LoadedVolume} before
 * @param {LoadedVolume} after
 * @param {DiffOptions & { commonOnly?: boolean }} options
 * @param {() => LoadedVolume} [loadEarlier] Loads `options.earlier`.
 */
export function openDiff(before, after, options, loadEarlier) {
  const language = answerLanguage(options);
  const [now] = analysisArguments(options);
  const handle = withDiffConditions(options, (conditions) => {
    if (conditions.needsLag()) refuse("diff-fail-on-volume", {});
    return new (core().VolumeDiff)(before, after, now, conditions, loadEarlier?.());
  });
  return readDiff(handle, JSON.parse(handle.answer(language)), options);
}

/**
 * @param {import("./core-glue.js").VolumeDiff} handle
 * @param {KaasDiff["answer"]} answer
 * @param {DiffOptions & { commonOnly?: boolean }} options
 * @returns {{ diff: LazyDiff, free: () => void }}
 */
export function readDiff(handle, answer, options) {
  if (options.commonOnly) handle.excludeCreatedAndDeleted();
  const { offsetsSummary, lost, reset, ...summary } = JSON.parse(handle.summary());
  const diff = {
    answer,
    system: "kaas",
    offsetsSummary,

    lostOffsets: new LazyList(lost, handle.lost.bind(handle)),
    resetOffsets: new LazyList(reset, handle.reset.bind(handle)),
    moved: new LazyList(summary.totals.moved, handle.moved.bind(handle)),
    onlyBefore: new LazyList(summary.totals.onlyBefore, handle.onlyBefore.bind(handle)),
    onlyAfter: new LazyList(summary.totals.onlyAfter, handle.onlyAfter.bind(handle)),
    ...summary,
    ...(options.restore && { restore: JSON.parse(handle.restore(answerLanguage(options))) }),
  };
  return { diff, free: () => handle.free() };
}

/**
 * Like {@link withConditions}, for a comparison.
 * @template T
 * @param {DiffOptions} options
 * @param {(conditions: import("./core-glue.js").DiffConditions) => T} use
 * @returns {T}
 */
export function withDiffConditions({ failOn = [], ignore = [], redact = false, paths = [], restore, earlier }, use) {
  if (restore !== undefined && (typeof restore !== "string" || restore === ""))
    check.wrong(restore, "restore", "the path of a directory");
  if (restore && redact) check.wrong(redact, "redact", "false with restore");
  const copies = check.list(paths, "paths");
  const [texts, entries] = [check.list(failOn, "failOn"), check.list(ignore, "ignore")];
  return ask(() =>
    withHandle(
      new (core().DiffConditions)(texts, entries, check.flag(redact, "redact"), copies, restore),
      (conditions) => {
        if (earlier !== undefined && !conditions.readsEarlier()) refuse("diff-earlier-needs-worse", {});
        return use(conditions);
      },
    ),
  );
}

/**
 * @param {LoadedVolume} volume
 * @param {string} group
 * @param {AnalysisOptions & { redact?: boolean }} options
 * @param {string} [rules] JSON text.
 * @param {boolean} [hasSteps] Whether to add `shown`.
 * @returns {Explanation & { shown?: ShownFinding[] }}
 */
export function explainGroup(volume, group, options, rules, hasSteps = false) {
  const redact = check.flag(options.redact ?? false, "redact");
  return JSON.parse(core().explain(group, volume, rules, ...analysisArguments(options), redact, hasSteps));
}

/**
 * Checks the conditions of a gate, and has them in the module for the duration of a call.
 * @template T
 * @param {GateOptions & { redact?: boolean }} options
 * @param {(conditions: import("./core-glue.js").GateConditions) => T} use
 * @returns {T}
 */
export function withConditions({ failOn = [], requireHealthy = false, ignore = [], redact = false }, use) {
  const [texts, entries] = [check.list(failOn, "failOn"), check.list(ignore, "ignore")];
  const [isStrict, isRedacted] = [check.flag(requireHealthy, "requireHealthy"), check.flag(redact, "redact")];
  return ask(() => withHandle(new (core().GateConditions)(texts, isStrict, entries, isRedacted), use));
}

/**
 * Loads checked files into the module for the duration of a call.
 * @template T
 * @param {unknown[]} files
 * @param {(volume: LoadedVolume) => T} use
 */
export function withLoaded(files, use) {
  return withHandle(
    ask(() => new (core().LoadedVolume)(files)),
    use,
  );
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
