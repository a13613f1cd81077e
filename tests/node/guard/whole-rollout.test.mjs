// A pass covers the whole rollout, or says what it does not cover. src/tools/analysis/tests/gates replays the real runs of `guard`.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { edited, inJson, KAFKA, LATER } from "../../support/node/faults.mjs";
import { cli, folder, tests, timedVolume } from "../../support/node/project.mjs";
import { quorumTable, withQuorum } from "../../support/node/quorum.mjs";
import { installTools, KAFKA_SCRIPTS, KUBECTL } from "../../support/node/tools.mjs";

const cwd = join(tests, "cases/passes");
const run = (exit, ...args) => cli(exit, args, { cwd });
const recordedRun = (name) => edited(`guard/runs/${name}.tar.gz`);
const gate = (exit, ...args) => run(exit, "diff", ...args, "--fail-on=worse");
const plan = (exit, ...args) => run(exit, "plan", ...args, "--fail-on=no-go");

function assertSays({ status, stdout, stderr }, exitCode, ...patterns) {
  assert.equal(status, exitCode, stdout + stderr);
  for (const pattern of patterns) assert.match(stdout, pattern);
}

const FINISHED = {
  generation: 1,
  observedGeneration: 1,
  desiredReplicas: 3,
  replicas: 3,
  updatedReplicas: 3,
  currentRevision: "a",
  updateRevision: "a",
  partition: 0,
};
const ROLLING = { generation: 2, observedGeneration: 2, updatedReplicas: 1, updateRevision: "b" };
const helm = (name, rollout) =>
  edited(
    `passes/helm-${name}.tar.gz`,
    inJson("kaas-orrery.json", (manifest) => Object.assign(manifest, { rollout: { ...FINISHED, ...rollout } })),
  );

test("a copy between two pods of a rollout does not pass, and no restart is planned from it", () => {
  const [before, between] = [helm("before"), helm("passed", ROLLING)];
  assertSays(gate(2, before, between), 2, /updated 1 of 3 pods/, /rollout status sts\/prod-kaas/);
  assertSays(gate(2, before, between, "--ignore=code=rollout-unfinished"), 2);
  assertSays(
    gate(2, helm("before", { ...ROLLING, updatedReplicas: 0 }), between, "--ignore=code=rollout-unfinished"),
    2,
  );
  assertSays(gate(2, before, helm("passed", { generation: 2 })), 2, /has not begun/);
  assertSays(gate(2, before, "helm-passed.tar.gz"), 2, /does not show the StatefulSet/);
  assertSays(plan(1, between, "--restart=all", "--all"), 1, /--ignore code=rollout-unfinished/);
  assertSays(plan(0, between, "--restart=all", "--ignore=code=rollout-unfinished", "--ignore=code=offsets-at-risk"), 0);
});

test("a rollout that its strategy holds back passes, and the pass counts the old pods", () => {
  for (const partition of [2, null])
    assertSays(
      gate(0, helm("before"), helm("passed", { ...ROLLING, partition })),
      0,
      /2 pods still have the old revision/,
    );
});

test("a loss during a rollout begins with the command that pauses it", () => {
  const erased = edited(
    "passes/helm-passed.tar.gz",
    inJson("kaas-orrery.json", (manifest) => Object.assign(manifest, { rollout: { ...FINISHED, ...ROLLING } })),
    inJson("__consumer_offsets/billing.json", ({ offsets }) => delete offsets["orders/0"]),
  );
  assertSays(
    gate(1, helm("before"), erased),
    1,
    /Pause the rollout\n {2}1\. .*\n.*\n.*patch sts\/prod-kaas .*"partition":3/,
    /If a group uses assign\(\)/,
    /Stop the consumers of all groups.*\n.*Resume.*\n(.*\n)?.*guard .*"partition":0/,
  );
});

test("each pod of a rollout restarts the timeout, and a pod that never ends does not", () => {
  const guard = (lastPod) => {
    // After the step, one pod is updated every 25 s.
    const kubectl = `SETS=prod-kaas,prod,1,1,3,3,3,a,a,RollingUpdate,0
      if [ -e started ]; then
        updated=$(( (SKIPPED_S - $(cat started)) / 25 ))
        SETS=prod-kaas,prod,2,2,3,3,$(( updated < ${lastPod} ? updated : ${lastPod} )),a,b,RollingUpdate,0
      fi; ${KUBECTL}`;
    const clock = new URL("../../support/node/virtual-clock.mjs", import.meta.url);
    const PATH = installTools(folder(), { kubectl, date: "echo $((1900000000 + SKIPPED_S))" });
    const env = { PATH, KAAS_DATA_DIR: timedVolume(), NODE_OPTIONS: `--import=${clock}` };
    const step = ["sh", "-c", "echo $SKIPPED_S > started"];
    return cli([0, 2], ["guard", "--release=prod", "--timeout=30s", "--", ...step], { cwd: folder(), env });
  };
  assertSays(guard(3), 0, /The StatefulSet has finished, and 3 of its 3 pods/);
  assertSays(guard(1), 2, /timed out .* StatefulSet to finish/, /updated 1 of 3/);
});

test("the check of a plan expects each broker that the plan takes away, and no other", () => {
  const ignored = (exit, ...change) =>
    run(exit, "plan", "three.tar.gz", ...change).stdout.match(/(?<=--ignore broker=)[^,]+/g);
  assert.deepEqual(ignored(1, "--scale=1"), ["kaas-1", "kaas-2"]);
  assert.deepEqual(ignored(1, "--down=kaas-0"), ["kaas-0"]);
  assert.equal(ignored(0, "--scale=4"), null);
});

test("consumers that were stopped just before the first copy are a frozen broker only if no copy shows its pod", () => {
  const [later] = LATER;
  const withoutPods = inJson("kaas-orrery.json", (manifest) => delete manifest.pods);
  const copies = (...edits) => [[], [later]].map((time) => edited("passes/three.tar.gz", ...time, ...edits));
  assertSays(gate(0, ...copies()), 0, /"billing".* stopped committing/);
  assertSays(gate(1, ...copies(withoutPods)), 1, /may be frozen/);
});

test("the quorum is read in each of its layouts, and a cut row is not taken for a healthy one", () => {
  const analyze = (exit, input) => cli(exit, ["analyze", "-", "--fail-on=warning"], { input });
  const table = quorumTable({ 101: 0, 102: 400, 103: 60_000 });
  for (const layout of [
    table,
    table.replace(/DirectoryId\s+|A{22}\t/g, ""),
    table.replace(/\d{13}/g, (time) => `${1_800_000_000_007 - time} ms ago`),
    `$ kafka-metadata-quorum.sh describe --replication\r\n${table.replaceAll("\t", "  ").replaceAll("\n", "\r\n")}`,
  ])
    assertSays(analyze(1, layout), 1, /Controller 103 is down or behind/);
  assertSays(analyze(2, table.slice(0, table.lastIndexOf("Follower"))), 2, /quorum is cut off/);
});

test("a plan keeps the majority of the controllers, also where they are brokers", () => {
  const copy = (voters) => withQuorum(edited(KAFKA), voters);
  const dedicated = copy({ 101: 0, 102: 0, 103: 0 });
  assertSays(plan(0, dedicated, "--restart=all"), 0, /keep their quorum/, /dedicated controllers \(101, 102, 103\)/);
  assertSays(plan(0, dedicated, "--restart=101,102,103"), 0, /sh 103$/m);
  assertSays(plan(1, dedicated, "--restart=101,102", "--batch=2"), 1, /lose their quorum/, /Keep a majority/);
  assertSays(plan(1, copy({ 1: 0, 2: 0, 103: null }), "--restart=2"), 1, /“Broker 2 stops”, the quorum has 1 of 3/);
  assertSays(plan(1, copy({ 1: 0, 2: 0, 103: null }), "--restart=3"), 1, /Controller 103 is down/);
  assertSays(plan(0, dedicated, "--restart=1", "--down=101"), 0, /--ignore broker=101,code=controller-behind/);
  assertSays(plan(1, "quorum-lost.tar.gz", "--restart=all", "--ignore=code=quorum-lost"), 1, /No majority/);
  assertSays(plan(1, copy({ 1: 0 }), "--restart=1"), 1, /^Hold: /, /the quorum has 0 of 1/);
  assertSays(plan(0, copy({ 1: 0 }), "--restart=1", "--ignore=code=too-few-controllers"), 0, /^Go: /);
});

test("a second copy without the quorum cannot pass if the first one has it", () => {
  const before = withQuorum(edited(KAFKA), { 101: 0 });
  assertSays(gate(2, before, edited(KAFKA, ...LATER)), 2, /Not checked: the controllers/);
  assertSays(gate(0, before, withQuorum(edited(KAFKA, ...LATER), { 101: 0 })), 0, /Controllers: 1\./);
});

function copied(scripts, ...flags) {
  const PATH = installTools(folder(), { ...KAFKA_SCRIPTS, "kafka-groups.sh": "exit 127", ...scripts });
  const [path, env] = [join(folder(), "copy.tar.gz"), { PATH, TABLES: join(tests, "cases/clusters/healthy") }];
  return { path, ...cli([0, 2], ["copy", "--bootstrap-server=127.0.0.1:9", "-o", path, ...flags], { env }) };
}

for (const [error, reason, isHidden] of [
  ["UnsupportedVersionException: The node does not support DESCRIBE_QUORUM", /ZooKeeper/, false],
  ["ClusterAuthorizationException: Cluster authorization failed.", /ACL Describe/, true],
  ["TimeoutException: Timed out waiting for a node assignment.", /has timed out/, false],
  ["DisconnectException", /has failed/, false],
]) {
  test(`after ${error} a copy passes, and says why the controllers were not checked`, () => {
    const { path, status, stderr } = copied({ "kafka-metadata-quorum.sh": `echo '${error}' >&2; exit 1` });
    assert.deepEqual([status, /may lack groups/.test(stderr)], [0, isHidden], stderr);
    for (const result of [run(0, "analyze", path, "--fail-on=error"), plan(0, path, "--restart=all")]) {
      assertSays(result, 0, /Not checked: the controllers/, reason);
      assert.equal(/Groups may be hidden/.test(result.stdout), isHidden);
    }
  });
}

test("the manifest lists the quorum and the log start offsets, so that a copy without them is refused", () => {
  const { path } = copied({
    "kafka-metadata-quorum.sh": `echo '${quorumTable({ 101: 0 })}'`,
    "kafka-get-offsets.sh": "echo orders:0:0",
  });
  for (const name of ["quorum.txt", "log-start.txt"]) {
    const unpacked = folder();
    execFileSync("tar", ["xzf", path, "-C", unpacked]);
    run(0, "analyze", unpacked, "--fail-on=error");
    rmSync(join(unpacked, name));
    assert.ok(run(2, "analyze", unpacked, "--fail-on=error").stderr.includes(name));
  }
});

test("a login may hide groups, unless it has read the quorum", () => {
  const said = (scripts) => plan(0, copied(scripts, "--command-config=login").path, "--restart=all").stdout;
  assert.match(said({}), /Groups may be hidden/);
  assert.doesNotMatch(
    said({ "kafka-metadata-quorum.sh": `echo '${quorumTable({ 101: 0 })}'` }),
    /hidden|Not checked: the controllers/,
  );
});

test("a failed description of groups leaves a copy only if a partition is offline", () => {
  const TABLES = edited("passes/offline-3.9.tar.gz");
  const groups = { "kafka-consumer-groups.sh": `TABLES='${TABLES}'; ${KAFKA_SCRIPTS["kafka-consumer-groups.sh"]}` };
  assert.equal(copied(groups).status, 2);
  const topics = `TABLES='${TABLES}'; ${KAFKA_SCRIPTS["kafka-topics.sh"]}`;
  const { path, stderr } = copied({ ...groups, "kafka-topics.sh": topics });
  assert.match(stderr, /lacks the committed offsets/);
  assertSays(run(1, "analyze", path), 1, /single-0 has no leader/);
});

test("an observer counts as out of sync only while it is offline", () => {
  const path = join(folder(), "topic.txt");
  const text = readFileSync(join(cwd, "observers/topic.txt"), "utf8");
  writeFileSync(path, text.replace("Offline: \tObservers", "Offline: 3\tObservers"));
  assertSays(run(0, "analyze", path), 0, /1 partition of weaves has replicas out of sync on broker 3/);
});

test("a reassignment that starts is a change, and one that ends has lost no replica", () => {
  const row = /(Topic: archive\tPartition: 0\t.*Replicas: )(\S+)\tIsr: \S+/;
  const moving = [
    "topic.txt",
    (text) => text.replace(row, "$1$2,4\tIsr: $2,4\tAdding Replicas: \tRemoving Replicas: 4"),
  ];
  assertSays(gate(0, edited(KAFKA), edited(KAFKA, ...LATER, moving)), 0, /reassignment is running for archive-0/);
  assertSays(gate(0, edited(KAFKA, moving), edited(KAFKA, ...LATER)), 0, /nothing got worse/);
  const cancelled = [
    "topic.txt",
    (text) => text.replace(row, "$1$2,4\tIsr: $2\tAdding Replicas: 4\tRemoving Replicas: "),
  ];
  assertSays(gate(0, edited(KAFKA, cancelled), edited(KAFKA, ...LATER)), 0, /nothing got worse/);
});

test("redaction hides the names in these answers", () => {
  for (const [name, fact, ...args] of [
    ["weaves", /reassignment is running/, "plan", "replica-on-the-way", "--restart=all"],
    ["single", /Partition offline/, "plan", "offline-3.9.tar.gz", "--restart=all"],
    ["pay-0", /transaction state/, "diff", "txn-gone/before.tar.gz", "txn-gone/after.tar.gz"],
    ["archive", /fewer replicas/, "diff", "one-replica/before.tar.gz", "one-replica/after.tar.gz"],
  ]) {
    const { stdout } = run(1, ...args, "--redact", "--format=json");
    assert.match(stdout, fact);
    assert.ok(!stdout.includes(name), name);
  }
});

test("a line between the rows of the quorum hides no controller, and a damaged table does not pass", () => {
  const copy = (edit) => edited("passes/controller-down.tar.gz", ["quorum.txt", edit]);
  for (const line of ["", "[2027-01-02 08:29:00,868] WARN The connection to node 3 was closed"]) {
    const split = copy((text) => text.replace(/Leader.*\n/, `$&${line}\n`));
    assertSays(plan(1, split, "--restart=102"), 1, /the quorum has 1 of 3/);
  }
  for (const edit of [() => "", (text) => text.replace(/.{80}/g, "$&\n")])
    assertSays(run(2, "analyze", copy(edit), "--require-healthy"), 2, /controller quorum is cut off or damaged/);
});

test("analyze and plan name the pods that a paused rollout has left at the old revision", () => {
  const paused = join(recordedRun("kaas-rollout-paused"), "0049-after.tar");
  for (const result of [run(0, "analyze", paused), plan(1, paused, "--restart=all")])
    assert.match(result.stdout, /2 pods still have the old revision/);
});

test("a broker that a scale-down is removing is not asked back", () => {
  const copies = recordedRun("kaas-scale-down");
  for (const after of ["0007-after.tar", "0008-after.tar"]) {
    const result = gate(2, join(copies, "0006-before.tar"), join(copies, after));
    assertSays(result, 2, /The StatefulSet (was scaled down|has 3 pods, and should have 2)/);
    assert.doesNotMatch(result.stdout, /is not back|Bring the brokers back/);
  }
});

test("diagnose gives tables the urgency and the steps of analyze, and says when groups may be hidden", () => {
  for (const name of ["quorum-lost", "controller-down", "reassigning"]) {
    const [diagnosed, analyzed] = ["diagnose", "analyze"].map((verb) => run([0, 1, 2], verb, `${name}.tar.gz`));
    assert.equal(diagnosed.stdout.split(".")[0], analyzed.stdout.split(".")[0]);
    assertSays(diagnosed, name === "reassigning" ? 2 : 1, /kafka-[a-z-]+\.sh --bootstrap-server/);
  }
  assert.match(run(0, "diagnose", "narrow-login.tar.gz").stdout, /Groups may be hidden/);
});

test("a plan promises no time for a failover while the quorum is lost", () => {
  const { stdout } = plan(1, "quorum-lost.tar.gz", "--restart=all");
  assert.equal(stdout.match(/No majority/g).length, 1);
  assert.doesNotMatch(stdout, /Longest failover and rejoin +\d/);
});

test("a cluster is not healthy between two pods of a rollout", () => {
  const between = join(recordedRun("kaas-helm-running"), "0150-after.tar");
  assertSays(
    run(0, "analyze", between),
    0,
    /^Wait, and check again\. .*\n.*\[rollout-unfinished\]/,
    /rollout status sts\//,
  );
  assertSays(run(2, "analyze", between, "--require-healthy"), 2, /\[rollout-unfinished\]/);
});

test("a pod that a scale-down is stopping need not be replaced", () => {
  const stopping = join(recordedRun("kaas-scale-down"), "0007-after.tar");
  assertSays(run(0, "analyze", stopping), 0, /^Wait, and check again\. .*\n.*\[rollout-unfinished\]/);
});
