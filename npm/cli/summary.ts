// Shortens a report to one screen: its conclusion, its first sections and what to run next.
import { sentence } from "../lib/messages.js";
import { type Block, commands, heading, line } from "./document.ts";
import { asText } from "./formats.ts";
import { PLAIN } from "./terminal.ts";
import { width } from "./words.js";

/** The room for a summary without its last section. */
const ROWS_MAX = 24;
const COLUMNS = 120;
/** Of the sections that are left out. */
const NAMES_MAX = 12;
/** Of the findings of each severity that are left out. */
const TERMINAL_CODES_MAX = 3;

/** What a summary ends with. */
export interface Ending {
  /** The commands to suggest. */
  next: string[];
  /** Every kind of finding, worst first. Those that the summary does not describe are named. */
  findings?: { severity: string; code: string }[];
}

/** A report's sections are in the order of their importance. The first one is shown even if it does not fit. */
export function summary(report: Iterable<Block>, { next, findings = [] }: Ending): Block[] {
  const [conclusion, ...sections] = split(report);
  let rows = rowsOf(conclusion);
  const end = sections.findIndex((section, index) => {
    rows += rowsOf(section);
    return index > 0 && rows > ROWS_MAX;
  });
  const rest = end === -1 ? [] : sections.splice(end);
  const described = new Set(sections.flatMap(([first]) => codesOf(first)));
  const others = findings.filter(({ code }) => !described.has(code));
  const unnamed = rest.filter(([first]) => codesOf(first).length === 0);
  return [...conclusion, ...sections.flat(), ...ending(others, unnamed, next)];
}

function codesOf(block: Block): string[] {
  return (block.kind === "heading" && block.codes) || [];
}

function split(report: Iterable<Block>): Block[][] {
  const sections: Block[][] = [[]];
  for (const block of report) {
    if (block.kind === "heading") sections.push([]);
    sections[sections.length - 1].push(block);
  }
  return sections;
}

/** Counts as if the screen had `COLUMNS` columns, so that every terminal and a pipe get the same sections. */
function rowsOf(blocks: Block[]): number {
  const lines = [...asText(blocks, PLAIN)].join("").split("\n").slice(0, -1);
  return lines.reduce((rows, text) => rows + Math.max(1, Math.ceil(width(text) / COLUMNS)), 0);
}

function ending(findings: NonNullable<Ending["findings"]>, rest: Block[][], next: string[]): Block[] {
  const codes = (["error", "warning", "info"] as const).flatMap((severity) => {
    const names = findings.filter((own) => own.severity === severity).map(({ code }) => code);
    // A pipe gets every code, for grep.
    const shown = shortened(names, process.stdout.isTTY ? TERMINAL_CODES_MAX : Infinity);
    const text = sentence("summary-findings", { severity, names: shown.join(", ") });
    return names.length > 0 ? line(text, severity === "info" ? undefined : severity) : [];
  });
  const topics = rest.flatMap(([first]) => (first.kind === "heading" ? (first.topic ?? first.text) : []));
  const omitted = sentence("summary-omitted", { names: shortened([...new Set(topics)], NAMES_MAX).join("; ") });
  const blocks = [...codes, ...(rest.length > 0 ? [line(omitted)] : []), ...(next.length > 0 ? [commands(next)] : [])];
  return blocks.length > 0 ? [heading(sentence("summary-next")), ...blocks] : [];
}

function shortened(names: string[], limit: number): string[] {
  if (names.length <= limit) return names;
  return [...names.slice(0, limit), sentence("summary-more", { count: names.length - limit })];
}
