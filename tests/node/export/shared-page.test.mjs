// An exported page gives the verdict of its snapshot, but does not say where the cluster is.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { appendFileSync, cpSync, mkdirSync, readFileSync, utimesSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";

import { cli, folder, tests } from "../../support/node/project.mjs";

function run(args, expected) {
  return cli(expected, args).stdout;
}

/** The data that `export --html` embeds, and a folder with its files. */
function exported(path) {
  const [, json] = /id="given">(.*)<\/script>/.exec(run(["export", "--html", path], 0).slice(-2_000_000));
  const shared = folder();
  for (const file of JSON.parse(json).filter(({ text }) => text !== null)) {
    const target = join(shared, file.path);
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, file.text);
    if (file.modifiedMs) utimesSync(target, file.modifiedMs / 1000, file.modifiedMs / 1000);
  }
  return { json, shared };
}

function unpacked(archive, source) {
  const cwd = folder();
  execFileSync("tar", ["xzf", join(tests, "fixtures/stored-7c977fc6", archive)], { cwd });
  const path = join(cwd, "kaas-orrery.json");
  const manifest = JSON.parse(readFileSync(path, "utf8"));
  writeFileSync(path, JSON.stringify({ ...manifest, source: { ...manifest.source, ...source } }));
  return cwd;
}

function verdictOf(path, status = 0) {
  const { verdict, findings, groups } = JSON.parse(run(["analyze", path, "--format=json"], status));
  return { status: verdict.status, codes: findings.map(({ code }) => code), groups };
}

const plan = (path) => run(["plan", path, "--restart=all", "--all", "--fail-on=none"], 0);

for (const source of [
  { namespace: "private-namespace", context: "private-context" },
  { namespace: null, context: null },
]) {
  test(`the commands for kaas in the namespace ${source.namespace} need the reader's namespace and context`, () => {
    const original = unpacked("kaas-copy.tar.gz", source);
    const { json, shared } = exported(original);
    assert.doesNotMatch(json, /private/);
    assert.deepEqual(verdictOf(shared), verdictOf(original));
    const text = plan(shared);
    const programs = text.match(/(kubectl|--release prod) .*/g).filter((line) => !line.includes("kubectl context"));
    assert.ok(programs.length > 0);
    for (const line of programs)
      assert.match(line, /^\S+( prod)? -n "\$\{NAMESPACE:\?\}" --context "\$\{CONTEXT:\?\}"/);
    assert.match(text, /\$NAMESPACE is the namespace.*\$CONTEXT is the kubectl context/s);
    assert.doesNotMatch(text, /withheld/);
  });
}

test("a snapshot of Kafka loses its addresses, hosts and local paths", () => {
  const original = unpacked("kafka-copy.tar.gz", {
    bootstrapServer: "private-1:9092,private-2:9092",
    commandConfig: "/home/private/client.properties",
    scriptDirectory: "/home/private/bin",
  });
  appendFileSync(join(original, "log-start.txt"), "WARN Connection to node 1 (private-1/10.0.0.1:9092) was lost.\n");
  cpSync(join(tests, "cases/copies/kafka/state.txt"), join(original, "state.txt"));
  const { json, shared } = exported(original);
  assert.doesNotMatch(json, /private|127\.0\.0\.1|localhost|:9092/);
  assert.deepEqual(verdictOf(shared), verdictOf(original));
  assert.match(plan(shared), /--bootstrap-server "\$\{BOOTSTRAP:\?\}" --command-config "\$\{COMMAND_CONFIG:\?\}"/);
});

const MEMBER = "app-1-c720bcb3-1fff-4db5-9770-6e2f152f3ea7";
const HEADER = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID";
const ROW = `billing orders 0 5 9 4 ${MEMBER} /private.example app-1`;
const STATE = "GROUP COORDINATOR (ID) ASSIGNMENT-STRATEGY STATE #MEMBERS\nbilling private:9092 (2) range Stable 1";
const PASTES = {
  "a table without its padding": `${HEADER}\n${ROW}`,
  CSV: `${HEADER}\n${ROW}`.replaceAll(" ", ","),
  "a host that touches its member id": `${HEADER}\n${ROW.replace(" /", "/")}`,
  "the state of a group": STATE,
  "a row without its header": `${ROW}\n\n${STATE}`,
  "a row of rpk without its header": `orders 0 5 9 4 ${MEMBER} app-1 private.example\n\n${STATE}`,
  "owners that differ only in their host": [
    "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG OWNER",
    "billing orders 0 5 9 4 consumer-1_/private-1",
    "billing orders 1 5 9 4 consumer-1_/private-2",
  ].join("\n"),
  kcat: [
    "Metadata for all topics (from broker 1: private:9092/1):",
    " 1 brokers:",
    "  broker 1 at private:9092 (controller)",
    " 1 topics:",
    '  topic "orders" with 1 partitions:',
    "    partition 0, leader 1, replicas: 1, isrs: 1",
  ].join("\n"),
};
for (const [name, text] of Object.entries(PASTES)) {
  test(`no host is exported from ${name}`, () => {
    const original = folder();
    writeFileSync(join(original, "paste.txt"), `${text}\n`);
    const { json, shared } = exported(original);
    assert.doesNotMatch(json, /private/);
    const status = name.endsWith("without its header") ? 2 : 0;
    assert.deepEqual(verdictOf(shared, status), verdictOf(original, status));
  });
}
