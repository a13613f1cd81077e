// Later versions of kaas encode "/" and "%" in the names of offsets files. No restore goes to a guessed id.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";

import { diff, readVolume } from "kaas-orrery";
import { tests } from "../../support/node/project.mjs";

/** The restore of team%2Fbilling.json, if these groups are pinned. */
async function restoreWithPins(...ids) {
  const volumes = ["before", "after"].map(async (name) => {
    const files = await readVolume(join(tests, "cases/defaults/edited/newer-kaas", name));
    const file = files.find(({ path }) => path.endsWith("assignment.json"));
    const consumerGroups = ids.map((groupId) => ({ groupId, broker: "kaas-1", epoch: 1 }));
    file.text = JSON.stringify({ ...JSON.parse(file.text), consumerGroups });
    return files;
  });
  const { restore, answer, gate } = diff(...(await Promise.all(volumes)), { restore: "out" });
  return { groups: restore.files.flatMap(({ groupId }) => groupId ?? []), restore, answer, gate };
}

test("the restore goes to the pinned group", async () => {
  for (const id of ["team/billing", "team%2Fbilling"]) assert.deepEqual((await restoreWithPins(id)).groups, [id]);
});

test("if the pins do not decide, both ids are named and nothing is restored", async () => {
  for (const ids of [[], ["team/billing", "team%2Fbilling"]]) {
    const { groups, restore, answer, gate } = await restoreWithPins(...ids);
    assert.deepEqual([groups, restore.leftOut[0].reason, gate.exitCode], [[], "group-unknown", 1]);
    assert.match(answer.limits.join(), /"team%2Fbilling" \/ "team\/billing"/);
    assert.doesNotMatch(JSON.stringify(answer.steps), /restore\.sh|--reset-offsets/);
  }
});
