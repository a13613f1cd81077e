// @ts-check
import * as check from "./arguments.js";
import { core } from "./core.js";
import { ask } from "./error.js";
import { sentence } from "./messages.js";
import { filesOf, play } from "./scenarios.js";

/** @type {typeof import("./types.js").exportWalkthrough} */
export function exportWalkthrough(scenario, settings) {
  const { snapshot } = check.options(settings, "options", ["snapshot"]);
  const { text, written } = check.json(scenario, "scenario");
  const volume = filesOf(text, snapshot);
  /** @type {[[string, string][], string[]]} */
  const [files, warnings] = ask(() => core().walkthroughFiles(text, volume), { scenario: written });
  const { passed, json } = play(scenario, { seed: undefined, snapshot, file: undefined, lines: false });
  const { failures } = JSON.parse(json);
  const notice = passed ? "" : `> ${sentence("export-failed")}\n\n`;
  const marked = files.map(([name, text]) => ({ name, text: name.endsWith(".md") ? notice + text : text }));
  return { passed, failures, warnings, files: marked };
}
