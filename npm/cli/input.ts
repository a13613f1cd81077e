// Reads the files, volumes and scenarios that a command line names.
import { stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { core } from "../lib/core.js";
import type { Snapshot } from "../lib/core-glue.js";
import { ask, refuse } from "../lib/error.js";
import { openInput, STDIN } from "../lib/input.js";
import { parseGroupIds } from "../lib/internal.js";
import { consume, readTables } from "../lib/kafka-tables.js";
import { sentence } from "../lib/messages.js";
import { withLoaded } from "../lib/report.js";
import { readInputs, tableFiles } from "../lib/table-files.js";
import { type Run, walkthroughWithRun } from "../lib/walkthrough.js";
import type { VolumeFile } from "../types.d.ts";
import { type LoadedVolume, type OpenedVolume, orrery, type ScenarioContext, scenarios, volumes } from "./library.ts";
import { warn, warnAboutCopy } from "./output.ts";
import { clearProgress, progress, working } from "./terminal.ts";
import { reasonOf, UsageError } from "./usage.ts";
import { safe } from "./words.js";

/** Above any of these, a run can take minutes. */
const LONG_SCENARIO = { characters: 1 << 18, virtualMs: 86_400_000, clients: 500 };

/** Reads a document from a file or stdin. A log is refused with a pointer to `diagnose`. */
export async function readText(path: string): Promise<string> {
  return refuseLog(await decodeText(path), path);
}

function refuseLog(text: string, path: string): string {
  if (core().isForDiagnose(text)) refuse("diagnose-instead", { path });
  return text;
}

/** Reads a text file or stdin, in any Unicode encoding and possibly compressed. */
export async function decodeText(path: string): Promise<string> {
  const input = await openInput(path, { expectsText: true });
  return ask(() => input.text());
}

/** Reads a list of the volume's groups, and says how if it is more than one id per line. */
export async function readGroupIds(path: string, files: VolumeFile[]): Promise<string[]> {
  const text = await decodeText(path);
  try {
    const [ids, notes] = parseGroupIds(text, files);
    for (const note of notes) warn(`${path}: ${note}`);
    return ids;
  } catch (error) {
    throw error instanceof orrery.OrreryError ? Object.assign(error, { file: path }) : error;
  }
}

/** A rejection handler that turns a system error into a usage error about `path`. */
export function unreadable(path: string): (error: unknown) => never {
  return (error) => {
    throw new UsageError("usage-file", { path: safe(path), reason: reasonOf(error) });
  };
}

/** False for stdin and named pipes, which can be read only once. */
export async function isRereadable(path: string): Promise<boolean> {
  if (path === STDIN) return false;
  const status = await stat(path);
  return status.isFile() || status.isDirectory();
}

/** Reads a volume's files, and warns of repairs and of parts that were not read to the end. */
export async function loadVolume(path: string, redact = false): Promise<LoadedVolume> {
  return withWarnings(await volumes.readTree(path, undefined, readingProgress(path)), redact);
}

/** Reads one volume into the Wasm module, or any number of paths with Kafka's tables. The caller reports what a copy lacks. */
export function openCluster(paths: string[]): Promise<OpenedVolume> {
  return readCluster(paths, (path) => volumes.openTree(path, undefined, readingProgress(path)));
}

/** Begins the analysis, and parses the tables if it has any. */
export function snapshotOf({ tables, volume }: OpenedVolume): Snapshot {
  working("progress-analyzing");
  return tables ? readInputs(tables) : volume;
}

/** Reads each path, and merges the tables. */
export async function readCluster<T extends { tables?: unknown[] }>(
  paths: string[],
  read: (path: string) => Promise<T>,
): Promise<T> {
  const sources: T[] = [];
  for (const path of new Set(paths)) {
    // The writer of a pipe may ask for a password.
    clearProgress();
    const source = await read(path);
    if (paths.length === 1) return source;
    if (source.tables === undefined) throw new UsageError("kafka-one-volume", { path: safe(path) });
    sources.push(source);
  }
  return { ...sources[0], tables: sources.flatMap(({ tables }) => tables ?? []) };
}

/** Reads Kafka's tables, or else the text of a file. */
export async function readTablesOrText(path: string): Promise<{ tables?: VolumeFile[]; text: string }> {
  const status = await stat(path).catch(() => undefined);
  const tables = status?.isDirectory() ? (await volumes.readTree(path)).tables : undefined;
  if (tables) return { tables, text: "" };
  const input = await openInput(path, { expectsText: true });
  if (input.isTables()) return { tables: tableFiles(input), text: "" };
  const text = ask(() => input.text());
  return { text: refuseLog(text, path) };
}

function readingProgress(path: string): (bytes: number) => void {
  return (bytes) => progress("progress-reading", { path, megabytes: Math.floor(bytes / 1e6) });
}

/** Files for the page. A single file must be a valid assignment, so that an unrelated file is never embedded. */
export async function loadPageFiles(path: string): Promise<VolumeFile[]> {
  return pageFiles(await loadVolume(path));
}

/** The JSON of a scenario or of a snapshot's shared files, whichever the path holds. A walkthrough comes with its run. */
export async function loadPageDocument(path: string): Promise<{ json: string; run?: Run }> {
  const json = await loadScenarioOrVolume(path, true);
  if (typeof json !== "string") return { json: core().sharedFiles(json) };
  try {
    scenarios.refuseWrong(json);
    // A step that the page could not show is an error now, and not during the presentation.
    const hasWalkthrough = JSON.parse(json.replace(/^\uFEFF/, "")).walkthrough?.length > 0;
    if (!hasWalkthrough) return { json };
    const { warnings, run } = walkthroughWithRun(json, undefined, path);
    for (const warning of warnings) warn(`${path}: ${warning}`);
    return { json, run };
  } catch (error) {
    throw inFile(error, path);
  }
}

/** A scenario's text or a volume's files, whichever the path holds. */
export async function loadScenarioOrVolume(path: string, takesTables = false): Promise<string | VolumeFile[]> {
  const status = await stat(path).catch(() => undefined);
  if (path !== STDIN && !status?.isFile() && !status?.isFIFO()) {
    const volume = await loadVolume(path);
    if (volume.tables && !takesTables) refuse("kafka-not-a-volume", { path });
    return pageFiles(volume);
  }
  const input = await openInput(path, { onProgress: readingProgress(path) });
  if (input.isScenario()) return input.text();
  if (takesTables && input.isTables()) return withoutOtherLines(tableFiles(input));
  const single = input.isArchive() ? undefined : path;
  return pageFiles(withWarnings({ root: path, single, files: ask(() => input.files()) }));
}

/** Pasted commands may contain credentials, which must not reach an exported page. */
function withoutOtherLines(files: VolumeFile[]): VolumeFile[] {
  const tables = readTables(files.map((file) => ({ ...file, path: basename(file.path) })));
  return consume(tables, () => tables.files());
}

function pageFiles(volume: LoadedVolume): VolumeFile[] {
  if (volume.tables) return withoutOtherLines(volume.tables);
  if (volume.single !== undefined) requireAssignment(volume);
  return volume.files;
}

function withWarnings(loaded: LoadedVolume, redact = false): LoadedVolume {
  const { root, single, files, tables } = loaded;
  if (tables) return loaded;
  withLoaded(files, (volume) => warnAboutCopy({ root, volume }, single ?? root, redact));
  return loaded;
}

/** Throws unless brokers would accept the volume's assignment.json. */
export function requireAssignment(volume: LoadedVolume): void {
  withVolume(volume, (files) =>
    ask(() => withLoaded(files, (loaded) => loaded.requireAccepted()), { assignment: true }),
  );
}

/** Like {@link requireAssignment}, for an opened volume. */
export function requireAccepted(opened: OpenedVolume): void {
  withVolume({ ...opened, files: [], tables: undefined }, () =>
    ask(() => opened.volume.requireAccepted(), { assignment: true }),
  );
}

/** Calls `use` with the files. An error in one of them gets the path that the file has on disk. */
export function withVolume<T>({ root, single, files, tables }: LoadedVolume, use: (files: VolumeFile[]) => T): T {
  try {
    return use(tables ?? files);
  } catch (error) {
    if (!(error instanceof orrery.OrreryError) || error.file === undefined || tables) throw error;
    throw Object.assign(error, { file: single ?? join(root, error.file) });
  }
}

/** Reads a scenario and the volume that its `snapshot` field names. */
export async function loadScenario(file: string): Promise<ScenarioContext & { text: string }> {
  const text = await readText(file);
  return { text, snapshot: await loadSnapshot(file, text) };
}

/** Reads the snapshot of a scenario that is about to run, and warns if the run may be long. */
export async function loadSnapshot(file: string, text: string): Promise<VolumeFile[]> {
  const directory = scenarios.snapshotOf(text);
  const snapshot = directory === undefined ? [] : (await loadVolume(join(dirname(file), directory))).files;
  if (isLong(text) && isValid(text)) warn(sentence("playing", { file }));
  return snapshot;
}

function isValid(text: string): boolean {
  try {
    scenarios.refuseWrong(text);
    return true;
  } catch {
    // The run reports what is wrong.
    return false;
  }
}

function isLong(text: string): boolean {
  const { characters, virtualMs, clients } = LONG_SCENARIO;
  if (text.length > characters) return true;
  try {
    return JSON.parse(text).steps.some(
      ({ at = 0, until = 0, count = 0 }) => Math.max(at, until) > virtualMs || count > clients,
    );
  } catch {
    // The core reports what is wrong, with its position.
    return false;
  }
}

/** Makes an error in a text name the file that has it. */
export function inFile(error: unknown, file: string): unknown {
  return error instanceof orrery.OrreryError ? Object.assign(error, { file: error.file ?? file }) : error;
}
