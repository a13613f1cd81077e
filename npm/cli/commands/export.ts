import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { Command, Option } from "commander";

import { sentence } from "../../lib/messages.js";
import { type Run, walkthroughWithRun } from "../../lib/walkthrough.js";
import type { VolumeFile } from "../../types.d.ts";
import { inFile, loadPageDocument, loadScenario } from "../input.ts";
import { scenarios } from "../library.ts";
import { ExitCode, print, warn } from "../output.ts";
import { singleFile } from "../single-file.js";
import { working } from "../terminal.ts";
import { UsageError } from "../usage.ts";
import { writeWalkthrough } from "../walkthrough-files.ts";

interface Options {
  html?: boolean;
  markdown?: string;
}

export function exportCommand(): Command {
  return new Command("export")
    .summary(sentence("help-export"))
    .description(sentence("help-export-details"))
    .argument("[path]", sentence("help-export-path"))
    .option("--html", sentence("help-export-html"))
    .addOption(new Option("--markdown <dir>", sentence("help-export-markdown")).conflicts("html"))
    .action(exportAs);
}

function exportAs(path: string | undefined, { html, markdown }: Options): Promise<void> {
  if (html) return exportPage(path);
  if (markdown === undefined) throw new UsageError("usage-no-export-format");
  if (path === undefined) throw new UsageError("usage-missing", { name: "path" });
  return exportMarkdown(path, markdown);
}

async function exportMarkdown(path: string, directory: string): Promise<void> {
  const { text, snapshot } = await loadScenario(path);
  const { files, warnings, run } = exported(path, text, snapshot);
  await writeWalkthrough(directory, files);
  print(files.map(({ name }) => `${join(directory, name)}\n`).join(""));
  for (const warning of warnings) warn(`${path}: ${warning}`);
  reportFailures(run);
}

function exported(file: string, text: string, snapshot?: VolumeFile[]): ReturnType<typeof walkthroughWithRun> {
  try {
    working("progress-simulating");
    return walkthroughWithRun(text, snapshot, file, (done, total) => working("progress-drawing", { done, total }));
  } catch (error) {
    throw inFile(error, file);
  }
}

/** Fails as `run` does. The output is still written, because it shows the failure. */
function reportFailures(run: Run): void {
  if (run.passed) return;
  warn(run.text);
  process.exitCode = run.stopped ? ExitCode.limitReached : ExitCode.checkFailed;
}

async function exportPage(path: string | undefined): Promise<void> {
  // Relative to the bundle, dist/cli.js.
  const page = singleFile(await readFile(new URL("./site/app.js", import.meta.url), "utf8"));
  if (path === undefined) return print(page);
  const { json, run } = await loadPageDocument(path);
  print(embed(page, json));
  // A volume is an array of files.
  if (!json.startsWith("[")) reportFailures(run ?? scenarios.play(json, { snapshot: [], file: path, lines: false }));
}

function embed(page: string, json: string): string {
  // Without `<`, the data cannot close its element.
  const script = `<script type="application/json" id="given">${json.replaceAll("<", "\\u003c")}</script>`;
  const end = page.lastIndexOf("</body>");
  return `${page.slice(0, end)}  ${script}\n  ${page.slice(end)}`;
}
