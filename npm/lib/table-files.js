// @ts-check
// Reads Apache Kafka's admin tables from a file or folder. Node only.
import { readdir } from "node:fs/promises";
import { join } from "node:path";

import { core } from "./core.js";
import { ask, OrreryError } from "./error.js";
import { openInput } from "./input.js";
import { consume, readTables } from "./kafka-tables.js";

/** @import { VolumeFile, VolumeLimits } from "./types.js" */

/** @typedef {{ path: string, input: import("./core-glue.js").Input }} TableInput */

/**
 * @param {string} path
 * @param {import("./core-glue.js").Input} input
 * @returns {VolumeFile}
 */
export function tableFile(path, input) {
  return { path, kind: "file", text: input.text() };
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
  const found = [];
  for (const path of names.sort().map((name) => join(folder, name))) {
    const input = await openInput(path, { limits }).catch(skipUndecodable);
    if (input?.isTables()) found.push({ path, input });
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
  const tables = readTables(found.map(({ path, input }) => tableFile(path, input)));
  return consume(tables, () => tables.files());
}

/**
 * Parses and frees the inputs, whose text never leaves the Wasm module.
 * @param {TableInput[]} found
 */
export function readInputs(found) {
  return ask(() => core().KafkaTables.ofInputs(found.map(({ input }) => input)), { tables: true });
}

/** @param {unknown} error */
function skipUndecodable(error) {
  if (!(error instanceof OrreryError) || error.code === "usage-file") throw error;
  return undefined;
}
