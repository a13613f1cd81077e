// Saves the output of one of Apache Kafka's scripts as a part of a copy.
import { appendFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";

import { ask } from "../../lib/error.js";
import { openInput } from "../../lib/input.js";
import { progress } from "../terminal.ts";
import type { Part } from "./archive.ts";
import { failure, NOT_FOUND, ProgramError } from "./program.ts";
import type { Scripts } from "./scripts.ts";

export interface Table {
  name: string;
  call: string;
  isOptional?: boolean;
}

export interface Reading {
  part: Part;
  hasTable?: boolean;
  hasStreamsGroups?: boolean;
  hasOfflinePartition?: boolean;
  /** Why the part has failed. */
  error?: ProgramError;
  /** Whether a broker answered, and the tool then reported the error itself. */
  wasRefused?: boolean;
}

/** The lines of stderr that belong to a table. In the others, a JVM may repeat options that hold passwords. */
const NOTICES = /^(?:Error|Warning: \w+ group|\w+ group ').*$/gm;
/** The tools list the groups and then describe them, and fail if one is deleted in between. */
const ATTEMPTS_MAX = 3;

/** A call that hangs or fails gives a failed part, whose file has an error. */
export async function readTable(table: Table, scripts: Scripts, options: string[], scratch: string): Promise<Reading> {
  const { name, call, isOptional } = table;
  progress("progress-running", { name: call });
  const [script, ...args] = call.split(" ");
  const [file, startedAt] = [join(scratch, name), new Date()];
  const part = (outcome: Part["outcome"]): Part => ({ name, startedAt, endedAt: new Date(), outcome });
  try {
    for (let attempt = 1; ; attempt += 1) {
      const ended = await scripts.run(script, [...options, ...args], file);
      if (isOptional && ended.status === NOT_FOUND) return { part: part("no-tool") };

      // The tools of Kafka 3.8 and 3.9 do not end their last line.
      await appendFile(file, ["", ...(ended.stderr.match(NOTICES) ?? [])].join("\n\n").concat("\n"));
      const input = await openInput(file, { expectsText: true });
      const { hasFailed, lacksGroup, isUnreachable, ...facts } = ask(() => input.toolOutput());
      if (!hasFailed && ended.status === 0) return { part: part("complete"), ...facts };
      if (lacksGroup && attempt < ATTEMPTS_MAX) continue;
      const stdout = await readFile(file, "utf8");
      const error = failure(call, ended, stdout.match(/^Error.*$/gm)?.join("\n") ?? stdout);
      if (!hasFailed) throw error;
      return { part: part("failed"), error, wasRefused: !isUnreachable };
    }
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    // The output may end anywhere. Every release knows a failed part by the first words of the tool's own error.
    const words =
      script === "kafka-topics"
        ? "Error while executing topic command"
        : "Error: Executing consumer group command failed";
    await writeFile(file, `${words} (written by kaas-orrery: ${script} did not finish)\n`);
    return { part: part("failed"), error };
  }
}
