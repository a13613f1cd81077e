// Writes documents as text or Markdown, and results as JSON. All yield pieces, as the whole may not fit in memory.
import { escapeMarkup } from "../lib/internal.js";
import { LazyList } from "../lib/lazy-list.js";
import type { Block } from "./document.ts";
import { paint, type Tone, wrap } from "./terminal.ts";
import { columnNames, textTable } from "./text-table.ts";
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
        const prefix = `  ${markerOf(block)}`;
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

export function* asMarkdown(document: Iterable<Block>): Generator<string> {
  for (const block of document) {
    if (block.kind !== "title" && block.kind !== "gap") yield "\n";
    switch (block.kind) {
      case "title":
      case "heading":
        yield `${block.kind === "title" ? "#" : "##"} ${escapeInline(block.text)}\n`;
        break;
      case "prose":
        yield `${escapeAroundCode(block.text)}\n`;
        break;
      case "line":
        yield `${escapeBlock(block.text)}\n`;
        break;
      case "items":
        for (const [marker, text] of marked(block)) yield `${marker} ${escapeBlock(text)}\n`;
        break;
      case "step": {
        const marker = markerOf(block);
        const escaped = block.marksCode ? escapeAroundCode : escapeBlock;
        yield `${marker}${escaped(block.text)}\n`;
        for (const names of inRows(block.groups)) yield `${" ".repeat(marker.length)}${escapeBlock(names)}\n`;
        if (block.note !== null) yield `${" ".repeat(marker.length)}${escaped(block.note)}\n`;
        const fenced = block.command === null ? [] : ["```sh", ...block.command.split("\n").map(safe), "```"];
        yield* fenced.map((line) => `${" ".repeat(marker.length)}${line}\n`);
        break;
      }
      case "facts":
        for (const { label, texts } of block.rows)
          yield `- **${escapeInline(label)}**: ${texts.map(escapeInline).join(" ")}\n`;
        break;
      case "table":
        yield `| ${columnNames(block).map(escapeInline).join(" | ")} |\n`;
        yield `|${block.columns.map((column) => (column.startsWith(">") ? "---:" : "---")).join("|")}|\n`;
        for (const row of block.rows) yield `| ${row.map(escapeInline).join(" | ")} |\n`;
        break;
      case "commands":
        yield ["```sh", ...block.lines.map(safe), "```\n"].join("\n");
    }
  }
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

function markerOf({ marker }: Extract<Block, { kind: "step" }>): string {
  return marker === null ? "" : `${marker}. `;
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

function paragraph(prefix: string, text: string, tone?: Tone): string {
  const lines = wrap(displayed(text), prefix.length);
  return `${prefix}${paint(lines.join(`\n${" ".repeat(prefix.length)}`), tone)}\n`;
}

function displayed(text: string): string {
  const clean = safe(text);
  return clean.length <= TEXT_LENGTH_MAX ? clean : `${[...clean].slice(0, TEXT_LENGTH_MAX).join("")}…`;
}

function escapeInline(text: string): string {
  return escapeMarkup(displayed(text));
}

/** A backtick in a name can only shift the code spans, and their content is never markup. */
function escapeAroundCode(text: string): string {
  const [first, ...rest] = text.split(/(?<!`)(`[^`]+`)(?!`)/);
  return escapeBlock(first) + rest.map((part, index) => (index % 2 === 0 ? safe(part) : escapeInline(part))).join("");
}

/** Also escapes what would start a list, a quote, a rule or a code block. */
function escapeBlock(text: string): string {
  return escapeInline(text)
    .replace(/^[-+=>]|(?<=^\d+)[.)](?= |$)/, "\\$&")
    .replace(/^ /, "&#32;");
}
