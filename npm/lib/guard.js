// @ts-check
// The decisions of `guard`, as src/guard.rs makes them. `nowMs` is the time of any monotonic clock.
import { core } from "./core.js";
import { ask } from "./error.js";
import { opened } from "./output.js";

/** @import { Snapshot } from "./core-glue.js" */
/** @import { Answer, Diff } from "./types.js" */

/** @typedef {{ action: "copy", afterMs: number, waitingFor: string, deadlineMs: number, readsSettings: boolean } | { action: "run", afterMs: number } | { action: "end" }} Action */

const whole = (/** @type {number} */ ms) => BigInt(Math.round(ms));
/** @returns {Action} */
const next = (/** @type {() => string} */ event) => JSON.parse(ask(event));

export class Guard {
  #handle;

  /**
   * @param {string[]} ignore
   * @param {number} timeoutMs
   * @param {number} restarts The number of nodes that must be seen to restart.
   * @param {string[]} step The user's command.
   */
  constructor(ignore, timeoutMs, restarts, step) {
    this.#handle = ask(() => new (core().StepGuard)(ignore, whole(timeoutMs), restarts, step));
  }

  chart() {
    return this.#handle.chart();
  }

  compareCharts(/** @type {string} */ shown, /** @type {string} */ installed) {
    this.#handle.compareCharts(shown, installed);
  }

  /** Frees the snapshot. */
  add(/** @type {Snapshot} */ snapshot, /** @type {number} */ nowMs) {
    return next(() => this.#handle.add(snapshot, whole(nowMs)));
  }

  copyFailed(/** @type {number} */ nowMs) {
    return next(() => this.#handle.copyFailed(whole(nowMs)));
  }

  stepEnded(/** @type {boolean} */ succeeded, /** @type {number} */ nowMs) {
    this.#handle.stepEnded(succeeded, whole(nowMs));
  }

  abort(/** @type {string} */ explanation) {
    return this.#handle.abort(explanation);
  }

  notices() {
    return this.#handle.notices();
  }

  /**
   * @param {string[]} paths Of all added copies.
   * @param {{ lang?: "en" | "zh", restore?: string }} options
   */
  result(paths, options) {
    const [exitCode, comparedJson, output] = this.#handle.result(options.lang ?? "en", paths, options.restore);
    /** @type {string[] | null} */
    const copies = JSON.parse(comparedJson);
    const compared = copies && { earlier: copies[0], before: copies[1], after: copies[2] };
    /** @type {import("./output.js").Opened<Partial<Diff> & { answer: Answer }>} */
    const read = opened(output);
    return { exitCode, compared, ...read };
  }
}
