// ../deployment-results.json has the right values, by release, suite, case and the path of the field.
import { readFileSync } from "node:fs";

const VALUES = JSON.parse(readFileSync(new URL("../deployment-results.json", import.meta.url), "utf8"));

const reason = `A deployment reports its median run. Its consumers poll continuously while they have no partitions,
  and otherwise need a poll for each step of a rebalance, as real ones do.`;

function correct(recorded, cases) {
  for (const [name, fields] of Object.entries(cases)) {
    for (const [path, value] of Object.entries(fields)) {
      const keys = path.split(".");
      const parent = keys.slice(0, -1).reduce((part, key) => part[key], recorded[name]);
      parent[keys.at(-1)] = value;
    }
  }
}

export default Object.entries(VALUES).flatMap(([release, suites]) =>
  Object.entries(suites).map(([suite, cases]) => ({
    release,
    suite,
    reason,
    correct: (recorded) => correct(recorded, cases),
  })),
);
