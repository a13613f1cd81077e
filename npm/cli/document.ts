// The blocks of a document, as src/core/model/base/doc.rs defines them. The core lays out every answer, and a command only its listings.
import type { Blocks } from "../lib/core-glue.js";
import { LazyList } from "../lib/lazy-list.js";
import { sentence } from "../lib/messages.js";
import type { Tone } from "./terminal.ts";
import { count } from "./words.js";

export type { Tone };

export type Block =
  | { kind: "title" | "heading" | "line" | "prose"; text: string; tone?: Tone | null }
  | { kind: "items"; texts: Iterable<string>; numbered: boolean }
  | {
      kind: "step";
      number: number | null;
      text: string;
      note: string | null;
      groups: string[];
      command: string | null;
      marksCode: boolean;
    }
  /** Each label stands beside its texts. */
  | { kind: "facts"; rows: { label: string; texts: string[]; tone?: Tone | null }[] }
  | { kind: "table"; columns: string[]; rows: Iterable<string[]> }
  | { kind: "withheld"; topic: string }
  | { kind: "commands"; lines: string[] }
  | { kind: "gap" };

const ROWS_MAX = 50;
const ITEMS_MAX = 20;

/** A blank line between two parts that have no heading. */
export const GAP: Block = { kind: "gap" };
export const title = (text: string, tone?: Tone): Block => ({ kind: "title", text, tone });
export const heading = (text: string, tone?: Tone): Block => ({ kind: "heading", text, tone });
export const line = (text: string, tone?: Tone): Block => ({ kind: "line", text, tone });
export const steps = (texts: string[]): Block => ({ kind: "items", texts, numbered: true });
export const commands = (lines: string[]): Block => ({ kind: "commands", lines });

export function items(texts: string[], all: boolean, format = (text: string) => text): Block[] {
  const shown = all ? texts : texts.slice(0, ITEMS_MAX);
  return [{ kind: "items", texts: shown.map(format), numbered: false }, ...omitted(texts.length - shown.length)];
}

/** A table, or nothing if there are no values. A column whose name starts with ">" is aligned right. */
export function table<T>(
  columns: string[],
  values: T[],
  row: (value: T) => (string | number)[],
  all: boolean,
  limit = ROWS_MAX,
): Block[] {
  if (values.length === 0) return [];
  const shown = all ? values : values.slice(0, limit);
  const rows = shown.map((value) => row(value).map(String));
  return [{ kind: "table", columns, rows }, ...omitted(values.length - shown.length)];
}

/** Translates column names, keeping a leading ">". */
export function columns(...names: string[]): string[] {
  return names.map((name) => name.replace(/[^>]+/, (id) => sentence(`column-${id}`)));
}

/** The blocks under a heading, or nothing if there are none. */
export function section(name: string, blocks: Block[]): Block[] {
  return blocks.length === 0 ? [] : [heading(name), ...blocks];
}

/** The blocks after a blank line, or nothing if there are none. */
export function apart(blocks: Block[]): Block[] {
  return blocks.length === 0 ? [] : [GAP, ...blocks];
}

export function omitted(more: number): Block[] {
  return more > 0 ? [line(sentence("show-more", { count: count(more) }), "dim")] : [];
}

/** The blocks of the core. The rows of each can be read only until the next one is. */
export function* read(blocks: Blocks): Generator<Block> {
  for (let next = blocks.nextBlock(); next !== undefined; next = blocks.nextBlock()) {
    const [block, length] = JSON.parse(next);
    if (length > 0) block[block.kind === "table" ? "rows" : "texts"] = new LazyList(length, blocks.lines.bind(blocks));
    yield block;
  }
}

/** The blocks of a short document of the core, to combine with others. */
export function readAll(blocks: Blocks): Block[] {
  return Array.from(read(blocks), (block) => JSON.parse(JSON.stringify(block)));
}
