// Ends a report for a terminal, where the reader sees its last lines first.
import { sentence } from "../lib/messages.js";
import { type Block, commands, GAP, heading, line, section } from "./document.ts";

/**
 * Adds what `--all` would add and the commands in `next`. An answer with several sections then ends with its
 * verdict again.
 */
export function* withEnding(report: Iterable<Block>, next: string[]): Generator<Block> {
  const withheld = new Set<string>();
  let verdict: Block | undefined;
  let sections = 0;
  for (const block of report) {
    if (block.kind === "withheld") withheld.add(block.topic);
    else yield block;
    if (block.kind === "heading") sections++;
    if (block.kind === "title" && block.verdict) verdict = heading(block.verdict, block.tone);
  }
  if (withheld.size > 0) yield* [GAP, line(sentence("summary-omitted", { names: [...withheld].join("; ") }), "dim")];
  yield* section(sentence("summary-next"), next.length > 0 ? [commands(next)] : []);
  if (verdict && sections > 1) yield verdict;
}
