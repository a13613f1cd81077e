// @ts-check
import { core } from "./core.js";

/** @type {"en" | "zh"} */
let current = "en";

/** The language of messages and errors. Only the command line changes it. */
export function language() {
  return current;
}

/** @param {"en" | "zh"} tag */
export function setLanguage(tag) {
  current = tag;
  core().setLanguage(tag);
}

/**
 * Formats a message of the core's catalogues package.ftl and cli.ftl.
 * @param {string} key
 * @param {Record<string, unknown>} [args] Inserted as `String(value)`, without escaping or digit grouping.
 * @param {string} [lang] A language tag. Messages without a translation are in English.
 */
export function sentence(key, args = {}, lang = current) {
  const text = core().formatMessage(key, lang, Object.keys(args), Object.values(args).map(String));
  if (text === undefined) throw new Error(`no catalogue has the message "${key}"`);
  return text;
}
