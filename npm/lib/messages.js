// @ts-check
import { anyModule, language } from "./modules.js";

export { language, setLanguage } from "./modules.js";

const grouped = (/** @type {unknown} */ number) => Number(number).toLocaleString("en");

/**
 * The errors of `kaas-orrery/routing`, whose module has no catalogue.
 * @type {Record<string, (args: Record<string, unknown>) => string>}
 */
const ARGUMENT_ERRORS = {
  "argument-type": ({ name, expected, found }) => `${name} must be ${expected}; got ${found}`,
  "argument-missing": ({ name, expected }) => `${name} is missing; it must be ${expected}`,
  "argument-surrogate": ({ name, index }) =>
    `${name} contains a lone surrogate at index ${index}, so it has no UTF-8 form`,
  "argument-range": ({ name, low, high, found }) => `${name} must be an integer from ${low} to ${high}; got ${found}`,
  "argument-freed": ({ name }) => `this ${name} was freed; make a new one`,
  "placement-not-utf8": ({ number }) => `group id at index ${grouped(number)} is not UTF-8`,
  "placement-lone-surrogate": ({ number }) =>
    `group id at index ${grouped(number)} contains a lone surrogate, so it has no UTF-8 form`,
  "placement-not-text": ({ number }) => `group id at index ${grouped(number)} is not a string`,
  "placement-not-keys": () =>
    "group ids must be an array of strings or a Uint8Array of UTF-8 in which a line feed ends each id",
  "placement-not-brokers": () =>
    "the broker set must be { brokers, alive }: brokers a list of ids, alive a list of ids or a map from id to boolean",
  "placement-too-many": ({ number }) => `more group ids than the limit of ${grouped(number)}`,
};

/**
 * Formats a message of npm/shared/messages, or of the core.
 * @param {string} key
 * @param {Record<string, unknown>} [args] Inserted as `String(value)`, without escaping or digit grouping.
 * @param {string} [lang] A language tag. Messages without a translation are in English.
 */
export function sentence(key, args = {}, lang = language()) {
  if (Object.hasOwn(ARGUMENT_ERRORS, key)) return ARGUMENT_ERRORS[key](args);
  const text = anyModule().formatMessage(key, lang, Object.keys(args), Object.values(args).map(String));
  if (text === undefined) throw new Error(`no catalogue has the message "${key}"`);
  return text;
}
