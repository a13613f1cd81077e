// Runs the release cases against a built package.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { outcome } from "./compare.mjs";
import { corrected, readCorrections } from "./corrections.mjs";
import { fixtures, writeInputs } from "./inputs.mjs";

const FIRST = ["entries", "library", "errors", "cluster", "cli"];
const SECOND = [...FIRST, "diagnose", "tables", "volumes", "simulations", "learning", "lab"];
const THIRD = [...SECOND, "figures", "gates", "deployments", "walkthroughs", "causes", "verdicts"];
const FOURTH = [...THIRD, "conditions", "searches", "remarks", "phases", "services", "loading"];
const FIFTH = [...FOURTH, "offsets", "impacts", "symptoms", "runtimes"];
const SIXTH = [...FIFTH, "rollouts", "failovers", "questions"];
const SEVENTH = [...SIXTH, "answers", "restores", "copies"];
const EIGHTH = [...SEVENTH, "replicas", "exit-codes"];
const NINTH = [...EIGHTH, "harms"];
const TENTH = [...NINTH, "designs"];

/**
 * The releases, oldest first, each with a directory in tests/fixtures/release. A suite is a module in this directory
 * and a file there. The file holds only what the earlier releases' files do not.
 * `declarations` maps a .d.ts file to its entry point, and `imported` lists the .d.ts files that those import.
 */
export const RELEASES = {
  f4fd655: { suites: FIRST, declarations: { types: "kaas-orrery" } },
  "76c84844": { suites: SECOND, declarations: { types: "kaas-orrery", lab: "kaas-orrery/lab" } },
  "0a1ad0a9": { suites: THIRD, declarations: { types: "kaas-orrery", lab: "kaas-orrery/lab" } },
  ac7d05ee: { suites: FOURTH, declarations: { types: "kaas-orrery", lab: "kaas-orrery/lab" } },
  "3f80fc2e": { suites: FIFTH, declarations: { types: "kaas-orrery", lab: "kaas-orrery/lab" }, imported: ["scenario"] },
  bc3443c8: { suites: SIXTH, declarations: { types: "kaas-orrery", lab: "kaas-orrery/lab" }, imported: ["scenario"] },
  b3cfa9e7: { suites: SEVENTH, declarations: { types: "kaas-orrery", lab: "kaas-orrery/lab" }, imported: ["scenario"] },
  "2d641cc0": {
    suites: EIGHTH,
    declarations: { types: "kaas-orrery", lab: "kaas-orrery/lab" },
    imported: ["scenario"],
  },
  d6d55a7e: { suites: NINTH, declarations: { types: "kaas-orrery", lab: "kaas-orrery/lab" }, imported: ["scenario"] },
  d5295ecc: { suites: TENTH, declarations: { types: "kaas-orrery", lab: "kaas-orrery/lab" }, imported: ["scenario"] },
};

export const SUITES = [...new Set(Object.values(RELEASES).flatMap(({ suites }) => suites))];

export function releasesWith(suite) {
  return Object.keys(RELEASES).filter((release) => RELEASES[release].suites.includes(suite));
}

/** What a release recorded for a suite, with its corrections applied. */
export function expected(release, suite) {
  const recorded = JSON.parse(readFileSync(join(fixtures, release, `${suite}.json`), "utf8"));
  const applies = (correction) => correction.release === release && correction.suite === suite;
  return corrected(recorded, readCorrections(RELEASES).filter(applies));
}

/** The outcome of each selected case of a suite, by name. `home` is the directory of the package's package.json. */
export async function observe(suite, home, isSelected = () => true) {
  const { cases } = await import(`./${suite}.mjs`);
  const require = createRequire(join(home, "package.json"));
  const directory = mkdtempSync(join(tmpdir(), "kaas-orrery-release-"));
  try {
    writeInputs(directory);
    const context = { api: require("kaas-orrery"), require, manifest: require("./package.json"), home, directory };
    const outcomes = {};
    for (const [name, call] of cases(context)) {
      if (name in outcomes) throw new Error(`two cases are named "${name}"`);
      if (isSelected(name)) outcomes[name] = await outcome(call);
    }
    return outcomes;
  } finally {
    rmSync(directory, { recursive: true });
  }
}
