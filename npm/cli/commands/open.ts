import { Command } from "commander";

import { sentence } from "../../lib/messages.js";
import { openBrowser } from "../browser.ts";
import { isRereadable, loadPageFiles } from "../input.ts";
import { volumes } from "../library.ts";
import { print, warn } from "../output.ts";
import { serve, type VolumeSource } from "../server.ts";
import type { PortRange } from "../site.ts";
import { parseInteger } from "../usage.ts";

interface Options {
  port?: string;
  open?: boolean;
}

const PORT_MAX = 65535;

export function openCommand(): Command {
  return new Command("open")
    .summary(sentence("help-open"))
    .description(sentence("help-open-details"))
    .argument("[path]", sentence("help-volume"))
    .option("--port <port>", sentence("help-open-port"))
    .option("--open", sentence("help-open-open"))
    .action(open);
}

async function open(path: string | undefined, options: Options): Promise<void> {
  const ports = parsePorts(options.port ?? "0");
  const url = await serve(ports, path === undefined ? undefined : await volumeSource(path));
  print(`${url}\n`);
  warn(sentence("serving"));
  if (options.open) await openBrowser(url);
}

function parsePorts(text: string): PortRange {
  const [, from = text, to = text] = /^(\d+)-(\d+)$/.exec(text) ?? [];
  const first = parseInteger(from, "--port", 0, PORT_MAX);
  return { first, last: parseInteger(to, "--port", first, PORT_MAX) };
}

/** Reads the volume now, so that errors appear in the terminal, and again for each request unless it is a pipe. */
async function volumeSource(path: string): Promise<VolumeSource> {
  const files = await loadPageFiles(path);
  return (await isRereadable(path)) ? async () => (await volumes.readTree(path)).files : async () => files;
}
