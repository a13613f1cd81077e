import { Command } from "commander";

import { ids, SEED_MAX } from "../../lib/learn.js";
import { language, sentence } from "../../lib/messages.js";
import type { Drill } from "../../types.d.ts";
import { type Block, heading, items, line, section, table, title } from "../document.ts";
import { orrery } from "../library.ts";
import { ExitCode, type OutputOptions, printResult } from "../output.ts";
import { formatOption, oneOf, parseInteger } from "../usage.ts";

interface Options extends OutputOptions {
  inspect?: string;
  cause?: string;
  fix?: string;
}

export function drillCommand(): Command {
  return new Command("drill")
    .summary(sentence("help-drill"))
    .description(sentence("help-drill-details"))
    .argument("[seed]", sentence("help-drill-seed"))
    .option("--inspect <id>", sentence("help-drill-inspect"))
    .option("--cause <id>", sentence("help-drill-cause"))
    .option("--fix <id>", sentence("help-drill-fix"))
    .addOption(formatOption())
    .action(runDrill);
}

async function runDrill(number: string | undefined, options: Options): Promise<void> {
  const seed = parseInteger(number ?? "1", "seed", 0, SEED_MAX);
  const { observations, causes, fixes } = orrery.drill(seed);
  const chosen = (name: "inspect" | "cause" | "fix", known: string[]) => {
    const value = options[name];
    return value === undefined ? undefined : oneOf(value, `--${name}`, known);
  };
  const inspected = chosen("inspect", [...ids(observations), "all"]);
  const cause = chosen("cause", ids(causes));
  const drill = orrery.drill(seed, {
    cause,
    fix: chosen("fix", ids(fixes)),
    lang: options.format === "json" ? "en" : language(),
  });
  if (drill.correct === false || drill.fixed?.resolved === false) process.exitCode = ExitCode.checkFailed;
  await printResult(options, drill, () => {
    const requested = [...causeVerdict(drill, cause), ...fixVerdict(drill), ...evidence(drill, inspected)];
    return [title(sentence("drill-title", { seed })), ...(requested.length > 0 ? requested : briefing(drill))];
  });
}

function briefing(drill: Drill): Block[] {
  const { seed } = drill;

  return [
    line(drill.briefing),
    ...section(sentence("drill-step-inspect", { seed }), [line(ids(drill.observations).join(", "))]),
    ...section(sentence("drill-step-cause", { seed }), choices(drill.causes)),
    ...section(sentence("drill-step-fix", { seed }), choices(drill.fixes)),
  ];
}

function* evidence({ observations }: Drill, inspected?: string): Generator<Block> {
  for (const each of observations.filter(({ id }) => inspected === id || inspected === "all")) {
    yield heading(each.title);
    if (each.rows.length === 0) yield line(sentence("drill-empty"));
    yield* table(each.columns, each.rows, (row) => row, true);
  }
}

function* causeVerdict({ seed, correct, solution, fixed, fixes }: Drill, named?: string): Generator<Block> {
  if (correct === false) {
    yield heading(sentence("drill-incorrect"));
    yield line(orrery.runbook(named, { lang: language() })[0].explanation);
  }
  if (!correct || solution === null) return;
  yield heading(sentence("drill-correct"));
  yield* solution.explanation.map((text) => line(text));
  if (fixed === null) yield* section(sentence("drill-step-fix", { seed }), choices(fixes));
}

function* fixVerdict({ seed, fixed, solution }: Drill): Generator<Block> {
  if (fixed === null) return;
  yield heading(sentence(fixed.resolved ? "drill-worked" : "drill-failed"));
  yield* [line(fixed.change), line(fixed.difference)];
  if (!fixed.resolved || solution === null) return;
  yield* section(sentence("drill-advice"), items(solution.advice, true));
  yield heading(sentence("drill-next", { seed: (seed % SEED_MAX) + 1 }));
}

function choices(list: { id: string; text: string }[]): Block[] {
  const texts = list.map(({ id, text }) => `${id}: ${text}`);
  return items(texts, true);
}
