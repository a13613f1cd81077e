// @ts-check
import { answerLanguage } from "./answer.js";
import * as check from "./arguments.js";
import { core } from "./core.js";
import { ask, refuse } from "./error.js";
import { withHandle } from "./failure.js";
import { findTables } from "./kafka-tables.js";
import { whole } from "./output.js";
import { inVersion, loaded } from "./report.js";

/** @import { Move, Plan } from "./types.js" */

export const plan = /** @type {typeof import("./types.js").plan} */ (
  (files, changes, settings) => whole(openPlan(files, changes, settings))
);

/**
 * @param {Parameters<typeof plan>[0]} files
 * @param {Parameters<typeof plan>[1]} changes
 * @param {Parameters<typeof plan>[2]} settings
 * @param {object} [more]
 * @param {string} [more.style] The figure's options as JSON text. Without them there is no figure.
 * @param {boolean} [more.isBrief] Leaves out `wrong` and `order`, which take most of the time.
 * @param {(steps: number) => void} [more.onStep]
 * @returns {import("./output.js").Opened<Plan>}
 */
export function openPlan(files, changes, settings, { style, isBrief = false, onStep } = {}) {
  const options = check.options(settings, "options", [
    "active",
    "rules",
    "redact",
    "consumers",
    "failOn",
    "flavor",
    "ignore",
    "lang",
    "paths",
    "version",
  ]);
  const { active, failOn = [], redact = false } = options;
  check.flag(redact, "redact");
  const language = answerLanguage(options);
  const volume = check.volume(files, "files");
  const steps = check.json(withLists(changes), "changes", "a change or a list of changes");
  const groups = active === undefined ? undefined : JSON.stringify(check.active(active));
  const rules = check.optionalJson(options.rules, "rules");
  const consumers = check.optionalJson(options.consumers, "consumers");
  const limits = check.list(failOn, "failOn");
  const ignore = check.list(options.ignore ?? [], "ignore");
  const paths = check.list(options.paths ?? [], "paths");
  const tables = findTables(files, options);
  if (tables && rules.text !== undefined) refuse("kafka-kaas-option", { name: "rules" });
  const compute = (/** @type {import("./core-glue.js").Snapshot} */ snapshot) =>
    core().plan(
      inVersion(snapshot, options),
      steps.text,
      groups,
      rules.text,
      consumers.text,
      limits,
      ignore,
      redact,
      paths,
      style,
      language,
      isBrief,
      onStep,
    );
  const written = { files: volume.written, changes: steps.written, rules: rules.written };
  const output = ask(() => withHandle(tables ?? loaded(volume.files), compute), written);
  return { result: withMoves(JSON.parse(output.json())), output };
}

/**
 * Lets each change take its brokers as any other option takes a list. Anything else is left to the core's checks.
 * @param {unknown} changes
 */
function withLists(changes) {
  const isList = (/** @type {unknown} */ value) =>
    typeof value === "object" && value !== null && Symbol.iterator in value;
  /** @returns {unknown[]} */
  const expand = (/** @type {Record<string, unknown>} */ change) => {
    const { restart } = change ?? {};
    if (isList(restart) ? !Array.isArray(restart) : typeof restart === "string" && restart !== "all") {
      return [{ ...change, restart: check.list(restart, "restart") }];
    }
    const kind = ["down", "drain", "add", "remove"].find((name) => isList(change?.[name]));
    return kind ? check.list(change[kind], kind).map((broker) => ({ ...change, [kind]: broker })) : [change];
  };
  if (Array.isArray(changes) || changes instanceof Set) return Array.from(changes).flatMap(expand);
  const expanded = expand(/** @type {Record<string, unknown>} */ (changes));
  return expanded.length === 1 ? expanded[0] : expanded;
}

/**
 * Expands the tables of src/plan.rs.
 * @param {{ plan: Plan, groups: string[], handovers: Move[], moves: number[][] }} encoded
 */
function withMoves({ plan, groups, handovers, moves }) {
  for (const [index, { moved }] of [plan, ...plan.steps].entries()) {
    const pairs = moves[index];
    for (let next = 0; next < pairs.length; next += 2) {
      const handover = handovers[pairs[next + 1]];
      moved.push({ ...handover, groupId: groups[pairs[next]], args: { ...handover.args } });
    }
  }
  return plan;
}
