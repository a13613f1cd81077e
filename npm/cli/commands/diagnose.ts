import { basename } from "node:path";
import { Command } from "commander";

import { withFiles } from "../../lib/diagnose-files.js";
import { sentence } from "../../lib/messages.js";
import type { DiagnosisReport } from "../../types.d.ts";
import { orrery, volumes } from "../library.ts";
import { ExitCode, type OutputOptions, printResult, warn } from "../output.ts";
import { progress } from "../terminal.ts";
import { allOption, formatOption, redactOption } from "../usage.ts";
import { runningVersionOption, type VersionFlag } from "../version-option.ts";
import { writeFiles } from "../write-files.ts";

interface Options extends OutputOptions, VersionFlag {
  redact?: boolean;
  volume?: string;
  scenario?: string;
}

export function diagnoseCommand(): Command {
  return new Command("diagnose")
    .summary(sentence("help-diagnose"))
    .description(sentence("help-diagnose-details"))
    .argument("<paths...>", sentence("help-diagnose-paths"))
    .option("--volume <path>", sentence("help-volume"))
    .addOption(runningVersionOption())
    .option("--scenario <file>", sentence("help-diagnose-scenario"))
    .addOption(formatOption())
    .addOption(allOption())
    .addOption(redactOption())
    .action(diagnose);
}

async function diagnose(paths: string[], options: Options): Promise<void> {
  const { redact, volume, format, scenario, lang } = options;
  if (paths.includes(volumes.STDIN) && process.stdin.isTTY) warn(sentence("diagnose-paste"));
  const onProgress = (path: string, bytes: number) => {
    if (bytes >= 1e6) progress("progress-reading", { path, megabytes: Math.floor(bytes / 1e6) });
  };
  const settings = { redact, volume, version: options.kaasVersion, onProgress, lang };
  if (format === "json") {
    const report = await orrery.diagnoseFiles(paths, settings);
    await printResult(options, report, () => []);
    process.exitCode = report.exitCode;
    if (process.exitCode === ExitCode.badInput) warn(report.answer.conclusion);
    return scenario === undefined ? undefined : writeScenario(report, scenario);
  }
  const { printed, report } = await withFiles(paths, settings, (results) => ({
    printed: results.document(options.all ?? false, format === "md"),
    report: scenario === undefined ? undefined : results.report(),
  }));
  const [blocks, exitCode, entry] = printed;
  await printResult(options, {}, () => blocks, entry ? [`kaas-orrery runbook ${entry}`] : []);
  process.exitCode = exitCode;
  if (report && scenario !== undefined) await writeScenario(report, scenario);
}

async function writeScenario({ diagnoses }: DiagnosisReport, path: string): Promise<void> {
  const scenario = diagnoses[0]?.scenario;
  if (!scenario) return warn(sentence("diagnose-no-scenario", { path }));
  // `run` expects a scenario to be named like its file, in kebab case.
  const [name] = /[a-z0-9]+(-[a-z0-9]+)*/.exec(basename(path, ".json").toLowerCase()) ?? ["replay"];
  await writeFiles([{ path, text: `${JSON.stringify({ ...scenario, name }, null, 2)}\n` }]);
  warn(sentence("diagnose-scenario", { path }));
}
