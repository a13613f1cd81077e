// @ts-check
// The `answer` of a result, as src/answer.rs writes it.
import * as check from "./arguments.js";
import { language } from "./modules.js";

/** @import { Answer, AnswerOptions, Finding, KafkaFinding } from "./types.js" */

/** @typedef {Pick<Answer, "steps" | "variables">} Remedy */
/** @typedef {(Finding | KafkaFinding) & { remedy: Remedy }} ShownFinding */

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

/** @typedef {"lag" | "brokers" | "groups" | "transactions"} Table A table of an analysis. */
