import { Command, Option } from "commander";
import { unknownGroups } from "../../lib/internal.js";
import { sentence } from "../../lib/messages.js";
import type { Assignment, Health } from "../../types.d.ts";
import { loadVolume, withVolume } from "../input.ts";
import { type LoadedVolume, orrery } from "../library.ts";
import { type OutputOptions, printResult, warn } from "../output.ts";
import { explanationDocument } from "../render.js";
import { allOption, collect, formatOption, parseNames, UsageError } from "../usage.ts";
import { safe } from "../words.js";

interface Options extends OutputOptions {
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
    .addOption(formatOption())
    .addOption(allOption())
    .action(explain);
}

async function explain(group: string, options: Options): Promise<void> {
  const volume =
    options.volume === undefined ? volumeOfBrokers(parseBrokers(options)) : await loadVolume(options.volume);
  const explanation = withVolume(volume, (files) => orrery.explain(group, files));
  if (volume.single === undefined && unknownGroups(volume.files, [group]).length > 0) warn(sentence("show-stranger"));
  printResult(options, explanation, (all) => explanationDocument(explanation, all));
}

function parseBrokers(options: Options): Map<string, Health> {
  if (options.brokers === undefined) throw new UsageError("usage-source");
  const brokers = new Map<string, Health>();
  for (const id of parseNames(options.brokers, "--brokers")) {
    if (brokers.has(id)) throw new UsageError("usage-twice", { name: safe(id) });
    brokers.set(id, "alive");
  }
  const known = safe([...brokers.keys()].join(", "));
  for (const health of ["dead", "draining"] as const) {
    for (const id of new Set(parseNames(options[health] ?? [], `--${health}`))) {
      if (!brokers.has(id)) throw new UsageError("usage-broker", { name: safe(id), known });
      if (brokers.get(id) !== "alive") throw new UsageError("usage-both", { name: safe(id) });
      brokers.set(id, health);
    }
  }
  return brokers;
}

/** A volume with these brokers and no groups. */
function volumeOfBrokers(brokers: Map<string, Health>): LoadedVolume {
  const time = "1970-01-01T00:00:00Z";
  const [controller = ""] = brokers.keys();
  const assignment: Assignment = {
    controllerEpoch: 1,
    assignmentVersion: 1,
    generatedAt: time,
    controller,
    brokers: Array.from(brokers, ([id, health]) => ({ id, health, lastSeen: time })),
    partitions: [],
  };
  return { root: "", single: "--brokers", files: [{ path: "assignment.json", text: JSON.stringify(assignment) }] };
}
