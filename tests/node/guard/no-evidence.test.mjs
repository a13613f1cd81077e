// A pass needs evidence for the whole step. src/tools/analysis/tests/gates replays the real runs, and changes each cell of a snapshot.
import assert from "node:assert/strict";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { edited } from "../../support/node/faults.mjs";
import { guard } from "../../support/node/guard.mjs";
import { printedCommands } from "../../support/node/printed.mjs";
import { cli, folder, tests } from "../../support/node/project.mjs";
import { installTools, KAFKA_SCRIPTS } from "../../support/node/tools.mjs";

const cwd = join(tests, "cases/evidence");
const run = (exit, ...args) => cli(exit, args, { cwd });
const gate = (exit, ...args) => run(exit, "diff", ...args, "--fail-on=worse");
const GAP = ["kaas/gap-before.tar.gz", "kaas/gap-after.tar.gz"];
const TABLES = join(tests, "cases/clusters/healthy");
const COPY = ["copy", "--bootstrap-server", "127.0.0.1:9", "-o", "copy.tar.gz"];

test("the groups that are not cleared get a restore of their own, apart from that of the known loss", () => {
  const directory = join(folder(), "restore");
  assert.match(gate(1, ...GAP, "--restore", directory).stdout, /run \S+restore\/not-cleared\/restore\.sh\.$/m);
  assert.deepEqual(readdirSync(directory), ["1-skew-a.csv", "not-cleared", "restore.sh"]);
  const before = readFileSync(join(edited(`evidence/${GAP[0]}`), "__consumer_offsets/search.json"), "utf8");
  const rows = Object.entries(JSON.parse(before).offsets).map(
    ([key, offset]) => `${key.replace("/", ",")},${offset}\n`,
  );
  assert.equal(readFileSync(join(directory, "not-cleared/3-search.csv"), "utf8"), rows.sort().join(""));
});

test("--redact hides the names in differences, and those of the groups that are not cleared", () => {
  for (const pair of [GAP, ["edited/pair-2/before.tar.gz", "edited/pair-2/after.tar.gz"]]) {
    for (const conditions of [[], ["--fail-on=worse"]]) {
      const { stdout } = run(1, "diff", ...pair, ...conditions, "--redact", "--all");
      assert.match(stdout, /Not cleared of offset loss: "group-|controllerEpoch went from 11 to 6/);
      assert.doesNotMatch(stdout, /billing|search|carts|orders|kaas-\d/);
    }
  }
});

test("--redact hides a setting that can hold a name, and keeps a number", () => {
  const edit = (text) => text.replace(/(Topic: orders\t.*Configs: )/, "$1retention.ms=5,acme.owner=billing-team,");
  const after = edited("evidence/cells/kafka-after.tar.gz", ["topic.txt", edit]);
  const { stdout } = gate(0, "cells/kafka-before.tar.gz", after, "--redact");
  assert.match(stdout, /retention\.ms went from \(none\) to 5\.[\s\S]*acme\.owner went from \(none\) to value-1\./);
});

test("a partition whose leader is not listed fails", () => {
  const edit = (text) => text.replace(/("partition": ?0,\s*"broker": ?)"kaas-\d"/, '$1"kaas-7"');
  const { status, stdout } = gate(
    1,
    "cells/kaas.tar.gz",
    edited("evidence/cells/kaas.tar.gz", ["assignment.json", edit]),
  );
  assert.equal(status, 1);
  assert.match(stdout, /makes kaas-7 the leader of orders\/0/);
});

test("a removed voter fails, with the command that added it again on real Kafka", () => {
  const { status, stdout } = gate(1, "kafka/three-voters.tar.gz", "kafka/two-voters.tar.gz");
  assert.equal(status, 1);
  assert.match(stdout, /from 1, 2, 3 to 1, 2\b/);
  assert.match(printedCommands(stdout)[0], /--command-config "\$\{CONTROLLER_CONFIG:\?\}" add-controller$/);
});

test("a voter that is down is not taken for one with a new disk while its old disk is still listed", () => {
  const path = edited("evidence/kafka/three-voters.tar.gz");
  const quorum = readFileSync(join(path, "quorum.txt"), "utf8");
  assert.match(quorum, /^3 .*Observer/m);
  writeFileSync(join(path, "quorum.txt"), quorum.replace(/^(3 .*\t)\d+( *\tFollower)/m, "$11$2"));
  const { stdout } = run(0, "analyze", path);
  assert.match(stdout, /Start each controller that is down/);
  assert.doesNotMatch(stdout, /remove-controller/);
});

test("a snapshot of combined nodes without a quorum has no table, and still shows the cause", () => {
  const { status, stdout } = run(1, "analyze", "kafka/no-quorum.tar.gz");
  assert.equal(status, 1);
  assert.match(stdout, /^Act now\. The controllers have no quorum/);
});

test("copy writes what it can if the controllers do not answer", () => {
  const scripts = {
    ...KAFKA_SCRIPTS,
    "kafka-groups.sh": "exit 1",
    "kafka-consumer-groups.sh": "echo 'Error: Executing consumer group command failed due to TimeoutException'",
    "kafka-metadata-quorum.sh": "echo 'TimeoutException: Call(callName=describeMetadataQuorum, tries=1)' >&2; exit 1",
  };
  const options = { cwd: folder(), env: { PATH: installTools(folder(), scripts), TABLES } };
  const { status, stderr } = cli(2, COPY, options);
  assert.equal(status, 2, stderr);
  assert.match(stderr, /lacks list\.txt, groups\.txt, state\.txt, all-groups\.txt/);
  assert.match(cli(1, ["analyze", "copy.tar.gz"], options).stdout, /no quorum[\s\S]*leader of/);
});

test("the quorum is read while another tool is blocked", () => {
  const scripts = {
    ...KAFKA_SCRIPTS,
    "kafka-groups.sh": "exit 127",
    "kafka-topics.sh": `until [ -e asked ]; do sleep 0.05; done; ${KAFKA_SCRIPTS["kafka-topics.sh"]}`,
    "kafka-metadata-quorum.sh": "touch asked; exit 127",
  };
  const options = { cwd: folder(), env: { PATH: installTools(folder(), scripts), TABLES } };
  assert.equal(cli(0, [...COPY, "--timeout", "30s"], options).status, 0);
});

test("guard keeps the rest of a snapshot whose topics fail, and cannot tell after several of them", () => {
  const step = ["--", "sh", "-c", "echo $(($SKIPPED_S + 25)) > unanswered"];
  const { status, result, stderr } = guard(step);
  assert.equal(status, 2, stderr);
  assert.match(stderr, /a snapshot lacks a part, because kafka-topics --describe failed/);
  assert.deepEqual(
    result.problems.map(({ code }) => code),
    ["no-evidence"],
  );
  assert.equal(guard(["--ignore", "code=no-evidence", ...step]).status, 0);
});

test("guard --expect-restart cannot tell if nothing restarts", () => {
  const { status, result } = guard(["--expect-restart", "--timeout", "30s", "--", "true"]);
  assert.deepEqual([status, result.stepRan], [2, true]);
  assert.match(result.answer.conclusion, /waiting for the expected restart/);
  assert.match(result.answer.steps.at(-1).command, /kaas-orrery diff .* --fail-on no-restart/);
  assert.match(guard(["--expect-restart", "0", "--", "true"]).stderr, /--expect-restart/);
});

test("a plan expects the restart of each broker, and not that of a controller which leaves no sign", () => {
  const path = "kafka/two-controllers-down/0003-before.tar.gz";
  const line = (exit, id) =>
    printedCommands(run(exit, "plan", path, "--restart", id, "--fail-on=no-go").stdout).join("\n");
  assert.match(line(1, "1"), /--expect-restart -- sh/);
  assert.match(line(0, "102"), /guard --bootstrap-server \S+ -- sh/);
});
