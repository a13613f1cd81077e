// Results go to stdout, diagnostics to stderr.
import { sentence } from "../lib/messages.js";
import type { OrreryError } from "../types.d.ts";
import { asJson, asMarkdown, asText } from "./render.js";
import { oneOf } from "./usage.ts";
import { safe } from "./words.js";

export const ExitCode = { ok: 0, checkFailed: 1, badInput: 2, limitReached: 3, internalError: 70 } as const;

/** Replaces the path in the title of a redacted report, because paths contain names too. */
export const REDACTED_PATH = "volume";

const CHUNK_LENGTH = 1 << 16;

export interface OutputOptions {
  format?: string;
  all?: boolean;
}

export function print(text: string): void {
  process.stdout.write(text);
}

export function warn(text: string): void {
  process.stderr.write(`${escapeLines(text).trimEnd()}\n`);
}

/** Escapes control characters and invisible marks, except line feeds. */
export function escapeLines(text: string): string {
  return text.split("\n").map(safe).join("\n");
}

/** Prints a result in the chosen format, in chunks: a report can exceed the maximum length of a string. */
export function printResult(options: OutputOptions, result: object, document: (all: boolean) => object[]): void {
  const format = oneOf(options.format ?? "text", "--format", ["text", "json", "md"]);
  const render = format === "md" ? asMarkdown : asText;
  let chunk = "";
  for (const piece of format === "json" ? asJson(result) : render(document(options.all ?? false))) {
    chunk += piece;
    if (chunk.length > CHUNK_LENGTH) {
      print(chunk);
      chunk = "";
    }
  }
  print(chunk);
}

/** Prints each problem as `file:line:column: message (JSON path)`. */
export function printProblems(error: OrreryError, file = error.file): void {
  for (const { message, path, line, column } of error.problems ?? [error]) {
    const position = line === undefined ? "" : `:${line}:${column}`;
    const prefix = file === undefined ? "" : `${file}${position}: `;
    const suffix = path === undefined || path === "$" ? "" : ` (${path})`;
    warn(prefix + message + suffix);
  }
}

/** Makes a failed write exit with 2, whatever the command found. A closed pipe (`| head`) is not a failure. */
export function handleWriteErrors(): void {
  let failed = false;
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
