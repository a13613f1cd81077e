// Runs the commands of answers as they are printed, against stand-ins for the cluster's tools.
// STEPS_SHELL=zsh runs them in that shell.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import * as orrery from "kaas-orrery";
import { stepText } from "../../support/node/printed.mjs";
import { cli, folder, home, snapshot, tests, timedVolume } from "../../support/node/project.mjs";
import { CONSUMER_GROUPS, installTools, JVM_NOTICE, KUBECTL, KUBECTL_EXEC } from "../../support/node/tools.mjs";

const CASES = join(tests, "cases/clusters");
const HOSTILE = "-a'b\"$(touch hit)`touch hit`!x *;é";
const LONG_TOPIC = "t".repeat(249);
const read = (...path) => readFileSync(join(...path), "utf8");
const commands = ({ answer }) =>
  answer.steps.filter((step) => step.command && !step.isAlternative).map((step) => step.command);

const PATH = installTools(folder(), {
  "kafka-consumer-groups.sh": CONSUMER_GROUPS,
  "kafka-leader-election.sh": 'echo "elected with $4" >&2',
  "kafka-topics.sh": `printf '%s\\n' invoices orders payments t ${LONG_TOPIC}`,
  "kaas-orrery": `[ "$1" = guard ] || exec node "${join(home, "dist/cli.js")}" "$@"
    printf '%s\\n' "$@" > arguments; ${KUBECTL_EXEC}`,
  kubectl: `case "$*" in *"delete pod "*) printf '%s\\n' "\${@: -1}"; exit ;; esac; ${KUBECTL}`,
  "through-shell": 'sh -c "$*"',
  sleep: "",
});

function run(command, variables = {}, cwd = folder()) {
  const env = { PATH, LC_ALL: "C.UTF-8", BOOTSTRAP: "b:9092", ...variables };
  const result = spawnSync(process.env.STEPS_SHELL ?? "bash", ["-c", command], {
    cwd,
    env,
    encoding: "utf8",
    stdio: ["ignore", "pipe", "pipe"],
  });
  assert.ok(!existsSync(join(cwd, "hit")), command);
  return { ...result, cwd, committed: existsSync(join(cwd, "committed")) ? byGroup(read(cwd, "committed")) : "" };
}

/** Groups are restored at the same time, so only the commits of one group have an order. */
function byGroup(commits) {
  const group = (line) => Buffer.from(line.slice(0, line.lastIndexOf(": ")));
  // A group id can have a line break.
  const lines = commits.split(/(?<=\d\n)/);
  return lines.sort((one, other) => Buffer.compare(group(one), group(other))).join("");
}

/** A new directory with the files of a comparison. */
function withFiles(diff) {
  const cwd = folder();
  mkdirSync(join(cwd, "-out"));
  for (const { name, text } of diff.restore.files) writeFileSync(join(cwd, "-out", name), text);
  return cwd;
}

const restore = (diff, variables) => run(commands(diff).join(" && "), variables, withFiles(diff));

/** Each row is a topic, a partition, its committed offset and its end. */
function table(...rows) {
  const lag = ([, , offset, end]) => (offset === "-" ? "-" : end - offset);
  const lines = rows.map((row) => `g ${row} ${lag(row.split(" "))} - - -\n`);
  return `GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n${lines.join("")}`;
}
const compare = (before, after, options) => orrery.diff(before, after, { restore: "-out", ...options });

function manifest(source) {
  const time = "2026-12-31T11:00:00.000Z";
  const parts = [{ name: "volume", startedAt: time, endedAt: time, outcome: "complete" }];
  return { path: "kaas-orrery.json", text: JSON.stringify({ format: 1, source, parts }) };
}

test("the printed steps restore every partition of two groups, once these are Empty", () => {
  const copies = ["two-before", "two-after"].map((name) => join(CASES, name));
  const steps = commands(JSON.parse(cli(1, ["diff", ...copies, "--fail-on", "worse", "--format", "json"]).stdout));
  const { status, committed, cwd, stderr } = run(steps.join(" && "), { BUSY: 2 });
  const offsets = "invoices,0,20 invoices,1,20 invoices,2,20";
  assert.deepEqual([status, committed], [0, `invoicing: ${offsets}\nreminders: ${offsets}\n`], stderr);

  assert.equal(run(steps[0], {}, cwd).status, 0);
  const edited = join(cwd, steps[0].split(" ").at(-1), "2-reminders.csv");
  writeFileSync(edited, "edited");
  const again = run(steps[0], {}, cwd);
  assert.deepEqual([again.status, read(edited)], [2, "edited"]);
  assert.match(again.stderr, /2-reminders.csv exists, and is not replaced/);
});

test("a restore handles its groups together, and counts them", () => {
  const copies = ["two-before", "two-after"].map((name) => join(CASES, name));
  const steps = commands(JSON.parse(cli(1, ["diff", ...copies, "--fail-on", "worse", "--format", "json"]).stdout));
  // The first group's commit blocks on a pipe until the second group commits.
  const meeting = `case "$*" in
    *--group=invoicing*--execute*) timeout 60 cat meeting || exit 1 ;;
    *--group=reminders*--execute*) timeout 60 tee meeting < /dev/null || exit 1 ;;
  esac`;
  const tools = { "kafka-consumer-groups.sh": [meeting, CONSUMER_GROUPS].join("\n") };
  const path = `${installTools(folder(), tools).split(":")[0]}:${PATH}`;
  const { status, stderr } = run(["mkfifo meeting", ...steps].join(" && "), { PATH: path });
  assert.equal(status, 0, stderr);
  assert.match(stderr, /Groups done: 1 of 2.*Groups done: 2 of 2/s);
});

test("the restore fails unless it was applied, and never commits a lowered offset", () => {
  const diff = compare(table("t 0 20 30"), table("t 0 - 40"));
  for (const [variables, reason, committed] of [
    [{ BUSY: 9, WAIT_SECONDS: 0 }, /still has members/, ""],
    [{ REFUSES: 1 }, /was refused/, ""],
    [{ END: 5 }, /beyond the end/, ""],
    [{ SHOWN: 40 }, /other offsets/, "g: t,0,20\n"],
    [{ BOOTSTRAP: undefined }, /BOOTSTRAP/, ""],
  ]) {
    const result = restore(diff, variables);
    assert.notEqual(result.status, 0);
    assert.match(result.stderr, reason);
    assert.equal(result.committed, committed);
  }
  assert.match(restore(diff, { END: 25, SHOWN: 25 }).stdout, /Retention has deleted unread records before t,0,25/);
});

test("a failed restore quotes no password of the JVM's options", () => {
  const diff = compare(table("t 0 20 30"), table("t 0 - 40"));
  for (const script of ["kafka-topics.sh", "kafka-consumer-groups.sh"]) {
    const tools = { "kafka-topics.sh": "echo t", [script]: `${JVM_NOTICE}; echo denied; exit 1` };
    const { status, stdout, stderr } = restore(diff, { PATH: installTools(folder(), tools) });
    assert.notEqual(status, 0);
    assert.match(stderr, /denied/);
    assert.doesNotMatch(stdout + stderr, /s3cret/);
  }
});

test("kaas stores a restore that equals its cache, and only the file in a new copy counts as restored", async () => {
  const state = join(timedVolume(), "__cluster");
  const variables = { KAAS_CLUSTER_DIR: state, RELEASE: "prod" };
  const file = join(state, "__consumer_offsets/g.json");
  const right = '{"offsets":{"orders/0":20,"orders/1":0}}';
  writeFileSync(file, right);
  const before = await orrery.readVolume(state);
  rmSync(file);
  const diff = compare(before, await orrery.readVolume(state));
  const [cwd, [commit, check]] = [withFiles(diff), commands(diff)];
  const checkVolume = () => run('tar cz -C "$KAAS_CLUSTER_DIR" . | bash ./-out/restore.sh --check', variables, cwd);
  assert.match(checkVolume().stderr, /has not committed it/);

  writeFileSync(join(cwd, "cache"), read(cwd, "-out/1-g.csv"));
  assert.match(run(commit, variables, cwd).stdout, /^\S+: committed, but not checked yet\.\n$/);
  const checked = run(check, variables, cwd);
  assert.deepEqual([checked.status, checked.stdout, read(file)], [0, "./-out/1-g.csv: restored.\n", right]);

  for (const text of [right.slice(0, -1), `\ufeff${right}`, right.replace("20", "200"), "", undefined]) {
    if (text === undefined) rmSync(file);
    else writeFileSync(file, text);
    const { status, stdout, stderr } = checkVolume();
    assert.deepEqual([status, stdout], [1, ""], text);
    assert.match(stderr, /NOT restored: its offsets file lacks/);
  }
  assert.equal(run("bash ./-out/restore.sh --check", {}, cwd).status, 2);
});

test("the printed steps restore an offset that only the earlier copy has", () => {
  const cwd = folder();
  const copies = {
    earlier: ["t 0 20 30", "t 1 7 9"],
    before: ["t 0 - 35", "t 1 7 9"],
    after: ["t 0 40 40", "t 1 9 9"],
  };
  for (const [minute, [name, rows]] of Object.entries(copies).entries())
    writeFileSync(join(cwd, name), `2026-01-01T00:0${minute}:00Z\n${table(...rows)}`);
  const { stdout } = cli(1, "diff before after --earlier earlier --fail-on worse --format json".split(" "), { cwd });
  const steps = commands(JSON.parse(stdout));
  assert.match(steps[0], /--earlier earlier --restore/);
  const { status, committed, stderr } = run(steps.join(" && "), {}, cwd);
  assert.deepEqual([status, committed], [0, "g: t,0,20 t,1,7\n"], stderr);
});

test("what cannot be restored is left out and named", () => {
  const before = table("gone 0 7 7", "orders 0 50 50", "payments 0 3 3", "t 0 20 30");
  const after = table("gone 0 - 7", "orders 0 - 4", "payments 0 - 9", "t 0 - 40", "t 1 5 5");
  const ignore = "topic=payments";
  const diff = compare(before, after, { ignore });
  const reasons = diff.restore.leftOut.map(({ topic, partition, reason }) => `${topic}-${partition} ${reason}`);
  assert.deepEqual(reasons, ["orders-0 log-truncated", "payments-0 ignored", "t-1 not-in-first-copy"]);
  assert.match(commands(diff)[1], /--topic=orders:0 --to-earliest/);
  assert.match(diff.answer.limits.join(), /t-1 \("g"\)/);
  const { status, committed, stderr } = restore(diff);
  assert.deepEqual([status, committed.split("\n")[0]], [1, "g: t,0,20"]);
  assert.match(stderr, /^gone\n.*hidden by an ACL/m);
  const [write] = commands(orrery.diff(before, after, { ignore, paths: ["-a b", "-"] }));
  assert.match(write, /diff "\.\/-a b" "\$\{AFTER:\?\}" --ignore topic=payments --restore restore-\w{8}$/);
});

test("a restore takes more rows than one argument holds, and needs stdin through --exec", () => {
  const { cwd } = restore(compare(table("t 0 20 30"), table("t 0 - 40")));
  const rows = Array.from({ length: 600 }, (_, partition) => `${LONG_TOPIC},${partition},5\n`).join("");
  writeFileSync(join(cwd, "-out/1-g.csv"), rows);
  const through = (prefix) => run(`bash ./-out/restore.sh --exec '${prefix}' --bootstrap-server b`, {}, cwd);
  assert.deepEqual([through("through-shell").status, read(cwd, "last")], [0, rows]);
  assert.match(through("< /dev/null").stderr, /must pass stdin on/);
});

test("copies of two releases are not compared", async () => {
  const files = await orrery.readVolume(join(CASES, "volume-before.tar.gz"));
  const copy = (release, namespace) => [
    manifest({ system: "kaas", release, namespace, stateDirectory: "/c" }),
    ...files,
  ];
  for (const other of [copy("staging", "a"), copy("prod", "b")])
    assert.throws(() => compare(copy("prod", "a"), other), { name: "OrreryError", message: /two clusters/ });
  assert.deepEqual(compare(copy("prod", "a"), copy("prod", null)).lostOffsets, []);
});

test("the repair of an offsets file has a guarded restart of its coordinator before its check", async () => {
  const files = await orrery.readVolume(join(CASES, "volume-before.tar.gz"));
  files.find(({ path }) => path.endsWith("billing.json")).text = '{"orders/0":5}';
  const { stdout } = run(commands(orrery.analyze(files)).at(-2), { RELEASE: "prod" });
  assert.equal(stdout, `prod-${orrery.explain("billing", files).coordinator}\n`);
});

test("a lower offset is restored, unless its log has become shorter", () => {
  const after = (row) => commands(orrery.diff(table("t 0 55 55", "u 0 1 1"), table(row, "u 0 99 99"))).join();
  assert.match(after("t 0 20 20"), /--group=g --reset-offsets --topic=t:0 --to-earliest/);
  assert.doesNotMatch(after("t 0 20 60"), /--to-earliest/);
  const diff = compare(table("t 0 55 55", "t 1 1 1"), table("t 0 20 60", "t 1 99 99"));
  assert.equal(restore(diff).committed, "g: t,0,55 t,1,1\n");
});

test("any group id stays text, and kaas keeps the offsets that only the second copy has", async () => {
  const files = await orrery.readVolume(join(CASES, "volume-before.tar.gz"));
  const { path } = files.find((file) => file.path.endsWith("billing.json"));
  const ids = [`${HOSTILE}\nx`, "A", "a"];
  const copy = (offsets) => [
    ...files,
    ...ids.map((id) => ({ path: path.replace("billing", () => id), text: JSON.stringify({ offsets }) })),
  ];
  const copies = [copy({ "orders/0": 1, "orders/1": 2, "old/0": 3 }), copy({ "orders/1": 8, "orders/2": 9 })];
  const diff = compare(...copies);
  assert.deepEqual(
    diff.restore.files.slice(1).map(({ name }) => name),
    ["2-A.csv", "3-a.csv", "restore.sh"],
  );
  const expected = ids
    .map((id) => `${id}: orders,0,0 orders,1,1 orders,2,8\n${id}: orders,0,1 orders,1,2 orders,2,9\n`)
    .join("");
  const pod = { RELEASE: "prod", KAAS_CLUSTER_DIR: join(snapshot("healthy"), "__cluster") };
  const { status, committed, cwd, stderr } = restore(diff, pod);
  assert.deepEqual([status, committed], [0, expected], stderr);
  for (const prefix of ["kubectl exec pod --", "through-shell"]) {
    const remote = run(`bash ${cwd}/-out/restore.sh --exec '${prefix}' --bootstrap-server b`);
    assert.deepEqual([remote.status, remote.committed], [0, expected], remote.stderr);
  }
  assert.throws(() => compare(...copies, { redact: true }), /redact/);
  assert.doesNotMatch(
    JSON.stringify(orrery.diff(...copies, { redact: true, paths: ["touch", "touch"] })),
    /touch|orders/,
  );
});

test("a plan guards each pod by its real name, and hides it under redaction", async () => {
  const name = HOSTILE.slice(1);
  const source = { system: "kaas", release: name, namespace: name, context: null, stateDirectory: "/cluster" };
  const files = [manifest(source), ...(await orrery.readVolume(join(CASES, "volume-before.tar.gz")))];
  const { stdout, cwd } = run(commands(orrery.plan(files, { restart: "all" })).at(-3));
  assert.equal(stdout, [2, 1, 0].map((id) => `${name}-kaas-${id}\n`).join(""));
  assert.deepEqual(read(cwd, "arguments").split("\n").slice(0, 7), [
    "guard",
    "--release",
    name,
    "-n",
    name,
    "--expect-restart",
    "--",
  ]);
  assert.doesNotMatch(commands(orrery.plan(files, { restart: "all" }, { redact: true })).join(), /touch|-\d/);
});

/** The stored copy of Kafka, with these texts and fields of its source. */
function kafkaCopy(texts, source) {
  const directory = join(tests, "cases/copies/kafka");
  const stored = JSON.parse(read(directory, "kaas-orrery.json"));
  const all = { ...texts, "kaas-orrery.json": JSON.stringify({ ...stored, source: { ...stored.source, ...source } }) };
  return readdirSync(directory).map((path) => ({ path, text: all[path] ?? read(directory, path) }));
}

test("the election of a plan runs under guard, also through --exec", () => {
  const commandConfig = HOSTILE.slice(1);
  for (const [usedExec, KAFKA_EXEC] of [[false], [true, "kubectl exec pod --"], [true, "through-shell"]]) {
    const files = kafkaCopy({}, { usedExec, scriptDirectory: null, commandConfig });
    const lines = commands(orrery.plan(files, { restart: ["1"] })).at(-1);
    const { stderr, cwd } = run(lines, { RESTART: "true", KAFKA_EXEC });
    assert.equal(stderr, `elected with ${commandConfig}\n`);
    assert.match(read(cwd, "arguments"), /^guard\n.*\n--all-topic-partitions\n$/s);
  }
});

test("a plan is no go while another topic is under-replicated", () => {
  const plan = (text) =>
    orrery.plan(kafkaCopy({ "under-replicated.txt": text }), { restart: "all" }, { failOn: "no-go" });
  assert.equal(plan("").gate.status, "passed");
  const lagging = plan("\tTopic: clicks\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2\n");
  assert.equal(lagging.gate.status, "failed");
  assert.match(lagging.answer.reason, /clicks has replicas out of sync on broker 3/);
  assert.equal(
    commands(lagging)[0],
    "/opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka.acme:9092 --describe --under-replicated-partitions",
  );
});

test("a reset runs where the copy ran its tools, without the broker's agents, stdin or a second parsing", () => {
  for (const commandConfig of ["admin.properties", HOSTILE.slice(1)]) {
    const source = { usedExec: true, scriptDirectory: null, commandConfig };
    const files = kafkaCopy({ "groups.txt": table("t 0 50 40") }, source);
    const reset = commands(orrery.analyze(files)).at(-1);
    const broker = { JMX_PORT: 9999, KAFKA_HEAP_OPTS: "-Xms6g", KAFKA_OPTS: "-javaagent:jmx.jar=9404 -Djaas=j" };
    for (const KAFKA_EXEC of ["kubectl exec pod -- < /dev/null", "through-shell"]) {
      const { committed, cwd, stderr } = run(reset, { ...broker, KAFKA_EXEC, BUSY: 1 });
      assert.equal(committed, "g: t,0,0\n", stderr);
      assert.equal(read(cwd, "seen").split(" -Dfile")[0], `${commandConfig}\n -Djaas=j`);
    }
    assert.equal(run(reset).status, 1);
    assert.doesNotMatch(commands(orrery.analyze(files, { redact: true })).join(), /acme|--command-config|=g|=t/);
  }
});

test("topic ids show a recreated topic that has outgrown its offsets, and only without them must the user tell", () => {
  const copy = (id, row) =>
    `Topic: t\tTopicId: ${id}\tPartitionCount: 1\tReplicationFactor: 1\tConfigs:\n\n${table(row)}`;
  for (const [id, expected] of [
    ["new", [undefined, true, false]],
    ["old", ["t,0,20\n", false, false]],
    ["A".repeat(22), ["t,0,20\n", false, true]],
  ]) {
    const { restore, answer } = compare(copy("old", "t 0 20 30"), copy(id, "t 0 - 90"));
    const says = (text) => JSON.stringify(answer.steps).includes(text);
    assert.deepEqual([restore.files[0]?.text, says("--topic=t --to-earliest"), says("files to 0")], expected, id);
    const advanced = compare(copy("old", "t 0 20 30"), copy(id, "t 0 90 90"), { failOn: "worse" });
    assert.equal(/^Failed: Topic t has lost records/.test(advanced.answer.conclusion), id === "new", id);
  }
});

test("no offset of the earlier copy is restored to a topic that was created again", () => {
  const copy = (minute, id, row) =>
    `Topic: t\tTopicId: ${id}\tPartitionCount: 1\tReplicationFactor: 1\tConfigs:\n\n2026-01-01T00:0${minute}:00Z\n${table(row)}`;
  const earlier = copy(0, "old", "t 0 20 30");
  const { restore } = compare(copy(1, "new", "t 0 - 80"), copy(2, "new", "t 0 90 90"), { earlier });
  assert.deepEqual([restore.files, restore.leftOut[0].reason], [[], "topic-recreated"]);
});

test("a manifest shows that a missing directory of offsets is a loss", async () => {
  const source = manifest({ system: "kaas", release: "prod", stateDirectory: "/c" });
  const files = await orrery.readVolume(join(CASES, "volume-before.tar.gz"));
  const rest = files.filter(({ path }) => !path.includes("__consumer_offsets"));
  assert.deepEqual(compare(files, rest).restore.files, []);
  assert.equal(
    compare([source, ...files], [source, ...rest]).restore.files.length,
    orrery.analyze(files).groups.length + 1,
  );
});

test("the resets of many topics need no variable for a name, and end at the first refusal", () => {
  const copy = (row) => table(...[..."abcdef"].map((topic) => `${topic} 0 ${row}`), "z 0 1 999");
  const diff = orrery.diff(copy("20 30").replace("999 998", "1 0"), copy("- 5"));
  const command = commands(diff).at(-1);
  assert.doesNotMatch(diff.answer.variables, /GROUP|TOPIC/);
  const { status, cwd } = run(command);
  assert.deepEqual(
    [status, read(cwd, "calls").match(/(?<=--group=g --reset-offsets --topic=)\w/g)],
    [0, [..."abcdef"]],
  );
  const refused = run(command, { REFUSES: 1 });
  assert.deepEqual([refused.status, read(refused.cwd, "calls").match(/--execute/g).length], [1, 1]);
});

test("a diagnosis writes its commands for the cluster of a manifest, unless it is redacted", () => {
  const steps = (line, source, options) => {
    const log = { path: "app.log", text: `INFO [Consumer clientId=c, groupId=g] ${line}\n` };
    const files = [log, ...kafkaCopy({}, source)].map(({ path, text }) => ({ name: path, text }));
    return JSON.stringify(orrery.diagnose(files, options).answer.steps);
  };
  const denied = "org.apache.kafka.common.errors.GroupAuthorizationException: Not authorized to access group: g";
  for (const line of ["Fetch offset 5 is out of range for partition t-0, resetting offset", denied]) {
    assert.match(steps(line), /\/opt\/kafka\/bin\/kafka-\S+\.sh --bootstrap-server kafka.acme:9092 /);
    assert.doesNotMatch(steps(line), /BOOTSTRAP/);
    assert.doesNotMatch(steps(line, {}, { redact: true }), /acme/);
  }
  assert.doesNotMatch(steps(denied, { usedExec: true }), /acme/);
});

test("the steps of a Chinese answer write a script that prints Chinese", () => {
  const copies = ["two-before", "two-after"].map((name) => join(CASES, name));
  const [write, script] = commands(JSON.parse(cli(1, ["diff", ...copies, "--lang", "zh", "--format", "json"]).stdout));
  const { cwd } = run(write);
  assert.match(run(script, { BUSY: 1, RESTORE_JOBS: 1 }, cwd).stdout, /^(\S+: (正在等待.*|已恢复。)\n){3}$/);
  assert.match(run(script, { REFUSES: 1 }, cwd).stderr, /重置被拒绝。\n(已处理.*\n)+2 个组未恢复/);
});

test("a redacted diagnosis resets no pseudonym", () => {
  const log =
    "INFO [Consumer clientId=c, groupId=g] Fetch offset 5 is out of range for partition t-0, resetting offset\n";
  assert.match(commands(orrery.diagnose(log)).join(), /--group=g --reset-offsets --topic=t:0 /);
  assert.match(commands(orrery.diagnose(log, { redact: true })).join(), /GROUP:\?\}" --reset-offsets --topic="\$/);
});

test("a plan names 13 frozen brokers once", () => {
  const generatedAt = "2026-12-25T00:00:00Z";
  const at = (minutes) => Date.parse(generatedAt) + minutes * 60_000;
  const brokers = Array.from({ length: 14 }, (_, id) => ({ id: `kaas-${id}`, health: "alive", lastSeen: generatedAt }));
  const consumerGroups = brokers.flatMap(({ id }) =>
    [..."abc"].map((end) => ({ groupId: id + end, broker: id, epoch: 1 })),
  );
  const assignment = {
    controllerEpoch: 1,
    assignmentVersion: 1,
    generatedAt,
    controller: "kaas-0",
    brokers,
    partitions: [],
    consumerGroups,
  };
  const files = consumerGroups.map(({ groupId, broker }) => ({
    path: `__consumer_offsets/${groupId}.json`,
    text: '{"offsets":{"t/0":1}}',
    modifiedMs: at(broker === "kaas-0" ? 10 : 5),
  }));
  files.push({ path: "assignment.json", text: JSON.stringify(assignment), modifiedMs: at(0) });
  const { answer } = orrery.plan(files, { restart: ["kaas-0"] }, { failOn: "unserved>0" });
  const lists = JSON.stringify([answer.reason, answer.limits, answer.notes, answer.steps.map(stepText)]).match(
    /these brokers respond: [^"]*/g,
  );
  assert.deepEqual(
    lists.map((list) => list.match(/kaas-/g).length),
    [13],
  );
});

test("the lines for 64 brokers are few, and end at the first stop", () => {
  const row = (id) => {
    const replicas = [id, (id + 1) % 64, (id + 2) % 64];
    return `\tTopic: __consumer_offsets\tPartition: ${id}\tLeader: ${id}\tReplicas: ${replicas}\tIsr: ${replicas}\n`;
  };
  const head = "Topic: __consumer_offsets\tPartitionCount: 64\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n";
  const files = [
    { path: "topic.txt", text: head + Array.from({ length: 64 }, (_, id) => row(id)).join("") },
    { path: "list.txt", text: read(CASES, "healthy/list.txt") },
  ];
  const [command] = commands(orrery.plan(files, { restart: "all" }));
  assert.equal(command.split("\n").length, 17);
  const { status, stdout } = run(command, { RESTART: "printf '%s ' $1; [ $1 != 59 ]" });
  assert.deepEqual([status, stdout], [1, "63 62 61 60 59 "]);
  assert.match(run(command).stderr, /RESTART/);
});

test("a damaged offsets file gets its one right content, also if the command runs twice", async () => {
  const STATE = join(snapshot("healthy"), "__cluster");
  const path = join(STATE, "__consumer_offsets", `${HOSTILE}.json`);
  const repairs = async (text) => {
    writeFileSync(path, text);
    return commands(orrery.analyze(await orrery.readVolume(STATE))).filter((command) => command.includes(" sed "));
  };
  const right = '{"offsets":{"t/0":5,\n"t/1":6}}';
  for (const text of [`\ufeff${right}`, '{"t/0":5,\n"t/1":6}']) {
    const [command] = await repairs(text);
    const { stdout, stderr } = run(command, { STATE, RELEASE: "prod" });
    assert.equal(stdout, right, stderr);
    run(command, { STATE, RELEASE: "prod" });
    assert.equal(read(path), right);
  }
  for (const text of ['{"t/0":5,"note":"x"}', '{"offsets":']) assert.deepEqual(await repairs(text), []);
});

/** The commands in the runbook, the findings and the lessons, in both languages. */
function publishedCommands() {
  const strings = (value) => (typeof value === "string" ? [value] : Object.values(value ?? {}).flatMap(strings));
  const lessons = join(tests, "../src/tools/content/lessons");
  const texts = [
    ...["ONCALL", "ONCALL.zh", "FINDINGS", "FINDINGS.zh"].map((name) => read(tests, `../docs/reference/${name}.md`)),
    ...readdirSync(lessons).flatMap((name) => strings(JSON.parse(read(lessons, name)))),
  ];
  const prose = texts.map((text) => text.replace(/^ *```sh\n[\s\S]*?\n *```$/gm, ""));
  const code = prose.flatMap((text) => [...text.matchAll(/`([^`\n]+)`|^(?:\$ | {4,})(\w[^`\n]*)$/gm)]);
  const isCommand = (text) => /^(while|kubectl|kafka-\S+|kaas-orrery|cat|jq) |mktemp/.test(text);
  const blocks = texts.flatMap((text) => [...text.matchAll(/^ *```sh\n([\s\S]*?)\n *```$/gm)]);
  const spans = code.map(([, span, line]) => span ?? line).filter(isCommand);
  return [...new Set([...spans, ...blocks.map(([, block]) => block.replace(/^ +/gm, ""))])];
}

test("no published command has a placeholder or a variable that may be unset", () => {
  const all = publishedCommands();
  assert.ok(all.length > 60, String(all.length));
  // The last three are the usage lines that introduce the pages.
  const allowed = /\$\{[A-Z_]+:\?\}|'[^']*'|XXXXXX|KAAS_TXN_NUM_SLOTS|(--explain CODE|diagnose FILE|runbook TEXT)/g;
  assert.deepEqual(
    all.filter((command) => /\b[A-Z_]{2,}\b|kaas-N|\btar c/.test(command.replace(allowed, ""))),
    [],
  );
});

test("every reset waits for an Empty group, and fails if the tool refuses", () => {
  const beyondEnd = commands(orrery.analyze(table("t 0 50 40"))).at(-1);
  assert.match(beyondEnd, /--group=g --reset-offsets --topic=t:0 /);
  const resets = [
    beyondEnd,
    ...publishedCommands().filter((command) => / --reset-offsets (?!--all-groups|.* --dry-run)/.test(command)),
  ];
  assert.equal(resets.length, 8);
  const values = {
    GROUP: "g",
    NEW_GROUP: "g",
    TOPIC: "t",
    PARTITION: 0,
    OFFSET: 1,
    DATETIME: "x",
    OFFSETS_FILE: "t.csv",
  };
  for (const reset of resets) {
    const command = `echo t,0,0 | tee t.csv > resume-group.csv; (${reset})`;
    const { status, committed } = run(command, { ...values, BUSY: 2 });
    assert.deepEqual([status, committed], [0, "g: t,0,0\n"], reset);
    assert.equal(run(command, { ...values, REFUSES: 1 }).status, 1, reset);
    assert.equal(run(command, { ...values, BOOTSTRAP: undefined }).status, 1, reset);
  }
  // A reset in a message would lack both.
  for (const name of readdirSync(join(tests, "../src"), { recursive: true }).filter((path) => path.endsWith(".ftl"))) {
    assert.doesNotMatch(read(tests, "../src", name), /kafka-\S+ (--[^`\n]*)?--reset-offsets|HOST:9092/, name);
  }
});

test("few messages name a release of kaas, because they are chosen by its behaviour", () => {
  const catalogues = readdirSync(join(tests, "../src"), { recursive: true }).filter((path) => path.endsWith(".ftl"));
  const lines = catalogues.flatMap((name) => read(tests, "../src", name).split("\n"));
  const naming = lines.filter((line) => /\b0\.3\.\d/.test(line));
  assert.ok(naming.length > 0 && naming.length <= 30, naming.join("\n"));
});
