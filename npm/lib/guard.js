// @ts-check
// The decisions of `guard`, as src/guard.rs makes them. `nowMs` is the time of any monotonic clock.
import { core } from "./core.js";
import { ask } from "./error.js";
import { readTablesDiff } from "./kafka-tables.js";
import { readDiff } from "./report.js";

/** @import { KafkaTables, LoadedVolume } from "./core-glue.js" */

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

  addVolume(/** @type {LoadedVolume} */ volume, /** @type {number} */ nowMs) {
    return next(() => this.#handle.addVolume(volume, whole(nowMs)));
  }

  addTables(/** @type {KafkaTables} */ tables, /** @type {number} */ nowMs) {
    return next(() => this.#handle.addTables(tables, whole(nowMs)));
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
   * @param {{ lang?: "en" | "zh", restore?: string, commonOnly: boolean }} options
   */
  result(paths, options) {
    const [exitCode, answerJson, comparedJson, handle] = this.#handle.result(
      options.lang ?? "en",
      paths,
      options.restore,
    );
    /** @type {import("./types.js").Answer} */
    const answer = JSON.parse(answerJson);
    /** @type {{ earlier: string, before: string, after: string } | null} */
    const compared = JSON.parse(comparedJson);
    const read = handle instanceof core().VolumeDiff ? readDiff : readTablesDiff;
    return { exitCode, answer, compared, diff: handle === null ? null : read(handle, answer, options).diff };
  }
}
