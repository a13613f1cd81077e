// Runs the scripts in examples/ against the package. `cargo xtask test tsc` checks their types.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { read, runScript } from "../../support/node/manual.mjs";
import { folder, tests } from "../../support/node/project.mjs";

const tables = (name) => join(tests, "cases/kafka-tables", name);
const volume = (name) => join(tests, `snapshots/${name}.tar`);
const run = (name, ...args) => runScript(read(`examples/${name}.mjs`), ...args);

test("the gate passes only a cluster that is known to be sound", () => {
  // The healthy volume has lost its modification times, so a frozen broker cannot be ruled out.
  const paths = [
    tables("healthy"),
    tables("faults/two-down.txt"),
    tables("healthy/state.txt"),
    volume("healthy"),
    volume("messy"),
  ];
  assert.deepEqual(
    paths.map((path) => run("gate", path).status),
    [0, 1, 2, 2, 1],
  );
});

test("the groups at risk are listed under their brokers in either system", () => {
  assert.match(
    run("groups-at-risk", tables("healthy")).stdout,
    /^Apache Kafka\n1: 0 of 6 at risk\n2: 0 of 2 at risk\n3: 0 of 4 at risk\n$/,
  );
  assert.match(
    run("groups-at-risk", volume("messy")).stdout,
    /^kaas, assignment v\d+\nkaas-0: [1-9]\d* of \d+ at risk "/,
  );
});

test("the deployment is compared and drawn", () => {
  const path = join(folder(), "deployment.svg");
  assert.match(run("deployment", path).stdout, /Eager is best, with the average partition paused/);
  assert.match(readFileSync(path, "utf8"), /<svg .*<\/svg>/s);
});
