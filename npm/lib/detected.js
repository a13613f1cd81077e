// @ts-check
// Gives the result of a call without `flavor` the fields that its declared type promises. See npm/src/detected.rs.

/** @import { KaasDiff, KafkaExplanation, KafkaReport } from "./types.js" */

/** @param {[KafkaReport, { report: object, totals: object, brokers: object[], groups: object[] }]} parts */
export function detectedReport([report, added]) {
  // These totals are declared as numbers, and null would count as 0 in a comparison or a sum.
  for (const [name, total] of Object.entries(added.totals)) Object.assign(report.totals, { [name]: total ?? NaN });
  for (const list of /** @type {const} */ (["brokers", "groups"])) {
    for (const [index, item] of report[list].entries()) Object.assign(item, added[list][index]);
  }
  return Object.assign(report, added.report);
}

/** @param {[KafkaExplanation, { step: object }]} parts */
export function detectedExplanation([explanation, { step, ...added }]) {
  for (const own of explanation.steps) Object.assign(own, structuredClone(step));
  return Object.assign(explanation, added);
}

/**
 * Gives the groups the one method of a volume's lazy list that an array lacks.
 * @param {KafkaReport} report
 */
export function withToJson(report) {
  Object.defineProperty(report.groups, "toJSON", { value: () => [...report.groups] });
  return report;
}

/**
 * A comparison with a gate is declared as one of tables.
 * @param {KaasDiff} diff
 */
export function detectedDiff(diff) {
  return { ...diff, headline: diff.offsetsSummary, notes: diff.offsetsAdvice, groups: [] };
}
