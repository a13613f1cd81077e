// @ts-check
// Reads a result of the core, as src/output.rs offers it.
import { withHandle } from "./failure.js";
import { LazyList } from "./lazy-list.js";

/** @import { Output } from "./core-glue.js" */

/**
 * @template T
 * @typedef {{ result: T, output: Output }} Opened A result whose long lists are read from `output` on demand.
 */

/**
 * @template T
 * @param {Output} output
 * @returns {Opened<T>}
 */
export function opened(output) {
  const result = JSON.parse(output.json());
  for (const [index, [name, length]] of JSON.parse(output.lists()).entries()) {
    result[name] = new LazyList(length, output.list.bind(output, index));
  }
  return { result, output };
}

/**
 * Makes the lists arrays, and frees the output.
 * @template T
 * @param {Opened<T>} lazy
 * @returns {T}
 */
export function whole({ result, output }) {
  return withHandle(output, () => {
    const fields = Object.entries(/** @type {object} */ (result));
    const read = fields.map(([name, value]) => [name, value instanceof LazyList ? [...value] : value]);
    return Object.fromEntries(read);
  });
}
