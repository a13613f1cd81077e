// The gate in a cluster that is in use: other teams' routine, dangerous settings, and outages that are not the step's.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";

import { edited, inJson } from "../../support/node/faults.mjs";
import { cli, tests } from "../../support/node/project.mjs";

const cwd = join(tests, "cases/production");

test("analyze names a dangerous setting in one snapshot, unless it is accepted", () => {
  const analyze = (name, ...more) => cli(0, ["analyze", `edited/c05/${name}.tar.gz`, ...more], { cwd }).stdout;
  assert.match(analyze("after"), /retention\.ms is 60000 for topic orders\. Records can then be deleted/);
  assert.doesNotMatch(analyze("before"), /dangerous-setting/);
  assert.doesNotMatch(analyze("after", "--ignore", "topic=orders,code=dangerous-setting"), /retention/);
  assert.doesNotMatch(analyze("after", "--redact"), /orders/);
});

const KAAS = "evidence/cells/kaas.tar.gz";
/** The gate between two edits of a real snapshot of kaas, of which the second is a minute later. */
function gate(before, after) {
  const later = inJson("kaas-orrery.json", ({ parts: [part] }) => {
    part.endedAt = new Date(Date.parse(part.endedAt) + 60_000);
  });
  return cli(0, ["diff", edited(KAAS, ...before), edited(KAAS, later, ...after), "--fail-on=worse"]);
}

test("a controller that changes more often than pods restart is named", () => {
  const changes = (count) => inJson("assignment.json", (file) => (file.controllerEpoch += count));
  assert.match(gate([], [changes(6)]).stdout, /Changed: The controller has changed 6 times/);
  assert.doesNotMatch(gate([], [changes(1)]).stdout, /controller has changed/);
});

test("a pod that a rollback leaves on the other revision is named", () => {
  const left = inJson("kaas-orrery.json", ({ rollout }) =>
    Object.assign(rollout, { updatedReplicas: 2, partition: null }),
  );
  assert.match(gate([], [left]).stdout, /1 pod still has the old revision/);
});

test("an epoch that fell is a loss also under a new producer id", () => {
  const before = "evidence/edited/pair-4/before.tar.gz";
  const fallen = inJson("txn_state/slot-46.json", (slot) =>
    Object.assign(slot["pay-0"], { pid: 1099511627780, epoch: 0 }),
  );
  const { status, stdout } = cli(1, ["diff", edited(before), edited(before, fallen), "--fail-on=worse"]);
  assert.equal(status, 1);
  assert.match(stdout, /The epoch of "pay-0" went back from 7 to 0/);
});
