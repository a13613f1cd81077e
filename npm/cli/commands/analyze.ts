import { Command, Option } from "commander";

import { language, sentence } from "../../lib/messages.js";
import { openReport } from "../../lib/report.js";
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
  redact?: boolean;
  explain?: string;
}

/** Worst first. */
const SEVERITIES = ["error", "warning", "info"];

export function analyzeCommand(): Command {
  return new Command("analyze")
    .summary(sentence("help-analyze"))
    .description(sentence("help-analyze-details"))
    .argument("[path]", sentence("help-volume"))
    .option("--fail-on <severity>", sentence("help-analyze-fail-on"))
    .addOption(nowOption())
    .addOption(slotsOption())
    .addOption(formatOption())
    .addOption(allOption())
    .addOption(redactOption())
    .addOption(
      new Option("--explain <code>", sentence("help-analyze-explain")).conflicts([
        "failOn",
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
  await printResult(options, report, (all) => reportDocument(report, kinds, label, all));

  const failing = SEVERITIES.slice(0, SEVERITIES.indexOf(threshold) + 1);
  if (kinds.some(({ severity }) => failing.includes(severity))) process.exitCode = ExitCode.checkFailed;
  else if (options.failOn !== undefined && failing.some((severity) => severity === report.verdict.uncheckedSeverity)) {
    warn([sentence("analyze-gate-unknown", { severity: threshold }), ...report.verdict.unchecked].join("\n  "));
    process.exitCode = ExitCode.badInput;
  }
  if (opened.volume.isDamaged()) process.exitCode = ExitCode.badInput;
}

function explainFinding(code: string): void {
  const guide = sections(language());
  const section = guide.get(code);
  if (section === undefined) {
    const codes = [...guide.keys()];
    throw new UsageError("usage-finding", { ...suggestion(code, codes), known: ["", ...codes].join("\n  ") });
  }
  print(section);
}
