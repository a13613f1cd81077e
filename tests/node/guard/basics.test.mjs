// One guarded step that passes, and one that loses an offset. step.test.mjs has the rarer courses.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { diffOf, guard, offsetsToRestore } from "../../support/node/guard.mjs";
import { stepText } from "../../support/node/printed.mjs";

test("a harmless step runs once without a shell, and passes although a copy fails", () => {
  const run = guard(["--", "sh", "-c", 'touch down; echo "$1" | tee -a ran', "sh", "$HOME; --all"]);
  assert.equal(run.status, 0, run.stderr);
  assert.equal(readFileSync(join(run.cwd, "ran"), "utf8"), "$HOME; --all\n");
  assert.match(run.result.answer.reason, /No restart was seen/);
  assert.ok(run.result.groups[0].consumed > 0);
  assert.match(run.stderr, /Connection to node 2/);
  assert.deepEqual(diffOf(run), [0, run.result.answer.conclusion]);
  assert.ok(run.result.copies.every((path) => existsSync(join(run.cwd, path))));
});

test("a lost offset stops it as it stops diff, and it writes the restore", () => {
  const run = guard(["--", "touch", "lost"]);
  const { answer, lostOffsets } = run.result;
  assert.deepEqual([run.status, lostOffsets.length], [1, 1]);
  assert.match(stepText(answer.steps.findLast(({ number }) => number)), /next step of the rollout/);
  assert.deepEqual(diffOf(run), [1, answer.conclusion]);
  assert.equal(offsetsToRestore(run), "orders,0,1050\norders,1,1050\n");
});
