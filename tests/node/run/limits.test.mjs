import assert from "node:assert/strict";
import { test } from "node:test";

import { cli, json } from "../../support/node/project.mjs";

test("a recording that reaches a limit of the simulator exits with 3", () => {
  const input = JSON.stringify(json("cases/safe-advice/written/limits/million-partitions.json"));
  const { status, stderr } = cli(3, ["run", "-", "--record", "--all"], { input });
  assert.match(stderr, /simulator's limit/);
  assert.equal(status, 3);
});
