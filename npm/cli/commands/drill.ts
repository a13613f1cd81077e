import { Command } from "commander";
import { core } from "../../lib/core.js";

import { ids, KAAS_DRILLS, ORDER_MAX, SEED_MAX } from "../../lib/learn.js";
import { language, sentence } from "../../lib/messages.js";
import type { Drill, KaasDrill } from "../../types.d.ts";
import { type Block, heading, items, line, readAll, section, table, title } from "../document.ts";
import { orrery } from "../library.ts";
import { ExitCode, type OutputOptions, printResult } from "../output.ts";
import { formatOption, invalidValue, oneOf, parseInteger } from "../usage.ts";
import { count } from "../words.js";

interface Options extends OutputOptions {
  flavor?: string;
  inspect?: string;
  cause?: string;
  fix?: string;
}

export function drillCommand(): Command {
  return new Command("drill")
    .summary(sentence("help-drill"))
    .description(sentence("help-drill-details"))
    .argument("[seed]", sentence("help-drill-seed"))
    .option("--flavor <kaas>", sentence("help-drill-flavor"))
    .option("--inspect <id>", sentence("help-drill-inspect"))
    .option("--cause <id>", sentence("help-drill-cause"))
    .option("--fix <id>", sentence("help-drill-fix"))
    .addOption(formatOption())
    .action(runDrill);
}

async function runDrill(number: string | undefined, options: Options): Promise<void> {
  const seed = parseInteger(number ?? "1", "seed", 0, SEED_MAX);
  const chosen = (name: "flavor" | "inspect" | "cause" | "fix", known: string[]) => {
    const value = options[name];
    return value === undefined ? undefined : oneOf(value, `--${name}`, known);
  };
  const isKaas = chosen("flavor", ["kaas"]) !== undefined;
  const { observations, causes, fixes } = isKaas ? orrery.drill(seed, { flavor: "kaas" }) : orrery.drill(seed);
  const inspected = chosen("inspect", [...ids(observations), "all"]);
  const given = { cause: chosen("cause", ids(causes)), lang: options.format === "json" ? "en" : language() };
  const drill = isKaas
    ? orrery.drill(seed, { ...given, flavor: "kaas", fix: order(options.fix, ids(fixes)) })
    : orrery.drill(seed, { ...given, fix: chosen("fix", ids(fixes)) });
  const attempt = "flavor" in drill ? drill.outcome : drill.fixed;
  if (drill.correct === false || attempt?.resolved === false) process.exitCode = ExitCode.checkFailed;
  await printResult(options, drill, () => {
    const requested = [
      ...causeVerdict(drill, given.cause),
      ...(drill.correct && attempt === null ? fixChoices(drill) : []),
      ...("flavor" in drill ? orderVerdict(drill) : fixVerdict(drill)),
      ...evidence(drill, inspected),
    ];
    return [title(sentence("drill-title", { seed })), ...(requested.length > 0 ? requested : briefing(drill))];
  });
}

function order(text: string | undefined, known: string[]): string[] | undefined {
  const actions = text?.split(",").map((id) => oneOf(id.trim(), "--fix", known));
  if (text && actions && actions.length > ORDER_MAX) throw invalidValue("--fix", text, `1 … ${ORDER_MAX} × ID`);
  return actions;
}

/** The arguments that select a drill. */
const selection = (drill: Drill | KaasDrill, seed = drill.seed) => ({
  seed: "flavor" in drill ? `${seed} --flavor kaas` : String(seed),
});

/** The fixes would hint at the cause, so they follow it. */
function briefing(drill: Drill | KaasDrill): Block[] {
  return [
    line(drill.briefing),
    ...section(sentence("drill-step-inspect", selection(drill)), [
      line([...ids(drill.observations), "all"].join(", ")),
    ]),
    ...section(sentence("drill-step-cause", selection(drill)), choices(drill.causes)),
  ];
}

function* evidence({ observations }: Drill | KaasDrill, inspected?: string): Generator<Block> {
  for (const each of observations.filter(({ id }) => inspected === id || inspected === "all")) {
    yield heading(each.title);
    if (each.rows.length === 0) yield line(sentence("drill-empty"));
    yield* table(each.columns, each.rows, (row) => row, true);
  }
}

function causeVerdict(drill: Drill | KaasDrill, named?: string): Block[] {
  if (drill.correct === null) return [];
  const verdict = heading(sentence(drill.correct ? "drill-correct" : "drill-incorrect"));
  if ("flavor" in drill) return [verdict, line(drill.sign ?? "")];
  const texts = drill.correct
    ? drill.solution?.explanation
    : [orrery.runbook(named, { lang: language() })[0].explanation];
  return [verdict, ...(texts ?? []).map((text) => line(text))];
}

function fixChoices(drill: Drill | KaasDrill): Block[] {
  const key = "flavor" in drill ? "drill-step-order" : "drill-step-fix";
  return section(sentence(key, selection(drill)), choices(drill.fixes));
}

function* fixVerdict(drill: Drill): Generator<Block> {
  const { seed, fixed, solution } = drill;
  if (fixed === null) return;
  yield heading(sentence(fixed.resolved ? "drill-worked" : "drill-failed"));
  yield* [line(fixed.change), line(fixed.difference)];
  if (!fixed.resolved || solution === null) return;
  if (solution.unrecovered) yield line(solution.unrecovered, "warning");
  yield* section(sentence("drill-advice"), items(solution.advice, true));
  yield heading(sentence("drill-next", selection(drill, (seed % SEED_MAX) + 1)));
}

function* orderVerdict(drill: KaasDrill): Generator<Block> {
  const { seed, outcome, solution } = drill;
  if (outcome === null) return;
  yield heading(outcome.verdict);
  yield* outcome.remarks.map((text) => line(text));
  yield line(sentence("drill-repeated", { count: count(outcome.repeated) }));
  if (solution === null) return;
  yield heading(sentence("drill-diagnosis"));
  yield* readAll(core().drillDiagnosis(seed));
  if (seed % KAAS_DRILLS > 0) yield heading(sentence("drill-next", selection(drill, seed + 1)));
}

function choices(list: { id: string; text: string }[]): Block[] {
  const texts = list.map(({ id, text }) => `${id}: ${text}`);
  return items(texts, true);
}
