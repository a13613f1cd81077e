import { basename } from "node:path";
import { Command, Option } from "commander";

import { core } from "../../lib/core.js";
import { analyzeTables, readTables } from "../../lib/kafka-tables.js";
import { language, sentence } from "../../lib/messages.js";
import { openReport, withConditions } from "../../lib/report.js";
import type { Finding, Gate, GateOptions, KafkaFinding, Report, VolumeFile } from "../../types.d.ts";
import {
  type AnalysisFlags,
  nowOption,
  parseAnalysisOptions,
  rejectKaasOptions,
  slotsOption,
} from "../analysis-options.ts";
import { sections } from "../findings.js";
import { openCluster } from "../input.ts";
import { type OutputOptions, print, printResult, REDACTED_PATH, warn, warnAboutCopy } from "../output.ts";
import { pathFor } from "../summary.ts";
import { progress } from "../terminal.ts";
import { allOption, collect, formatOption, parseConditions, redactOption, suggestion, UsageError } from "../usage.ts";
import { reportDocument } from "../views/analyze.ts";
import { byCode } from "../views/findings.ts";
import { kafkaReportDocument } from "../views/kafka-tables.ts";
import { safe } from "../words.js";

interface Options extends OutputOptions, AnalysisFlags {
  failOn?: string[];
  requireHealthy?: boolean;
  redact?: boolean;
  explain?: string;
}

export function analyzeCommand(): Command {
  return new Command("analyze")
    .summary(sentence("help-analyze"))
    .description(sentence("help-analyze-details"))
    .argument("[path...]", sentence("help-cluster"))
    .option("--fail-on <condition>", sentence("help-analyze-fail-on"), collect)
    .option("--require-healthy", sentence("help-analyze-require-healthy"))
    .addOption(nowOption())
    .addOption(slotsOption())
    .addOption(formatOption())
    .addOption(allOption())
    .addOption(redactOption())
    .addOption(
      new Option("--explain <code>", sentence("help-analyze-explain")).conflicts([
        "failOn",
        "requireHealthy",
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
  };
  withConditions(conditions, () => {});
  const { redact } = options;
  const analysis = { ...parseAnalysisOptions(options), ...conditions, redact };
  const label = redact ? REDACTED_PATH : paths.join(", ");

  const opened = await openCluster(paths);
  const path = pathFor(paths, redact);
  if (opened.tables) return analyzeKafka(opened.tables, path, conditions, options);
  // On a terminal, the verdict says the same.
  if (!process.stdout.isTTY) warnAboutCopy(opened, label, redact);
  progress("progress-analyzing");
  const { report, kinds } = openReport(opened.volume, analysis);
  const { gate, verdict, totals } = report;
  const hints = redact ? [sentence("analyze-redacted")] : [];
  const isGated = options.failOn !== undefined && gate.severity !== null;
  if (isGated && gate.status === "passed" && verdict.status !== "healthy") hints.push(sentence("analyze-gate-hint"));
  const showsOverviews = gate.severity === "info";
  if (showsOverviews && totals.infos > 0) hints.push(sentence("analyze-gate-notes", { count: totals.infos }));
  const firstOfEachKind = kinds.flatMap(({ findings }) => findings.slice(0, 1));
  const document = (all: boolean) => reportDocument(report, kinds, label, all, { hints, showsOverviews });
  // Overviews only repeat the tables, so a terminal does without their codes.
  const findings = kinds.filter(({ isOverview }) => !isOverview || !process.stdout.isTTY);
  await printResult(options, report, document, { next: nextAfter(firstOfEachKind, verdict, path), findings });
  reportGate(gate, verdict, options);
}

async function analyzeKafka(
  tables: VolumeFile[],
  path: string,
  conditions: GateOptions,
  options: Options,
): Promise<void> {
  rejectKaasOptions(options);
  progress("progress-analyzing");
  const report = analyzeTables(readTables(tables), { ...conditions, flavor: "kafka", redact: options.redact });
  const label = report.files.map((file) => basename(file)).join(", ");
  const hints = options.redact ? [sentence("kafka-redacted")] : [];
  const hasLimit = options.failOn?.some(isLimit);
  if (hasLimit) hints.push(...(report.gate.status === "passed" ? [sentence("kafka-lag-passed")] : report.gate.reasons));
  const document = (all: boolean) => kafkaReportDocument(report, label, all, hints);
  const findings = byCode(report.findings).map(([first]) => first);
  await printResult(options, report, document, { next: nextAfter(findings, report.verdict, path), findings });
  // A terminal has just shown the reasons below the verdict.
  const isShown = hasLimit && process.stdout.isTTY && options.format !== "json" && report.gate.status === "failed";
  if (isShown) process.exitCode = report.gate.exitCode;
  else reportGate(report.gate, report.verdict, options);
}

/** The commands to suggest. `findings` has the worst first. */
function nextAfter(findings: (Finding | KafkaFinding)[], { status }: Report["verdict"], path: string): string[] {
  const worst = findings.find(({ severity }) => severity !== "info");
  if (worst) return [`kaas-orrery analyze --explain ${worst.code}`];
  return status === "healthy" ? [`kaas-orrery plan ${path} --restart all`] : [];
}

const isLimit = (condition: string) => condition.includes(">");

/** As with any option that takes one value, only the last severity counts and is checked. */
function withLastSeverity(conditions: string[]): string[] {
  return [...conditions.filter(isLimit), ...conditions.filter((text) => !isLimit(text)).slice(-1)];
}

function reportGate(gate: Gate, verdict: Report["verdict"], { failOn, requireHealthy }: Options): void {
  process.exitCode = gate.exitCode;
  // The findings explain a failure for their severity.
  if (gate.status === "passed" || (gate.exitCode === 1 && !failOn?.some(isLimit) && !requireHealthy)) return;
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
