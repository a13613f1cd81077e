// Most tests run the command in a thread (support/node/command.mjs). That must give what a process gives.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";

import { runInProcess, runInThread } from "../../support/node/command.mjs";
import { home, tests } from "../../support/node/project.mjs";

const executable = join(home, "dist/cli.js");

test("a call in the thread has the output and exit code of a process, whatever ran before it", () => {
  const statuses = [
    "analyze snapshots/messy.tar --lang zh",
    "analyze snapshots/healthy.tar --format json",
    "analyze missing.tar",
    "plan snapshots/healthy.tar --restart all --format md",
    "diff snapshots/healthy.tar snapshots/messy.tar",
    "diagnose cases/logs/reports/01/input.log --lang zh",
    "run scenarios/leader-assigns.json",
    "twin scenarios/leader-assigns.json",
    "export --html scenarios/leader-assigns.json",
    "explore --depth 1",
    "claims",
    "deploy --consumers 2 --partitions 2",
    "assign --help",
    "explain orders --brokers a,b",
    "runbook rebalance",
    "learn",
    "drill",
    "analyse",
    "--help",
  ].map((line) => {
    const expected = runInProcess(executable, line.split(" "), { cwd: tests, timeout: 120_000 });
    assert.deepEqual(runInThread(executable, line.split(" "), tests), expected, line);
    return expected.status;
  });
  assert.deepEqual([...new Set(statuses)].sort(), [0, 1, 2]);
});
