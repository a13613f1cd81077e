// What only a terminal gets: colour, wrapped lines and progress.
import { styleText } from "node:util";

import { sentence } from "../lib/messages.js";
import { startStopwatch, stopStopwatch } from "./stopwatch.ts";
import { safe, width } from "./words.js";

const STYLES = { error: "red", warning: "yellow", ok: "green", dim: "dim", strong: "bold", command: "cyan" } as const;
const PROGRESS_INTERVAL_MS = 100;
const COLUMNS_MAX = 120;
const ERASE_LINE = "\r\u001b[K";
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

/**
 * Shows a status line on stderr until the next output. Call it before work that blocks, and as often as you like.
 * A line without arguments has nothing to count, and gets the elapsed time.
 */
export function progress(key: string, args: Record<string, unknown> = {}): void {
  if (statusLine.isHidden || !isTerminal(process.stderr)) return;
  const at = performance.now();
  // A count can be left out, but a name may stand for minutes.
  if (!args.name && visibleProgress?.key === key && at - visibleProgress.at < PROGRESS_INTERVAL_MS) return;
  visibleProgress = { key, at };
  // Automatic wrapping is off meanwhile, because only one row can be erased.
  const [line, end] = [`${ERASE_LINE}\u001b[?7l${safe(sentence(key, args))}`, "\u001b[?7h"];
  stopStopwatch();
  process.stderr.write(line + end);
  if (Object.keys(args).length === 0) startStopwatch(line, end);
}

export function clearProgress(): void {
  stopStopwatch();
  if (visibleProgress !== undefined) process.stderr.write(ERASE_LINE);
  visibleProgress = undefined;
}

function isTerminal(stream: NodeJS.WriteStream): boolean {
  return stream.isTTY && process.env.TERM !== "dumb";
}
