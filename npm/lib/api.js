// The functions of the package, for every entry: arguments are checked, the core is asked, refusals become errors.
import { answerLanguage, withLazyAnswer } from "./answer.js";
import * as check from "./arguments.js";
import { core } from "./core.js";
import { editArguments } from "./edit.js";
import { ask, refuse } from "./error.js";
import { opened, whole } from "./output.js";
import { answer, answerTwins, compareScenarios, filesOf, play, record } from "./scenarios.js";

export { drill, runbook } from "./learn.js";
export { diagnose } from "./diagnose.js";
export { compareDeployment } from "./deployment.js";
export { compareDesign, explore } from "./design.js";
export { figure } from "./figure.js";
export { analyze } from "./report.js";
export { diff } from "./diff.js";
export { explain } from "./explain.js";
export { plan } from "./plan.js";
export { exportWalkthrough } from "./walkthrough.js";
export * from "./routing.js";
export { groupFromTables } from "./kafka-tables.js";

/** See types.d.ts, as for everything here. */
export function recompute(previous, inputs, rules) {
  const texts = {
    previous: check.optionalJson(previous, "previous"),
    inputs: check.json(inputs, "inputs", "{ brokers, reported }"),
    rules: check.optionalJson(rules, "rules"),
  };
  const call = () => core().recompute(texts.previous.text, texts.inputs.text, texts.rules.text);
  return JSON.parse(ask(call, writtenOf(texts)));
}

export function runScenario(scenario, settings) {
  const options = check.options(settings, "options", ["seed", "snapshot", "lang"]);
  const lang = answerLanguage(options);
  const { json, trace } = play(scenario, { seed: options.seed, snapshot: options.snapshot, impact: true });
  // The caller may change its arguments before it reads the answer.
  const { text } = check.json(scenario, "scenario");
  const copied = { seed: options.seed, snapshot: filesOf(text, options.snapshot), lang };
  return withLazyAnswer({ ...JSON.parse(json), trace: trace.split("\n").slice(0, -1) }, () => whole(opened(answer(text, copied).output)));
}

export function twins(scenario, settings, others) {
  if (typeof settings === "string" || settings?.scenario !== undefined || settings?.steps !== undefined) {
    const options = check.options(others, "options", ["lang", "snapshot"]);
    const sides = [scenario, settings].map((own) => ({ scenario: own, snapshot: options.snapshot }));
    return whole(opened(compareScenarios(sides, answerLanguage(options))));
  }
  const { text, written } = check.json(scenario, "scenario");
  // `scenarios.map(twins)` passes an index.
  const lang = languageOf(typeof settings === "number" ? undefined : settings);
  return withLazyAnswer(ask(() => core().twinsOf(text), { scenario: written }), () => whole(opened(answerTwins(text, lang))));
}

export function recordScenario(scenario, settings) {
  const { all = false, ...others } = check.options(settings, "options", ["all", "snapshot"]);
  return record(scenario, check.flag(all, "all"), others);
}

export function assign(assignor, group, settings) {
  check.text(assignor, "assignor");
  const { text, written } = check.json(group, "group");
  const { next, ...report } = ask(() => core().assign(assignor, text, redactOf(settings)), { group: written });
  return { ...report, next: JSON.parse(next) };
}

export function compareAssignors(left, right, group, settings) {
  const names = [check.text(left, "left"), check.text(right, "right")];
  const { text, written } = check.json(group, "group");
  return ask(() => core().compareAssignors(...names, text, redactOf(settings)), { group: written });
}

/** A cluster that is driven step by step. */
export class Cluster {
  #live;

  constructor(head) {
    const files = Array.isArray(check.content(head?.volume, "volume")) && check.volume(head.volume, "volume").files;
    const { text, written } = check.json(files ? { ...head, volume: {} } : head, "head");
    const glue = core();
    this.#live = ask(() => (files ? glue.Cluster.onVolume(text, files) : new glue.Cluster(text)), { head: written });
  }

  apply(command) {
    const { text, written } = check.json(command, "command");
    ask(() => this.#alive().apply(text), { command: written });
    return this;
  }

  edit(changes, settings) {
    const [given, lang] = [editArguments(changes), languageOf(settings)];
    return JSON.parse(ask(() => this.#alive().edit(...given, lang)));
  }

  advanceTo(ms) {
    check.integer(ms, "ms", 0, Number.MAX_SAFE_INTEGER);
    ask(() => this.#alive().advanceTo(BigInt(ms)));
    return this;
  }

  events() {
    return JSON.parse(this.#alive().events());
  }

  answers() {
    return JSON.parse(this.#alive().answers());
  }

  state() {
    return JSON.parse(this.#alive().state());
  }

  impact() {
    return JSON.parse(this.#alive().impact());
  }

  answer(settings) {
    const lang = languageOf(settings);
    return ask(() => this.#alive().answer(lang));
  }

  offsets(group) {
    check.text(group, "group");
    return JSON.parse(this.#alive().offsets(group));
  }

  assignment() {
    const assignment = JSON.parse(this.#alive().assignment() ?? refuse("cluster-assignment", {}));
    return { ...assignment, consumerGroups: assignment.consumerGroups ?? [] };
  }

  free() {
    this.#live?.free();
    this.#live = undefined;
  }

  #alive() {
    return this.#live ?? refuse("argument-freed", { name: "Cluster" });
  }
}
// Runtimes without explicit resource management have no such symbol.
if (Symbol.dispose) Object.defineProperty(Cluster.prototype, Symbol.dispose, { value: Cluster.prototype.free });

/** The module returns a result as JSON text where that is faster than building the objects. */
function languageOf(settings) {
  return answerLanguage(check.options(settings, "options", ["lang"]));
}

function redactOf(settings) {
  return check.flag(check.options(settings, "options", ["redact"]).redact ?? false, "redact");
}

/** Which arguments are texts of the caller's own. */
function writtenOf(texts) {
  return Object.fromEntries(Object.entries(texts).map(([name, { written }]) => [name, written]));
}
