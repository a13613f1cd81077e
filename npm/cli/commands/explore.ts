import { Command } from "commander";

import { sentence } from "../../lib/messages.js";
import { readText } from "../input.ts";
import { orrery } from "../library.ts";
import { type OutputOptions, printResult } from "../output.ts";
import { progress } from "../terminal.ts";
import { allOption, formatOption, parseInteger } from "../usage.ts";
import { exploredDocument } from "../views/explore.ts";

interface Options extends OutputOptions {
  depth?: string;
}

export function exploreCommand(): Command {
  return new Command("explore")
    .summary(sentence("help-explore"))
    .description(sentence("help-explore-details"))
    .argument("[file]", sentence("help-explore-file"))
    .option("--depth <n>", sentence("help-explore-depth"))
    .addOption(formatOption())
    .addOption(allOption())
    .action(explore);
}

async function explore(file: string | undefined, options: Options): Promise<void> {
  const depth = parseInteger(options.depth ?? "6", "--depth", 1, 9);
  const head = file === undefined ? undefined : await readText(file);
  try {
    progress("progress-exploring", { depth });
    const result = orrery.explore(head, { depth });
    await printResult(options, result, (all) => exploredDocument(result, file, all));
  } catch (error) {
    throw error instanceof orrery.OrreryError ? Object.assign(error, { file }) : error;
  }
}
