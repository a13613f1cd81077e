import { Command, Option } from "commander";

import { language, sentence } from "../../lib/messages.js";
import { type LazyReport, openReport } from "../../lib/report.js";
import { type AnalysisFlags, nowOption, parseAnalysisOptions, slotsOption } from "../analysis-options.ts";
import { sections } from "../findings.js";
import { openVolume } from "../input.ts";
import { ExitCode, type OutputOptions, print, printResult, REDACTED_PATH, warn, warnAboutCopy } from "../output.ts";
import { progress } from "../terminal.ts";
import { allOption, formatOption, oneOf, redactOption, suggestion, UsageError } from "../usage.ts";
import { reportDocument } from "../views/analyze.ts";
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
    .argument("[path]", sentence("help-volume"))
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

async function analyze(path: string | undefined, options: Options): Promise<void> {
  if (options.explain !== undefined) {
    if (path !== undefined) throw new UsageError("usage-explain", { path: safe(path) });
    return explainFinding(options.explain);
  }
  if (path === undefined) throw new UsageError("usage-missing", { name: "path" });
  const threshold = oneOf(options.failOn ?? "error", "--fail-on", [...SEVERITIES, "none"]);
  const { redact } = options;
  const analysis = { ...parseAnalysisOptions(options), redact };
  const label = redact ? REDACTED_PATH : path;

  const opened = await openVolume(path);
  // On a terminal, the verdict says the same.
  if (!process.stdout.isTTY) warnAboutCopy(opened, label, redact);
  progress("progress-analyzing");
  const { report, kinds } = openReport(opened.volume, analysis);
  const failures = failedChecks(report, threshold, options);
  const hints = redact ? [sentence("analyze-redacted")] : [];
  const isGated = options.failOn !== undefined && threshold !== "none";
  if (isGated && failures.length === 0 && report.verdict.status !== "healthy")
    hints.push(sentence("analyze-gate-hint"));
  const showsOverviews = threshold === "info";
  if (showsOverviews && report.totals.infos > 0)
    hints.push(sentence("analyze-gate-notes", { count: report.totals.infos }));
  await printResult(options, report, (all) => reportDocument(report, kinds, label, all, { hints, showsOverviews }));

  for (const { reason } of failures) if (reason !== undefined) warn(reason);
  // A known failure takes precedence over missing data.
  if (failures.length > 0) process.exitCode = Math.min(...failures.map(({ exitCode }) => exitCode));
  if (opened.volume.isDamaged()) process.exitCode = ExitCode.badInput;
}

function failedChecks({ verdict, totals }: LazyReport, threshold: string, options: Options): Failure[] {
  const failures: Failure[] = [];
  const failing = SEVERITIES.slice(0, SEVERITIES.indexOf(threshold) + 1);
  const withUnchecked = (text: string) => [text, ...verdict.unchecked].join("\n  ");
  if ([totals.errors, totals.warnings, totals.infos].slice(0, failing.length).some((count) => count > 0)) {
    failures.push({ exitCode: ExitCode.checkFailed });
  } else if (options.failOn !== undefined && failing.some((severity) => severity === verdict.uncheckedSeverity)) {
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
  const section = guide.get(code);
  if (section === undefined) {
    const codes = [...guide.keys()];
    throw new UsageError("usage-finding", { ...suggestion(code, codes), known: ["", ...codes].join("\n  ") });
  }
  const text = section.replace(/\{([a-z]+)\}/g, (_, name: string) => `<${name.toUpperCase()}>`);
  print(text === section ? text : `${text}\n${sentence("analyze-placeholders")}\n`);
}
