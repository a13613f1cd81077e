// @ts-check
// The entry `kaas-orrery/routing`. The other entries export the same functions. See types.d.ts.
import * as check from "./arguments.js";
import { brokerIds } from "./bulk.js";
import { routed } from "./routing-module.js";

export { coordinatorsFor, Placement } from "./bulk.js";
export { OrreryError } from "./orrery-error.js";

const INT32_MAX = 2 ** 31 - 1;

/** @param {string} key */
export function fnv1a32(key) {
  return routed((module) => module.fnv1a32(check.text(key, "key")));
}

/** @param {string} s */
export function javaHashCode(s) {
  return routed((module) => module.javaHashCode(check.text(s, "s")));
}

/** @param {string} groupId */
export function partitionFor(groupId, partitions = 50) {
  check.text(groupId, "groupId");
  return routed((module) => module.partitionFor(groupId, check.integer(partitions, "partitions", 1, INT32_MAX)));
}

/**
 * @param {string} key
 * @param {import("./types.js").BrokerSet} brokerSet
 */
export function coordinatorFor(key, brokerSet) {
  check.text(key, "key");
  const [brokers, alive] = brokerIds(brokerSet);
  return routed((module) => module.coordinatorFor(key, brokers, alive));
}
