// Results go to stdout, diagnostics to stderr.
import { fstatSync, writeFileSync } from "node:fs";

import { core } from "../lib/core.js";
import type { Blocks } from "../lib/core-glue.js";
import { language, sentence } from "../lib/messages.js";
import type { Opened } from "../lib/output.js";
import type { AnswerOptions, Gate, OrreryError } from "../types.d.ts";
import { type Block, read } from "./document.ts";
import { withEnding } from "./ending.ts";
import { asJson, asMarkdown, asText } from "./formats.ts";
import type { OpenedVolume } from "./library.ts";
import { clearProgress, progress } from "./terminal.ts";
import { safe } from "./words.js";

export const ExitCode = { ok: 0, checkFailed: 1, badInput: 2, limitReached: 3, internalError: 70 } as const;

/** Replaces the path in the title of a redacted report, because paths contain names too. */
export const REDACTED_PATH = "volume";

const CHUNK_LENGTH = 1 << 16;

export interface OutputOptions extends AnswerOptions {
  format?: string;
  all?: boolean;
}

export function print(text: string): void {
  clearProgress();
  process.stdout.write(text);
}

export function warn(text: string): void {
  clearProgress();
  process.stderr.write(`${escapeLines(text).trimEnd()}\n`);
}

/** Warns with the time. A pipeline's log gets these lines too, unlike progress. */
export function log(text: string): void {
  warn(`${timeOfDay(0)} ${text}`);
}

/** The local time that many milliseconds from now. */
export function timeOfDay(afterMs: number): string {
  const time = new Date();
  time.setTime(time.getTime() + afterMs);
  return time.toTimeString().slice(0, 8);
}

/** Escapes control characters and invisible marks, except line feeds. */
export function escapeLines(text: string): string {
  return text.split("\n").map(safe).join("\n");
}

/**
 * Prints a result in the chosen format. It waits for a slow reader, so that memory use stays flat.
 * With `next`, the commands to suggest, text gets an ending.
 */
export async function printResult(
  options: OutputOptions,
  result: object,
  document: (all: boolean, isReport: boolean) => Blocks | Iterable<Block>,
  next?: string[],
): Promise<void> {
  const pieces = () => {
    if (options.format === "json") return asJson(result);
    const own = document(options.all ?? false, options.format === "md");
    const isListing = Symbol.iterator in own;
    if (options.format === "md") return asMarkdown(isListing ? new (core().Blocks)(JSON.stringify([...own])) : own);
    const blocks = isListing ? own : read(own);
    return asText(next ? withEnding(blocks, next) : blocks);
  };
  let chunk = "";
  let written = 0;
  for (const piece of pieces()) {
    chunk += piece;
    if (chunk.length < CHUNK_LENGTH) continue;
    written += chunk.length;
    // The reader of a pipe may be writing to the same terminal.
    if (fstatSync(process.stdout.fd).isFile()) progress("progress-writing", { megabytes: Math.round(written / 1e6) });
    else clearProgress();
    const error = await new Promise((resolve) => process.stdout.write(chunk, resolve));
    if (error) return;
    chunk = "";
  }
  print(chunk);
}

/** Prints a result of the core. `names` are those of its inputs. */
export function printOpened(
  options: OutputOptions,
  { result, output }: Opened<object>,
  names: string[],
  next?: string[],
) {
  return printResult(options, result, (all, isReport) => output.document(all, isReport, names), next);
}

/** Reports repairs and damage on stderr. A damaged copy makes the command exit with 2. */
export function warnAboutCopy({ volume }: OpenedVolume, label: string, redact = false): void {
  for (const note of volume.notes(language(), redact)) warn(`${label}: ${note}`);
  if (volume.isDamaged()) process.exitCode = ExitCode.badInput;
}

/** Sets the exit code of a gate that has not passed. The answer says why, but a pipeline may keep only stderr. */
export function reportGate(gate: Gate | undefined, { failOn, format }: OutputOptions & { failOn?: string[] }): void {
  if (gate === undefined || gate.status === "passed") return;
  process.exitCode = gate.exitCode;
  if (format === "json" || (failOn && !process.stdout.isTTY)) warn(gate.reasons.join("\n"));
}

/** Prints each problem as `file:line:column: message (JSON path)`. */
export function printProblems(error: OrreryError, file = error.file): void {
  for (const { message, path, line, column } of error.problems ?? [error]) {
    const position = line === undefined ? "" : `:${line}:${column}`;
    // Errors from reading a file already start with its name.
    const prefix = file === undefined || message.startsWith(`${file}: `) ? "" : `${file}${position}: `;
    const suffix = path === undefined || path === "$" ? "" : ` (${path})`;
    warn(prefix + message + suffix);
  }
}

/** Makes a failed write exit with 2, whatever the command found. A closed pipe (`| head`) is not a failure. */
export function handleWriteErrors(): void {
  let failed = false;
  // For a file, Node makes one system call, and ignores that a full disk has taken only a part.
  if (fstatSync(process.stdout.fd).isFile()) {
    process.stdout._write = (chunk, _, done) => {
      try {
        writeFileSync(process.stdout.fd, chunk);
      } catch (error) {
        return done(error as Error);
      }
      done();
    };
  }
  for (const stream of [process.stdout, process.stderr]) {
    stream.on("error", ({ code }: NodeJS.ErrnoException) => {
      if (code === "EPIPE" || failed) return;
      failed = true;
      if (stream === process.stdout) warn(sentence("unwritten", { reason: code }));
    });
  }
  process.on("exit", () => {
    if (failed) process.exitCode = ExitCode.badInput;
  });
}
