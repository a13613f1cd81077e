// Reads where each partition's log starts. A failure here never prevents a copy.
import { join } from "node:path";

import { progress } from "../terminal.ts";
import type { Part } from "./archive.ts";
import { NOT_FOUND, ProgramError } from "./program.ts";
import type { Scripts } from "./scripts.ts";

const NAME = "log-start.txt";
const SCRIPT = "kafka-get-offsets";
/** Every release of the script takes this value of `--time` for "earliest". */
const EARLIEST = "-2";

export function logStartReader(connection: string[]): (scripts: Scripts, scratch: string) => Promise<Part | undefined> {
  let isInstalled = true;
  return async (scripts, scratch) => {
    if (!isInstalled) return undefined;
    progress("progress-running", { name: SCRIPT });
    const startedAt = new Date();
    try {
      const { status } = await scripts.run(SCRIPT, [...connection, "--time", EARLIEST], join(scratch, NAME));
      isInstalled = status !== NOT_FOUND;
      return status === 0 ? { name: NAME, startedAt, endedAt: new Date(), outcome: "complete" } : undefined;
    } catch (error) {
      if (error instanceof ProgramError) return undefined;
      throw error;
    }
  };
}
