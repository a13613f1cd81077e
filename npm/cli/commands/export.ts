import { readFile } from "node:fs/promises";
import { Command } from "commander";

import { sentence } from "../../lib/messages.js";
import { loadPageDocument } from "../input.ts";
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
  print(path === undefined ? page : embed(page, await loadPageDocument(path)));
}

function embed(page: string, json: string): string {
  // Without `<`, the data cannot close its element.
  const script = `<script type="application/json" id="given">${json.replaceAll("<", "\\u003c")}</script>`;
  const end = page.lastIndexOf("</body>");
  return `${page.slice(0, end)}  ${script}\n  ${page.slice(end)}`;
}
