// @ts-check
// The argument of `Cluster.edit`.
import * as check from "./arguments.js";
import { refuse } from "./error.js";

/**
 * Checks the changes, and returns them as the module takes them.
 * @param {unknown} changes
 */
export function editArguments(changes) {
  if (changes === undefined) check.wrong(changes, "changes", "an object");
  const { brokers, alive, pins, assignment } = check.options(changes, "changes", [
    "brokers",
    "alive",
    "pins",
    "assignment",
  ]);
  if (pins !== undefined && assignment !== undefined) refuse("cluster-pins-and-assignment", {});
  const ids = (/** @type {unknown} */ value, /** @type {string} */ name) =>
    value === undefined ? undefined : [...new Set(check.strings(value, name))];
  const isCount = typeof brokers === "number";
  return [
    isCount ? check.integer(brokers, "brokers", 0, 2 ** 32 - 1) : undefined,
    isCount ? undefined : ids(brokers, "brokers"),
    ids(alive, "alive"),
    JSON.stringify(pins === undefined ? [] : pinEntries(pins)),
    assignment === undefined ? undefined : check.json(assignment, "assignment").text,
  ];
}

/** @param {unknown} pins */
function pinEntries(pins) {
  if (!(pins instanceof Map) && Object.prototype.toString.call(pins) !== "[object Object]")
    check.wrong(pins, "pins", "an object or a Map from group ids to brokers");
  return Array.from(pins instanceof Map ? pins : Object.entries(/** @type {object} */ (pins)), ([group, broker]) => [
    check.text(group, "a group id of pins"),
    broker === null ? null : check.text(broker, `pins[${JSON.stringify(group)}]`),
  ]);
}
