import { Command } from "commander";

import { refuse } from "../../lib/error.js";
import { invalidStep, unknownGroups } from "../../lib/internal.js";
import { sentence } from "../../lib/messages.js";
import type { BrokerChange, Plan } from "../../types.d.ts";
import { loadVolume, readText, withVolume } from "../input.ts";
import { orrery } from "../library.ts";
import { ExitCode, type OutputOptions, printResult, REDACTED_PATH, warn } from "../output.ts";
import { mostUnserved, planDocument } from "../render.js";
import {
  allOption,
  collect,
  formatOption,
  oneOf,
  parseInteger,
  parseNames,
  redactOption,
  UsageError,
} from "../usage.ts";
import { count, safe } from "../words.js";

interface Options extends OutputOptions {
  how?: string;
  batch?: string;
  active?: string;
  failOn?: string[];
  redact?: boolean;
}

interface Step {
  kind: (typeof STEP_KINDS)[number];
  value: string;
}

/** A quantity that --fail-on can limit, and the key of the message that names it. */
interface Metric {
  key: string;
  measure(plan: Plan): number;
}

const STEP_KINDS = ["restart", "down", "drain", "add", "remove", "scale", "rule"] as const;
const METRICS = new Map<string, Metric>([
  ["moved", { key: "gate-moved", measure: ({ moves }) => moves }],
  ["touched", { key: "gate-touched", measure: ({ touched }) => touched }],
  ["unserved", { key: "gate-unserved", measure: mostUnserved }],
  ["unowned", { key: "gate-unowned", measure: ({ bill }) => bill.unownedSeconds }],
]);
const COUNT_MAX = 999_999_999;
const UNKNOWN_GROUPS_SHOWN = 8;

export function planCommand(): Command {
  const command = new Command("plan")
    .summary(sentence("help-plan"))
    .description(sentence("help-plan-details"))
    .argument("<path>", sentence("help-volume"))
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
    .option("--fail-on <limit>", sentence("help-plan-fail-on"), collect)
    .addOption(formatOption())
    .addOption(allOption())
    .addOption(redactOption());
  // The order of steps matters across options, and only the events preserve it.
  const steps: Step[] = [];
  for (const kind of STEP_KINDS) command.on(`option:${kind}`, (value: string) => steps.push({ kind, value }));
  return command.action((path: string, options: Options) => plan(path, steps, options));
}

async function plan(path: string, steps: Step[], options: Options): Promise<void> {
  const changes = parseChanges(steps, options);
  const limits = (options.failOn ?? []).map(parseLimit);
  const active = await loadActive(options.active);
  const { redact } = options;
  const volume = await loadVolume(path);

  const result = withVolume(volume, (files) => {
    try {
      return orrery.plan(files, changes, { active, redact });
    } catch (error) {
      if (!(error instanceof orrery.OrreryError) || error.file !== undefined || changes.length === 1) throw error;
      const invalid = invalidStep(files, changes, redact);
      if (invalid !== null) refuse("plan-step", { step: invalid.step, message: invalid.messages.join(" ") });
      throw error;
    }
  });
  // A lone assignment.json has no offsets files, so most groups would look unknown.
  if (Array.isArray(active) && volume.single === undefined) warnUnknown(unknownGroups(volume.files, active), redact);
  printResult(options, result, (all) => planDocument(result, redact ? REDACTED_PATH : path, all));

  for (const { key, measure, limit } of limits) {
    const value = measure(result);
    if (value <= Number(limit)) continue;
    warn(sentence("gate", { what: sentence(key, { value: count(value) }), limit: count(limit) }));
    process.exitCode = ExitCode.checkFailed;
  }
}

function parseChanges(steps: Step[], options: Options): BrokerChange[] {
  if (steps.length === 0)
    throw new UsageError("usage-steps", { known: STEP_KINDS.map((kind) => `--${kind}`).join(", ") });
  const how = oneOf(options.how ?? "crash", "--how", ["crash", "drain"]);
  const batch = parseInteger(options.batch ?? "1", "--batch", 1, COUNT_MAX);
  return steps.flatMap(({ kind, value }): BrokerChange | BrokerChange[] => {
    switch (kind) {
      case "restart":
        return { restart: value === "all" ? "all" : parseNames([value], "--restart"), how, batch };
      case "scale":
        return { scale: parseInteger(value, "--scale", 1, COUNT_MAX) };
      case "rule": {
        // The core checks both names.
        const [rule, ...variant] = value.split("=");
        return { rule, variant: variant.join("=") } as BrokerChange;
      }
      default:
        return parseNames([value], `--${kind}`).map((broker) => ({ [kind]: broker }) as BrokerChange);
    }
  });
}

function parseLimit(text: string): Metric & { limit: string } {
  const [, name = "", limit = ""] = /^(\w+)>(\d+)$/.exec(text) ?? [];
  const metric = METRICS.get(name);
  if (metric !== undefined) return { ...metric, limit };
  const known = Array.from(METRICS.keys(), (name) => `"${name}>N"`).join(", ");
  throw new UsageError("usage-gate", { value: safe(text), known });
}

async function loadActive(source?: string): Promise<"all" | "entries" | string[] | undefined> {
  if (source === undefined || source === "all" || source === "entries") return source;
  const text = (await readText(source)).replace(/^\ufeff/, "");
  try {
    const groups: unknown = JSON.parse(text);
    if (Array.isArray(groups) && groups.every((group) => typeof group === "string")) return groups;
  } catch {
    // Not JSON: one group per line.
  }
  if (source.endsWith(".json")) throw new UsageError("usage-active", { path: safe(source) });
  return text.split(/\r?\n/).filter((line) => line !== "");
}

/** Warns of --active groups that the volume does not have, which are probably typing errors. */
function warnUnknown(groups: string[], redact = false): void {
  if (groups.length === 0) return;
  const shown = redact ? [] : groups.slice(0, UNKNOWN_GROUPS_SHOWN).map((group) => JSON.stringify(group));
  if (shown.length < groups.length) shown.push("…");
  warn(sentence("plan-strangers", { count: groups.length, groups: safe(shown.join(", ")) }));
}
