import { Command } from "commander";

import { language, sentence } from "../../lib/messages.js";
import type { RunbookEntry } from "../../types.d.ts";
import { type Block, commands, heading, items, line, omitted, title } from "../document.ts";
import { orrery } from "../library.ts";
import { ExitCode, type OutputOptions, printResult } from "../output.ts";
import { allOption, formatOption } from "../usage.ts";

/** With two rows each, they fit a terminal of 24 rows. */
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
  const isBrief = entries.length > 1 && !options.all && options.format !== "md";
  const document = words.length === 0 ? index : isBrief ? briefMatches : matches;
  await printResult(options, { entries }, () => document(entries));
}

function index(entries: RunbookEntry[]): Block[] {
  const rows = entries.map((entry) => `${entry.id}: ${label(entry)}`);
  return [title(sentence("runbook-index")), ...items(rows, true), heading(sentence("runbook-usage"))];
}

function briefMatches(entries: RunbookEntry[]): Block[] {
  const shown = entries.slice(0, BRIEF_MATCHES_MAX);
  return [
    title(sentence("runbook-matches", { count: entries.length })),
    ...items(
      shown.map(({ id, title }) => `${id}: ${title}`),
      true,
    ),
    ...omitted(entries.length - shown.length),
    heading(sentence("runbook-open")),
    commands([`kaas-orrery runbook ${entries[0].id}`]),
  ];
}

function* matches(entries: RunbookEntry[]): Generator<Block> {
  yield title(entries.length === 0 ? sentence("runbook-none") : sentence("runbook-matches", { count: entries.length }));
  for (const entry of entries) {
    yield heading(label(entry));
    yield line(entry.explanation);
    if (entry.remedies.length === 0) continue;
    yield line(sentence("runbook-remedies"), "strong");
    yield* items(entry.remedies, true);
    yield line(sentence("learn-checks"), "strong");
    yield* items(entry.checks, true);
    if (entry.lesson !== null) yield line(sentence("runbook-lesson", { number: entry.lesson }), "dim");
  }
}

function label(entry: RunbookEntry): string {
  return `${entry.title} (${entry.systems})`;
}
