import { Command } from "commander";

import { sentence } from "../../lib/messages.js";
import { openDiff } from "../../lib/report.js";
import { openVolume, requireAccepted } from "../input.ts";
import { type OpenedVolume, volumes } from "../library.ts";
import { type OutputOptions, printResult, REDACTED_PATH, warnAboutCopy } from "../output.ts";
import { progress } from "../terminal.ts";
import { allOption, formatOption, redactOption, UsageError } from "../usage.ts";
import { diffDocument } from "../views/diff.ts";

interface Options extends OutputOptions {
  redact?: boolean;
}

export function diffCommand(): Command {
  return new Command("diff")
    .summary(sentence("help-diff"))
    .description(sentence("help-diff-details"))
    .argument("<before>", sentence("help-volume"))
    .argument("<after>", sentence("help-diff-after"))
    .addOption(formatOption())
    .addOption(allOption())
    .addOption(redactOption())
    .action(diff);
}

async function diff(before: string, after: string, options: Options): Promise<void> {
  if (before === volumes.STDIN && after === volumes.STDIN) throw new UsageError("usage-stdin");
  const { redact } = options;
  const labels = redact ? [`${REDACTED_PATH}-1`, `${REDACTED_PATH}-2`] : [before, after];
  const first = await openSide(before, labels[0], redact);
  const second = await openSide(after, labels[1], redact);
  progress("progress-analyzing");
  const result = openDiff(first.volume, second.volume, { redact, commonOnly: options.format !== "json" });
  await printResult(options, result, (all) => diffDocument(result, labels, all));
}

async function openSide(path: string, label: string, redact?: boolean): Promise<OpenedVolume> {
  const opened = await openVolume(path);
  warnAboutCopy(opened, label, redact);
  requireAccepted(opened);
  return opened;
}
