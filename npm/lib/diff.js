// @ts-check
import { answerLanguage } from "./answer.js";
import * as check from "./arguments.js";
import { core } from "./core.js";
import { ask, refuse } from "./error.js";
import { withHandle } from "./failure.js";
import { opened, whole } from "./output.js";
import { analysisArguments, inVersion, judgedSnapshot } from "./report.js";

/** @import { Snapshot } from "./core-glue.js" */
/** @import { Diff, DiffOptions } from "./types.js" */

/** @typedef {DiffOptions & { flavor?: unknown, restore?: string }} Settings */
/** @typedef {{ name: string, snapshot: Snapshot }} Side */

export const INTERVAL_MS_MAX = 2 ** 32 - 1;
const OPTIONS = ["flavor", "redact", "failOn", "ignore", "now", "lang", "paths", "restore", "earlier", "version"];

export const diff = /** @type {typeof import("./types.js").diff} */ (
  (/** @type {unknown} */ first, /** @type {unknown} */ second, /** @type {Settings} */ third) => {
    // The elements of one snapshot are files, and those of a series are lists of files or texts.
    const isSeries = Array.isArray(first) && (Array.isArray(first[0]) || typeof first[0] === "string");
    const settings = isSeries ? /** @type {Settings} */ (second) : third;
    const sources = isSeries
      ? Array.from(first, (source, index) => [`snapshots[${index}]`, source])
      : Object.entries({ before: first, after: second });
    /** @type {Side[]} */
    const sides = [];
    try {
      for (const [name, source] of [
        ...sources,
        ...(settings?.earlier === undefined ? [] : [["earlier", settings.earlier]]),
      ])
        sides.push({ name, snapshot: judgedSnapshot(source, name, settings) });
      const isTables = sides.some(({ snapshot }) => snapshot.isTables());
      const options = check.options(settings, "options", [...OPTIONS, ...(isTables ? ["intervalMs"] : [])]);
      return whole(openDiff(sides, options));
    } finally {
      for (const { snapshot } of sides) snapshot.free();
    }
  }
);

/**
 * @param {Side[]} sides In the order of time, and then that of the option `earlier`.
 * @param {Settings} options
 * @returns {import("./output.js").Opened<Diff>}
 */
export function openDiff(sides, options) {
  const tables = sides.find(({ snapshot }) => snapshot.isTables());
  if (tables && sides.some(({ snapshot }) => !snapshot.isTables())) refuse("diff-mixed", { name: tables.name });
  return withHandle(comparison(options), (own) => {
    for (const { snapshot } of sides) inVersion(snapshot, options);
    const snapshots = sides.map(({ snapshot }) => snapshot.share());
    const earlier = options.earlier === undefined ? undefined : snapshots.pop();
    return opened(ask(() => own.of(snapshots, earlier)));
  });
}

/**
 * Checks the options of a comparison.
 * @param {Settings} options
 */
export function comparison(options) {
  const { failOn = [], ignore = [], redact = false, paths = [], restore, earlier, intervalMs } = options;
  if (intervalMs !== undefined) check.integer(intervalMs, "intervalMs", 1, INTERVAL_MS_MAX);
  if (restore !== undefined && (typeof restore !== "string" || restore === ""))
    check.wrong(restore, "restore", "the path of a directory");
  if (check.flag(redact, "redact") && restore) check.wrong(redact, "redact", "false with restore");
  const [texts, entries] = [check.list(failOn, "failOn"), check.list(ignore, "ignore")];
  const [copies, [now], language] = [check.list(paths, "paths"), analysisArguments(options), answerLanguage(options)];
  const own = ask(() => new (core().Comparison)(texts, entries, redact, copies, restore, now, intervalMs, language));
  if (earlier === undefined || restore || own.failsOnWorse()) return own;
  own.free();
  return /** @type {never} */ (refuse("diff-earlier-needs-worse", {}));
}
