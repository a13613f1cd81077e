// A plan and its guard ask for what the release of kaas needs.
import assert from "node:assert/strict";
import { test } from "node:test";

import { coordinatorFor, plan } from "kaas-orrery";
import { cluster, NOW_MS, offsets, slot, volume } from "../../support/node/kaas.mjs";
import { cli, folder } from "../../support/node/project.mjs";

const [OLD, NEW] = ["0.3.7-preview", "0.3.63-preview"];
const pins = { billing: "kaas-1", search: "kaas-2", audit: "kaas-0" };
const stored = { billing: offsets(), search: offsets(), audit: offsets(), hashed: offsets() };

const stopped = ({ answer }) => answer.steps.flatMap(({ groups }) => groups ?? []);
const risksOffsets = ({ answer }) => answer.harms.some(({ kinds }) => kinds.includes("offsets-at-risk"));

test("a restart risks every group that moves, for the reason of its release", () => {
  const [old, current, unknown] = [OLD, NEW, undefined].map((tags) =>
    plan(volume({ tags, pins, stored }), { restart: "all" }),
  );
  assert.match(old.answer.reason, /has joined erases/);
  assert.match(current.answer.reason, /rewinds or erases .* stale cache/);
  assert.doesNotMatch(JSON.stringify(current.answer), /before any member has joined|0\.3\.7/);
  assert.match(unknown.answer.limits.join(), /--kaas-version/);
  for (const one of [old, current, unknown]) assert.deepEqual(stopped(one), Object.keys(stored).sort());
});

test("a broker that has just started has no stale cache, but can still be a second writer", () => {
  // A group that is committing must stop for any move, because guard waits for it.
  const idle = (file) => (file.path.includes("billing") ? { ...file, modifiedMs: NOW_MS - 500_000 } : file);
  const files = volume({ tags: NEW, brokers: 2, pins: { billing: "kaas-1" }, stored: { billing: offsets() } }).map(
    idle,
  );
  const fresh = { restart: ["kaas-0"], how: "kill" };
  assert.ok(risksOffsets(plan(files, { down: "kaas-1" })));
  assert.ok(!risksOffsets(plan(files, [fresh, { down: "kaas-1" }])));
  assert.ok(risksOffsets(plan(files, [fresh, { drain: "kaas-1" }])));
});

test("the only broker of 0.3.63 restarts while its consumers run", () => {
  const actions = (tags) =>
    plan(volume({ tags, brokers: 1, stored }), { restart: "all" }).answer.steps.map(({ action }) => action);
  assert.match(actions(OLD).join(), /Stop the consumers/);
  assert.doesNotMatch(actions(NEW).join(), /consumers|assign\(\)/);
  const open = slot({ state: "Ongoing", ongoingSinceMs: NOW_MS - 1000, groups: ["ledger"] });
  const files = volume({ tags: NEW, brokers: 1, stored: { ledger: offsets(), search: offsets() }, files: open });
  assert.deepEqual(stopped(plan(files, { restart: "all" })), ["ledger"]);
});

test("a damaged file stalls its group in 0.3.63", () => {
  const said = (tags) => plan(volume({ tags, pins, stored: { ...stored, billing: "{" } }), { restart: "all" }).answer;
  assert.match(said(OLD).conclusion, /^No-go.*can lose offsets/);
  assert.match(said(NEW).conclusion, /^No-go.*would stall/);
});

/** What `guard` says before it gives up on the consumers. */
function guarded(files, tag, ...step) {
  const options = { cwd: folder(), env: cluster(files, `kaas:${tag}`) };
  return cli([1, 2], ["guard", "--release=prod", "--timeout=10s", "--", ...step], options).stderr;
}

test("guard waits for the groups that the plan names, also for that of an open transaction", () => {
  // A shorter broker list moves the coordinator of this transaction, and not that of its pinned group.
  const brokers = ["kaas-0", "kaas-1", "kaas-2"];
  const { coordinator } = coordinatorFor("eos", { brokers, alive: brokers });
  const open = slot({ state: "Ongoing", ongoingSinceMs: NOW_MS - 1000, groups: ["ledger"] });
  const restarted = brokers.find((id) => id !== coordinator);
  for (const [tags, harm] of [
    [OLD, "erase"],
    [NEW, "rewind or erase"],
  ]) {
    const files = volume({ tags, pins: { ...pins, ledger: coordinator }, stored, files: open });
    const planned = plan(files, { restart: [restarted] });
    assert.ok(stopped(planned).includes("ledger"));
    const names = stopped(planned).map((id) => `"${id}"`);
    const said = guarded(files, tags, "kubectl", "delete", "pod", `prod-${restarted}`);
    assert.ok(said.includes(`can ${harm} their offsets: ${names.join(", ")}.`), said);
  }
});

test("a plan and guard name the groups whose offsets an upgrade would hide", () => {
  const HIDES = /upgrades kaas from 0\.3\.7, it hides the offsets of "50%off"/;
  const files = volume({ tags: OLD, pins, stored: { ...stored, "50%off": offsets() } });
  assert.match(plan(files, { restart: "all" }).answer.limits.join(), HIDES);
  assert.match(guarded(files, OLD, "true"), HIDES);
  assert.doesNotMatch(guarded(files, OLD, "kubectl", "delete", "pod", "prod-kaas-1"), HIDES);
});

test("a plan that is held still says why its moves are a risk", () => {
  const { answer } = plan(volume({ tags: NEW, dead: ["kaas-1"], stored }), { restart: "all" });
  assert.match(answer.conclusion, /^Hold/);
  assert.match(answer.harms.find(({ kinds }) => kinds.includes("offsets-at-risk")).facts.join(), /stale cache/);
});
