import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { Command, Option } from "commander";
import { STDIN } from "../../lib/input.js";
import { isSecret } from "../../lib/internal.js";
import { language, sentence } from "../../lib/messages.js";
import type { AnswerOptions, FigureStyle } from "../../types.d.ts";
import { table } from "../document.ts";
import { isRereadable, loadScenario, unreadable } from "../input.ts";
import { orrery, type RunReport, scenarios } from "../library.ts";
import { ExitCode, escapeLines, print, printProblems, printResult, warn } from "../output.ts";
import { working } from "../terminal.ts";
import { parseInteger, UsageError } from "../usage.ts";
import { safe } from "../words.js";
import { writeFiles } from "../write-files.ts";

interface Options extends AnswerOptions {
  trace?: boolean;
  seed?: string;
  format?: RunSettings["format"];
  group?: string;
  at?: string;
  record?: boolean;
  all?: boolean;
}

interface RunSettings extends AnswerOptions {
  format: "text" | "json" | "svg";
  style: FigureStyle;
  seed?: number;
  trace?: boolean;
  /** Whether each trace is headed by its file name. */
  headings: boolean;
}

const PHASES_MAX = 14;

type Outcome = "passed" | "failed" | "stopped" | "recorded" | "invalid";

export function runCommand(): Command {
  return new Command("run")
    .summary(sentence("help-run"))
    .description(sentence("help-run-details"))
    .argument("<paths...>", sentence("help-run-paths"))
    .option("--trace", sentence("help-run-trace"))
    .option("--seed <n>", sentence("help-run-seed"))
    .option("--format <format>", sentence("help-run-format"))
    .option("--group <id>", sentence("help-run-group"))
    .option("--at <ms>", sentence("help-run-at"))
    .addOption(new Option("--record", sentence("help-run-record")).conflicts(["seed", "trace", "format"]))
    .option("--all", sentence("help-run-all"))
    .action(run);
}

async function run(paths: string[], options: Options): Promise<void> {
  const { trace, record, lang, all = false, format = "text" } = options;
  const seed =
    options.seed === undefined ? undefined : parseInteger(options.seed, "--seed", 0, Number.MAX_SAFE_INTEGER);
  const files = (await Promise.all(paths.map(scenarioFiles))).flat();
  const hasAnswer = files.length === 1 && format === "text" && !trace;
  if (all && !record && !hasAnswer) throw new UsageError("usage-requires", { name: "--all", other: "--record" });
  const settings = { style: parseStyle(options, files.length), format, seed, trace, lang, headings: files.length > 1 };

  const counts: Record<Outcome, number> = { passed: 0, failed: 0, stopped: 0, recorded: 0, invalid: 0 };
  for (const file of files) {
    try {
      if (record) counts[await recordFile(file, all)]++;
      else counts[outcomeOf(await (hasAnswer ? answerFile(file, seed, all) : runFile(file, settings)))]++;
    } catch (error) {
      if (!(error instanceof orrery.OrreryError)) throw error;
      printProblems(error, file);
      counts[record && error.code === "error-too-many" ? "stopped" : "invalid"]++;
    }
  }

  const { failed, stopped, invalid } = counts;
  if (!record && format === "text" && invalid < files.length)
    print(`${scenarios.total(files.length - invalid, failed + stopped)}\n`);
  if (invalid > 0) process.exitCode = ExitCode.badInput;
  else if (stopped > 0) process.exitCode = ExitCode.limitReached;
  else if (failed > 0) process.exitCode = ExitCode.checkFailed;
}

function parseStyle({ format, group, at, trace }: Options, files: number): FigureStyle {
  if (format === "svg" && (files > 1 || trace)) throw new UsageError("usage-one-figure");
  if (format !== "svg" && (group ?? at) !== undefined) {
    throw new UsageError("usage-requires", { name: group === undefined ? "--at" : "--group", other: "--format svg" });
  }
  return { group, at: at === undefined ? undefined : parseInteger(at, "--at", 0, Number.MAX_SAFE_INTEGER) };
}

async function scenarioFiles(path: string): Promise<string[]> {
  if (path === STDIN) return [path];
  const status = await stat(path).catch(unreadable(path));
  const files = status.isDirectory() ? await jsonFilesBelow(path) : [path];
  if (files.length === 0) throw new UsageError("usage-no-scenarios", { path: safe(path) });
  return files.sort();
}

async function jsonFilesBelow(directory: string): Promise<string[]> {
  const files: string[] = [];
  for (const entry of await readdir(directory, { withFileTypes: true }).catch(unreadable(directory))) {
    const path = join(directory, entry.name);
    if (entry.isDirectory() && entry.name !== "__cluster") files.push(...(await jsonFilesBelow(path)));
    else if (entry.isFile() && isScenarioName(entry.name)) files.push(path);
  }
  return files;
}

/** macOS stores a file's extended attributes beside it, as `._NAME`. */
function isScenarioName(name: string): boolean {
  return /\.json$/i.test(name) && !name.startsWith("._") && !isSecret(name);
}

async function loadToSimulate(file: string): ReturnType<typeof loadScenario> {
  const scenario = await loadScenario(file);
  working("progress-simulating");
  return scenario;
}

function onTime(now: number, end: number): void {
  working("progress-simulated", { percent: Math.floor((100 * now) / Math.max(end, 1)) });
}

/** Failed expectations come last, so that they stay in view. */
async function answerFile(file: string, seed: number | undefined, all: boolean): Promise<RunReport> {
  const { text, ...context } = await loadToSimulate(file);
  const { report, output, phases } = scenarios.answer(text, { ...context, file, seed, lang: language(), onTime });
  if (!report.stopped) await printResult({}, {}, () => output.document(all, false, [sentence("run-simulated")]));
  if (phases.length > 0) {
    print("\n");
    await printResult({}, phases, () => table([">", ""], phases, (phase) => phase, all, PHASES_MAX));
  }
  print(escapeLines(!report.stopped && report.failed ? `\n${report.text}` : report.text));
  return report;
}

async function runFile(
  file: string,
  { format, style, seed, trace = false, lang = "en", headings }: RunSettings,
): Promise<RunReport> {
  const { text, ...context } = await loadToSimulate(file);
  const traces = { trace: trace && format === "json", lines: trace && format === "text" };
  const report = scenarios.play(text, {
    ...context,
    file,
    seed,
    onTime,
    ...traces,
    ...(trace && { lang }),
    ...(format === "json" && { impact: true, lang }),
  });
  if (format === "svg") {
    if (!report.passed) warn(report.text);
    if (!report.stopped)
      print(orrery.figure({ kind: "run", scenario: text, options: { seed, snapshot: context.snapshot } }, style));
  } else if (format === "json") {
    print(`${report.json}\n`);
  } else {
    if (trace && headings) print(`== ${safe(file)}\n`);
    if (trace) print(report.trace);
    print(escapeLines(report.text));
  }
  return report;
}

function outcomeOf({ stopped, failed }: RunReport): Outcome {
  if (stopped) return "stopped";
  return failed ? "failed" : "passed";
}

async function recordFile(file: string, all: boolean): Promise<Outcome> {
  const { text, ...context } = await loadToSimulate(file);
  const recorded = scenarios.record(text, all, context);
  if (!(await isRereadable(file))) {
    print(recorded);
    return "recorded";
  }
  await writeFiles([{ path: file, text: recorded, replaces: true }]);
  warn(sentence("recorded", { file }));
  return "recorded";
}
