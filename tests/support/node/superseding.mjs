// Where Kafka 4.4.0 differs from a vector or a table, tests/superseding has its result under the same path.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

import { tests } from "./project.mjs";

/** Returns the file to run for a path under tests/. */
export function currentVector(path) {
  const newer = join(tests, "superseding", path);
  return existsSync(newer) ? newer : join(tests, path);
}

/** Returns a table's cases with the results of Kafka 4.4.0. */
export function currentCases(path) {
  const [cases, newer] = [join(tests, path), currentVector(path)].map((file) => JSON.parse(readFileSync(file, "utf8")));
  return cases.map((given) => ({ ...given, ...newer.find(({ name }) => name === given.name) }));
}
