// No statement that the input refutes. These are more of each kind in cases/statements.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, renameSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";

import { printedCommands } from "../../support/node/printed.mjs";
import { cli, folder, tests } from "../../support/node/project.mjs";

const cwd = join(tests, "cases/statements");
const read = (name) => readFileSync(join(cwd, name), "utf8");
const run = (exit, ...args) => cli(exit, args, { cwd });
const gate = (exit, ...args) => run(exit, "diff", ...args, "--fail-on", "worse");

function saved(name, content) {
  const path = join(folder(), name);
  writeFileSync(path, content);
  return path;
}

/** Unpacks a copy and edits its JSON files, which keep their times. */
function edited(archive, edits = {}) {
  const directory = folder();
  execFileSync("tar", ["-xzf", join(cwd, archive), "-C", directory]);
  for (const [name, edit] of Object.entries(edits)) {
    const path = join(directory, name);
    const [{ mtime }, value] = [statSync(path), JSON.parse(readFileSync(path, "utf8"))];
    edit(value);
    writeFileSync(path, JSON.stringify(value));
    utimesSync(path, mtime, mtime);
  }
  return directory;
}

const WORKING = "no-fence-advice.copy.tar.gz";

test("an assignment that real brokers ignored is repaired by a new controller, and then checked", () => {
  const { stdout } = run(1, "analyze", "pin-outlives-topic-change.copy.tar.gz");
  assert.match(stdout, /^Act now\. Brokers ignore assignment\.json.*\n.* 3\/10, .* 3\/18\./);
  assert.doesNotMatch(stdout, /Every commit/);
  assert.deepEqual(printedCommands(stdout).slice(-2), [
    "kaas-orrery guard --release prod -n kafka --ignore code=assignment-ignored --expect-restart -- kubectl -n kafka delete pod prod-kaas-0",
    "kaas-orrery copy --release prod -n kafka | kaas-orrery analyze -",
  ]);
});

test("one newer fence beside current commits fails only its own group", () => {
  const copy = edited("false-nothing-written.copy.tar.gz", {
    "__consumer_offsets/carts.json": ({ fence }) => Object.assign(fence, { controller_epoch: 9 }),
  });
  const { stdout } = run(1, "analyze", copy, "--all");
  assert.match(stdout, /Every commit of group "carts"/);
  assert.doesNotMatch(stdout, /Brokers ignore/);
});

test("an edit of assignment.json is no silence, but an old last write is", () => {
  const copy = edited("false-nothing-written.copy.tar.gz", {
    "assignment.json": (file) => Object.assign(file, { generatedAt: "2027-01-01T08:13:00Z" }),
  });
  assert.doesNotMatch(run(1, "analyze", copy, "--all").stdout, /Not checked/);
  assert.match(run(1, "analyze", copy, "--now", "2027-01-01T09:00:00Z", "--all").stdout, /Nothing was written/);
});

test("a fence that a repair has removed needs no upgrade", () => {
  const copy = edited("repaired/slot-refused.tar.gz", {
    "__consumer_offsets/billing.json": (file) => delete file.fence,
  });
  const { findings } = JSON.parse(run(1, "analyze", copy, "--format=json").stdout);
  const { groups, advice } = findings.find(({ code }) => code === "offsets-without-fence");
  assert.deepEqual(groups, ["billing"]);
  assert.match(advice, /^No action is needed if you removed the fence/);
});

test("no restart is planned while brokers ignore the assignment", () => {
  const { status, stdout } = run(
    1,
    "plan",
    "pin-outlives-topic-change.copy.tar.gz",
    "--restart",
    "all",
    "--fail-on",
    "no-go",
  );
  assert.equal(status, 1);
  assert.doesNotMatch(stdout, /Carry out the plan|kaas-orrery guard(?!.*code=assignment-ignored)/);
});

test("each repair of a volume ends with its check", () => {
  for (const code of [
    "entry-names-unknown-broker",
    "fence-newer-than-assignment",
    "producer-ids-missing",
    "slot-refused",
  ]) {
    const { findings } = JSON.parse(run(1, "analyze", join(tests, "snapshots/messy.tar"), "--format=json").stdout);
    assert.match(findings.find((finding) => finding.code === code).advice, /Check again [^.]*\.$/, code);
  }
});

test("the repairs that ran on real kaas keep their commands", () => {
  const check = "kaas-orrery copy --release prod -n kafka | kaas-orrery analyze -";
  const printed = (name) => printedCommands(run(1, "analyze", `repaired/${name}.tar.gz`).stdout);
  for (const name of ["slot-refused", "newer-fence"]) assert.equal(printed(name).at(-1), check);
  for (const name of ["assignment-cut", "assignment-missing", "unknown-pin"]) {
    const [repair, last] = printed(name).slice(-2);
    assert.match(repair, /--delete --topic orrery-recompute$/);
    assert.equal(last, check);
  }
  assert.deepEqual(printed("frozen").slice(-2), [
    "kaas-orrery guard --release prod -n kafka --ignore code=broker-not-back --expect-restart -- kubectl -n kafka delete pod prod-kaas-0",
    check,
  ]);
  assert.match(printed("wrong-slot")[0], /printenv KAAS_TXN_NUM_SLOTS$/);
  for (const [name, broker] of Object.entries({ lowered: "kaas-1", missing: "kaas-2", refused: "kaas-0" })) {
    const [write, ...rest] = printed(`ids-${name}`).slice(-3);
    assert.deepEqual(rest, [
      `kaas-orrery guard --release prod -n kafka --expect-restart -- kubectl -n kafka delete pod prod-${broker}`,
      check,
    ]);
    const volume = folder();
    const script = write.split(" -- ")[1].replace("/data/__cluster", volume);
    const raise = (number) => execFileSync("bash", ["-c", `NEXT_BLOCK=${number}; ${script}`], { stdio: "pipe" });
    raise("5000");
    assert.throws(() => raise("6,000"));
    assert.deepEqual(JSON.parse(readFileSync(join(volume, `producer_ids/${broker}.json`))), { nextBlock: 5000 });
  }
});

test("a headline counts all brokers that are down", () => {
  const after = edited(WORKING, {
    "assignment.json": (file) => {
      file.assignmentVersion++;
      for (const broker of file.brokers.slice(1)) broker.health = "dead";
      // Groups that stayed pinned to those brokers would be the more urgent harm.
      file.consumerGroups = [];
    },
  });
  assert.match(gate(1, WORKING, after).stdout, /^Failed: .*kaas-1, kaas-2\n.*\[broker-not-back\]/);
});

test("printed options with quoted names are accepted in an ignore list", () => {
  const [before, after] = [edited(WORKING), edited(WORKING)];
  const names = { "java-app": "it's #1, --ignore x", "skew-e": "订单 `b`!" };
  for (const [id, name] of Object.entries(names)) {
    const file = (copy, group) => join(copy, `__consumer_offsets/${group}.json`);
    renameSync(file(before, id), file(before, name));
    renameSync(file(after, id), join(folder(), id));
  }
  const args = ["diff", before, after, "--fail-on", "lost"];
  const { stdout, status } = run(1, ...args, "--all");
  assert.equal(status, 1);
  const [line] = stdout.match(/--ignore \$'.*/);
  assert.equal(run(0, ...args, "--ignore-file", saved("list", `${line} # known\n`)).status, 0, line);
  assert.match(run(2, ...args, "--ignore-file", saved("list", line.slice(0, -1))).stderr, /is not an entry/);
});

test("no cut of either copy fails the gate", () => {
  const whole = gunzipSync(readFileSync(join(cwd, WORKING)));
  const end = whole.findLastIndex((byte) => byte !== 0);
  for (let length = 1100; length < end; length += 1300) {
    const cut = saved("cut.tar", whole.subarray(0, length));
    for (const { status, stdout } of [gate(2, WORKING, cut), gate(2, cut, WORKING)]) {
      assert.equal(status, 2, stdout);
      assert.doesNotMatch(stdout, /^Failed/);
    }
  }
});

test("a copy of a later format is refused, and not called incomplete", () => {
  const { status, stdout, stderr } = run(2, "analyze", "damaged/newer.tar.gz");
  assert.deepEqual([status, stdout], [2, ""]);
  assert.match(stderr, /format 2.*upgrade/);
});

test("consumers reconnect only if their offsets partition gets a leader", () => {
  const told = (replicas, ...brokers) => {
    const scenario = JSON.parse(read("coordinator-dies.json"));
    scenario.config.offsetsTopicReplicationFactor = replicas;
    scenario.steps.push(...brokers.map((broker) => ({ at: 20_000, cluster: "kill", broker })));
    return run(0, "run", saved("lone-copy.json", JSON.stringify(scenario))).stdout;
  };
  assert.match(told(3), /Consumers find their new coordinator/);
  for (const text of [told(2, "b1"), told(3, "b1", "b2")])
    assert.doesNotMatch(text, /Consumers find their new coordinator/);
  assert.match(told(2, "b1"), /no running replica/);
});

for (const [name, from, to, expected] of [
  ["old-join-version.log", "11 (JoinGroup)", "8 (OffsetCommit)", /upgrade the client/],
  ["no-coordinator.log", "Success", "Local: Waiting for coordinator", /coordinator-unavailable/],
  ["no-coordinator.log", "broker -1", "broker 2", /session-timeout/],
  ["topic-left-subscription.log", "2 to 1", "1 to 3", /its topics or their partition counts changed/],
]) {
  test(`${name} with "${to}"`, () => {
    assert.match(run([1, 2], "diagnose", saved(name, read(name).replaceAll(from, to))).stdout, expected);
  });
}

test("the tables of Confluent's CLI and of kcl are read whole", () => {
  const kcl = read("kcl-describe.txt").replace("10.6.0.5  firings:1", "10.6.0.5 (instance=a)  firings:1 glazes:0,1");
  const confluent = read("confluent-cli.txt").replace(/node-\d/g, "      ");
  for (const [text, total] of [
    [confluent, 956],
    [`${kcl}\n${kcl.replace("kiln-watch", "kiln-audit")}`, 1912],
  ]) {
    const { status, stdout } = run(0, "analyze", saved("table.txt", text), "--format=json");
    assert.deepEqual([status, JSON.parse(stdout).lag.total], [0, total]);
  }
});
