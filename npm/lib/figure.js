// @ts-check
// Figures as SVG text.
import * as check from "./arguments.js";
import { core } from "./core.js";
import { deploymentFigure } from "./deployment.js";
import { ask } from "./error.js";
import { consume, findTables } from "./kafka-tables.js";
import { planWithFigure } from "./plan.js";
import { ANALYSIS_OPTIONS, analysisArguments, withLoaded } from "./report.js";
import { filesOf } from "./scenarios.js";

/** @import { KafkaTables, LoadedVolume } from "./core-glue.js" */
/** @import { AnalysisOptions, FigureSubject } from "./types.js" */

const FIELDS = new Map([
  ["explain", ["group", "files"]],
  ["plan", ["files", "changes"]],
  ["deploy", []],
  ["run", ["scenario"]],
]);

/** @type {typeof import("./types.js").figure} */
export function figure(subject, style = {}) {
  const fields = FIELDS.get(subject?.kind);
  if (!fields) check.wrong(subject?.kind, "subject.kind", '"explain", "plan", "deploy" or "run"');
  check.options(subject, "subject", ["kind", "options", ...(fields ?? [])]);
  const lang = subject.kind === "plan" || subject.kind === "deploy" ? subject.options?.lang : undefined;
  const inherits = lang !== undefined && typeof style === "object" && style?.lang === undefined;
  const { text } = check.json(inherits ? { ...style, lang } : style, "style", "an object");
  switch (subject.kind) {
    case "explain":
      return explainFigure(subject, text);
    case "plan":
      return planWithFigure(subject.files, subject.changes, subject.options, text).svg;
    case "deploy":
      return deploymentFigure(subject.options ?? {}, text);
    case "run":
      return scenarioFigure(subject, text);
  }
}

/**
 * @param {LoadedVolume} volume
 * @param {string} group
 * @param {AnalysisOptions} options
 * @param {string} [rules] JSON text.
 */
export function volumeFigure(volume, group, options, rules, style = "{}") {
  return ask(() => core().volumeFigure(group, volume, rules, ...analysisArguments(options), style));
}

/**
 * Frees the tables.
 * @param {KafkaTables} tables
 * @param {string} group
 * @param {object} [settings]
 */
export function tablesFigure(tables, group, settings, style = "{}") {
  return consume(tables, () => {
    const { partitions } = check.options(settings, "options", ["flavor", "partitions"]);
    if (partitions !== undefined) check.integer(partitions, "partitions", 1, 2 ** 31 - 1);
    return tables.figure(group, partitions, style);
  });
}

/**
 * @param {Extract<FigureSubject, { kind: "explain" }>} subject
 * @param {string} style
 */
function explainFigure({ group, files, options: settings }, style) {
  check.text(group, "group");
  const tables = findTables(files, settings);
  if (tables) return tablesFigure(tables, group, settings, style);
  const options = check.options(settings, "options", ["rules", ...ANALYSIS_OPTIONS, "flavor"]);
  const rules = check.optionalJson(options.rules, "rules").text;
  const draw = (/** @type {LoadedVolume} */ volume) => volumeFigure(volume, group, options, rules, style);
  return withLoaded(check.volume(files, "files").files, draw);
}

/**
 * @param {Extract<FigureSubject, { kind: "run" }>} subject
 * @param {string} style
 */
function scenarioFigure({ scenario, options }, style) {
  const { seed, snapshot } = check.options(options, "options", ["seed", "snapshot"]);
  const { text, written } = check.json(scenario, "scenario");
  const number = seed === undefined ? undefined : BigInt(check.integer(seed, "seed", 0, Number.MAX_SAFE_INTEGER));
  const files = filesOf(text, snapshot);
  return ask(() => core().scenarioFigure(text, number, files, style), { scenario: written });
}
