import { basename, dirname } from "node:path";
import { Command, Option } from "commander";
import { core } from "../../lib/core.js";
import { language, sentence } from "../../lib/messages.js";
import { analysis, openReport } from "../../lib/report.js";
import type { Report } from "../../types.d.ts";
import {
  type AnalysisFlags,
  nowOption,
  parseAnalysisOptions,
  rejectKaasOptions,
  slotsOption,
} from "../analysis-options.ts";
import { sections } from "../findings.js";
import { type IgnoreFlags, ignoreFileOption, ignoreOption, readIgnored } from "../ignore-options.ts";
import { openCluster, snapshotOf } from "../input.ts";
import { type OutputOptions, print, printOpened, REDACTED_PATH, warn, warnAboutCopy } from "../output.ts";
import { allOption, collect, formatOption, parseConditions, redactOption, suggestion, UsageError } from "../usage.ts";
import { runningVersionOption } from "../version-option.ts";
import { safe } from "../words.js";

interface Options extends OutputOptions, AnalysisFlags, IgnoreFlags {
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
    .addOption(ignoreOption())
    .addOption(ignoreFileOption())
    .addOption(runningVersionOption())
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
        "kaasVersion",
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
  analysis(conditions).free();
  const { redact } = options;
  const facts = parseAnalysisOptions(options);
  const label = redact ? REDACTED_PATH : paths.join(", ");

  const cluster = await openCluster(paths);
  if (cluster.tables) rejectKaasOptions(options);
  // On a terminal, the answer says the same.
  else if (!process.stdout.isTTY) warnAboutCopy(cluster, label, redact);
  // A copy is named as a whole, and not by its parts.
  const copies = (redact ? [] : (cluster.tables ?? [])).flatMap(({ path, input }) =>
    input.isArchive() ? path : core().isManifest(path) ? dirname(path) : [],
  );
  const opened = openReport(snapshotOf(cluster), { ...facts, ...conditions });
  const report = opened.result;
  const files = report.system === "kafka" ? report.files.map((file) => basename(file)) : [label];
  const next = report.verdict.status === "healthy" ? [core().planCommand(redact ? [] : paths)] : [];
  await printOpened(options, opened, [(copies.length > 0 ? copies : files).join(", ")], next);
  reportGate(report, options);
}

const isLimit = (condition: string) => condition.includes(">");

/** As with any option that takes one value, only the last severity counts and is checked. */
function withLastSeverity(conditions: string[]): string[] {
  return [...conditions.filter(isLimit), ...conditions.filter((text) => !isLimit(text)).slice(-1)];
}

function reportGate({ gate, verdict }: Report, { failOn, requireHealthy, format }: Options): void {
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
