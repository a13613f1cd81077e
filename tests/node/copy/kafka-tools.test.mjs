// Replays what the scripts of each Apache Kafka release printed during a copy and a restore. See cases/kafka-tools.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { test } from "node:test";

import { cli, folder, json, tests } from "../../support/node/project.mjs";
import { CALL_NAME, installTools } from "../../support/node/tools.mjs";

const CONNECTION = ["--bootstrap-server", "127.0.0.1:9"];
const DESCRIBE = "kafka-consumer-groups.sh --describe --all-groups";
const TOPICS = ["eu-west.payments.card-settlements.v2", "orders"];
const LOST_ROWS = TOPICS.flatMap((topic) => [`${topic},0,10`, `${topic},1,11`]);

/** A reply whose name ends with " first" is given once, before the usual one. */
const PLAYER = `${CALL_NAME}
  reply=\${0%/*}/$call
  [ ! -e "$reply first.status" ] || reply="$reply first"
  status=$(cat "$reply.status") && rm "$reply.status" || exit 1
  [[ $call != *--execute* ]] || cp "\${@: -1}" committed
  cat "$reply.stdout"; cat "$reply.stderr" >&2; exit $status`;

/** An environment whose scripts give each of these replies once. */
function replaying(replies) {
  const [directory, scripts] = [folder(), { "kafka-groups.sh": "exit 127" }];
  for (const [call, reply] of Object.entries(replies)) {
    scripts[call.split(" ")[0]] = PLAYER;
    for (const [part, value] of Object.entries(reply)) writeFileSync(join(directory, `${call}.${part}`), String(value));
  }
  return { PATH: installTools(directory, scripts), WAIT_SECONDS: "0" };
}

function workspace() {
  const cwd = folder();
  const copy = (name, replies) => {
    const { status, stderr } = cli(0, ["copy", ...CONNECTION, "-o", name], { cwd, env: replaying(replies) });
    assert.deepEqual([status, stderr], [0, ""]);
  };
  const result = (exit, ...args) => JSON.parse(cli(exit, [...args, "--format", "json"], { cwd }).stdout);
  const runScript = (replies) =>
    spawnSync("bash", ["out/restore.sh", ...CONNECTION], { cwd, env: replaying(replies), encoding: "utf8" });
  return { cwd, copy, result, runScript };
}

for (const file of readdirSync(join(tests, "cases/kafka-tools")).filter((name) => name.endsWith(".json"))) {
  const { before, after, restore, missing, running } = json(`cases/kafka-tools/${file}`);

  test(`the scripts of Kafka ${basename(file, ".json")} copy a cluster and restore a group`, () => {
    const { cwd, copy, result, runScript } = workspace();
    copy("before.tar.gz", before);
    const { groups, gate } = result(0, "analyze", "before.tar.gz");
    assert.deepEqual(
      groups.map(({ groupId, state, members, lag }) => [groupId, state, members, lag]),
      [
        ["archive", "Empty", 0, 39],
        ["billing", "Stable", 1, 0],
        ["night batch", "Empty", 0, 78],
      ],
    );
    assert.deepEqual(gate.coverage.missing, []);

    // A group is deleted after the script has listed it.
    copy("after.tar.gz", { ...after, [`${DESCRIBE} first`]: Object.values(missing)[0] });
    const { lostOffsets } = result(0, "diff", "before.tar.gz", "after.tar.gz", "--restore", "out");
    assert.deepEqual(
      lostOffsets.map(({ groupId }) => groupId),
      LOST_ROWS.map(() => "night batch"),
    );

    const dryRun = Object.keys(restore).find((call) => call.includes("--dry-run"));
    const refused = runScript({ ...restore, [dryRun]: Object.values(running)[0] });
    assert.match(refused.stderr, /still has members/);
    assert.equal(refused.status, 1);

    const { status, stdout, stderr } = runScript(restore);
    assert.deepEqual([status, stdout], [0, "out/1-nightbatch.csv: restored.\n"], stderr);
    assert.equal(readFileSync(join(cwd, "committed"), "utf8"), `${LOST_ROWS.join("\n")}\n`);
  });
}

const NEWEST = json("cases/kafka-tools/4.4.0.json");

test("a group whose id looks like a secret is restored, and a refusal quotes no secret", () => {
  const { before, after, restore } = JSON.parse(JSON.stringify(NEWEST).replaceAll("night batch", "token=batch"));
  const { copy, result, runScript } = workspace();
  copy("before.tar.gz", before);
  copy("after.tar.gz", after);
  result(0, "diff", "before.tar.gz", "after.tar.gz", "--restore", "out");
  assert.match(runScript(restore).stdout, /: restored\./);
  for (const call of Object.keys(restore)) {
    const { stderr } = runScript({
      ...restore,
      [call]: { status: 1, stdout: "", stderr: "password=hunter2\ndenied\n" },
    });
    assert.match(stderr, /^denied$/m, call);
    assert.doesNotMatch(stderr, /hunter2/, call);
  }
});

test("a listed group whose rows the first copy lacks is not compared", () => {
  const { before } = NEWEST;
  const { copy, result } = workspace();
  const stdout = before[DESCRIBE].stdout.replace(/^GROUP.*\n(billing .*\n)+/m, "");
  copy("before.tar.gz", { ...before, [DESCRIBE]: { ...before[DESCRIBE], stdout } });
  copy("after.tar.gz", before);
  const { gate } = result(2, "diff", "before.tar.gz", "after.tar.gz", "--fail-on", "lost");
  assert.equal(gate.exitCode, 2);
  assert.match(gate.coverage.missing.join(), /"billing"/);
});
