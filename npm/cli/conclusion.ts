// Repeats the conclusion at the end of the output, if it has scrolled out of a terminal.
import { stripVTControlCharacters } from "node:util";

import { sentence } from "../lib/messages.js";
import { type Block, heading, type Tone } from "./document.ts";
import { asText } from "./formats.ts";
import { width } from "./words.js";

/** The shell's next prompt takes up to this many rows. */
const PROMPT_ROWS = 2;

/** The title of the result and the rest of its answer, and the rows of the terminal that are still free. */
let shown: { title: { text: string; tone?: Tone }; lines: Block[]; rowsLeft: number } | undefined;

/** Passes a document on, and remembers its conclusion. */
export function* watched(document: Iterable<Block>): Generator<Block> {
  const { isTTY, rows } = process.stdout;
  let isConclusion = true;
  for (const block of document) {
    if (isTTY && rows && block.kind === "title") shown ??= { title: block, lines: [], rowsLeft: rows - PROMPT_ROWS };
    else isConclusion &&= ["line", "prose", "table", "step"].includes(block.kind);
    const isAside = block.kind === "title" || (block.kind === "line" && block.tone === "dim");
    if (isConclusion && !isAside) shown?.lines.push(block);
    yield block;
  }
}

/** Counts text that is written to the terminal. */
export function countRows(text: string): void {
  if (shown === undefined || shown.rowsLeft < 0) return;
  shown.rowsLeft -= rowsOf(text);
}

/** The text with which the output should end. */
export function repeatedConclusion(): string {
  if (shown === undefined || shown.rowsLeft >= 0) return "";
  const { text, tone } = shown.title;
  let result = [...asText([heading(sentence("summary-conclusion", { text }), tone)])].join("");
  // Half of the terminal is left for what was printed last.
  for (const block of shown.lines) {
    const line = [...asText([block])].join("");
    if (rowsOf(result + line) > process.stdout.rows / 2) break;
    result += line;
  }
  return result;
}

function rowsOf(text: string): number {
  const lines = stripVTControlCharacters(text).split("\n").slice(0, -1);
  return lines.reduce((rows, line) => rows + Math.max(1, Math.ceil(width(line) / process.stdout.columns)), 0);
}
