// @ts-check
import { answerLanguage } from "./answer.js";
import * as check from "./arguments.js";
import { core } from "./core.js";
import { ask } from "./error.js";
import { withHandle } from "./failure.js";
import { findTables } from "./kafka-tables.js";
import { opened, whole } from "./output.js";
import { ANALYSIS_OPTIONS, analysisArguments, inVersion, loaded } from "./report.js";

/** @import { Lookup, Snapshot } from "./core-glue.js" */
/** @import { ExplainOptions, VolumeFile } from "./types.js" */

/** @typedef {ExplainOptions & { flavor?: unknown }} Settings */

/**
 * The snapshot of the last call, and all that it was read from. A loop over the groups then reads it once.
 * @type {{ values: unknown[], snapshot: Snapshot, written: boolean } | undefined}
 */
let last;

export const explain = /** @type {typeof import("./types.js").explain} */ (
  (/** @type {string} */ groupId, /** @type {unknown} */ source, /** @type {Settings} */ settings) => {
    check.text(groupId, "groupId");
    return withLookup(source, settings, (lookup, snapshot) => whole(opened(lookup.of(snapshot, groupId))));
  }
);

/**
 * @template T
 * @param {unknown} source
 * @param {Settings | undefined} settings
 * @param {(lookup: Lookup, snapshot: Snapshot) => T} use
 * @param {string[]} [names] The options that both systems take.
 */
export function withLookup(source, settings, use, names = ["flavor", "redact", "lang"]) {
  const { snapshot, written } = read(source, settings);
  const own = snapshot.isTables() ? ["partitions"] : ["rules", ...ANALYSIS_OPTIONS];
  const options = check.options(settings, "options", [...own, ...names]);
  return ask(() => withHandle(lookupOf(options), (lookup) => use(lookup, snapshot)), { assignment: written });
}

/** @param {ExplainOptions} options */
export function lookupOf(options) {
  const { partitions, redact = false } = options;
  if (partitions !== undefined) check.integer(partitions, "partitions", 1, 2 ** 31 - 1);
  check.flag(redact, "redact");
  const rules = check.optionalJson(options.rules, "rules");
  const [facts, language] = [analysisArguments(options), answerLanguage(options)];
  return ask(() => new (core().Lookup)(rules.text, partitions, redact, ...facts, language), { rules: rules.written });
}

/**
 * @param {unknown} source
 * @param {Settings} [settings]
 */
function read(source, settings) {
  // A caller may change its files between two calls, so their values are compared. An object is always read again.
  const values = [
    settings?.flavor,
    settings?.version,
    typeof source === "string" ? source : Array.isArray(source) || {},
  ];
  for (const file of Array.isArray(source) ? /** @type {VolumeFile[]} */ (source) : []) {
    values.push(file?.path, file?.kind, file?.text, file?.problem, file?.modifiedMs, String(file?.repairs));
  }
  const former = last?.values;
  if (last && former?.length === values.length && values.every((value, at) => value === former[at])) return last;
  last?.snapshot.free();
  last = undefined;
  const tables = findTables(source, settings);
  const { files, written } = tables ? { files: [], written: true } : check.volume(source, "assignment");
  // Until the version is accepted, no later call has these values.
  last = { values: [], snapshot: tables ?? loaded(files), written };
  inVersion(last.snapshot, settings ?? {});
  last.values = values;
  return last;
}
