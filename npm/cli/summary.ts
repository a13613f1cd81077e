// Shortens a report to one screen. It keeps the answer, and adds the details and sections that fit.
import { sentence } from "../lib/messages.js";
import { type Block, commands, line, omitted, section } from "./document.ts";
import { asText } from "./formats.ts";
import { plain } from "./terminal.ts";
import { width } from "./words.js";

/** The prompt takes the last of 24 rows. Every terminal and a pipe get the same summary. */
const [COLUMNS, ROWS] = [80, 23];
/** Of the parts that are left out. */
const NAMES_MAX = 12;

/** Consecutive blocks that are shown together. Without a topic, they are always shown. */
interface Part {
  topic?: string;
  blocks: Block[];
  shown: Block[];
}

/** A report's sections are in the order of their importance. `next` has the commands to suggest. */
export function summary(report: Iterable<Block>, next: string[]): Block[] {
  const parts = split(report);
  const suggestion: Part = {
    blocks: section(sentence("summary-next"), next.length > 0 ? [commands(next)] : []),
    shown: [],
  };
  const isCutOff = (part: Part) => part.blocks[0]?.isSequel && parts[parts.indexOf(part) - 1].shown.length === 0;
  const screen = () => {
    const topics = parts.flatMap((part) =>
      part.topic && part.shown.length === 0 && !isCutOff(part) ? part.topic : [],
    );
    return [...withLegends(parts.flatMap(({ shown }) => shown)), ...naming([...new Set(topics)]), ...suggestion.shown];
  };
  const show = (part: Part) => {
    if (isCutOff(part)) return false;
    for (part.shown of shorterForms(part.blocks)) if (rowsOf(screen()) <= ROWS) break;
    return part.shown === part.blocks;
  };
  const optional = parts.filter(({ topic }) => topic);
  const ofKind = (...kinds: Block["kind"][]) => optional.filter(({ blocks }) => kinds.includes(blocks[0].kind));
  for (const part of [...ofKind("line", "prose", "table"), ...ofKind("step"), suggestion, ...ofKind("items")])
    show(part);
  for (const part of ofKind("heading")) if (!show(part)) break;
  return screen();
}

function split(report: Iterable<Block>): Part[] {
  const parts: Part[] = [];
  let ofSection: string | undefined;
  for (const block of report) {
    if (block.kind === "heading") ofSection = block.isEssential ? undefined : (block.topic ?? block.text);
    if (block.kind === "withheld") ofSection = undefined;
    const [topic, last] = [ofSection ?? block.topic, parts.at(-1)];
    if (last && last.topic === topic && block.kind !== "heading") last.blocks.push(block);
    else parts.push({ topic, blocks: [block], shown: [] });
  }
  for (const part of parts) if (!part.topic) part.shown = part.blocks;
  return parts;
}

function withLegends(shown: Block[]): Block[] {
  return shown.flatMap((block) => {
    const steps = [...(block.explains ?? [])];
    if (steps.every(([step]) => shown.includes(step))) return block;
    const sentences = new Set(steps.flatMap(([step, variables]) => (shown.includes(step) ? variables : [])));
    return sentences.size > 0 ? line([...sentences].join(" "), "dim") : [];
  });
}

/** The blocks, then with ever fewer entries if they end in a list that may be cut, then nothing. */
function* shorterForms(blocks: Block[]): Generator<Block[]> {
  yield blocks;
  const at = blocks.findLastIndex((block) => block.kind !== "line");
  const list = blocks[at];
  if ((list?.kind === "items" || list?.kind === "table") && list.total) {
    const first = (count: number): Block =>
      list.kind === "items"
        ? { ...list, texts: [...list.texts].slice(0, count) }
        : { ...list, rows: [...list.rows].slice(0, count) };
    const length = [...(list.kind === "items" ? list.texts : list.rows)].length;
    for (let count = Math.min(length - 1, ROWS); count > 0; count--)
      yield [...blocks.slice(0, at), first(count), ...omitted(list.total - count)];
  }
  yield [];
}

function rowsOf(blocks: Block[]): number {
  const lines = [...asText(blocks, plain(COLUMNS))].join("").split("\n").slice(0, -1);
  return lines.reduce((rows, text) => rows + Math.max(1, Math.ceil(width(text) / COLUMNS)), 0);
}

function naming(topics: string[]): Block[] {
  const rest = topics.length > NAMES_MAX ? [sentence("summary-more", { count: topics.length - NAMES_MAX })] : [];
  const names = [...topics.slice(0, NAMES_MAX), ...rest].join("; ");
  return topics.length > 0 ? [line(sentence("summary-omitted", { names }), "dim")] : [];
}
