// @ts-check
// Passes a file, a named pipe or stdin to the core, which identifies and decodes the bytes. Node only.
import { fstatSync, read, readSync } from "node:fs";
import { open, realpath } from "node:fs/promises";
import { basename } from "node:path";
import { promisify } from "node:util";

import { Input, isSecret } from "./core-glue.js";
import { ask, refuse } from "./error.js";

/**
 * @typedef {object} Source
 * @property {number} [length] The size of a file. A pipe has none and ignores `position`.
 * @property {(into: Uint8Array, position: number) => number} read
 */

/** The path that stands for stdin. */
export const STDIN = "-";

/** The core reads synchronously. This much of a pipe is awaited first, so that a usual volume never blocks. */
const PREFETCH_BYTES = 16 << 20;
const PAUSE = new Int32Array(new SharedArrayBuffer(4));

/**
 * @param {string} path
 * @param {object} [options]
 * @param {import("./types.js").VolumeLimits} [options.limits]
 * @param {(bytes: number) => void} [options.onProgress] Receives the number of bytes read so far.
 * @param {boolean} [options.expectsText] Selects the error for binary data.
 * @param {boolean} [options.search] Reports the encoding only of text that may be a table.
 * @returns {Promise<Input>}
 */
export async function openInput(path, { limits = {}, onProgress, expectsText = false, search = false } = {}) {
  /** @param {NodeJS.ErrnoException} error */
  const unreadable = ({ code }) => /** @type {never} */ (refuse("usage-file", { path, reason: code }));
  // A link may have another name than its target.
  if (isSecret(basename(await realpath(path).catch(() => path)))) refuse("volume-secret", { path });
  const file = path === STDIN ? undefined : await open(path).catch(unreadable);
  try {
    const source = await sourceOf(file?.fd ?? 0).catch(unreadable);
    const bytes = onProgress ? counting(source, onProgress) : source;
    return ask(() => new Input(bytes, path, limits, expectsText, search));
  } finally {
    await file?.close();
  }
}

/**
 * @param {number} fd
 * @returns {Promise<Source>}
 */
async function sourceOf(fd) {
  const status = fstatSync(fd);
  // A file on stdin may be partly consumed, and only sequential reads respect that.
  if (status.isFile() && fd !== 0) {
    return { length: status.size, read: (into, position) => readSync(fd, into, 0, into.length, position) };
  }
  let { bytes, hasEnded } = await prefetch(fd);
  return {
    read(into) {
      if (bytes.length === 0 && !hasEnded) return readBlocking(fd, into);
      const count = bytes.copy(into);
      bytes = bytes.subarray(count);
      return count;
    },
  };
}

/** @param {number} fd */
async function prefetch(fd) {
  const buffer = Buffer.allocUnsafeSlow(PREFETCH_BYTES);
  let length = 0;
  while (length < buffer.length) {
    const reading = promisify(read)(fd, buffer, length, buffer.length - length, null);
    const count = await reading.then(({ bytesRead }) => bytesRead, countAfter);
    if (count === 0) break;
    length += count ?? 0;
  }
  return { bytes: buffer.subarray(0, length), hasEnded: length < buffer.length };
}

/**
 * @param {number} fd
 * @param {Uint8Array} into
 */
function readBlocking(fd, into) {
  for (;;) {
    try {
      return readSync(fd, into, 0, into.length, null);
    } catch (error) {
      if (countAfter(error) === 0) return 0;
    }
  }
}

/**
 * Handles a failed read of a pipe: 0 at its end on Windows, undefined if a non-blocking pipe has no data yet.
 * @param {unknown} error
 */
function countAfter(error) {
  const { code } = /** @type {NodeJS.ErrnoException} */ (error);
  if (code === "EOF") return 0;
  if (code !== "EAGAIN") throw error;
  // Node has no poll(2).
  Atomics.wait(PAUSE, 0, 0, 1);
  return undefined;
}

/**
 * @param {Source} source
 * @param {(bytes: number) => void} onProgress
 * @returns {Source}
 */
function counting(source, onProgress) {
  let total = 0;
  return {
    length: source.length,
    read(into, position) {
      const count = source.read(into, position);
      total += count;
      onProgress(total);
      return count;
    },
  };
}
