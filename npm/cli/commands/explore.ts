import { Command } from "commander";

import { exploreWithProgress } from "../../lib/design.js";
import { sentence } from "../../lib/messages.js";
import { inFile, readText } from "../input.ts";
import { type OutputOptions, print, printResult } from "../output.ts";
import { parseRules, type RuleFlags, ruleOption } from "../rule-option.ts";
import { working } from "../terminal.ts";
import { allOption, figureFormatOption, parseInteger } from "../usage.ts";
import { type VersionFlag, versionOption } from "../version-option.ts";
import { exploredDocument } from "../views/explore.ts";
import { count } from "../words.js";

interface Options extends OutputOptions, RuleFlags, VersionFlag {
  depth?: string;
}

export function exploreCommand(): Command {
  return new Command("explore")
    .summary(sentence("help-explore"))
    .description(sentence("help-explore-details"))
    .argument("[file]", sentence("help-explore-file"))
    .addOption(versionOption())
    .addOption(ruleOption())
    .option("--depth <n>", sentence("help-explore-depth"))
    .addOption(figureFormatOption())
    .addOption(allOption())
    .action(explore);
}

async function explore(file: string | undefined, options: Options): Promise<void> {
  const depth = parseInteger(options.depth ?? "6", "--depth", 1, 9);
  const rules = parseRules(options);
  const head = file === undefined ? undefined : await readText(file);
  try {
    const onProgress = (states: number) => working("progress-exploring", { depth, states: count(states) });
    onProgress(0);
    const settings = { depth, version: options.kaasVersion, rules };
    const [result, svg] = exploreWithProgress(head, settings, onProgress, options.format === "svg");
    if (svg) return print(svg);
    const source = [file ?? [], options.rule ?? []].flat().join(", ");
    await printResult(options, result, (all) => exploredDocument(result, source, all));
  } catch (error) {
    throw file === undefined ? error : inFile(error, file);
  }
}
