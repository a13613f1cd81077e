import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

import { refuse } from "../lib/error.js";
import type { Restore } from "../types.d.ts";
import { safe } from "./words.js";

/** Writes nothing if a file exists with other content. The script comes last, so it never lacks a CSV. */
export function writeRestore(directory: string, { files, notCleared = [] }: Restore): void {
  const missing = [];
  for (const { name, text } of [...files, ...notCleared]) {
    const path = join(directory, name);
    if (!existsSync(path)) missing.push({ path, text });
    else if (at(path, () => readFileSync(path, "utf8")) !== text) refuse("diff-restore-exists", { path: safe(path) });
  }
  for (const parent of new Set(missing.map(({ path }) => dirname(path))))
    at(parent, () => mkdirSync(parent, { recursive: true }));
  for (const { path, text } of missing) at(path, () => writeWhole(path, text));
}

function writeWhole(path: string, text: string): void {
  try {
    writeFileSync(path, text, { flag: "wx" });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall !== "open") rmSync(path, { force: true });
    throw error;
  }
}

function at<T>(path: string, access: () => T): T {
  try {
    return access();
  } catch (error) {
    return refuse("usage-write", { path: safe(path), reason: String((error as NodeJS.ErrnoException).code) }) as never;
  }
}
