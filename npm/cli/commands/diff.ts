import { Command } from "commander";

import { sentence } from "../../lib/messages.js";
import type { VolumeFile } from "../../types.d.ts";
import { loadVolume, requireAssignment } from "../input.ts";
import { orrery, volumes } from "../library.ts";
import { type OutputOptions, printResult, REDACTED_PATH } from "../output.ts";
import { diffDocument } from "../render.js";
import { allOption, formatOption, redactOption, UsageError } from "../usage.ts";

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
  const result = orrery.diff(await loadSide(before), await loadSide(after), { redact });
  const [left, right] = redact ? [`${REDACTED_PATH}-1`, `${REDACTED_PATH}-2`] : [before, after];
  printResult(options, result, (all) => diffDocument(result, left, right, all));
}

async function loadSide(path: string): Promise<VolumeFile[]> {
  const volume = await loadVolume(path);
  requireAssignment(volume);
  return volume.files;
}
