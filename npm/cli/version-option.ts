// The option --kaas-version. --version is that of this command.
import { Option } from "commander";

import { KAAS_VERSIONS } from "../lib/kaas-versions.js";
import { sentence } from "../lib/messages.js";
import type { ScenarioHead } from "../types.d.ts";
import { oneOf } from "./usage.ts";

export interface VersionFlag {
  kaasVersion?: ScenarioHead["version"];
}

export const versionOption = (help = "help-kaas-version") =>
  new Option("--kaas-version <version>", sentence(help, { versions: KAAS_VERSIONS.join(", ") })).argParser((value) =>
    oneOf(value, "--kaas-version", KAAS_VERSIONS),
  );

/** For a command that judges a real cluster. */
export const runningVersionOption = () => versionOption("help-running-version");
