// @ts-check
// Reads Apache Kafka's admin tables from a file, folder or archive. Node only.
import { readdir } from "node:fs/promises";
import { join } from "node:path";

import { core } from "./core.js";
import { ask, OrreryError, refuse } from "./error.js";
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
    const input = await openInput(path, { limits, search: true }).catch((error) => skipUndecodable(error, path));
    if (input && (input.isTables() || (hasManifest && input.isPart()))) found.push({ path, input });
    else input?.free();
  }
  return found.length > 0 ? found : undefined;
}

/**
 * The tables in a folder and in the folders directly below it, or undefined if the folder itself has none.
 * @param {string} folder
 * @param {VolumeLimits} [limits]
 * @returns {Promise<TableInput[] | undefined>}
 */
export async function tablesWithSubfolders(folder, limits) {
  const found = await tablesInFolder(folder, limits);
  // A manifest lists all that its snapshot has.
  if (!found || found.some(({ path }) => core().isManifest(path))) return found;
  const entries = await readdir(folder, { withFileTypes: true });
  const names = entries.filter((entry) => entry.isDirectory() && !entry.name.startsWith(".")).map(({ name }) => name);
  for (const name of names.sort()) {
    found.push(...((await tablesInFolder(join(folder, name), limits)) ?? []));
    if (core().isOneSet(found.map(({ path }) => path))) continue;
    for (const { input } of found) input.free();
    refuse("volume-several", { path: folder, folders: `".", ${JSON.stringify(name)}` });
  }
  return found;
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
  return ask(() => core().Snapshot.ofInputs(found.map(({ input }) => input)), { tables: true });
}

/**
 * @param {unknown} error
 * @param {string} path
 */
function skipUndecodable(error, path) {
  if (!(error instanceof OrreryError) || ["usage-file", "input-encoding"].includes(error.code)) throw error;
  if (core().isManifest(path) || (error.code !== "volume-nothing" && core().isTableName(path))) throw error;
  return undefined;
}
