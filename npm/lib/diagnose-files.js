// @ts-check
// Streams files, directories and stdin into a diagnosis. Node only.
import { statSync } from "node:fs";
import { open, readdir, realpath } from "node:fs/promises";
import { basename, join } from "node:path";

import { answerLanguage } from "./answer.js";
import * as check from "./arguments.js";
import { DiagnosisInputs, isSecret, readPolicy } from "./core-glue.js";
import { CHUNK_BYTES, giveVersion, reportOf } from "./diagnose.js";
import { refuse } from "./error.js";
import { abandon, withHandle } from "./failure.js";
import { STDIN } from "./input.js";
import { reducedFiles } from "./table-files.js";
import { openTree } from "./volume.js";

/** @import { DiagnosisReport } from "./types.js" */

/** @typedef {[import("./core-glue.js").Blocks, exitCode: number, runbookEntry?: string]} Printed */

/** @type {typeof import("./types.js").diagnoseFiles} */
export function diagnoseFiles(paths, settings) {
  return withFiles(paths, settings, ({ report }) => report());
}

/**
 * Reads the files once, and lets `use` ask for the results that it needs.
 * @template T
 * @param {Parameters<typeof diagnoseFiles>[0]} paths
 * @param {Parameters<typeof diagnoseFiles>[1]} settings
 * @param {(results: { report(): DiagnosisReport, document(all: boolean, isReport: boolean): Printed }) => T} use
 * @returns {Promise<T>}
 */
export async function withFiles(paths, settings, use) {
  const options = check.options(settings, "options", ["redact", "volume", "version", "onProgress", "lang"]);
  const { redact = false, volume, onProgress } = options;
  const language = answerLanguage(options);
  check.flag(redact, "redact");
  if (onProgress !== undefined && typeof onProgress !== "function") check.wrong(onProgress, "onProgress", "a function");
  const sources = new Sources();
  for (const path of check.list(paths, "paths")) {
    await sources.add(path, true).catch(unreadable(path));
  }
  if (volume !== undefined) sources.volumes.push(check.text(volume, "volume"));
  const inputs = new DiagnosisInputs();
  try {
    giveVersion(inputs, options);
    for (const path of sources.files) await stream(path, inputs, onProgress).catch(unreadable(path));
    for (const path of sources.volumes) {
      const opened = await openTree(path, undefined, (/** @type {number} */ bytes) => onProgress?.(path, bytes));
      if (!opened.tables) inputs.volume(path, opened.volume);
      for (const file of opened.tables ? reducedFiles(opened.tables) : []) {
        inputs.begin(file.path);
        inputs.push(Buffer.from(file.text ?? ""));
      }
      opened.volume.free();
    }
  } catch (thrown) {
    abandon(inputs, thrown);
  }
  const report = () => reportOf(inputs, redact, language);
  return withHandle(inputs, () =>
    use({ report, document: (all, isReport) => /** @type {Printed} */ (inputs.document(redact, all, isReport)) }),
  );
}

/** The files and volumes under the given paths, each once. */
class Sources {
  /** @type {string[]} */
  files = [];
  /** @type {string[]} */
  volumes = [];
  #seen = new Set();
  #policy = readPolicy();

  /**
   * @param {string} path
   * @param {boolean} isRequired If not, anything but a regular file is skipped.
   */
  async add(path, isRequired) {
    const target = path === STDIN ? path : await realpath(path).catch(() => path);
    if ([path, target].some((name) => isSecret(basename(name)))) {
      if (isRequired) refuse("volume-secret", { path });
      return;
    }
    // Log rotation leaves dangling links.
    const status = path === STDIN ? undefined : statSync(path, { throwIfNoEntry: isRequired });
    if (this.#seen.has(target) || !(isRequired || status?.isFile())) return;
    const limit = this.#policy.diagnosedFilesMax;
    if (this.#seen.add(target).size > limit) refuse("diagnose-too-many", { limit });
    if (status?.isDirectory()) await this.#addDirectory(path);
    else this.files.push(path);
  }

  /** @param {string} path */
  async #addDirectory(path) {
    const { files, folders } = this.#policy.layout;
    const entries = (await readdir(path, { withFileTypes: true })).sort((a, b) => (a.name < b.name ? -1 : 1));
    const others = entries.filter(({ name }) => !files.includes(name) && !folders.includes(name));
    if (others.length < entries.length) this.volumes.push(path);
    if (basename(path) === this.#policy.rootDir) return;
    for (const entry of others) {
      if (entry.name.startsWith(".") || isSecret(entry.name)) continue;
      await this.add(join(path, entry.name), entry.isDirectory());
    }
  }
}

/**
 * @param {string} path
 * @param {DiagnosisInputs} inputs
 * @param {(path: string, bytes: number) => void} [onProgress]
 */
async function stream(path, inputs, onProgress) {
  let total = 0;
  inputs.begin(path);
  for await (const chunk of path === STDIN ? process.stdin : chunksOf(path)) {
    if (!inputs.push(chunk)) return;
    total += chunk.length;
    onProgress?.(path, total);
  }
}

/**
 * Reuses one buffer, where a read stream would leave each chunk to the garbage collector.
 * @param {string} path
 */
async function* chunksOf(path) {
  const file = await open(path);
  const buffer = Buffer.allocUnsafe(CHUNK_BYTES);
  try {
    for (;;) {
      const { bytesRead } = await file.read(buffer, 0, buffer.length, null);
      if (bytesRead === 0) return;
      yield buffer.subarray(0, bytesRead);
    }
  } finally {
    await file.close();
  }
}

/**
 * Turns a system error into an OrreryError about its path.
 * @param {string} path
 */
function unreadable(path) {
  return (/** @type {NodeJS.ErrnoException} */ error) => {
    if (error.syscall === undefined) throw error;
    refuse("usage-file", { path: error.path ?? path, reason: error.code });
  };
}
