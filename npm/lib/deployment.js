// @ts-check
import * as check from "./arguments.js";
import { core } from "./core.js";
import { ask } from "./error.js";

/** @typedef {(run: number, runs: number) => void} OnRun Called before each simulation. */

/** @type {typeof import("./types.js").compareDeployment} */
export function compareDeployment(options = {}) {
  return compareByRun(options);
}

/**
 * @param {import("./types.js").DeploymentOptions} options
 * @param {OnRun} [onRun]
 * @returns {ReturnType<typeof compareDeployment>}
 */
export function compareByRun(options, onRun) {
  const { text, written } = check.json(options, "options", "an object");
  return ask(() => core().compareDeployment(text, onRun), { options: written });
}

/**
 * @param {import("./types.js").DeploymentOptions} options
 * @param {OnRun} [onRun]
 * @returns {import("./answer.js").Answer}
 */
export function deploymentAnswer(options, onRun) {
  const { text, written } = check.json(options, "options", "an object");
  return ask(() => core().deploymentAnswer(text, onRun), { options: written });
}

/**
 * @param {import("./types.js").DeploymentOptions} options
 * @param {string} style JSON text.
 * @param {OnRun} [onRun]
 */
export function deploymentFigure(options, style, onRun) {
  return ask(() => core().deploymentFigure(check.json(options, "options", "an object").text, style, onRun));
}
