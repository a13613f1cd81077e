// Runs one of the user's programs, with a time limit.
import { once } from "node:events";
import { createWriteStream } from "node:fs";
import { pipeline } from "node:stream/promises";
import { spawn } from "cross-spawn";

import { core } from "../../lib/core.js";
import { sentence } from "../../lib/messages.js";
import { reasonOf } from "../usage.ts";

/** An error quotes this many lines from each end of a program's output. */
const QUOTED_LINES = 3;
/** The exit code of a shell that does not find a program. */
export const NOT_FOUND = 127;

/** A program has not delivered its part of a copy. */
export class ProgramError extends Error {
  /** The message if the rest of the copy is kept. */
  readonly ofPart: string;

  /** `output` is the program's own explanation, which is quoted without the frames of a Java stack trace or the options of its JVM. */
  constructor(key: string, args: Record<string, unknown>, output = "") {
    const secret = new RegExp(core().secretLines(), "i");
    const lines = [...new Set(output.split(/\r?\n/))].filter(
      (line) => !/^\s*$|^\s+(at |\.\.\. \d)/.test(line) && !secret.test(line),
    );
    if (lines.length > 2 * QUOTED_LINES) lines.splice(QUOTED_LINES, lines.length - 2 * QUOTED_LINES, "…");
    const text = (lost: string) =>
      [sentence(key, { ...args, lost: sentence("copy-lost", { lost }) }), ...lines].join("\n  ");
    super(text("all"));
    this.ofPart = text("part");
  }
}

export interface Limits {
  timeoutMs: number;
  signal: AbortSignal;
  /** Ends the program before its time is up, with the same error. */
  cutOff?: AbortSignal;
}

export interface Ended {
  /** The exit code, or the signal that ended the program. */
  status: number | string;
  stderr: string;
}

export function failure(name: string, { status, stderr }: Ended, stdout = ""): ProgramError {
  return new ProgramError("copy-failed", { name, status }, `${stdout}\n${stderr}`);
}

/** Streams the program's stdout to `file`. Errors call the program `name`, because its arguments may hold secrets. */
export async function runProgram(
  name: string,
  [program, ...args]: string[],
  file: string,
  { timeoutMs, signal, cutOff }: Limits,
  env = process.env,
): Promise<Ended> {
  signal.throwIfAborted();
  // The program stays in this process group, so that it can ask for a login on the terminal.
  const child = spawn(program, args, { env, stdio: ["ignore", "pipe", "pipe"] });
  const timeout = AbortSignal.timeout(timeoutMs);
  const limit = { signal: AbortSignal.any([signal, timeout, cutOff ?? timeout]) };
  let stderr = "";
  child.stderr?.setEncoding("utf8").on("data", (text) => {
    stderr += text;
  });
  try {
    const closed = once(child, "close", limit);
    const [[code, signalName]] = await Promise.all([
      closed,
      pipeline(child.stdout ?? [], createWriteStream(file), limit),
    ]);
    return { status: code ?? signalName, stderr };
  } catch (error) {
    if (timeout.aborted || cutOff?.aborted)
      throw new ProgramError("copy-timeout", { name, seconds: timeoutMs / 1000 }, stderr);
    const { code, syscall } = error as NodeJS.ErrnoException;
    if (!syscall?.startsWith("spawn")) throw error;
    const reason = sentence("copy-cannot-start", { name: program, reason: reasonOf(error) });
    return { status: code === "ENOENT" ? NOT_FOUND : reasonOf(error), stderr: reason };
  } finally {
    if (child.pid !== undefined) child.kill("SIGKILL");
    // A process that it has started may hold the pipes open.
    for (const stream of child.stdio) stream?.destroy();
  }
}
