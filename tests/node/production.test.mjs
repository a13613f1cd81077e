// The gate in a cluster that is in use: other teams' routine, dangerous settings, and outages that are not the step's.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";

import { testCases } from "./support/cases.mjs";
import { cli, tests } from "./support/project.mjs";

const cwd = join(tests, "cases/production");

testCases("production");

test("analyze names a dangerous setting in one snapshot, unless it is accepted", () => {
  const analyze = (name, ...more) => cli(["analyze", `edited/c05/${name}.tar.gz`, ...more], { cwd }).stdout;
  assert.match(analyze("after"), /retention\.ms is 60000 for topic orders\. Records can then be deleted/);
  assert.doesNotMatch(analyze("before"), /dangerous-setting/);
  assert.doesNotMatch(analyze("after", "--ignore", "topic=orders,code=dangerous-setting"), /retention/);
  assert.doesNotMatch(analyze("after", "--redact"), /orders/);
});
