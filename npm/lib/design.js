// @ts-check
// What a design of kaas guarantees, and how it compares with kaas itself.
import { answerLanguage } from "./answer.js";
import * as check from "./arguments.js";
import { core } from "./core.js";
import { ask } from "./error.js";
import { opened, whole } from "./output.js";
import { filesOf } from "./scenarios.js";

/** @type {typeof import("./types.js").explore} */
export function explore(head, options) {
  return exploreWithProgress(head, options)[0];
}

/**
 * @param {Parameters<typeof compareDesignWithProgress>[0]} cluster
 * @param {Parameters<typeof compareDesignWithProgress>[1]} [options]
 */
export function compareDesign(cluster, options) {
  return whole(compareDesignWithProgress(cluster, options));
}

/**
 * @param {Parameters<typeof explore>[0]} head
 * @param {Parameters<typeof explore>[1]} settings
 * @param {(states: number) => void} [onProgress]
 * @param {boolean} [draws] Whether to draw a figure.
 * @returns {[ReturnType<typeof explore>, svg: string | null]}
 */
export function exploreWithProgress(head = {}, settings = undefined, onProgress = undefined, draws = false) {
  const { text, written } = check.json(head, "head");
  const options = check.options(settings, "options", ["brokers", "groups", "depth", "version", "rules"]);
  const { brokers = 3, groups = 2, depth = 6 } = options;
  check.integer(brokers, "brokers", 1, 4);
  check.integer(groups, "groups", 1, 2);
  check.integer(depth, "depth", 0, 1000);
  const rules = check.optionalJson(options.rules, "rules");
  const version = JSON.stringify(options.version);
  const search = () => core().explore(text, version, rules.text, brokers, groups, depth, draws, onProgress);
  return JSON.parse(ask(search, { head: written, rules: rules.written }));
}

/**
 * @param {Parameters<typeof import("./types.js").compareDesign>[0]} cluster
 * @param {Parameters<typeof import("./types.js").compareDesign>[1]} settings
 * @param {(done: number, total: number) => void} [onProgress] Counts simulations and searches.
 * @param {boolean} [draws] Whether to draw a figure.
 * @returns {import("./output.js").Opened<import("./types.js").DesignReview>}
 */
export function compareDesignWithProgress(cluster, settings, onProgress, draws = false) {
  const options = check.options(settings, "options", ["version", "rules", "snapshot", "failOn", "lang"]);
  const failOn = options.failOn === undefined ? undefined : check.list(options.failOn, "failOn");
  const language = answerLanguage(options);
  const rules = check.optionalJson(options.rules, "rules");
  const scenario = Array.isArray(cluster) ? undefined : check.json(cluster, "cluster");
  const files = scenario ? filesOf(scenario.text, options.snapshot) : check.volume(cluster, "cluster").files;
  const version = JSON.stringify(options.version);
  const compare = () =>
    core().compareDesign(scenario?.text, files, version, rules.text, failOn, language, draws, onProgress);
  return opened(ask(compare, { cluster: scenario?.written, rules: rules.written }));
}
