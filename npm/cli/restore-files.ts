import { dirname, join } from "node:path";

import type { Restore } from "../types.d.ts";
import { makeDirectory, writeFiles } from "./write-files.ts";

/** The script comes last, so it never lacks a CSV. */
export function writeRestore(directory: string, { files, notCleared }: Restore): Promise<void> {
  const all = [...files, ...notCleared].map(({ name, text }) => ({ path: join(directory, name), text }));
  for (const parent of new Set(all.map(({ path }) => dirname(path)))) makeDirectory(parent);
  return writeFiles(all);
}
