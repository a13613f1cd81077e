// Repeats the conclusion at the end of the output, if it has scrolled out of a terminal.
import { stripVTControlCharacters } from "node:util";

import { sentence } from "../lib/messages.js";
import { type Block, heading } from "./document.ts";
import { asText } from "./formats.ts";
import { width } from "./words.js";

/** The shell's next prompt takes up to this many rows. */
const PROMPT_ROWS = 2;

/** The title of the result, and the rows of the terminal that are still free below it. */
let shown: { title: Extract<Block, { text: string }>; rowsLeft: number } | undefined;

/** Passes a document on, and remembers its title. */
export function* watched(document: Iterable<Block>): Generator<Block> {
  const { isTTY, rows } = process.stdout;
  for (const block of document) {
    if (isTTY && rows && block.kind === "title") shown ??= { title: block, rowsLeft: rows - PROMPT_ROWS };
    yield block;
  }
}

/** Counts text that is written to the terminal. */
export function countRows(text: string): void {
  if (shown === undefined || shown.rowsLeft < 0) return;
  for (const line of stripVTControlCharacters(text).split("\n").slice(0, -1)) {
    shown.rowsLeft -= Math.max(1, Math.ceil(width(line) / process.stdout.columns));
  }
}

/** The text with which the output should end. */
export function repeatedConclusion(): string {
  if (shown === undefined || shown.rowsLeft >= 0) return "";
  const { text, tone } = shown.title;
  return [...asText([heading(sentence("summary-conclusion", { text }), tone)])].join("");
}
