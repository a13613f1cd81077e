// The option --kaas-version. --version is that of this command.
import { Option } from "commander";

import { sentence } from "../lib/messages.js";
import type { ScenarioHead } from "../types.d.ts";
import { oneOf } from "./usage.ts";

export interface VersionFlag {
  kaasVersion?: ScenarioHead["version"];
}

export const versionOption = () =>
  new Option("--kaas-version <version>", sentence("help-kaas-version")).argParser((value) =>
    oneOf(value, "--kaas-version", ["0.3.7", "0.3.63"]),
  );
