import { Command } from "commander";

import { sentence } from "../../lib/messages.js";
import { loadScenario } from "../input.ts";
import { orrery } from "../library.ts";
import { ExitCode, type OutputOptions, printProblems, printResult, warn } from "../output.ts";
import { progress } from "../terminal.ts";
import { allOption, formatOption } from "../usage.ts";
import { twinDocument } from "../views/twin.ts";

export function twinCommand(): Command {
  return new Command("twin")
    .summary(sentence("help-twin"))
    .description(sentence("help-twin-details"))
    .argument("<file>", sentence("help-twin-file"))
    .addOption(formatOption())
    .addOption(allOption())
    .action(twin);
}

async function twin(file: string, options: OutputOptions): Promise<void> {
  try {
    const { text, snapshot } = await loadScenario(file);
    if (snapshot.length > 0) warn(sentence("twin-snapshot"));
    progress("progress-simulating");
    const result = orrery.twins(text, { lang: options.lang });
    await printResult(options, result, (all) => twinDocument(result, all));
  } catch (error) {
    if (!(error instanceof orrery.OrreryError)) throw error;
    printProblems(error, file);
    process.exitCode = error.code === "error-too-many" ? ExitCode.limitReached : ExitCode.badInput;
  }
}
