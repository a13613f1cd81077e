import { Command, Option } from "commander";
import { comparison, INTERVAL_MS_MAX, openDiff } from "../../lib/diff.js";
import { withHandle } from "../../lib/failure.js";

import { sentence } from "../../lib/messages.js";
import { type AnalysisFlags, parseAnalysisOptions } from "../analysis-options.ts";
import { type IgnoreFlags, ignoreFileOption, ignoreOption, readIgnored } from "../ignore-options.ts";
import { openCluster, requireAccepted, snapshotOf } from "../input.ts";
import { type OpenedVolume, volumes } from "../library.ts";
import { type OutputOptions, printOpened, REDACTED_PATH, reportGate, warnAboutCopy } from "../output.ts";
import { writeRestore } from "../restore-files.ts";
import {
  allOption,
  collect,
  formatOption,
  parseConditions,
  parseDuration,
  redactOption,
  UsageError,
} from "../usage.ts";
import { runningVersionOption } from "../version-option.ts";
import { safe } from "../words.js";

interface Options extends OutputOptions, AnalysisFlags, IgnoreFlags {
  redact?: boolean;
  restore?: string;
  earlier?: string;
  interval?: string;
  failOn?: string[];
}

export function diffCommand(): Command {
  return new Command("diff")
    .summary(sentence("help-diff"))
    .description(sentence("help-diff-details"))
    .argument("<before>", sentence("help-diff-before"))
    .argument("<after...>", sentence("help-diff-after"))
    .option("--interval <time>", sentence("help-diff-interval"))
    .option("--fail-on <condition>", sentence("help-diff-fail-on"), collect)
    .option("--earlier <copy>", sentence("help-diff-earlier"))
    .addOption(ignoreOption())
    .addOption(ignoreFileOption())
    .addOption(runningVersionOption())
    .option("--now <time>", sentence("help-diff-now"))
    .addOption(new Option("--restore <directory>", sentence("help-diff-restore")).conflicts("redact"))
    .addOption(formatOption())
    .addOption(allOption())
    .addOption(redactOption())
    .action(diff);
}

async function diff(before: string, after: string[], options: Options): Promise<void> {
  const { redact, lang, restore, earlier } = options;
  const series = [before, ...after];
  const paths = earlier === undefined ? series : [...series, earlier];
  if (paths.filter((path) => path === volumes.STDIN).length > 1) throw new UsageError("usage-stdin");
  const { now, version } = parseAnalysisOptions(options);
  const failOn = parseConditions(options.failOn);
  const settings = { redact, lang, now, version, restore, earlier, paths, failOn, ignore: await readIgnored(options) };
  if (new Set(series).size === 1 && withHandle(comparison(settings), (own) => own.failsOnWorse()))
    throw new UsageError("usage-same-copy");
  const labels = paths.map((path, index) =>
    redact ? `${REDACTED_PATH}-${index < series.length ? index + 1 : 0}` : path,
  );
  const intervalMs =
    options.interval === undefined ? undefined : parseDuration(options.interval, "--interval", INTERVAL_MS_MAX);
  const sides = [];
  for (const [index, path] of paths.entries())
    sides.push({ name: safe(path), snapshot: snapshotOf(await openSide(path, labels[index], redact)) });
  if (intervalMs !== undefined && !sides.some(({ snapshot }) => snapshot.isTables()))
    throw new UsageError("kafka-interval-option");
  const opened = openDiff(sides, { ...settings, intervalMs });
  if (restore && opened.result.restore) await writeRestore(restore, opened.result.restore);
  await printOpened(options, opened, labels, []);
  reportGate(opened.result.gate, options);
}

async function openSide(path: string, label: string, redact?: boolean): Promise<OpenedVolume> {
  const opened = await openCluster([path]);
  if (opened.tables) return opened;
  warnAboutCopy(opened, label, redact);
  if (!opened.volume.isOffsetsOnly()) requireAccepted(opened);
  return opened;
}
