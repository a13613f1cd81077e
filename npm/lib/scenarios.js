// Scenarios, for the functions of the package and for the command line, which also names the file.
import * as check from "./arguments.js";
import { core } from "./core.js";
import { ask, refuse } from "./error.js";
import { anyModule } from "./modules.js";

/** The scenario with its expectations filled in. */
export function record(scenario, all, { snapshot }) {
  const { text, written } = check.json(scenario, "scenario");
  const files = filesOf(text, snapshot);
  return ask(() => core().recordScenario(text, all, files), { scenario: written });
}

/** Plays a scenario: the report as JSON, with the trace if asked, and as text, the trace in lines, and what the exit code depends on. */
export function play(scenario, { seed, snapshot, file, trace = false, lines = true, impact = false, lang, onTime }) {
  const { text, written } = check.json(scenario, "scenario");
  const number = seed === undefined ? undefined : BigInt(check.integer(seed, "seed", 0, Number.MAX_SAFE_INTEGER));
  const files = filesOf(text, snapshot);
  return ask(() => core().playScenario(text, number, files, file, trace, lines, impact, lang, onTime), { scenario: written });
}

/** Plays a scenario: the report as text, the answer and the phases. */
export function answer(text, { seed, snapshot, file, lang, onTime }) {
  const number = seed === undefined ? undefined : BigInt(seed);
  const [report, phases, output] = ask(() => core().answerScenario(text, number, filesOf(text, snapshot), file, lang, onTime), { scenario: true });
  return { report, phases, output };
}

/** The answer to a comparison of both systems. */
export function answerTwins(text, lang) {
  return ask(() => core().answerTwins(text, lang), { scenario: true });
}

/** The comparison of two scenarios, each with the files of its snapshot. An error names the `file` of the one at fault. */
export function compareScenarios(sides, lang) {
  const [first, second] = ["first", "second"].map((name, index) => ({ ...sides[index], ...check.json(sides[index].scenario, name) }));
  const given = [first, second].flatMap(({ text, snapshot, file }) => [text, filesOf(text, snapshot), file]);
  return ask(() => core().compareScenarios(...given, lang), { first: first.written, second: second.written });
}

/** The files that the scenario starts from; without them it would be another story. */
export function filesOf(text, snapshot) {
  const folder = snapshot === undefined ? snapshotOf(text) : undefined;
  if (folder !== undefined) refuse("snapshot-missing", { folder }, { path: "$.snapshot" });
  return check.volume(snapshot ?? [], "snapshot").files;
}

/** The last lines of a run over several scenarios. */
export function total(all, failed) {
  return core().runTotal(all, failed);
}

/** Throws what is wrong with a scenario, without playing it. */
export function refuseWrong(scenario) {
  ask(() => core().checkScenario(scenario), { scenario: true });
}

/** The directory that a scenario lays its volume over, if it names one. */
export function snapshotOf(text) {
  return anyModule().snapshotOf(text);
}
