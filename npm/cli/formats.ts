// Writes documents as text or Markdown, and results as JSON. All yield pieces, as the whole may not fit in memory.
import type { Blocks } from "../lib/core-glue.js";
import { LazyList } from "../lib/lazy-list.js";
import type { Block } from "./document.ts";
import { paint, type Tone, wrap } from "./terminal.ts";
import { textTable } from "./text-table.ts";
import { safe, width } from "./words.js";

const TEXT_LENGTH_MAX = 2000;
const LABELS_WIDTH_MAX = 36;
const NAMES_PER_ROW = 6;

export function* asText(document: Iterable<Block>): Generator<string> {
  for (const block of document) {
    switch (block.kind) {
      case "gap":
        yield "\n";
        break;
      case "title":
      case "heading": {
        const text = wrap(displayed(block.text), 0).join("\n");
        yield `${block.kind === "heading" ? "\n" : ""}${paint(paint(text, block.tone), "strong")}\n`;
        break;
      }
      case "line":
      case "prose":
        yield paragraph("  ", block.text, block.tone);
        break;
      case "items":
        for (const [marker, text] of marked(block)) yield paragraph(`  ${marker} `, text);
        break;
      case "step": {
        const prefix = block.number === null ? "  " : `  ${block.number}. `;
        yield paragraph(prefix, block.text);
        for (const names of inRows(block.groups)) yield paragraph(" ".repeat(prefix.length + 2), names);
        if (block.note !== null) yield paragraph(" ".repeat(prefix.length), block.note);
        for (const line of block.command?.split("\n") ?? [])
          yield `${" ".repeat(prefix.length + 2)}${paint(safe(line), "command")}\n`;
        break;
      }
      case "facts":
        yield* alignedFacts(block);
        break;
      case "table":
        yield* textTable(block, displayed);
        break;
      case "commands":
        // Never wrapped or shortened, so that they can be pasted.
        for (const line of block.lines) yield `    ${paint(safe(line), "command")}\n`;
    }
  }
}

export function* asMarkdown(blocks: Blocks): Generator<string> {
  for (let piece = blocks.nextMarkdown(); piece !== ""; piece = blocks.nextMarkdown()) yield piece;
}

/** Writes each element of a top-level list on its own line. */
export function* asJson(result: object): Generator<string> {
  yield "{";
  for (const [index, [key, value]] of Object.entries(result).entries()) {
    yield `${index === 0 ? "" : ","}\n  ${JSON.stringify(key)}: `;
    if ((value instanceof LazyList || Array.isArray(value)) && value.length > 0) yield* jsonList(value);
    else yield JSON.stringify(value);
  }
  yield "\n}\n";
}

function* jsonList(list: LazyList<unknown> | unknown[]): Generator<string> {
  const isLazy = list instanceof LazyList;
  let separator = "[";
  for (const item of isLazy ? list.jsonBatches() : list) {
    yield `${separator}\n${isLazy ? item : JSON.stringify(item)}`.replaceAll("\n", "\n    ");
    separator = ",";
  }
  yield "\n  ]";
}

function* marked({ texts, numbered }: Extract<Block, { kind: "items" }>): Generator<[string, string]> {
  let number = 0;
  for (const text of texts) yield [numbered ? `${++number}.` : "-", text];
}

/** The texts are aligned beside the labels. If that would leave them too little room, they stand below. */
function* alignedFacts({ rows }: Extract<Block, { kind: "facts" }>): Generator<string> {
  const indent = Math.max(...rows.map(({ label }) => width(displayed(label)))) + 4;
  const isBeside = indent <= LABELS_WIDTH_MAX && indent * 2 <= (process.stdout.columns || Infinity);
  for (const { label, texts, tone } of rows) {
    const name = `  ${paint(displayed(label), tone)}`;
    const lines = texts.map((text) => paragraph(" ".repeat(isBeside ? indent : 4), text)).join("");
    yield isBeside ? name + lines.slice(2 + width(displayed(label))) : `${name}\n${lines}`;
  }
}

/** Joins a few names at a time, so that no line of a long list is cut. */
function* inRows(names: string[]): Generator<string> {
  for (let start = 0; start < names.length; start += NAMES_PER_ROW) {
    const end = start + NAMES_PER_ROW;
    yield names.slice(start, end).join(", ") + (end < names.length ? "," : "");
  }
}

function paragraph(prefix: string, text: string, tone?: Tone | null): string {
  const lines = wrap(displayed(text), prefix.length);
  return `${prefix}${paint(lines.join(`\n${" ".repeat(prefix.length)}`), tone)}\n`;
}

function displayed(text: string): string {
  const clean = safe(text);
  return clean.length <= TEXT_LENGTH_MAX ? clean : `${[...clean].slice(0, TEXT_LENGTH_MAX).join("")}…`;
}
