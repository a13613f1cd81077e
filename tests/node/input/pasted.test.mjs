// Tables and settings as people paste and keep them. A case with a clean twin has the twin's result.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";

import { cli, json, tests } from "../../support/node/project.mjs";

const cwd = join(tests, "cases/pasted");
/** These are cut off, or cannot have their twin's result. They must not pass. */
const REFUSED = ["configs-cut", "active-is-properties", "kcat-metadata"];

function outcome(args) {
  const { status, stdout } = cli([0, 1], [...args, "--format", "json"], { cwd });
  const { groups, findings = [], diagnoses = [] } = JSON.parse(stdout);
  return {
    status,
    groups,
    codes: findings.map(({ code }) => code),
    causes: diagnoses.map(({ groupId, cause, confidence }) => [groupId, cause, confidence]),
  };
}

for (const { name, args, mustSay, clean } of json("cases/pasted/cases.json")) {
  test(name, () => {
    const { status, stdout, stderr } = cli([0, 1, 2], args, { cwd });
    assert.match(stdout + stderr, new RegExp(mustSay));
    if (REFUSED.includes(name)) assert.equal(status, 2);
    else if (clean) assert.deepEqual(outcome(args), outcome(clean));
    else assert.equal(status, 0);
  });
}
