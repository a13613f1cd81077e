// Offsets that kaas 0.3.68 has staged in a group's file, on snapshots of real brokers.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { analyze, coordinatorFor, diff, plan, readVolume } from "kaas-orrery";
import { NOW_MS, offsets, slot, volume } from "../../support/node/kaas.mjs";
import { stepText } from "../../support/node/printed.mjs";
import { cli, folder, tests } from "../../support/node/project.mjs";

const NEWEST = "0.3.68-preview";
const STRANDED = "staged-offsets-stranded";
const SEPARATED = "transaction-group-elsewhere";
const path = (name) => join(tests, "cases/releases", `${name}.tar.gz`);
const read = (name) => readVolume(path(name));
const problems = ({ findings }) => findings.filter(({ severity }) => severity !== "info").map(({ code }) => code);
const kinds = ({ answer }) => answer.harms.flatMap((harm) => harm.kinds);

test("a stranded offset is a problem until its printed repair has run", async () => {
  assert.deepEqual(problems(analyze(await read("stranded"))), [STRANDED]);
  assert.deepEqual(problems(analyze(await read("repaired"))), []);
});

const brokers = ["kaas-0", "kaas-1", "kaas-2"];
const homeOf = (id) => coordinatorFor(id, { brokers, alive: brokers }).coordinator;
const elsewhere = brokers.find((id) => id !== homeOf("eos"));
const OPEN = { state: "Ongoing", ongoingSinceMs: NOW_MS - 1000, groups: ["ledger"] };
const ONE_SLOT = { transactionSlots: 1 };

/** "eos" has staged offset 9 of two partitions, of which only the first has a stored offset. */
const STAGED = JSON.stringify({
  offsets: { "orders/0": 5 },
  fence: { controller_epoch: 1, assignment_version: 5 },
  pending: { [2 ** 40 + 1]: { offsets: { "orders/0": 9, "orders/1": 9 }, metadata: { "orders/0": "" } } },
});

const withLedger = (broker, transaction, text = offsets()) =>
  volume({ tags: NEWEST, pins: { ledger: broker }, stored: { ledger: text }, files: slot(transaction) });

test("the repair resumes from staged offsets only after a commit, and deletes nothing while one is unknown", () => {
  const STUBS = `kubectl() { printf %s "$TEXT"; }
    kafka-consumer-groups.sh() { case "$*" in *--delete) touch deleted ;; *--execute) echo "ledger orders 0 9" ;; esac; }`;
  for (const [transaction, list, isDone] of [
    [{ state: "CompleteCommit" }, "orders,0,9\norders,1,9\n", true],
    [{ state: "CompleteAbort" }, "orders,0,5\norders,1,?\n", false],
    [OPEN, "orders,0,5\norders,1,?\n", false],
    [{}, "orders,0,5\norders,1,?\n", false],
  ]) {
    const { steps } = analyze(withLedger(elsewhere, transaction, STAGED), ONE_SLOT).answer;
    const [listing, replacing] = steps.map(({ command }) => command).filter((line) => line?.includes("resume-ledger"));
    const options = { cwd: folder(), env: { ...process.env, TEXT: STAGED, BOOTSTRAP: "b:9092" }, encoding: "utf8" };
    const run = (command) => spawnSync("bash", ["-c", `${STUBS}\n${command}`], options);
    assert.equal(run(listing).stdout, list);
    assert.equal(run(replacing).status === 0, isDone);
    assert.deepEqual(readdirSync(options.cwd), [isDone ? "deleted" : "resume-ledger.csv"]);
  }
});

test("a leftover at the group's own coordinator is excused only while its producer is busy", () => {
  const busy = withLedger(homeOf("eos"), { state: "CompleteAbort" }, STAGED);
  const idle = busy.map((file) =>
    file.path.startsWith("txn_state") ? { ...file, modifiedMs: NOW_MS - 60_000 } : file,
  );
  assert.deepEqual(
    [busy, idle].map((files) => problems(analyze(files, ONE_SLOT))),
    [[], [STRANDED]],
  );
});

test("a restore is not done while the file has a leftover", () => {
  const out = join(folder(), "out");
  cli(0, ["diff", path("reset/before"), path("reset/after"), "--restore", out]);
  // What the script leaves once it has committed the offsets.
  cpSync(join(out, "1-fraud.csv"), join(out, "1-fraud.csv.committed"));
  const check = (name) =>
    spawnSync("bash", [join(out, "restore.sh"), "--check"], { input: readFileSync(path(name)), encoding: "utf8" });
  assert.equal(check("reset/before").status, 0);
  const { status, stdout, stderr } = check("reset/restored");
  assert.notEqual(status, 0);
  assert.match(stdout + stderr, /staged/);
});

test("a move that separates a group from its transactional id is a harm in a comparison", () => {
  const compared = (broker) => diff(withLedger(homeOf("eos"), OPEN), withLedger(broker, OPEN));
  assert.ok(kinds(compared(elsewhere)).includes(SEPARATED));
  assert.ok(!kinds(compared(homeOf("eos"))).includes(SEPARATED));
});

test("a plan finds the separation that a real restart caused, also within a rolling restart", async () => {
  // Between transactions, the snapshot does not show that "router" commits for "ledger".
  const opened = (await read("restart/before")).map((file) => {
    if (!file.path.includes("txn_state") || !file.text?.includes('"router"')) return file;
    const slots = JSON.parse(file.text);
    Object.assign(slots.router, { state: "Ongoing", groups: ["ledger"], ongoingSinceMs: Number.MAX_SAFE_INTEGER });
    return { ...file, text: JSON.stringify(slots) };
  });
  const active = ["ledger"];
  for (const restart of [["kaas-1"], "all"])
    assert.ok(kinds(plan(opened, { restart }, { active })).includes(SEPARATED), String(restart));
  assert.ok(!kinds(plan(opened, { restart: ["kaas-2"] }, { active })).includes(SEPARATED));
});

test("a renewed certificate needs a restart only before kaas reloads it", () => {
  const advice = (tags) => {
    const { steps } = plan(volume({ tags, stored: { ledger: offsets() } }), { scale: 4 }).answer;
    return stepText(steps.find(({ action }) => /certificate/.test(action)));
  };
  assert.deepEqual(
    ["0.3.64-preview", "0.3.65-preview"].map((tags) => /restart/i.test(advice(tags))),
    [true, false],
  );
});
