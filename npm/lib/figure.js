// @ts-check
// Figures as SVG text.
import * as check from "./arguments.js";
import { core } from "./core.js";
import { deploymentFigure } from "./deployment.js";
import { ask } from "./error.js";
import { withLookup } from "./explain.js";
import { withHandle } from "./failure.js";
import { openPlan } from "./plan.js";
import { filesOf } from "./scenarios.js";

/** @import { FigureSubject } from "./types.js" */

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
      return withHandle(
        openPlan(subject.files, subject.changes, subject.options, { style: text, isBrief: true }).output,
        (own) => own.svg() ?? "",
      );
    case "deploy":
      return deploymentFigure(subject.options ?? {}, text);
    case "run":
      return scenarioFigure(subject, text);
  }
}

/**
 * @param {Extract<FigureSubject, { kind: "explain" }>} subject
 * @param {string} style
 */
function explainFigure({ group, files, options }, style) {
  check.text(group, "group");
  return withLookup(files, options, (lookup, snapshot) => core().lookupFigure(snapshot, group, lookup, style), [
    "flavor",
  ]);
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
