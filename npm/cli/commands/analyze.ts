import { Command, Option } from "commander";

import { sentence } from "../../lib/messages.js";
import { sections } from "../findings.js";
import { volumes } from "../library.ts";
import { ExitCode, type OutputOptions, print, printResult, REDACTED_PATH, warn } from "../output.ts";
import { reportDocument, SEVERITIES } from "../render.js";
import { allOption, formatOption, oneOf, parseLanguage, redactOption, suggestion, UsageError } from "../usage.ts";
import { safe } from "../words.js";

interface Options extends OutputOptions {
  failOn?: string;
  redact?: boolean;
  explain?: string;
  lang?: string;
}

export function analyzeCommand(): Command {
  return new Command("analyze")
    .summary(sentence("help-analyze"))
    .description(sentence("help-analyze-details"))
    .argument("[path]", sentence("help-volume"))
    .option("--fail-on <severity>", sentence("help-analyze-fail-on"))
    .addOption(formatOption())
    .addOption(allOption())
    .addOption(redactOption())
    .addOption(
      new Option("--explain <code>", sentence("help-analyze-explain")).conflicts(["failOn", "format", "all", "redact"]),
    )
    .action(analyze);
}

async function analyze(path: string | undefined, options: Options): Promise<void> {
  if (options.explain !== undefined) {
    if (path !== undefined) throw new UsageError("usage-explain", { path: safe(path) });
    return explainFinding(options.explain, options.lang);
  }
  if (options.lang !== undefined) throw new UsageError("usage-requires", { name: "--lang", other: "--explain" });
  if (path === undefined) throw new UsageError("usage-missing", { name: "path" });
  const threshold = oneOf(options.failOn ?? "error", "--fail-on", [...SEVERITIES, "none"]);
  const { redact } = options;

  const { volume, report } = await volumes.analyzeTree(path, { redact });
  for (const note of volume.notes("en", redact ?? false)) warn(note);
  printResult(options, report, (all) => reportDocument(report, redact ? REDACTED_PATH : path, all));

  const failing = SEVERITIES.slice(0, SEVERITIES.indexOf(threshold) + 1);
  if (report.findings.some(({ severity }) => failing.includes(severity))) process.exitCode = ExitCode.checkFailed;
  if (volume.isDamaged()) process.exitCode = ExitCode.badInput;
}

function explainFinding(code: string, lang?: string): void {
  const guide = sections(parseLanguage(lang));
  const section = guide.get(code);
  if (section === undefined) {
    const codes = [...guide.keys()];
    throw new UsageError("usage-finding", { ...suggestion(code, codes), known: ["", ...codes].join("\n  ") });
  }
  print(section);
}
