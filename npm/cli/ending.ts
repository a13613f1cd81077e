// Ends a report for a terminal.
import { sentence } from "../lib/messages.js";
import { type Block, commands, GAP, line, section } from "./document.ts";

/** Adds what `--all` would add, and the commands in `next`. */
export function* withEnding(report: Iterable<Block>, next: string[]): Generator<Block> {
  const withheld = new Set<string>();
  for (const block of report) {
    if (block.kind === "withheld") withheld.add(block.topic);
    else yield block;
  }
  if (withheld.size > 0) yield* [GAP, line(sentence("summary-omitted", { names: [...withheld].join("; ") }), "dim")];
  yield* section(sentence("summary-next"), next.length > 0 ? [commands(next)] : []);
}
