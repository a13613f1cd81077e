// Reads the settings of Kafka's brokers. Not every login may, so a failure here never prevents a copy.
import { readFile } from "node:fs/promises";
import { join } from "node:path";

import { core } from "../../lib/core.js";
import { progress } from "../terminal.ts";
import type { BrokerSettings } from "./archive.ts";
import { ProgramError } from "./program.ts";
import type { Scripts } from "./scripts.ts";

const SCRIPT = "kafka-configs";
const ARGUMENTS = ["--describe", "--all", "--entity-type", "brokers"];

type Reader = (scripts: Scripts, scratch: string) => Promise<BrokerSettings | undefined>;

export function settingsReader(connection: string[]): Reader {
  let isRefused: boolean | undefined;
  return async (scripts, scratch) => {
    if (isRefused) return undefined;
    progress("progress-running", { name: SCRIPT });
    const file = join(scratch, "settings");
    const ended = await scripts.run(SCRIPT, [...connection, ...ARGUMENTS], file).catch((error) => {
      if (!(error instanceof ProgramError)) throw error;
    });
    const settings: BrokerSettings = JSON.parse(
      core().brokerSettings(await readFile(file, "utf8"), ended?.status === 0),
    );
    const hasAny = Object.values(settings).some((own) => Object.keys(own).length > 0);
    // If the first call ends by itself without an answer, so would the later ones.
    isRefused ??= !hasAny && ended !== undefined;
    return isRefused || Object.keys(settings).length === 0 ? undefined : settings;
  };
}
