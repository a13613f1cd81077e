// @ts-check
import { answerLanguage } from "./answer.js";
import * as check from "./arguments.js";
import { core } from "./core.js";
import { ask } from "./error.js";
import { opened, whole } from "./output.js";

/** @typedef {(run: number, runs: number, isLong: boolean) => void} OnRun Called before each simulation. */

/** @type {typeof import("./types.js").compareDeployment} */
export function compareDeployment(options = {}) {
  return whole(compareByRun(options));
}

/**
 * @param {import("./types.js").DeploymentOptions} options
 * @param {OnRun} [onRun]
 * @returns {import("./output.js").Opened<ReturnType<typeof compareDeployment>>}
 */
export function compareByRun(options, onRun) {
  const { text, written } = deploymentJson(options);
  return opened(ask(() => core().compareDeployment(text, answerLanguage(options), onRun), { options: written }));
}

/**
 * @param {import("./types.js").DeploymentOptions} options
 * @param {string} style JSON text.
 * @param {OnRun} [onRun]
 */
export function deploymentFigure(options, style, onRun) {
  return ask(() => core().deploymentFigure(deploymentJson(options).text, style, onRun));
}

/**
 * The options that describe the deployment itself.
 * @param {import("./types.js").DeploymentOptions} options
 */
function deploymentJson(options) {
  return check.json(options?.lang === undefined ? options : { ...options, lang: undefined }, "options", "an object");
}
