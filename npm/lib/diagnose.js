// @ts-check
import { answerLanguage } from "./answer.js";
import * as check from "./arguments.js";
import { core } from "./core.js";
import { ask, refuse } from "./error.js";
import { withHandle } from "./failure.js";
import { judgedFiles, withLoaded } from "./report.js";

/** @import { DiagnosisInput } from "./types.js" */

/** Input is copied into the module in pieces of this size. */
export const CHUNK_BYTES = 1 << 20;
/** One word may also be the name of an error or an exception. */
const PATH = /^(?:[.~]*[/\\][^\s=:]+|[^\s=:]+\.(?:log|txt|json|jsonl|gz|zst|zip|tar|properties|ya?ml|env))$/;

/** @type {typeof import("./types.js").diagnose} */
export function diagnose(input, settings) {
  const options = check.options(settings, "options", ["redact", "volume", "version", "lang"]);
  const { redact = false, volume, lang } = options;
  const language = answerLanguage({ lang });
  check.flag(redact, "redact");
  const files = Array.isArray(input)
    ? Array.from(input, (item, index) => fileOf(item, `input[${index}]`))
    : [fileOf(input, "input")];
  return withHandle(new (core().DiagnosisInputs)(), (inputs) => {
    giveVersion(inputs, options);
    for (const { name, content } of files) {
      const bytes = typeof content === "string" ? new TextEncoder().encode(content) : content;
      inputs.begin(name);
      for (let at = 0; at < bytes.length; at += CHUNK_BYTES) inputs.push(bytes.subarray(at, at + CHUNK_BYTES));
    }
    if (volume !== undefined) withLoaded(judgedFiles(volume, "volume"), (loaded) => inputs.volume("volume", loaded));
    return reportOf(inputs, redact, language);
  });
}

/**
 * @param {import("./core-glue.js").DiagnosisInputs} inputs
 * @param {{ version?: unknown }} options
 */
export function giveVersion(inputs, { version }) {
  if (version !== undefined) ask(() => inputs.setVersion(JSON.stringify(check.text(version, "version"))));
}

/**
 * @param {import("./core-glue.js").DiagnosisInputs} inputs
 * @param {boolean} redact
 * @param {string} language The language of the answers.
 * @returns {import("./types.js").DiagnosisReport}
 */
export function reportOf(inputs, redact, language) {
  return JSON.parse(inputs.report(redact, language));
}

/**
 * @param {DiagnosisInput} value
 * @param {string} argument The argument's name, which also names a file that has none.
 * @returns {{ name: string, content: string | Uint8Array }}
 */
function fileOf(value, argument) {
  if (typeof value === "string" && PATH.test(value)) {
    refuse("argument-path", { name: argument, path: value, reader: "diagnoseFiles" });
  }
  if (isContent(value)) return { name: argument, content: value };
  const content = value?.text ?? value?.bytes;
  if (!isContent(content)) {
    return /** @type {never} */ (check.wrong(value, argument, "text, bytes, { name, text } or { name, bytes }"));
  }
  return { name: check.text(value.name ?? value.path ?? argument, `${argument}.name`), content };
}

/** @param {unknown} value */
function isContent(value) {
  return typeof value === "string" || value instanceof Uint8Array;
}
