// The blocks of which commands build their output. formats.ts writes them as text or Markdown.
import { sentence } from "../lib/messages.js";
import type { Tone } from "./terminal.ts";
import { count } from "./words.js";

export type { Tone };

export type Block =
  | { kind: "title" | "heading" | "line" | "prose"; text: string; tone?: Tone }
  | { kind: "items"; texts: Iterable<string>; numbered: boolean }
  | {
      kind: "step";
      marker: string | null;
      text: string;
      note: string | null;
      groups: string[];
      command: string | null;
      marksCode: boolean;
    }
  /** Each label stands beside its texts. */
  | { kind: "facts"; rows: { label: string; texts: string[]; tone?: Tone }[] }
  | { kind: "table"; columns: string[]; rows: Iterable<string[]> }
  | { kind: "withheld"; topic: string }
  | { kind: "commands"; lines: string[] }
  | { kind: "gap" };

/** An array, or a list that computes its elements on demand. */
export interface List<T> extends Iterable<T> {
  length: number;
  slice(start: number, end: number): T[];
}

const ROWS_MAX = 50;
const ITEMS_MAX = 20;

/** A blank line between two parts that have no heading. */
export const GAP: Block = { kind: "gap" };
export const title = (text: string, tone?: Tone): Block => ({ kind: "title", text, tone });
export const heading = (text: string, tone?: Tone): Block => ({ kind: "heading", text, tone });
export const line = (text: string, tone?: Tone): Block => ({ kind: "line", text, tone });
/** A line in which backticks mark code. */
export const prose = (text: string, tone?: Tone): Block => ({ kind: "prose", text, tone });
export const steps = (texts: string[]): Block => ({ kind: "items", texts, numbered: true });
export const commands = (lines: string[]): Block => ({ kind: "commands", lines });

export function items(texts: List<string>, all: boolean, format = (text: string) => text): Block[] {
  const shown = all ? texts : texts.slice(0, ITEMS_MAX);
  return [{ kind: "items", texts: mapped(shown, format), numbered: false }, ...omitted(texts.length - shown.length)];
}

/** A table, or nothing if there are no values. A column whose name starts with ">" is aligned right. */
export function table<T>(
  columns: string[],
  values: List<T>,
  row: (value: T) => (string | number)[],
  all: boolean,
  limit = ROWS_MAX,
): Block[] {
  if (values.length === 0) return [];
  const shown = all ? values : values.slice(0, limit);
  const rows = mapped(shown, (value) => row(value).map(String));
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

/** Stands for a part that the report has only with --all. The report's ending names it. */
export const withheld = (topic: string): Block => ({ kind: "withheld", topic });

export function omitted(more: number): Block[] {
  return more > 0 ? [line(sentence("show-more", { count: count(more) }), "dim")] : [];
}

/** Maps anew on each iteration, so that a long list is never held in memory. */
function mapped<T, U>(values: Iterable<T>, convert: (value: T) => U): Iterable<U> {
  return {
    *[Symbol.iterator]() {
      for (const value of values) yield convert(value);
    },
  };
}
