// @ts-check
/** @import { Finding } from "./types.js" */

const SHARED_TEXTS_MAX = 10_000;

/**
 * Builds the array of a report's findings. They share their repeated texts, so that millions fit into the heap.
 * @param {Iterable<Finding>} findings
 */
export function collectFindings(findings) {
  const texts = new Map();
  /** @type {<T>(text: T) => T} */
  const shared = (text) => {
    if (texts.size < SHARED_TEXTS_MAX && !texts.has(text)) texts.set(text, text);
    return texts.get(text) ?? text;
  };
  return Array.from(findings, (finding) => {
    finding.code = shared(finding.code);
    finding.file = shared(finding.file);
    finding.advice = shared(finding.advice);
    return finding;
  });
}
