// Writes a table as text. In a terminal that is too narrow, the last columns continue below each row.
import { sentence } from "../lib/messages.js";
import type { Block } from "./document.ts";
import { paint, wrap } from "./terminal.ts";
import { width } from "./words.js";

export type Table = Extract<Block, { kind: "table" }>;

const GAP = "  ";
const CONTINUATION = " ".repeat(6);

function columnNames({ columns }: Table): string[] {
  return columns.map((column) => column.replace(/^>/, ""));
}

/** `displayed` makes a cell safe to print. */
export function* textTable(table: Table, displayed: (text: string) => string): Generator<string> {
  const names = columnNames(table).map(displayed);
  const widths = names.map(width);
  for (const row of table.rows) {
    for (const [at, cell] of row.entries()) widths[at] = Math.max(widths[at], width(displayed(cell)));
  }
  const fitting = fittingColumns(widths, process.stdout.columns || Infinity);
  const pad = (cell: string, at: number) => {
    const padding = " ".repeat(widths[at] - width(cell));
    return table.columns[at].startsWith(">") ? padding + cell : cell + padding;
  };
  const aligned = (row: string[]) => row.slice(0, fitting).map(pad).join(GAP).trimEnd();
  if (fitting > 0 && names.some(Boolean)) yield `${GAP}${paint(aligned(names), "dim")}\n`;
  for (const row of table.rows) {
    const cells = row.map(displayed);
    if (fitting > 0) yield `${GAP}${aligned(cells)}\n`;
    if (fitting === names.length) continue;
    const labelled = continued(names, cells, fitting);
    if (labelled.length === 0) continue;
    const lines = wrap(labelled.join(sentence("table-cell-separator")), CONTINUATION.length);
    yield `${fitting > 0 ? CONTINUATION : GAP}${lines.join(`\n${CONTINUATION}`)}\n`;
  }
}

/** The cells after the `fitting` ones, each with its column's name. */
function continued(names: string[], cells: string[], fitting: number): string[] {
  // In a table of two columns without names, the first cell is the name of the second.
  if (fitting === 0 && names.length === 2 && !names.some(Boolean)) {
    return [sentence("table-cell", { name: cells[0], text: cells[1] })];
  }
  return cells.flatMap((text, at) => {
    if (at < fitting || text === "") return [];
    return names[at] === "" ? text : sentence("table-cell", { name: names[at], text });
  });
}

function fittingColumns(widths: number[], columns: number): number {
  let used = 0;
  const first = widths.findIndex((own) => {
    used += GAP.length + own;
    return used > columns;
  });
  return first === -1 ? widths.length : first;
}
