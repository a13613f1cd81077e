import { basename, dirname } from "node:path";
import { Command, Option } from "commander";

import type { ShownFinding, Table } from "../../lib/answer.js";
import { core } from "../../lib/core.js";
import { openTablesReport } from "../../lib/kafka-tables.js";
import { language, sentence } from "../../lib/messages.js";
import { type FindingKind, openReport, withConditions } from "../../lib/report.js";
import { readInputs, type TableInput } from "../../lib/table-files.js";
import type { Answer, Gate, GateOptions, Report } from "../../types.d.ts";
import {
  type AnalysisFlags,
  nowOption,
  parseAnalysisOptions,
  rejectKaasOptions,
  slotsOption,
} from "../analysis-options.ts";
import { apart, type Block, type List, line, withheld } from "../document.ts";
import { sections } from "../findings.js";
import { type IgnoreFlags, ignoreFileOption, ignoreOption, readIgnored } from "../ignore-options.ts";
import { openCluster } from "../input.ts";
import type { OpenedVolume } from "../library.ts";
import { type OutputOptions, print, printResult, REDACTED_PATH, warn, warnAboutCopy } from "../output.ts";
import { progress } from "../terminal.ts";
import { allOption, collect, formatOption, parseConditions, redactOption, suggestion, UsageError } from "../usage.ts";
import { volumeTableBlocks } from "../views/analyze.ts";
import { answerBlocks } from "../views/answer.ts";
import { briefly, findingSections } from "../views/findings.ts";
import { kafkaTableBlocks } from "../views/kafka-tables.ts";
import { count, safe } from "../words.js";

interface Options extends OutputOptions, AnalysisFlags, IgnoreFlags {
  failOn?: string[];
  requireHealthy?: boolean;
  redact?: boolean;
  explain?: string;
}

type Kind = Omit<FindingKind, "findings"> & { findings: List<ShownFinding> };

/** The analysis of a volume or of tables. */
interface Result {
  /** The kind of the finding that the answer is about. */
  described: string | null;
  report: { answer: Answer; gate: Gate; verdict: Report["verdict"]; totals: Record<"errors" | "warnings", number> };
  kinds: Kind[];
  label: string;
  tables: (all: boolean) => [Table, Block[]][];
  /** The tables that bear on the answer. */
  relevant: Table[];
  /** The message that says what --redact has replaced. */
  pseudonyms: string;
}

export function analyzeCommand(): Command {
  return new Command("analyze")
    .summary(sentence("help-analyze"))
    .description(sentence("help-analyze-details"))
    .argument("[path...]", sentence("help-cluster"))
    .option("--fail-on <condition>", sentence("help-analyze-fail-on"), collect)
    .option("--require-healthy", sentence("help-analyze-require-healthy"))
    .addOption(ignoreOption())
    .addOption(ignoreFileOption())
    .addOption(nowOption())
    .addOption(slotsOption())
    .addOption(formatOption())
    .addOption(allOption())
    .addOption(redactOption())
    .addOption(
      new Option("--explain <code>", sentence("help-analyze-explain")).conflicts([
        "failOn",
        "requireHealthy",
        "ignore",
        "ignoreFile",
        "format",
        "all",
        "redact",
        "now",
        "transactionSlots",
      ]),
    )
    .action(analyze);
}

async function analyze(paths: string[], options: Options): Promise<void> {
  if (options.explain !== undefined) {
    if (paths.length > 0) throw new UsageError("usage-explain", { path: safe(paths[0]) });
    return explainFinding(options.explain);
  }
  if (paths.length === 0) throw new UsageError("usage-missing", { name: "path" });
  const conditions = {
    failOn: withLastSeverity(parseConditions(options.failOn)),
    requireHealthy: options.requireHealthy,
    ignore: await readIgnored(options),
    redact: options.redact,
    lang: options.lang,
  };
  withConditions(conditions, () => {});
  const { redact } = options;
  const analysis = { ...parseAnalysisOptions(options), ...conditions };
  const label = redact ? REDACTED_PATH : paths.join(", ");

  const opened = await openCluster(paths);
  // On a terminal, the answer says the same.
  if (!opened.tables && !process.stdout.isTTY) warnAboutCopy(opened, label, redact);
  progress("progress-analyzing");
  const result = opened.tables ? ofTables(opened.tables, conditions, options) : ofVolume(opened, analysis, label);
  const { report } = result;
  const next = report.verdict.status === "healthy" ? [core().planCommand(redact ? [] : paths)] : [];
  await printResult(options, report, (all) => document(result, all, options), next);
  reportGate(report.gate, report.verdict, options);
}

function ofVolume({ volume }: OpenedVolume, options: Parameters<typeof openReport>[1], label: string): Result {
  const { report, kinds, described, relevant } = openReport(volume, options);
  const tables = (all: boolean) => volumeTableBlocks(report, all);
  return { described, report, kinds, label, tables, relevant, pseudonyms: "analyze-redacted" };
}

function ofTables(inputs: TableInput[], conditions: GateOptions, options: Options): Result {
  rejectKaasOptions(options);
  // A copy is named as a whole, and not by its parts.
  const copies = inputs.flatMap(({ path, input }) =>
    input.isArchive() ? path : core().isManifest(path) ? dirname(path) : [],
  );
  const { report, kinds, described, relevant } = openTablesReport(readInputs(inputs), conditions);
  const names = copies.length > 0 && !options.redact ? copies : report.files.map((file: string) => basename(file));
  const label = names.join(", ");
  const tables = (all: boolean) => kafkaTableBlocks(report, all);
  return { described, report, kinds, label, tables, relevant, pseudonyms: "kafka-redacted" };
}

/** The answer, and the tables that bear on it. `all` and Markdown add each finding with its place and steps. */
function* document(result: Result, all: boolean, { format, redact }: Options): Generator<Block> {
  const { described, kinds, report } = result;
  const { answer } = report;
  const isWhole = all || format === "md";
  yield* answerBlocks(answer, all, result.label);
  const { errors, warnings } = report.totals;
  const counts = sentence("verdict-problems", { errors: count(errors), warnings: count(warnings) });
  yield* apart([
    // With `all`, the answer's notes have the finding's kind and place, and the same counts.
    ...(!all && described !== null ? [line(answer.notes[0], "dim")] : []),
    ...(!all && errors + warnings > 0 ? [line(sentence("analyze-totals", { counts }), "dim")] : []),
    ...(redact ? [line(sentence(result.pseudonyms))] : []),
  ]);
  const others = kinds.filter(({ name, findings }) => name !== described || findings.length > 1);
  const lists = (own: Kind[]) => own.map(({ findings }) => findings);
  const problems = others.filter(({ severity }) => severity !== "info");
  if (isWhole) yield* findingSections(lists(all ? others : problems), all, answer);
  else if (problems.length > 0) yield withheld(sentence("analyze-other-steps"));
  for (const [name, blocks] of result.tables(all)) {
    if (isWhole || result.relevant.includes(name)) yield* blocks;
    else if (blocks.length > 0) yield withheld(sentence("analyze-other-tables"));
  }
  const notes = others.filter(({ severity }) => severity === "info");
  if (all || notes.length === 0) return;
  yield* briefly(sentence("analyze-notes"), lists(notes));
  yield withheld(sentence("analyze-notes-detail"));
}

const isLimit = (condition: string) => condition.includes(">");

/** As with any option that takes one value, only the last severity counts and is checked. */
function withLastSeverity(conditions: string[]): string[] {
  return [...conditions.filter(isLimit), ...conditions.filter((text) => !isLimit(text)).slice(-1)];
}

function reportGate(gate: Gate, verdict: Report["verdict"], { failOn, requireHealthy, format }: Options): void {
  process.exitCode = gate.exitCode;
  // The answer says why, but a pipeline may keep only stderr.
  const isSaid = process.stdout.isTTY && format !== "json";
  const isFinding = gate.exitCode === 1 && !failOn?.some(isLimit) && !requireHealthy;
  if (gate.status === "passed" || isSaid || isFinding) return;
  const unchecked = gate.status === "unknown" ? verdict.unchecked.map((text) => `  ${text}`) : [];
  warn([...gate.reasons, ...unchecked].join("\n"));
}

function explainFinding(code: string): void {
  const guide = sections(language());
  for (const [kind, advice] of core().tableFindingKinds()) guide.set(kind, `${kind} (Apache Kafka)\n\n${advice}\n`);
  const section = guide.get(code);
  if (section === undefined) {
    const codes = [...guide.keys()];
    throw new UsageError("usage-finding", { ...suggestion(code, codes), known: ["", ...codes].join("\n  ") });
  }
  const text = section.replace(/\{([a-z]+)\}/g, (_, name: string) => `<${name.toUpperCase()}>`);
  print(text === section ? text : `${text}\n${sentence("analyze-placeholders")}\n`);
}
