// @ts-check
// The `answer` of a result.
import * as check from "./arguments.js";
import { language } from "./modules.js";

/** @import { Answer, AnswerOptions } from "./types.js" */

/**
 * The language that the options select for the answer.
 * @param {AnswerOptions} options
 */
export function answerLanguage({ lang = language() }) {
  if (lang !== "en" && lang !== "zh") check.wrong(lang, "lang", '"en" or "zh"');
  return lang;
}

/**
 * Adds an `answer` that is computed when it is first read, because it needs a simulation of its own.
 * @template {object} T
 * @param {T} result
 * @param {() => Answer} compute
 * @returns {T & { answer: Answer }}
 */
export function withLazyAnswer(result, compute) {
  /** @type {Answer | undefined} */
  let answer;
  const lazy = {
    get answer() {
      answer ??= compute();
      return answer;
    },
    set answer(value) {
      answer = value;
    },
  };
  return Object.assign(lazy, result);
}
