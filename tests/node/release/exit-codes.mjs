// The exit codes of the command cases in tests/cases.
//
// The tests of those cases check that the build under test gives each case's `exit`. So this suite runs a command only
// to record a release. Otherwise it reports that `exit`, which then cannot change without a correction.
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";

import { invocation } from "../support/cases.mjs";
import { runInProcess } from "../support/command.mjs";
import { json, home as tested, tests } from "../support/project.mjs";

export function* cases({ home, manifest }) {
  for (const set of readdirSync(join(tests, "cases"))) {
    const directory = join(tests, "cases", set);
    if (!existsSync(join(directory, "cases.json"))) continue;
    for (const { name, args, exit } of json(`cases/${set}/cases.json`)) {
      const record = () => runInProcess(join(home, manifest.bin["kaas-orrery"]), ...invocation(args, directory)).status;
      if (exit !== undefined) yield [`${set}/${name}`, () => ({ status: home === tested ? exit : record() })];
    }
  }
}
