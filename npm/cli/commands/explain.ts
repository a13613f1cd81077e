import { Command, Option } from "commander";
import { core } from "../../lib/core.js";
import type { Snapshot } from "../../lib/core-glue.js";
import { ask } from "../../lib/error.js";
import { lookupOf } from "../../lib/explain.js";
import { readTables } from "../../lib/kafka-tables.js";
import { sentence } from "../../lib/messages.js";
import { opened as read } from "../../lib/output.js";
import { inVersion, loaded } from "../../lib/report.js";
import { readInputs, type TableInput } from "../../lib/table-files.js";
import type { Assignment, ExplainOptions, Health } from "../../types.d.ts";
import {
  type AnalysisFlags,
  nowOption,
  parseAnalysisOptions,
  rejectKaasOptions,
  slotsOption,
} from "../analysis-options.ts";
import { openCluster, requireAccepted } from "../input.ts";
import type { OpenedVolume } from "../library.ts";
import { type OutputOptions, print, printOpened, REDACTED_PATH, warn, warnAboutCopy } from "../output.ts";
import { working } from "../terminal.ts";
import {
  allOption,
  collect,
  figureFormatOption,
  oneOf,
  parseBrokerList,
  parseInteger,
  parseNames,
  redactOption,
  resolveBroker,
  UsageError,
} from "../usage.ts";
import { runningVersionOption } from "../version-option.ts";
import { safe } from "../words.js";

interface Options extends OutputOptions, AnalysisFlags {
  volume?: string[];
  flavor?: string;
  partitions?: string;
  brokers?: string[];
  dead?: string[];
  draining?: string[];
  redact?: boolean;
}

export function explainCommand(): Command {
  return new Command("explain")
    .summary(sentence("help-explain"))
    .description(sentence("help-explain-details"))
    .argument("<group>", sentence("help-explain-group"))
    .argument("[path]", sentence("help-explain-path"))
    .addOption(
      new Option("--volume <path>", sentence("help-cluster"))
        .argParser(collect)
        .conflicts(["brokers", "dead", "draining"]),
    )
    .option("--flavor <system>", sentence("help-explain-flavor"))
    .option("--partitions <n>", sentence("help-explain-partitions"))
    .option("--brokers <ids>", sentence("help-explain-brokers"), collect)
    .option("--dead <ids>", sentence("help-explain-dead"), collect)
    .option("--draining <ids>", sentence("help-explain-draining"), collect)
    .addOption(runningVersionOption().conflicts("brokers"))
    .addOption(nowOption().conflicts("brokers"))
    .addOption(slotsOption().conflicts("brokers"))
    .addOption(figureFormatOption())
    .addOption(allOption())
    .addOption(redactOption())
    .action(explain);
}

async function explain(group: string, source: string | undefined, options: Options): Promise<void> {
  if (source !== undefined && (options.brokers ?? options.dead ?? options.draining)) {
    throw new UsageError("usage-excess", { name: "explain", expected: 1, got: 2 });
  }
  const { redact } = options;
  if (redact && options.format === "svg")
    throw new UsageError("usage-conflict", { name: "--redact", other: "--format svg" });
  const flavor = options.flavor === undefined ? undefined : oneOf(options.flavor, "--flavor", ["kaas", "kafka"]);
  const analysis = parseAnalysisOptions(options);
  const paths = [...new Set([...(options.volume ?? []), ...(source === undefined ? [] : [source])])];
  const path = paths.pop();
  const opened = path === undefined ? undefined : await openCluster([path]);
  const found = opened && (opened.tables ? "kafka" : "kaas");
  if (flavor && found && flavor !== found) throw new UsageError("kafka-other-flavor", { flavor, found });
  // Tables add up, whereas a later volume replaces an earlier one.
  const tables: TableInput[] = [];
  for (const earlier of paths) {
    const own = opened?.tables && (await openCluster([earlier])).tables;
    if (own) tables.push(...own);
    else warn(sentence("explain-ignored", redact ? { path: "…", other: "…" } : { path: earlier, other: path }));
  }
  if ((flavor ?? found) === "kafka")
    return explainInKafka(group, opened?.tables ? [...tables, ...opened.tables] : null, options);
  if (options.partitions !== undefined) throw new UsageError("kafka-partitions-option");
  if (opened) prepareVolume(opened, redact ? REDACTED_PATH : String(path), redact);
  if (opened) return show(inVersion(opened.volume, analysis), group, analysis, options);
  const text = JSON.stringify(assignmentOf(parseBrokers(options)));
  const mayMeanKafka = options.flavor === undefined && !options.brokers?.join().includes("kaas");
  return show(loaded([{ path: "assignment.json", kind: "file", text }]), group, {}, options, mayMeanKafka);
}

function explainInKafka(group: string, tables: TableInput[] | null, options: Options): Promise<void> {
  rejectKaasOptions(options);
  if (options.brokers ?? options.dead ?? options.draining) warn(sentence("kafka-brokers-unused"));
  const partitions =
    options.partitions === undefined ? undefined : parseInteger(options.partitions, "--partitions", 1, 2 ** 31 - 1);
  working("progress-analyzing");
  return show(tables ? readInputs(tables) : readTables(null), group, { partitions }, options);
}

/** `mayMeanKafka` is given for a snapshot that was made from a list of brokers. */
async function show(
  snapshot: Snapshot,
  group: string,
  facts: ExplainOptions,
  options: Options,
  mayMeanKafka?: boolean,
) {
  const lookup = lookupOf({ ...facts, redact: options.redact, lang: options.lang });
  if (mayMeanKafka !== undefined) lookup.withoutVolume(mayMeanKafka);
  if (options.format === "svg") return print(ask(() => core().lookupFigure(snapshot, group, lookup, "{}")));
  await printOpened(options, read(ask(() => lookup.of(snapshot, group))), [], []);
}

function prepareVolume(opened: OpenedVolume, label: string, redact?: boolean): void {
  warnAboutCopy(opened, label, redact);
  requireAccepted(opened);
  working("progress-analyzing");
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
