// Reads the files, volumes and scenarios that a command line names.
import { isUtf8 } from "node:buffer";
import { readFile, stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";

import { refuse } from "../lib/error.js";
import { isSecret } from "../lib/internal.js";
import { sentence } from "../lib/messages.js";
import type { VolumeFile } from "../types.d.ts";
import { type LoadedVolume, orrery, type ScenarioContext, scenarios, volumes } from "./library.ts";
import { warn } from "./output.ts";
import { reasonOf, UsageError } from "./usage.ts";
import { safe } from "./words.js";

/** Above any of these, a run can take minutes. */
const LONG_SCENARIO = { characters: 1 << 18, virtualMs: 86_400_000, clients: 500 };

export async function readText(path: string): Promise<string> {
  if (isSecret(basename(path))) refuse("problem-secret", {}, { file: path });
  const bytes = await readFile(path).catch(unreadable(path));
  if (!isUtf8(bytes)) refuse("problem-utf8", {}, { file: path });
  return bytes.toString();
}

/** A rejection handler that turns a system error into a usage error about `path`. */
export function unreadable(path: string): (error: unknown) => never {
  return (error) => {
    throw new UsageError("usage-file", { path: safe(path), reason: reasonOf(error) });
  };
}

/** False for stdin and named pipes, which can be read only once. */
export async function isRereadable(path: string): Promise<boolean> {
  if (path === volumes.STDIN) return false;
  const status = await stat(path);
  return status.isFile() || status.isDirectory();
}

export async function loadVolume(path: string): Promise<LoadedVolume> {
  const volume = await volumes.readTree(path);
  warnIncomplete(volume.root, volume.files);
  return volume;
}

/** Files for the page. A single file must be a valid assignment, so that an unrelated file is never embedded. */
export async function loadPageFiles(path: string): Promise<VolumeFile[]> {
  const volume = await loadVolume(path);
  if (volume.single !== undefined) requireAssignment(volume);
  return volume.files;
}

/** Warns of directories and archives that were not read to the end. No finding covers them. */
export function warnIncomplete(root: string, files: VolumeFile[]): void {
  for (const { path, kind, problem } of files) {
    if (kind === "dir" && problem !== undefined) warn(`${join(root, path)}: ${problem}`);
  }
}

/** Throws unless brokers would accept the volume's assignment.json. */
export function requireAssignment(volume: LoadedVolume): void {
  withVolume(volume, (files) => orrery.explain("", files));
}

/** Calls `use` with the files. An error in one of them gets the path that the file has on disk. */
export function withVolume<T>({ root, single, files }: LoadedVolume, use: (files: VolumeFile[]) => T): T {
  try {
    return use(files);
  } catch (error) {
    if (!(error instanceof orrery.OrreryError) || error.file === undefined) throw error;
    throw Object.assign(error, { file: single ?? join(root, error.file) });
  }
}

/** Reads a scenario and the volume that its `snapshot` field names. */
export async function loadScenario(file: string): Promise<ScenarioContext & { text: string }> {
  const text = await readText(file);
  const directory = scenarios.snapshotOf(text);
  const snapshot = directory === undefined ? [] : (await loadVolume(join(dirname(file), directory))).files;
  if (isLong(text)) warn(sentence("playing", { file }));
  return { text, snapshot, stem: basename(file, ".json") };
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
