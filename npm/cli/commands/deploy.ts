import { Command, Option } from "commander";

import { compareByRun, deploymentFigure } from "../../lib/deployment.js";
import { sentence } from "../../lib/messages.js";
import type { DeploymentOptions } from "../../types.d.ts";
import { orrery } from "../library.ts";
import { type OutputOptions, print, printOpened, warn } from "../output.ts";
import { working } from "../terminal.ts";
import { allOption, figureFormatOption, oneOf, UsageError } from "../usage.ts";

type Options = OutputOptions & { scenario?: string } & { [Name in keyof DeploymentOptions]?: string | true };

const PROTOCOLS = ["eager", "cooperative", "consumer"] as const;
const OUTPUT_OPTIONS = ["all", "format", "scenario"];

export function deployCommand(): Command {
  return new Command("deploy")
    .summary(sentence("help-deploy"))
    .description(sentence("help-deploy-details"))
    .option("--consumers <n>", sentence("help-deploy-consumers"))
    .option("--partitions <n>", sentence("help-deploy-partitions"))
    .option("--downtime-ms <n>", sentence("help-deploy-downtime"))
    .option("--pause-ms <n>", sentence("help-deploy-pause"))
    .option("--poll-ms <n>", sentence("help-deploy-poll"))
    .option("--poll-variation-percent <n>", sentence("help-deploy-variation"))
    .option("--assign-ms <n>", sentence("help-deploy-assign"))
    .option("--revoke-ms <n>", sentence("help-deploy-revoke"))
    .option("--session-timeout-ms <n>", sentence("help-deploy-session"))
    .option("--heartbeat-interval-ms <n>", sentence("help-deploy-heartbeat"))
    .option("--max-poll-interval-ms <n>", sentence("help-deploy-max-poll"))
    .option("--batch <n>", sentence("help-deploy-batch"))
    .option("--surge", sentence("help-deploy-surge"))
    .option("--produced-per-second <n>", sentence("help-deploy-produced"))
    .option("--processed-per-second <n>", sentence("help-deploy-processed"))
    .addOption(
      new Option("--compare-static", sentence("help-deploy-compare-static")).conflicts(["staticMembers", "scenario"]),
    )
    .option("--static-members", sentence("help-deploy-static"))
    .option("--manual-commits", sentence("help-deploy-manual"))
    .option("--kill", sentence("help-deploy-kill"))
    .option("--flavor <system>", sentence("help-deploy-flavor"))
    .option("--scenario <protocol>", sentence("help-deploy-scenario"))
    .addOption(figureFormatOption())
    .addOption(allOption())
    .action(deploy);
}

async function deploy(options: Options, command: Command): Promise<void> {
  const protocol = options.scenario === undefined ? undefined : oneOf(options.scenario, "--scenario", PROTOCOLS);
  if (options.format === "svg" && protocol !== undefined) throw new UsageError("usage-scenario-not-figure");
  if (options.format !== "svg" && options.processedPerSecond) {
    throw new UsageError("usage-requires", { name: "--processed-per-second", other: "--format svg" });
  }
  if (options.format === "svg") {
    return print(simulate(options, command, (fields) => deploymentFigure(fields, "{}", onRun)));
  }
  const opened = simulate(options, command, (fields) => compareByRun(fields, onRun));
  const selected = opened.result.outcomes.find((outcome) => outcome.protocol === protocol);
  if (selected) print(selected.scenario);
  else await printOpened({ ...options, all: options.all || options.format === "md" }, opened, []);
}

function onRun(run: number, runs: number, isLong: boolean): void {
  if (run === 1 && isLong && !process.stderr.isTTY) warn(sentence("deploy-long", { runs }));
  working("progress-runs", { run, runs });
}

/** The core checks the values. Its errors are reported under the name of the flag. */
function simulate<T>(options: Options, command: Command, run: (fields: DeploymentOptions) => T): T {
  const fields = Object.entries(options)
    .filter(([name]) => !OUTPUT_OPTIONS.includes(name))
    .map(([name, value]) => [name, /^\s*\d{1,15}\s*$/.test(String(value)) ? Number(value) : value]);
  try {
    return run(Object.fromEntries(fields));
  } catch (error) {
    const problem = error instanceof orrery.OrreryError ? error.problems?.[0] : undefined;
    const name = command.options.find((option) => problem?.path === `$.${option.attributeName()}`)?.long;
    throw problem && name ? new UsageError("deploy-option", { name, message: problem.message }) : error;
  }
}
