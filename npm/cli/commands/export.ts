import { readFile } from "node:fs/promises";
import { basename } from "node:path";
import { Command } from "commander";

import { isScenario, isSecret } from "../../lib/internal.js";
import { sentence } from "../../lib/messages.js";
import { isRereadable, loadPageFiles } from "../input.ts";
import { scenarios } from "../library.ts";
import { print } from "../output.ts";

export function exportCommand(): Command {
  return new Command("export")
    .summary(sentence("help-export"))
    .description(sentence("help-export-details"))
    .argument("[path]", sentence("help-export-path"))
    .requiredOption("--html", sentence("help-export-html"))
    .action(exportPage);
}

async function exportPage(path: string | undefined): Promise<void> {
  // Relative to the bundle, dist/cli.js.
  const page = await readFile(new URL("./orrery.html", import.meta.url), "utf8");
  if (path === undefined) return print(page);
  const scenario = await readIfScenario(path);
  if (scenario !== undefined) scenarios.refuseWrong(scenario);
  print(embed(page, scenario ?? JSON.stringify(await loadPageFiles(path))));
}

async function readIfScenario(path: string): Promise<string | undefined> {
  try {
    if (isSecret(basename(path)) || !(await isRereadable(path))) return undefined;
    const text = await readFile(path, "utf8");
    return isScenario(text) ? text : undefined;
  } catch {
    // The path is read as a volume next, which reports any error.
    return undefined;
  }
}

function embed(page: string, json: string): string {
  // Without `<`, the data cannot close its element.
  const script = `<script type="application/json" id="given">${json.replaceAll("<", "\\u003c")}</script>`;
  const end = page.lastIndexOf("</body>");
  return `${page.slice(0, end)}  ${script}\n  ${page.slice(end)}`;
}
