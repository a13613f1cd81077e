import { Command } from "commander";

import { language, sentence } from "../../lib/messages.js";
import type { RunbookEntry } from "../../types.d.ts";
import { apart, type Block, commands, heading, items, line, omitted, title } from "../document.ts";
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
  const entries = orrery.runbook(words.join(" "), { lang: options.format === "json" ? "en" : language() });
  if (entries.length === 0) process.exitCode = ExitCode.checkFailed;
  const isWhole = options.all || options.format === "md";
  const isBrief = entries.length > 0 && !isAnswer(entries) && !isWhole;
  const document = words.length === 0 ? index : isBrief ? briefMatches : matches;
  await printResult(options, { entries }, () => document(entries));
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

function* matches(entries: RunbookEntry[]): Generator<Block> {
  if (!isAnswer(entries)) yield conclusion(entries);
  for (const entry of entries) {
    yield (isAnswer(entries) ? title : heading)(label(entry));
    yield line(entry.explanation);
    if (entry.remedies.length === 0) continue;
    yield* list("runbook-remedies", entry.remedies);
    yield* list("learn-checks", entry.checks);
    if (entry.lesson === null) continue;
    yield* apart([line(sentence("runbook-lesson", { name: entry.lesson }), "dim")]);
  }
}

function isAnswer(entries: RunbookEntry[]): boolean {
  return entries.length === 1 && !entries[0].isGuess;
}

function conclusion(entries: RunbookEntry[]): Block {
  if (entries[0]?.isGuess) return title(sentence("runbook-guess"), "warning");
  return title(sentence(entries.length === 0 ? "runbook-none" : "runbook-matches", { count: entries.length }));
}

function list(name: string, texts: string[]): Block[] {
  return apart([line(sentence(name), "strong"), ...items(texts, true)]);
}

function row(entry: RunbookEntry): string {
  return `${entry.id}: ${label(entry)}`;
}

function label(entry: RunbookEntry): string {
  return `${entry.title} (${entry.systems})`;
}
