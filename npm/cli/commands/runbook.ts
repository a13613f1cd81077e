import { Command } from "commander";

import { core } from "../../lib/core.js";
import { language, sentence } from "../../lib/messages.js";
import type { RunbookEntry } from "../../types.d.ts";
import { type Block, commands, heading, items, omitted, readAll, title } from "../document.ts";
import { orrery } from "../library.ts";
import { ExitCode, type OutputOptions, printResult } from "../output.ts";
import { allOption, formatOption } from "../usage.ts";

const BRIEF_MATCHES_MAX = 8;

export function runbookCommand(): Command {
  return new Command("runbook")
    .summary(sentence("help-runbook"))
    .description(sentence("help-runbook-details"))
    .argument("[text...]", sentence("help-runbook-text"))
    .addOption(formatOption())
    .addOption(allOption())
    .action(runbook);
}

async function runbook(words: string[], options: OutputOptions): Promise<void> {
  const query = words.join(" ");
  const entries = orrery.runbook(query, { lang: options.format === "json" ? "en" : language() });
  if (entries.length === 0) process.exitCode = ExitCode.checkFailed;
  const isWhole = options.all || options.format === "md";
  const isBrief = entries.length > 0 && !isAnswer(entries) && !isWhole;
  const document = words.length === 0 ? index : isBrief ? briefMatches : matches;
  await printResult(options, { entries }, () => document(entries, query));
}

function index(entries: RunbookEntry[]): Block[] {
  return [title(sentence("runbook-index")), ...items(entries.map(row), true), heading(sentence("runbook-usage"))];
}

function briefMatches(entries: RunbookEntry[]): Block[] {
  const shown = entries.slice(0, BRIEF_MATCHES_MAX);
  return [
    conclusion(entries),
    ...items(shown.map(row), true),
    ...omitted(entries.length - shown.length),
    heading(sentence("runbook-open")),
    commands([`kaas-orrery runbook ${entries[0].id}`]),
  ];
}

function* matches(entries: RunbookEntry[], query: string): Generator<Block> {
  if (!isAnswer(entries)) yield conclusion(entries);
  for (const entry of entries) {
    yield* readAll(core().runbookEntry(query, entry.id, !isAnswer(entries)));
  }
}

function isAnswer(entries: RunbookEntry[]): boolean {
  return entries.length === 1 && !entries[0].isGuess;
}

function conclusion(entries: RunbookEntry[]): Block {
  if (entries[0]?.isGuess) return title(sentence("runbook-guess"), "warning");
  return title(sentence(entries.length === 0 ? "runbook-none" : "runbook-matches", { count: entries.length }));
}

function row(entry: RunbookEntry): string {
  return `${entry.id}: ${entry.title} (${entry.systems})`;
}
