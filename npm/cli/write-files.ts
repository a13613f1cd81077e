// Every file that the command leaves behind is written here. It appears whole or not at all.
import { randomBytes } from "node:crypto";
import {
  chmodSync,
  chownSync,
  closeSync,
  existsSync,
  lstatSync,
  mkdirSync,
  openSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { setImmediate } from "node:timers/promises";

import { reasonOf, UsageError } from "./usage.ts";
import { safe } from "./words.js";

const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

export interface OutputFile {
  path: string;
  text: string;
  /** Whether it takes the place of an existing file, whose mode and owner it keeps. A symbolic link stays a link. */
  replaces?: boolean;
}

/** Changes no file until all are on the disk. A file that has its text already is left alone. */
export function writeFiles(files: OutputFile[]): Promise<void> {
  return withSignalsDeferred(() => {
    const drafts: { draft: string; path: string; replaces: boolean }[] = [];
    try {
      for (const { path: given, text, replaces = false } of files) {
        at(given, () => {
          const path = replaces ? realpathSync(given) : given;
          if (!replaces && isTaken(path)) {
            if (holds(path, text)) return;
            throw new UsageError("usage-exists", { path: safe(path) });
          }
          const draft = join(dirname(path), `.${randomBytes(8).toString("hex")}.tmp`);
          drafts.push({ draft, path, replaces });
          writeFileSync(draft, text, { flag: "wx", mode: replaces ? 0o600 : 0o666, flush: true });
          if (replaces) copyAccess(path, draft);
        });
      }
      for (const { draft, path, replaces } of drafts) at(path, () => (replaces ? renameSync : publish)(draft, path));
    } finally {
      for (const { draft } of drafts) if (existsSync(draft)) rmSync(draft);
    }
  });
}

/** Gives a finished draft its name, unless that is taken. It gets no permission that an empty file there lacks. */
export function publish(draft: string, path: string): void {
  const isEmpty = existsSync(path) && !isTaken(path);
  // A rename alone would overwrite, and not every file system has hard links.
  closeSync(openSync(path, isEmpty ? "r" : "wx"));
  if (isEmpty) chmodSync(draft, statSync(draft).mode & statSync(path).mode);
  renameSync(draft, path);
}

export function makeDirectory(path: string): void {
  at(path, () => mkdirSync(path, { recursive: true }));
}

/** An empty file has nothing to lose, and is all that a killed `publish` can leave. */
export function isTaken(path: string): boolean {
  const status = lstatSync(path, { throwIfNoEntry: false });
  return status !== undefined && !(status.isFile() && status.size === 0);
}

/** Whether the path is a file with exactly this text. One that cannot be read is not. */
export function holds(path: string, text: string): boolean {
  try {
    return statSync(path).isFile() && readFileSync(path, "utf8") === text;
  } catch {
    return false;
  }
}

function copyAccess(from: string, to: string): void {
  const { mode, uid, gid } = statSync(from);
  if (process.getuid?.() === 0) chownSync(to, uid, gid);
  chmodSync(to, mode);
}

/** Names the path in an error of the file system. */
export function at<T>(path: string, access: () => T): T {
  try {
    return access();
  } catch (error) {
    throw error instanceof UsageError
      ? error
      : new UsageError("usage-write", { path: safe(path), reason: reasonOf(error) });
  }
}

/** A signal that has a listener cannot interrupt synchronous code. It ends the process afterwards. */
async function withSignalsDeferred(work: () => void): Promise<void> {
  const resend = (signal: NodeJS.Signals) => process.kill(process.pid, signal);
  for (const signal of SIGNALS) process.once(signal, resend);
  try {
    work();
  } finally {
    // Signals are delivered in the poll phase, which lies between two immediates.
    await setImmediate();
    await setImmediate();
    for (const signal of SIGNALS) process.off(signal, resend);
  }
}
