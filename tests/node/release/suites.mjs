// Runs the release cases against a built package.
import { mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { outcome } from "./compare.mjs";
import { writeInputs } from "./inputs.mjs";

/** Each suite is a module in this directory and a file in tests/fixtures/release. */
export const SUITES = ["entries", "library", "errors", "cluster", "cli"];

/** The outcome of each case of a suite, by name. `home` is the directory of the package's package.json. */
export async function observe(suite, home) {
  const { cases } = await import(`./${suite}.mjs`);
  const require = createRequire(join(home, "package.json"));
  const directory = mkdtempSync(join(tmpdir(), "kaas-orrery-release-"));
  try {
    writeInputs(directory);
    const context = { api: require("kaas-orrery"), manifest: require("./package.json"), home, directory };
    const outcomes = {};
    for (const [name, call] of cases(context)) {
      if (name in outcomes) throw new Error(`two cases are named "${name}"`);
      outcomes[name] = await outcome(call);
    }
    return outcomes;
  } finally {
    rmSync(directory, { recursive: true });
  }
}
