// @ts-check
import * as check from "./arguments.js";
import { core } from "./core.js";
import { ask } from "./error.js";
import { filesOf } from "./scenarios.js";

/**
 * The run of a scenario: its report as JSON and as text, and what the exit code depends on.
 * @typedef {{ json: string, text: string, passed: boolean, stopped: boolean }} Run
 */

/** @type {typeof import("./types.js").exportWalkthrough} */
export function exportWalkthrough(scenario, settings) {
  const { snapshot } = check.options(settings, "options", ["snapshot"]);
  const { files, warnings, run } = walkthroughWithRun(scenario, snapshot);
  return { passed: run.passed, failures: JSON.parse(run.json).failures, warnings, files };
}

/**
 * @param {Parameters<typeof exportWalkthrough>[0]} scenario
 * @param {unknown} snapshot
 * @param {string} [file] Names the scenario in the run's report.
 * @param {(step: number, steps: number) => void} [onStep]
 */
export function walkthroughWithRun(scenario, snapshot, file, onStep) {
  const { text, written } = check.json(scenario, "scenario");
  const volume = filesOf(text, snapshot);
  /** @type {[[string, string][], string[], Run]} */
  const [files, warnings, run] = ask(() => core().walkthroughFiles(text, volume, file, onStep), { scenario: written });
  return { files: files.map(([name, text]) => ({ name, text })), warnings, run };
}
