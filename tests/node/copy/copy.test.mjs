// `copy`, with stand-ins for kubectl, ssh and Kafka's scripts.
import assert from "node:assert/strict";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { cli, folder, home, snapshot, tests, timedVolume } from "../../support/node/project.mjs";
import { installTools, JVM_NOTICE, KAFKA_SCRIPTS, KUBECTL } from "../../support/node/tools.mjs";

const KAAS = ["--release", "prod"];
const KAFKA = ["--bootstrap-server", "127.0.0.1:9"];
const EXECUTABLE = join(home, "dist/cli.js");
const TAR = execFileSync("sh", ["-c", "command -v tar"], { encoding: "utf8" }).trim();
const TABLES = join(tests, "cases/clusters/healthy");

const data = snapshot("healthy");
for (const name of ["credentials.json", "credentials.tmp", ".credentials.json.swp", "acls.json"])
  writeFileSync(join(data, "__cluster", name), '{"password":"s3cret"}');

for (const group of ["credentials", ".hidden"])
  writeFileSync(join(data, "__cluster/__consumer_offsets", `${group}.json`), '{"offsets":{}}');

/** An empty working directory, and an environment with the stand-ins. */
function machine(scripts = {}, variables = {}) {
  const all = { kubectl: KUBECTL, ...KAFKA_SCRIPTS, "kafka-groups.sh": "exit 127", ...scripts };
  const PATH = installTools(folder(), all);
  return { cwd: folder(), env: { PATH, KAAS_DATA_DIR: data, TABLES, ...variables } };
}

function copy(args, options) {
  const { status, stdout, stderr } = cli(0, ["copy", ...args, "-o", "."], options);
  assert.deepEqual([status, stderr], [0, ""]);
  const path = join(options.cwd, stdout.trim());
  const unpacked = (...names) => execFileSync(TAR, ["xzOf", path, ...names], { encoding: "utf8" });
  return { path, manifest: JSON.parse(unpacked("kaas-orrery.json")), text: unpacked() };
}

const report = (exit, path) => JSON.parse(cli(exit, ["analyze", path, "--format", "json"]).stdout);
const offsets = (exit, path) => report(exit, path).groups.map(({ groupId, offsets, lag }) => [groupId, offsets, lag]);

test("a copy of kaas has the volume's offsets and its source, but no credentials", () => {
  const options = machine({ kubectl: `echo "\${@:1:6}" > call; ${KUBECTL}` });
  const { path, manifest, text } = copy([...KAAS, "-n", "kafka", "--context", "eu"], options);
  assert.equal(
    readFileSync(join(options.cwd, "call"), "utf8"),
    "--context=eu --namespace=kafka exec prod-kaas-0 -c broker\n",
  );
  const stateDirectory = join(data, "__cluster");
  assert.deepEqual(manifest.source, {
    system: "kaas",
    release: "prod",
    namespace: "kafka",
    context: "eu",
    stateDirectory,
    statefulSet: "prod-kaas",
  });
  assert.deepEqual(offsets(1, path), offsets(0, data));
  assert.doesNotMatch(text, /s3cret/);
});

test("the pod gives its state directory and namespace, and its files may change meanwhile", () => {
  const variables = { KAAS_DATA_DIR: folder(), KAAS_CLUSTER_DIR: join(data, "__cluster"), KAAS_NAMESPACE: "events" };
  const tar = `[ "$1" != --version ] || exec echo "tar (GNU tar)"; "${TAR}" "$@"; exit 1`;
  const { source, parts } = copy(KAAS, machine({ tar }, variables)).manifest;
  assert.deepEqual(
    [source.stateDirectory, source.namespace, parts[0].outcome],
    [variables.KAAS_CLUSTER_DIR, "events", "changed"],
  );
});

for (const [state, fields] of [
  ["not Ready", "False,"],
  ["terminating", "True,2026-12-31T11:00:00Z"],
]) {
  test(`a pod that is ${state} is recorded and not read from, and analyze and plan name it`, () => {
    const PODS = `prod-kaas-0,a/2,${fields} prod-kaas-1,b/0,True, prod-kaas-2,c/0,True, pre-prod-kaas-1,d/0,False,`;
    const options = machine({ kubectl: `echo "$2" > pod; ${KUBECTL}` }, { PODS, KAAS_DATA_DIR: timedVolume() });
    const { path, manifest } = copy(KAAS, options);
    assert.deepEqual(manifest.pods, {
      "kaas-0": { ready: false, instance: "a/2" },
      "kaas-1": { ready: true, instance: "b/0" },
      "kaas-2": { ready: true, instance: "c/0" },
    });
    assert.equal(readFileSync(join(options.cwd, "pod"), "utf8"), "prod-kaas-1\n");
    assert.match(
      cli(1, ["analyze", path]).stdout,
      /^Act now\. A broker is not Ready.*\n {2}The pod of kaas-0 is not Ready/,
    );
    const plan = cli(1, ["plan", path, "--restart", "kaas-2", "--fail-on", "no-go"]);
    assert.notEqual(plan.status, 0);
    assert.match(plan.stdout, /The pod of kaas-0 is not Ready.*\[broker-not-ready\]/);
  });
}

test("if no pod is listed, kubectl chooses one and the copy says nothing about pods", () => {
  const options = machine({ kubectl: `echo "$2" > pod; ${KUBECTL}` }, { PODS: "" });
  assert.equal(copy(KAAS, options).manifest.pods, undefined);
  assert.equal(readFileSync(join(options.cwd, "pod"), "utf8"), "sts/prod-kaas\n");
});

test("the release's label finds a StatefulSet of any name, also for a login that may only list pods", () => {
  const PODS = "bus-0,a/0,True,,prod bus-1,b/0,True,,prod bus-2,c/0,True,,prod prod-kaas-0,d/0,False,,other";
  const SETS = "prod-kaas,other,1,1,1,1,1,a,a,RollingUpdate,0 bus,prod,4,4,3,3,3,b,b,RollingUpdate,";
  for (const sets of [{ SETS }, {}]) {
    const options = machine(
      { kubectl: `echo "$2" > pod; ${KUBECTL}` },
      { PODS, ...sets, KAAS_DATA_DIR: timedVolume() },
    );
    const { path, manifest } = copy(KAAS, options);
    assert.equal(readFileSync(join(options.cwd, "pod"), "utf8"), "bus-0\n");
    assert.equal(manifest.rollout?.generation, sets.SETS && 4);
    assert.match(
      cli(0, ["plan", path, "--restart", "kaas-2"]).stdout,
      /guard --release prod --expect-restart -- kubectl delete pod bus-2$/m,
    );
  }
});

test("a release with two StatefulSets of brokers is refused, until one is named", () => {
  const options = machine({}, { PODS: "bus-0,a/0,True,,prod queue-0,b/0,True,,prod" });
  assert.match(cli(2, ["copy", ...KAAS], options).stderr, /several StatefulSets of brokers: bus, queue/);
  assert.equal(copy(["--release", "queue"], options).manifest.source.statefulSet, "queue");
});

test("local scripts get no JMX_PORT, but keep the heap size", () => {
  const topics = `echo "$JMX_PORT$KAFKA_HEAP_OPTS" > seen; ${KAFKA_SCRIPTS["kafka-topics.sh"]}`;
  const options = machine({ "kafka-topics.sh": topics }, { JMX_PORT: "9999", KAFKA_HEAP_OPTS: "-Xms1g -Xmx2g" });
  copy(KAFKA, options);
  assert.equal(readFileSync(join(options.cwd, "seen"), "utf8"), "-Xms1g -Xmx2g\n");
});

test("a copy of Kafka has the tables, and says which tool is missing", () => {
  const topics = `${JVM_NOTICE}; ${KAFKA_SCRIPTS["kafka-topics.sh"]}`;
  const { path, manifest, text } = copy(KAFKA, machine({ "kafka-topics.sh": topics }));
  assert.deepEqual(offsets(0, path), offsets(0, TABLES));
  assert.deepEqual(
    manifest.parts.filter(({ outcome }) => outcome !== "complete").map(({ name }) => name),
    ["all-groups.txt"],
  );
  assert.doesNotMatch(text, /s3cret/);
});

for (const prefix of ["kubectl --token=s3cret exec kafka-0 --", "ssh 's3cret host'"]) {
  test(`--exec "${prefix}" passes values as text, and keeps the broker's ports free`, () => {
    const config = "my $(touch pwned) 'admin'.properties";
    const topics = `printf '%s\\n' "$4" "$JMX_PORT$KAFKA_HEAP_OPTS" "$KAFKA_OPTS" > seen; ${KAFKA_SCRIPTS["kafka-topics.sh"]}`;
    const broker = {
      JMX_PORT: "9999",
      KAFKA_HEAP_OPTS: "-Xms6g",
      KAFKA_OPTS: "-javaagent:jmx.jar=9404 -Djava.security.auth.login.config=j",
    };
    const options = machine({ ssh: 'shift; sh -c "$*"', "kafka-topics.sh": topics }, broker);
    const { manifest, text } = copy([...KAFKA, "--command-config", config, "--exec", prefix], options);
    const [given, inherited, javaOptions] = readFileSync(join(options.cwd, "seen"), "utf8").split("\n");
    assert.deepEqual([given, inherited, manifest.source.usedExec], [config, "", true]);
    assert.match(javaOptions, /^ -Djava\.security\.auth\.login\.config=j -Dfile\.encoding=UTF-8/);
    assert.doesNotMatch(text, /s3cret/);
    assert.ok(!existsSync(join(options.cwd, "pwned")));
  });
}

test("a pipe gets the archive, or nothing", () => {
  const { stdout } = cli(0, ["copy", ...KAAS], { ...machine(), encoding: "buffer" });
  const path = join(folder(), "piped");
  writeFileSync(path, stdout);
  assert.deepEqual(offsets(1, path), offsets(0, data));
  const failed = cli(2, ["copy", ...KAAS], machine({ kubectl: `${KUBECTL}; exit 1` }));
  assert.deepEqual([failed.status, failed.stdout], [2, ""]);
});

test("a file is not replaced, even if it appears during the copy", () => {
  const options = machine({ kubectl: `[ "$1" = get ] || echo mine >> taken; ${KUBECTL}` });
  for (const when of ["during", "before"]) {
    const { status, stderr } = cli(2, ["copy", ...KAAS, "-o", "taken"], options);
    assert.match(stderr, /taken cannot be written: it exists/, when);
    assert.deepEqual([status, readFileSync(join(options.cwd, "taken"), "utf8")], [2, "mine\n"]);
  }
});

const GROUPS_ERROR = "Error: Executing consumer group command failed due to TimeoutException";
for (const [failure, args, scripts, cause, variables] of [
  ["kubectl is missing", KAAS, {}, /kubectl cannot be started: it was not found/, { PATH: folder() }],
  ["the scripts are missing", KAFKA, { sh: "" }, /kafka-topics\.sh was not found/],
  ["the login is refused", KAAS, { kubectl: "echo Unauthorized >&2; exit 1" }, /status 1:\n {2}Unauthorized/],
  ["kubectl hangs", [...KAAS, "--timeout", "0.2s"], { kubectl: "exec sleep 60" }, /did not end within 0\.2 s/],
  ["kubectl prints nothing", KAAS, { kubectl: "" }, /cut short/],
  ["stdout is lost", KAAS, { kubectl: `${KUBECTL} > /dev/null` }, /cut short/],
  ["the stream is cut", KAAS, { kubectl: `${KUBECTL} | { head -c 300; cat > /dev/null; }` }, /cut short/],
  ["tar cannot read a file", KAAS, { tar: `"${TAR}" "$@"; exit 2` }, /status 2/],
  ["another tar exits with 1", KAAS, { tar: `[ "$1" = --version ] || "${TAR}" "$@"; exit 1` }, /status 1/],
  [
    "a script fails with exit code 0",
    KAFKA,
    { "kafka-consumer-groups.sh": `echo ${GROUPS_ERROR}` },
    /TimeoutException/,
  ],
  [
    "an optional script fails",
    KAFKA,
    { "kafka-groups.sh": "echo denied >&2; exit 1" },
    /kafka-groups --list.*\n.*denied/,
  ],
  ["a JVM repeats its options and fails", KAFKA, { "kafka-topics.sh": `${JVM_NOTICE}; echo denied; exit 1` }, /denied/],
  [
    "a group is missing at every attempt",
    KAFKA,
    { "kafka-consumer-groups.sh": `echo "Error: Consumer group 'g' does not exist."` },
    /does not exist/,
  ],
  [
    "--exec cuts a table between two rows",
    [...KAFKA, "--exec", "remote"],
    { remote: 'case "$*" in *--all-groups) "$@" | sed -n 1,4p ;; *) "$@" ;; esac' },
    /cut short/,
  ],
  [
    "a script is killed within a row",
    KAFKA,
    { "kafka-topics.sh": 'head -c 320 "$TABLES/topic.txt"; kill $$' },
    /SIGTERM/,
  ],
  ["the directory has no state", KAAS, {}, /assignment\.json/, { KAAS_CLUSTER_DIR: folder() }],
  ["a variable is unset", [...KAAS, "-n", ""], {}, /--namespace/],
  ["no cluster is named", [], {}, /give --release/],
]) {
  test(`no file is left if ${failure}`, () => {
    const options = machine(scripts, variables);
    const { status, stdout, stderr } = cli(2, ["copy", ...args, "-o", "copy.tar.gz"], options);
    assert.match(stderr, cause);
    assert.doesNotMatch(stderr, /s3cret/);
    assert.deepEqual([status, stdout, readdirSync(options.cwd)], [2, "", []]);
  });
}

test("no file is left if a write fails", () => {
  for (const source of [KAAS, KAFKA]) {
    const options = { ...machine(), encoding: "utf8" };
    const command = [process.execPath, EXECUTABLE, "copy", ...source, "-o", "copy.tar.gz"];
    const { status, stderr } = spawnSync("sh", ["-c", 'ulimit -f 1; exec "$@"', "sh", ...command], options);
    assert.match(stderr, /copy\.tar\.gz cannot be written: the file exceeds the limit on its size/);
    assert.deepEqual([status, readdirSync(options.cwd)], [2, []]);
  }
});

test("no file is left after Ctrl+C", async () => {
  const options = machine({ kubectl: `${KUBECTL}; kill -INT $PPID; exec sleep 60` });
  const child = spawn(process.execPath, [EXECUTABLE, "copy", ...KAAS, "-o", "."], options);
  const [stderr, [status]] = await Promise.all([child.stderr.toArray(), once(child, "close")]);
  assert.match(stderr.join(""), /interrupted/);
  assert.deepEqual([status, readdirSync(options.cwd)], [2, []]);
});

test("a copy of Kafka has the log start offsets, unless their script fails or hangs", () => {
  const script = "kafka-get-offsets.sh";
  assert.match(copy(KAFKA, machine({ [script]: 'echo "orders:0:7"' })).text, /^orders:0:7$/m);
  for (const end of ["exit 1", "exec sleep 600"])
    assert.doesNotMatch(copy(KAFKA, machine({ [script]: `echo "orders:0:7"; ${end}` })).text, /orders:0:7/);
});
