import { Command } from "commander";

import { refuse } from "../../lib/error.js";
import { changesOfStep, invalidStep, splitRestartFlag, unknownGroups } from "../../lib/internal.js";
import { sentence } from "../../lib/messages.js";
import { openPlan } from "../../lib/plan.js";
import type { BrokerChange, PlanConsumers, VolumeFile } from "../../types.d.ts";
import { type IgnoreFlags, ignoreFileOption, ignoreOption, readIgnored } from "../ignore-options.ts";
import { loadVolume, readCluster, readGroupIds, withVolume } from "../input.ts";
import { orrery } from "../library.ts";
import { firstFew } from "../lists.ts";
import { type OutputOptions, print, printOpened, REDACTED_PATH, reportGate, warn } from "../output.ts";
import { working } from "../terminal.ts";
import {
  allOption,
  collect,
  figureFormatOption,
  oneOf,
  parseConditions,
  parseInteger,
  parseNames,
  redactOption,
  UsageError,
} from "../usage.ts";
import { runningVersionOption, type VersionFlag } from "../version-option.ts";
import { safe } from "../words.js";

interface Options extends OutputOptions, IgnoreFlags, VersionFlag {
  how?: string;
  batch?: string;
  active?: string;
  consumers?: string;
  heartbeatIntervalMs?: string;
  sessionTimeoutMs?: string;
  maxPollIntervalMs?: string;
  partitions?: string;
  failOn?: string[];
  redact?: boolean;
}

interface Step {
  kind: (typeof STEP_KINDS)[number];
  value: string;
}

const STEP_KINDS = ["restart", "down", "drain", "add", "remove", "scale", "rule"] as const;
const COUNT_MAX = 999_999_999;
const UNKNOWN_GROUPS_SHOWN = 8;

export function planCommand(): Command {
  const command = new Command("plan")
    .summary(sentence("help-plan"))
    .description(sentence("help-plan-details"))
    .argument("<path...>", sentence("help-cluster"))
    .optionsGroup(sentence("help-plan-steps"))
    .option("--restart <ids>", sentence("help-plan-restart"))
    .option("--down <ids>", sentence("help-plan-down"))
    .option("--drain <ids>", sentence("help-plan-drain"))
    .option("--add <ids>", sentence("help-plan-add"))
    .option("--remove <ids>", sentence("help-plan-remove"))
    .option("--scale <n>", sentence("help-plan-scale"))
    .option("--rule <rule=variant>", sentence("help-plan-rule"))
    .optionsGroup("Options:")
    .option("--how <mode>", sentence("help-plan-how"))
    .option("--batch <n>", sentence("help-plan-batch"))
    .option("--active <groups>", sentence("help-plan-active"))
    .option("--consumers <n>", sentence("help-plan-consumers"))
    .option("--heartbeat-interval-ms <n>", sentence("help-plan-heartbeat"))
    .option("--session-timeout-ms <n>", sentence("help-plan-session"))
    .option("--max-poll-interval-ms <n>", sentence("help-plan-poll"))
    .option("--partitions <n>", sentence("help-plan-partitions"))
    .option("--fail-on <limit>", sentence("help-plan-fail-on"), collect)
    .addOption(runningVersionOption())
    .addOption(ignoreOption())
    .addOption(ignoreFileOption())
    .addOption(figureFormatOption())
    .addOption(allOption())
    .addOption(redactOption());
  // The order of steps matters across options, and only the events preserve it.
  const steps: Step[] = [];
  for (const kind of STEP_KINDS) command.on(`option:${kind}`, (value: string) => steps.push({ kind, value }));
  return command.action((paths: string[], options: Options) => runPlan(paths, steps, options));
}

async function runPlan(paths: string[], steps: Step[], options: Options): Promise<void> {
  const changes = parseChanges(steps, options);
  const consumers = parseConsumers(options);
  const { redact, lang, kaasVersion: version } = options;
  const failOn = parseConditions(options.failOn);
  const ignore = await readIgnored(options);
  const volume = await readCluster(paths, (path) => loadVolume(path, redact));
  const flavor = volume.tables && ("kafka" as const);
  const active = await loadActive(options.active, volume.files);

  working("progress-analyzing");
  const onStep = (steps: number) => working("plan-progress", { steps });
  const isBrief = !options.all && options.format !== "json" && options.format !== "md";
  const style = options.format === "svg" ? "{}" : undefined;
  const planned = withVolume(volume, (files) => {
    try {
      const settings = { active, consumers, failOn, ignore, redact, flavor, version, lang, paths };
      return openPlan(files, changes, settings, { style, isBrief, onStep });
    } catch (error) {
      if (!(error instanceof orrery.OrreryError) || error.file !== undefined) throw error;
      if (flavor === "kafka" || changes.length === 1) throw error;
      const invalid = invalidStep(files, changes, redact);
      if (invalid !== null) refuse("plan-step", { step: invalid.step, message: invalid.messages.join(" ") });
      throw error;
    }
  });
  // A lone assignment.json has no offsets files, so most groups would look unknown.
  if (Array.isArray(active) && volume.single === undefined && !volume.tables)
    warnUnknown(unknownGroups(volume.files, active), redact);
  const path = redact ? REDACTED_PATH : paths.join(", ");
  if (style) print(planned.output.svg() ?? "");
  else await printOpened(options, planned, [path], []);
  reportGate(planned.result.gate, options);
}

function parseChanges(steps: Step[], options: Options): BrokerChange[] {
  if (steps.length === 0)
    throw new UsageError("usage-steps", { known: STEP_KINDS.map((kind) => `--${kind}`).join(", ") });
  const defaults = { how: parseHow(options.how ?? "crash"), batch: parseBatch(options.batch ?? "1") };
  // Values are checked here first, so that a usage error names its flag.
  return steps.flatMap(({ kind, value }) => {
    if (kind === "restart") {
      const [brokers, how, batch] = splitRestartFlag(value);
      parseNames([brokers], "--restart");
      return changesOfStep(kind, brokers, parseHow(how ?? defaults.how), parseBatch(batch ?? defaults.batch));
    }
    if (kind === "scale") parseInteger(value, "--scale", 1, COUNT_MAX);
    else if (kind !== "rule") parseNames([value], `--${kind}`);
    return changesOfStep(kind, value);
  });
}

const parseHow = (text: string) => oneOf(text, "--how", ["crash", "replace", "kill", "drain"]);
const parseBatch = (text: string) => String(parseInteger(text, "--batch", 1, COUNT_MAX));

/** The core checks the ranges. */
function parseConsumers(options: Options): PlanConsumers {
  const integer = (value: string | undefined, name: string) =>
    value === undefined ? undefined : parseInteger(value, name, 1, 2 ** 31 - 1);
  return {
    count: integer(options.consumers, "--consumers"),
    heartbeatIntervalMs: integer(options.heartbeatIntervalMs, "--heartbeat-interval-ms"),
    sessionTimeoutMs: integer(options.sessionTimeoutMs, "--session-timeout-ms"),
    maxPollIntervalMs: integer(options.maxPollIntervalMs, "--max-poll-interval-ms"),
    partitions: integer(options.partitions, "--partitions"),
  };
}

async function loadActive(source: string | undefined, files: VolumeFile[]) {
  if (source === undefined) return undefined;
  return (["all", "entries"] as const).find((word) => word === source.toLowerCase()) ?? readGroupIds(source, files);
}

/** Warns of --active groups that the volume does not have, which are probably typing errors. */
function warnUnknown(groups: string[], redact = false): void {
  if (groups.length === 0) return;
  const quoted = groups.map((group) => JSON.stringify(group));
  const shown = firstFew(quoted, redact ? 0 : UNKNOWN_GROUPS_SHOWN);
  warn(sentence("plan-unknown-groups", { count: groups.length, groups: safe(shown) }));
}
