import { Command } from "commander";
import { compareDesignWithProgress } from "../../lib/design.js";
import { sentence } from "../../lib/messages.js";
import { opened } from "../../lib/output.js";
import { answerTwins, compareScenarios } from "../../lib/scenarios.js";
import type { DesignRules } from "../../types.d.ts";
import { readAll } from "../document.ts";
import { loadScenario, loadScenarioOrVolume, loadSnapshot } from "../input.ts";
import { orrery } from "../library.ts";
import {
  ExitCode,
  type OutputOptions,
  print,
  printOpened,
  printProblems,
  printResult,
  reportGate,
  warn,
} from "../output.ts";
import { parseRules, type RuleFlags, ruleOption } from "../rule-option.ts";
import { working } from "../terminal.ts";
import { allOption, collect, figureFormatOption, parseConditions, UsageError } from "../usage.ts";
import { type VersionFlag, versionOption } from "../version-option.ts";
import { responses } from "../views/twin.ts";

type Options = OutputOptions & RuleFlags & VersionFlag & { failOn?: string[] };

export function twinCommand(): Command {
  return new Command("twin")
    .summary(sentence("help-twin"))
    .description(sentence("help-twin-details"))
    .argument("<file>", sentence("help-twin-file"))
    .argument("[other]", sentence("help-twin-other"))
    .addOption(versionOption())
    .addOption(ruleOption())
    .option("--fail-on <condition>", sentence("help-twin-fail-on"), collect)
    .addOption(figureFormatOption())
    .addOption(allOption())
    .action(twin);
}

async function twin(file: string, other: string | undefined, options: Options): Promise<void> {
  const rules = parseRules(options);
  const needsRule =
    (options.failOn && "--fail-on") ||
    (options.kaasVersion && "--kaas-version") ||
    (options.format === "svg" && "--format svg");
  if (needsRule && !options.rule) throw new UsageError("usage-requires", { name: needsRule, other: "--rule" });
  if (other !== undefined && options.rule) throw new UsageError("usage-twin-two-files");
  try {
    if (other !== undefined) await compareProcedures([file, other], options);
    else if (options.rule) await compareWithDesign(file, rules, options);
    else await compareWithKafka(file, options);
  } catch (error) {
    if (!(error instanceof orrery.OrreryError)) throw error;
    if (error.code === "input-not-text" && !options.rule && other === undefined)
      throw new UsageError("usage-twin-needs-rule", { file });
    printProblems(error, other === undefined ? file : (error.file ?? file));
    process.exitCode = error.code === "error-too-many" ? ExitCode.limitReached : ExitCode.badInput;
  }
}

async function compareWithKafka(file: string, options: Options): Promise<void> {
  const { text, snapshot } = await loadScenario(file);
  if (snapshot.length > 0) warn(sentence("twin-snapshot"));
  working("progress-simulating");
  const result = orrery.twins(text, { lang: options.lang });
  await printResult(options, result, (all) => [
    ...readAll(answerTwins(text, "en").document(all, false, [])),
    ...responses(result, all),
  ]);
}

async function compareProcedures(files: string[], options: Options): Promise<void> {
  const sides = [];
  for (const file of files) {
    const { text, snapshot } = await loadScenario(file);
    sides.push({ scenario: text, snapshot, file });
  }
  working("progress-simulating");
  await printOpened(options, opened(compareScenarios(sides, options.lang ?? "en")), []);
}

async function compareWithDesign(path: string, rules: DesignRules, options: Options): Promise<void> {
  const cluster = await loadScenarioOrVolume(path);
  const snapshot = typeof cluster === "string" ? await loadSnapshot(path, cluster) : undefined;
  const onProgress = (done: number, total: number) => working("progress-comparing", { done, total });
  const settings = {
    version: options.kaasVersion,
    rules,
    snapshot,
    failOn: options.failOn && parseConditions(options.failOn),
    lang: options.lang,
  };
  const opened = compareDesignWithProgress(cluster, settings, onProgress, options.format === "svg");
  const svg = opened.output.svg();
  if (svg) print(svg);
  else await printOpened(options, opened, []);
  reportGate(opened.result.gate, options);
}
