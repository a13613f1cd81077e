import { Command, Option } from "commander";

import { sentence } from "../../lib/messages.js";
import { explainGroup } from "../../lib/report.js";
import type { AnalysisOptions, Assignment, Explanation, Health } from "../../types.d.ts";
import { type AnalysisFlags, nowOption, parseAnalysisOptions, slotsOption } from "../analysis-options.ts";
import { openVolume, requireAccepted } from "../input.ts";
import { orrery } from "../library.ts";
import { type OutputOptions, printResult, warnAboutCopy } from "../output.ts";
import { progress } from "../terminal.ts";
import { allOption, collect, formatOption, parseBrokerList, parseNames, resolveBroker, UsageError } from "../usage.ts";
import { explanationDocument } from "../views/explain.ts";
import { safe } from "../words.js";

interface Options extends OutputOptions, AnalysisFlags {
  volume?: string;
  brokers?: string[];
  dead?: string[];
  draining?: string[];
}

export function explainCommand(): Command {
  return new Command("explain")
    .summary(sentence("help-explain"))
    .description(sentence("help-explain-details"))
    .argument("<group>", sentence("help-explain-group"))
    .addOption(new Option("--volume <path>", sentence("help-volume")).conflicts(["brokers", "dead", "draining"]))
    .option("--brokers <ids>", sentence("help-explain-brokers"), collect)
    .option("--dead <ids>", sentence("help-explain-dead"), collect)
    .option("--draining <ids>", sentence("help-explain-draining"), collect)
    .addOption(nowOption().conflicts("brokers"))
    .addOption(slotsOption().conflicts("brokers"))
    .addOption(formatOption())
    .addOption(allOption())
    .action(explain);
}

async function explain(group: string, options: Options): Promise<void> {
  const explanation =
    options.volume === undefined
      ? { ...orrery.explain(group, assignmentOf(parseBrokers(options))), unchecked: [sentence("explain-no-volume")] }
      : await explainInVolume(group, options.volume, parseAnalysisOptions(options));
  await printResult(options, explanation, (all) => explanationDocument(explanation, all));
}

async function explainInVolume(group: string, path: string, options: AnalysisOptions): Promise<Explanation> {
  const opened = await openVolume(path);
  warnAboutCopy(opened, path);
  requireAccepted(opened);
  progress("progress-analyzing");
  return explainGroup(opened.volume, group, options);
}

function parseBrokers(options: Options): Map<string, Health> {
  if (options.brokers === undefined) throw new UsageError("usage-source");
  const brokers = new Map<string, Health>();
  for (const id of parseBrokerList(options.brokers, "--brokers")) {
    if (brokers.has(id)) throw new UsageError("usage-twice", { name: safe(id) });
    brokers.set(id, "alive");
  }
  const known = [...brokers.keys()];
  for (const health of ["dead", "draining"] as const) {
    const names = parseNames(options[health] ?? [], `--${health}`);
    for (const id of new Set(names.map((name) => resolveBroker(name, known)))) {
      if (brokers.get(id) !== "alive") throw new UsageError("usage-both", { name: safe(id) });
      brokers.set(id, health);
    }
  }
  return brokers;
}

/** An assignment with these brokers and no groups. */
function assignmentOf(brokers: Map<string, Health>): Assignment {
  const time = "1970-01-01T00:00:00Z";
  const [controller = ""] = brokers.keys();
  return {
    controllerEpoch: 1,
    assignmentVersion: 1,
    generatedAt: time,
    controller,
    brokers: Array.from(brokers, ([id, health]) => ({ id, health, lastSeen: time })),
    partitions: [],
  };
}
