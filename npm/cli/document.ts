// The blocks of which commands build their output. formats.ts writes them as text or Markdown.
import { sentence } from "../lib/messages.js";
import type { Tone } from "./terminal.ts";
import { count } from "./words.js";

export type { Tone };

/** What a summary may do with a block. It may also cut a list that has its `total` length. */
export type Block = Content & {
  /** The summary may leave it out, and then names this. */
  topic?: string;
  /** It is left out if the block before it is. */
  isSequel?: boolean;
  /** It explains the variables of these steps, as far as they are shown. */
  explains?: Map<Block, string[]>;
};

type Content =
  | { kind: "title" | "line"; text: string; tone?: Tone }
  | { kind: "heading"; text: string; tone?: Tone; isEssential?: boolean }
  | { kind: "prose"; text: string; tone?: Tone }
  | { kind: "items"; texts: Iterable<string>; numbered: boolean; total?: number }
  | { kind: "step"; number: number | null; text: string; command: string | null; marksCode: boolean }
  | { kind: "table"; columns: string[]; rows: Iterable<string[]>; total?: number }
  | { kind: "withheld" }
  | { kind: "commands"; lines: string[] };

/** An array, or a list that computes its elements on demand. */
export interface List<T> extends Iterable<T> {
  length: number;
  slice(start: number, end: number): T[];
}

const ROWS_MAX = 50;
const ITEMS_MAX = 20;

export const title = (text: string, tone?: Tone): Block => ({ kind: "title", text, tone });
export const heading = (text: string, tone?: Tone): Block => ({ kind: "heading", text, tone });
export const line = (text: string, tone?: Tone): Block => ({ kind: "line", text, tone });
/** A line in which backticks mark code. */
export const prose = (text: string, tone?: Tone): Block => ({ kind: "prose", text, tone });
export const steps = (texts: string[]): Block => ({ kind: "items", texts, numbered: true });
export const commands = (lines: string[]): Block => ({ kind: "commands", lines });

export function items(texts: List<string>, all: boolean, format = (text: string) => text): Block[] {
  const shown = all ? texts : texts.slice(0, ITEMS_MAX);
  return [
    { kind: "items", texts: mapped(shown, format), numbered: false, total: texts.length },
    ...omitted(texts.length - shown.length),
  ];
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
  return [{ kind: "table", columns, rows, total: values.length }, ...omitted(values.length - shown.length)];
}

/** Translates column names, keeping a leading ">". */
export function columns(...names: string[]): string[] {
  return names.map((name) => name.replace(/[^>]+/, (id) => sentence(`column-${id}`)));
}

/** The blocks under a heading, or nothing if there are none. A summary that leaves them out names `topic`, if given. */
export function section(name: string, blocks: Block[], topic?: string): Block[] {
  return blocks.length === 0 ? [] : [{ kind: "heading", text: name, topic }, ...blocks];
}

/** Marks blocks that a summary may leave out. `part` selects their name in the message `summary-details`. */
export function details(part: string, blocks: Block[]): Block[] {
  const topic = sentence("summary-details", { part });
  return blocks.map((block) => ({ ...block, topic }));
}

/** Stands for a part that the report has only with --all. It has no text, and a summary names it. */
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
