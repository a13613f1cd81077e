// @ts-check
// The runbook and drills.
import * as check from "./arguments.js";
import { core } from "./core.js";
import { refuse } from "./error.js";

/** @import * as Api from "./types.js" */

export const SEED_MAX = 2 ** 32 - 1;
/** The most actions of one attempt at a kaas drill. */
export const ORDER_MAX = 10;
export const KAAS_DRILLS = 5;

/** @type {typeof Api.runbook} */
export function runbook(query = "", options = {}) {
  const { lang = "en" } = check.options(options, "options", ["lang"]);
  checkChoice(lang, "options.lang", ["en", "zh"]);
  return core().runbook(check.text(query, "query"), lang);
}

/** @type {typeof Api.drill} */
export const drill = /** @type {any} */ (anyDrill);

/**
 * @param {number} seed
 * @param {{ cause?: string, fix?: any, flavor?: string, lang?: string }} [options]
 */
function anyDrill(seed, options) {
  const { cause, fix, flavor, lang = "en" } = check.options(options, "options", ["cause", "fix", "flavor", "lang"]);
  checkChoice(lang, "options.lang", ["en", "zh"]);
  checkChoice(flavor, "options.flavor", ["kaas"]);
  const simulate = flavor ? core().kaasDrill : core().drill;
  /** @type {Api.Drill | Api.KaasDrill} */
  const unanswered = simulate(check.integer(seed, "seed", 0, SEED_MAX), undefined, undefined, lang);
  if (cause === undefined && fix === undefined) return unanswered;
  checkChoice(cause, "options.cause", ids(unanswered.causes));
  for (const id of flavor && fix !== undefined ? checkOrder(fix) : [fix])
    checkChoice(id, "options.fix", ids(unanswered.fixes));
  return simulate(seed, cause, fix, lang);
}

/** @param {unknown[]} value */
function checkOrder(value) {
  if (!Array.isArray(value) || value.length > ORDER_MAX) {
    refuse("argument-invalid", { name: "options.fix", reason: `expected a list of at most ${ORDER_MAX} ids` });
  }
  return Array.from(value, (id) => check.text(id, "options.fix"));
}

/** @param {{ id: string }[]} choices */
export function ids(choices) {
  return choices.map(({ id }) => id);
}

/**
 * @param {unknown} value
 * @param {string} name
 * @param {string[]} choices
 */
function checkChoice(value, name, choices) {
  if (value !== undefined && !choices.includes(check.text(value, name))) {
    refuse("argument-invalid", { name, reason: `expected one of: ${choices.join(", ")}` });
  }
}
