import { basename } from "node:path";
import { Command, Option } from "commander";

import { core } from "../../lib/core.js";
import { analyzeTables, readTables } from "../../lib/kafka-tables.js";
import { language, sentence } from "../../lib/messages.js";
import { type LazyReport, openReport } from "../../lib/report.js";
import type { KafkaReport, VolumeFile } from "../../types.d.ts";
import {
  type AnalysisFlags,
  nowOption,
  parseAnalysisOptions,
  rejectKaasOptions,
  slotsOption,
} from "../analysis-options.ts";
import { sections } from "../findings.js";
import { openCluster } from "../input.ts";
import { ExitCode, type OutputOptions, print, printResult, REDACTED_PATH, warn, warnAboutCopy } from "../output.ts";
import { progress } from "../terminal.ts";
import { allOption, formatOption, oneOf, redactOption, suggestion, UsageError } from "../usage.ts";
import { reportDocument } from "../views/analyze.ts";
import { kafkaReportDocument } from "../views/kafka-tables.ts";
import { safe } from "../words.js";

interface Options extends OutputOptions, AnalysisFlags {
  failOn?: string;
  requireHealthy?: boolean;
  redact?: boolean;
  explain?: string;
}

interface Failure {
  exitCode: number;
  /** Absent if the findings explain the failure. */
  reason?: string;
}

/** Worst first. */
const SEVERITIES = ["error", "warning", "info"];

export function analyzeCommand(): Command {
  return new Command("analyze")
    .summary(sentence("help-analyze"))
    .description(sentence("help-analyze-details"))
    .argument("[path...]", sentence("help-cluster"))
    .option("--fail-on <severity>", sentence("help-analyze-fail-on"))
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
  const threshold = oneOf(options.failOn ?? "error", "--fail-on", [...SEVERITIES, "none"]);
  const { redact } = options;
  const analysis = { ...parseAnalysisOptions(options), redact };
  const label = redact ? REDACTED_PATH : paths.join(", ");

  const opened = await openCluster(paths);
  if (opened.tables) return analyzeKafka(opened.tables, threshold, options);
  // On a terminal, the verdict says the same.
  if (!process.stdout.isTTY) warnAboutCopy(opened, label, redact);
  progress("progress-analyzing");
  const { report, kinds } = openReport(opened.volume, analysis);
  const failures = failedChecks(report, threshold, options, opened.volume.lacksOnlyFileTimes());
  const hints = redact ? [sentence("analyze-redacted")] : [];
  const isGated = options.failOn !== undefined && threshold !== "none";
  if (isGated && failures.length === 0 && report.verdict.status !== "healthy")
    hints.push(sentence("analyze-gate-hint"));
  const showsOverviews = threshold === "info";
  if (showsOverviews && report.totals.infos > 0)
    hints.push(sentence("analyze-gate-notes", { count: report.totals.infos }));
  await printResult(options, report, (all) => reportDocument(report, kinds, label, all, { hints, showsOverviews }));

  reportFailures(failures);
  if (opened.volume.isDamaged()) process.exitCode = ExitCode.badInput;
}

async function analyzeKafka(tables: VolumeFile[], threshold: string, options: Options): Promise<void> {
  rejectKaasOptions(options);
  progress("progress-analyzing");
  const report = analyzeTables(readTables(tables), { redact: options.redact });
  const label = report.files.map((path) => basename(path)).join(", ");
  const hints = options.redact ? [sentence("kafka-redacted")] : [];
  await printResult(options, report, (all) => kafkaReportDocument(report, label, all, hints));
  reportFailures(failedChecks(report, threshold, options));
}

function reportFailures(failures: Failure[]): void {
  for (const { reason } of failures) if (reason !== undefined) warn(reason);
  // A known failure takes precedence over missing data.
  if (failures.length > 0) process.exitCode = Math.min(...failures.map(({ exitCode }) => exitCode));
}

function failedChecks(
  { verdict, totals }: LazyReport | KafkaReport,
  threshold: string,
  options: Options,
  lacksOnlyFileTimes = false,
): Failure[] {
  const failures: Failure[] = [];
  const failing = SEVERITIES.slice(0, SEVERITIES.indexOf(threshold) + 1);
  const withUnchecked = (text: string) => [text, ...verdict.unchecked].join("\n  ");
  const lacksData = !lacksOnlyFileTimes && failing.some((severity) => severity === verdict.uncheckedSeverity);
  if ([totals.errors, totals.warnings, totals.infos].slice(0, failing.length).some((count) => count > 0)) {
    failures.push({ exitCode: ExitCode.checkFailed });
  } else if (options.failOn !== undefined && lacksData) {
    failures.push({
      exitCode: ExitCode.badInput,
      reason: withUnchecked(sentence("analyze-gate-unknown", { severity: threshold })),
    });
  }
  if (options.requireHealthy && verdict.status !== "healthy") {
    const isUnknown = verdict.status === "inconclusive" || verdict.status === "incomplete";
    failures.push({
      exitCode: isUnknown ? ExitCode.badInput : ExitCode.checkFailed,
      reason: withUnchecked(`--require-healthy: ${verdict.headline}`),
    });
  }
  return failures;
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
