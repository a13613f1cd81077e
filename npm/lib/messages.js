// @ts-check
import { anyModule, language } from "./modules.js";

export { language, setLanguage } from "./modules.js";

/**
 * Formats a message of npm/shared/messages, or of the core.
 * @param {string} key
 * @param {Record<string, unknown>} [args] Inserted as `String(value)`, without escaping or digit grouping.
 * @param {string} [lang] A language tag. Messages without a translation are in English.
 */
export function sentence(key, args = {}, lang = language()) {
  const text = anyModule().formatMessage(key, lang, Object.keys(args), Object.values(args).map(String));
  if (text === undefined) throw new Error(`no catalogue has the message "${key}"`);
  return text;
}
