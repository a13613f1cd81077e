// What only a terminal gets: colour, wrapped lines and progress.
import { styleText } from "node:util";

import { sentence } from "../lib/messages.js";
import { startStopwatch, stopStopwatch } from "./stopwatch.ts";
import { safe, width } from "./words.js";

const STYLES = { error: "red", warning: "yellow", ok: "green", dim: "dim", strong: "bold", command: "cyan" } as const;
const PROGRESS_INTERVAL_MS = 100;
const COLUMNS_MAX = 120;
const ERASE_LINE = "\r\u001b[K";
/** Automatic wrapping is off within a status line, because only one row can be erased. */
const [BEGIN_LINE, END_LINE] = [`${ERASE_LINE}\u001b[?7l`, "\u001b[?7h"];
/** After a space or a Chinese comma, or before a Chinese character. */
const LINE_BREAKS = /(?<=[ 、，])|(?<![（"])(?=\p{Script=Han})/u;

export type Tone = keyof typeof STYLES;

let visibleProgress: { key: string; at: number } | undefined;
/** A status line would erase what another program writes to the terminal. */
export const statusLine = { isHidden: false };

/** Colours text for stdout. NO_COLOR takes precedence over FORCE_COLOR. */
export function paint(text: string, tone?: Tone | null): string {
  if (!tone) return text;
  const { NO_COLOR, FORCE_COLOR } = process.env;
  const wanted = FORCE_COLOR ? !["0", "false"].includes(FORCE_COLOR) : isTerminal(process.stdout);
  return wanted && !NO_COLOR ? styleText(STYLES[tone], text) : text;
}

/** Splits text into lines that fit the terminal after `indent` columns. Piped text stays on one line, for grep. */
export function wrap(text: string, indent: number): string[] {
  const { columns } = process.stdout;
  if (!columns) return [text];
  const available = Math.min(columns, COLUMNS_MAX) - indent;
  const lines: string[] = [];
  let line = "";
  for (const word of text.split(LINE_BREAKS)) {
    if (line !== "" && width(line + word.trimEnd()) > available) {
      lines.push(line.trimEnd());
      line = "";
    }
    line += word;
  }
  return [...lines, line];
}

/** Shows a status line on stderr until the next output. Call it as often as you like. */
export function progress(key: string, args: Record<string, unknown> = {}): void {
  showLine(key, args);
}

/**
 * The same before work that blocks. If the line stands for a second, it gets the elapsed time.
 * Do not use it while another program runs, because that would erase its prompt for a password.
 */
export function working(key: string, args: Record<string, unknown> = {}): void {
  const line = showLine(key, args);
  if (line !== undefined) startStopwatch(line, END_LINE);
}

/** Returns what it has written before `END_LINE`, unless the line is left out. */
function showLine(key: string, args: Record<string, unknown>): string | undefined {
  if (statusLine.isHidden || !isTerminal(process.stderr)) return undefined;
  const at = performance.now();
  // A count can be left out, but a name may stand for minutes.
  if (!args.name && visibleProgress?.key === key && at - visibleProgress.at < PROGRESS_INTERVAL_MS) return undefined;
  visibleProgress = { key, at };
  const line = BEGIN_LINE + safe(sentence(key, args));
  stopStopwatch();
  process.stderr.write(line + END_LINE);
  return line;
}

export function clearProgress(): void {
  stopStopwatch();
  if (visibleProgress !== undefined) process.stderr.write(ERASE_LINE);
  visibleProgress = undefined;
}

function isTerminal(stream: NodeJS.WriteStream): boolean {
  return stream.isTTY && process.env.TERM !== "dumb";
}
