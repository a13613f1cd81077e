// @ts-check
// Reads Apache Kafka's admin tables from a file, folder or archive. Node only.
import { readdir } from "node:fs/promises";
import { join } from "node:path";

import { core } from "./core.js";
import { ask, OrreryError } from "./error.js";
import { openInput } from "./input.js";
import { consume, readTables } from "./kafka-tables.js";

/** @import { VolumeFile, VolumeLimits } from "./types.js" */

/** @typedef {{ path: string, input: import("./core-glue.js").Input }} TableInput */

/**
 * Frees the input.
 * @param {import("./core-glue.js").Input} input
 * @returns {VolumeFile[]}
 */
export function tableFiles(input) {
  return ask(() => input.tables());
}

/**
 * The tables among the text files directly in a folder, or undefined if there are none.
 * @param {string} folder
 * @param {VolumeLimits} [limits]
 * @returns {Promise<TableInput[] | undefined>}
 */
export async function tablesInFolder(folder, limits) {
  const entries = await readdir(folder, { withFileTypes: true }).catch(() => []);
  const names = entries.filter((entry) => entry.isFile() && core().mayHoldTables(entry.name)).map(({ name }) => name);
  const hasManifest = names.some((name) => core().isManifest(name));
  const found = [];
  for (const path of names.sort().map((name) => join(folder, name))) {
    const input = await openInput(path, { limits }).catch((error) => skipUndecodable(error, path));
    if (input && (input.isTables() || (hasManifest && input.isPart()))) found.push({ path, input });
    else input?.free();
  }
  return found.length > 0 ? found : undefined;
}

/**
 * The files of a folder's tables, without their other lines.
 * @param {TableInput[]} found
 * @returns {VolumeFile[]}
 */
export function reducedFiles(found) {
  const tables = readTables(found.flatMap(({ input }) => tableFiles(input)));
  return consume(tables, () => tables.files());
}

/**
 * Parses and frees the inputs, whose text never leaves the Wasm module.
 * @param {TableInput[]} found
 */
export function readInputs(found) {
  return ask(() => core().KafkaTables.ofInputs(found.map(({ input }) => input)), { tables: true });
}

/**
 * @param {unknown} error
 * @param {string} path
 */
function skipUndecodable(error, path) {
  if (!(error instanceof OrreryError) || error.code === "usage-file") throw error;
  if (core().isManifest(path) || (error.code === "volume-unread" && core().isTableName(path))) throw error;
  return undefined;
}
