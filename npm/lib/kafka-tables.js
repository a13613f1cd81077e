// @ts-check
// Reads Apache Kafka's admin tables.
import * as check from "./arguments.js";
import { core } from "./core.js";
import { ask } from "./error.js";
import { withHandle } from "./failure.js";

/** @import { Snapshot as Handle } from "./core-glue.js" */
/** @import { Assignor } from "./types.js" */

/**
 * Parses an argument that may be a volume or tables. Returns undefined for a volume.
 * @param {unknown} source
 * @param {{ flavor?: unknown }} [options] Without a flavor, the content decides.
 * @returns {Handle | undefined}
 */
export function findTables(source, options) {
  const flavor = options?.flavor;
  if (flavor === "kafka") return readTables(source);
  if (flavor === "kaas") return undefined;
  if (flavor !== undefined) check.wrong(flavor, "flavor", '"kaas" or "kafka"');
  return mayBeTables(source) ? ask(() => core().Snapshot.findTables(filesOf(source)), { tables: true }) : undefined;
}

/**
 * Parses an argument that must be tables. `null` stands for none.
 * @param {unknown} source
 * @returns {Handle}
 */
export function readTables(source) {
  if (source === null) return core().Snapshot.noTables();
  return ask(() => core().Snapshot.readTables(filesOf(source)), { tables: true });
}

/**
 * Spares copying a large volume into the module twice.
 * @param {unknown} source
 */
function mayBeTables(source) {
  if (typeof source === "string") return source.isWellFormed() && !isJson(source);
  /** @param {{ path?: unknown, text?: unknown }} file */
  const isText = (file) =>
    typeof file?.text === "string" && typeof file.path === "string" && !isOfVolume(file.path, file.text);
  return Array.isArray(source) && Array.from(source).every(isText);
}

/** The first characters decide, so only they are copied into the module. */
const isJson = (/** @type {string} */ text) => core().startsAsJson(text.trimStart().slice(0, 64));

const isOfVolume = (/** @type {string} */ path, /** @type {string} */ text) =>
  path.endsWith(".json") && !core().isManifest(path) && (isJson(text) || /(^|[/\\])assignment\.json$/.test(path));

/** @param {unknown} source */
function filesOf(source) {
  check.content(source, "files");
  if (typeof source !== "string" && !Array.isArray(source)) check.wrong(source, "tables", "text or a list of files");
  return check.volume(typeof source === "string" ? [{ path: "tables", text: source }] : source, "files").files;
}

/**
 * Calls the core and frees the tables.
 * @template T
 * @param {Handle} tables
 * @param {() => T} call
 * @returns {T}
 */
export function consume(tables, call) {
  return withHandle(tables, () => ask(call));
}

/**
 * @param {unknown} source
 * @param {string} [groupId]
 * @returns {{ group: string, assignor: Assignor | null, notes: string[] }} `group` is JSON text.
 */
export function assignorInput(source, groupId, redact = false) {
  if (groupId !== undefined) check.text(groupId, "groupId");
  const tables = readTables(source);
  const [group, assignor, notes] = consume(tables, () => tables.assignorInput(groupId, redact));
  return { group, assignor, notes };
}

/** @type {typeof import("./types.js").groupFromTables} */
export function groupFromTables(source, groupId) {
  const input = assignorInput(source, groupId);
  return { ...input, group: JSON.parse(input.group) };
}
