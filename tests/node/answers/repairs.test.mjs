// A harm has one label, urgency and repair, and its steps use what the input shows. Each of cases/repairs has one more of its kind here.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { analyze, diagnose, diff, plan, readVolume } from "kaas-orrery";
import { edited, inJson, inRows, KAAS, KAFKA, LATER, STEP_FAULTS, VOLUME_FAULTS } from "../../support/node/faults.mjs";
import { stepText } from "../../support/node/printed.mjs";
import { cli, folder, tests } from "../../support/node/project.mjs";

const cwd = join(tests, "cases/repairs");
const run = (exit, ...args) => cli(exit, args, { cwd });
const answerOf = (exit, ...args) => JSON.parse(run(exit, ...args, "--format=json").stdout).answer;
const commandsOf = ({ steps }) => steps.flatMap(({ command }) => command ?? []).join("\n");

/** A case's file with one edit. */
function changed(name, edit) {
  const path = join(folder(), name.split("/").at(-1));
  writeFileSync(path, edit(readFileSync(join(cwd, name), "utf8")));
  return path;
}

test("every command gives a harm the same label, urgency and repair", async () => {
  const read = (path) => readVolume(join(tests, path));
  const [kaas, kafka] = await Promise.all([edited(KAAS), edited(KAFKA)].map((path) => readVolume(path)));
  const pairs = [
    [null, await read("snapshots/messy.tar")],
    [null, await read("cases/repairs/kafka/lagging.tar.gz")],
    [kafka, await read("cases/harms/several-harms/after.tar.gz")],
    [null, await read("cases/passes/quorum-lost.tar.gz")],
  ];
  for (const { edit } of VOLUME_FAULTS) pairs.push([kaas, await readVolume(edited(KAAS, edit))]);
  for (const { edit } of STEP_FAULTS) pairs.push([kafka, await readVolume(edited(KAFKA, ...LATER, edit))]);

  const commands = {
    analyze: (_, after) => analyze(after),
    diagnose: (_, after) => diagnose("", { volume: after }),
    plan: (_, after) => plan(after, { restart: "all" }),
    diff: (before, after) => diff(before, after, { failOn: "worse" }),
  };
  const seen = new Map();
  for (const [command, call] of Object.entries(commands)) {
    for (const pair of pairs) {
      if (command === "diff" && !pair[0]) continue;
      const { harms } = call(...pair).answer;
      // The repairs that a restore or the consumers wait for become as urgent as those.
      const isRaised = harms.some(({ label }) => /^(Offset lost|Offset moved back|Group stalled)$/.test(label));
      // A harm that a plan would cause is not there yet, so it has no urgency.
      const urgencyOf = (urgency) => (isRaised || urgency === "If the plan is carried out" ? [] : urgency);
      for (const { kinds, label, repair, urgency } of harms) {
        for (const kind of kinds) {
          seen.set(kind, [...(seen.get(kind) ?? []), { command, label, repair, urgency: urgencyOf(urgency) }]);
        }
      }
    }
  }
  const distinct = (rows, field) => [...new Set(rows.flatMap((row) => row[field]))];
  for (const [kind, rows] of seen) {
    for (const field of ["label", "repair", "urgency"]) {
      assert.ok(distinct(rows, field).length <= 1, `${kind}: ${distinct(rows, field)}`);
    }
  }
  // In a comparison, a pod that is no longer Ready is a broker that is not back. `diagnose` checks volumes, but no tables.
  for (const [kind, finders] of Object.entries({
    "entry-names-unknown-broker": ["analyze", "diagnose", "plan", "diff"],
    "broker-not-ready": ["analyze", "diagnose", "plan"],
    "under-replicated": ["analyze", "plan", "diff"],
    "partition-offline": ["analyze", "plan", "diff"],
  })) {
    assert.deepEqual(distinct(seen.get(kind), "command"), finders, kind);
  }
});

test("the verdict and the first action are those of the first harm", () => {
  const { conclusion, firstAction, harms, steps } = answerOf(0, "analyze", "kafka/lagging.tar.gz");
  assert.deepEqual(harms[0].kinds, ["under-replicated"]);
  assert.match(conclusion, /under-replicated/);
  assert.deepEqual([firstAction, steps[0].heading], [`${steps[0].action} ${steps[0].caveat}`, harms[0].repair]);
});

test("scaling up stops the consumers first, and scales under guard", () => {
  const { stdout } = run(1, "plan", "kaas/three-brokers.tar.gz", "--scale=4");
  assert.match(stdout, /^Stop the consumers first/);
  assert.match(stdout, /guard --release blue -n staging -- helm -n staging upgrade blue .* broker\.replicaCount=4/);
});

test("every step that deletes a pod does so under guard, after the consumers have stopped", () => {
  const damaged = VOLUME_FAULTS.map(({ edit }) => edited(KAAS, edit));
  const samples = ["../harms/frozen.tar.gz", "../statements/pin-outlives-topic-change.copy.tar.gz"];
  let deletions = 0;
  for (const path of [...samples, "../../snapshots/messy.tar", ...damaged]) {
    let isStopped = false;
    for (const step of answerOf([0, 1], "analyze", path).steps) {
      const [text, { command }] = [stepText(step), step];
      if (/^Stop the consumers of /.test(text)) isStopped = true;
      if (/start the consumers again/.test(text)) isStopped = false;
      if (!/delete pod/.test(command)) continue;
      assert.match(command, /^kaas-orrery guard /);
      assert.ok(isStopped, `${path}: ${command}`);
      deletions += 1;
    }
  }
  assert.ok(deletions > samples.length);
});

/** Runs the edits of the first repair as printed, and returns the entries of its `guard` and what would still hold it. */
function upToRestart(...edits) {
  const directory = edited("repairs/kaas/three-brokers.tar.gz", ...edits);
  const { steps } = answerOf(1, "analyze", directory);
  const restart = steps.findIndex(({ command }) => /delete pod/.test(command));
  // The edits come before the other groups are stopped.
  const stop = steps.slice(0, restart).findLastIndex(({ action }) => /^Stop the consumers of /.test(action));
  assert.doesNotMatch(commandsOf({ steps: steps.slice(stop, restart) }), / sed /);
  for (const [, edit, file] of commandsOf({ steps: steps.slice(0, restart) }).matchAll(
    / -- (sed .*) \S+(\/__consumer_offsets\S+)/g,
  )) {
    execFileSync("bash", ["-c", `${edit} "$0"`, directory + file]);
  }
  const entries = steps[restart].command.match(/(?<=--ignore )\S+/g) ?? [];
  const { harms } = answerOf(0, "analyze", directory, ...entries.map((entry) => `--ignore=${entry}`));
  return { entries, left: harms.flatMap(({ kinds }) => kinds) };
}

test("the other damaged files do not hold the restart that ends a repair", () => {
  const marked = (group) => [`__consumer_offsets/${group}.json`, (text) => `\ufeff${text}`];
  assert.deepEqual(upToRestart(marked("billing"), marked("carts")), { entries: [], left: [] });
  // The coordinator of billing is kaas-1.
  assert.deepEqual(upToRestart(marked("billing"), ["producer_ids/kaas-2.json", () => "{"]), {
    entries: ["file=producer_ids/kaas-2.json,code=producer-ids-refused"],
    left: [],
  });
});

test("a repair's restart also stops the groups that are pinned to a broker that is down", () => {
  const dead = inJson("assignment.json", (file) => {
    file.brokers[2].health = "dead";
    file.consumerGroups = [{ groupId: "carts", broker: "kaas-2", epoch: 1 }];
  });
  const volume = edited("repairs/kaas/three-brokers.tar.gz", dead, ["producer_ids/kaas-1.json", () => "{"]);
  const { steps } = answerOf(1, "analyze", volume);
  const restart = steps.findIndex(({ command }) => /delete pod \S+-1$/.test(command));
  assert.ok(
    steps
      .slice(0, restart)
      .findLast(({ action }) => /^Stop the consumers of /.test(action))
      .groups.includes("carts"),
  );
});

test("the pause after a crash has the same limit as that after a restart", () => {
  const scenario = changed("written/cut-off.json", (text) => {
    const { steps, ...head } = JSON.parse(text);
    return JSON.stringify({ ...head, steps: [steps[0], { at: 20_000, cluster: "kill", broker: "b0" }] });
  });
  assert.match(run(0, "run", scenario).stdout, /new leaders.*not simulated/);
});

test("a plan names the topic that lags, and a throttle only if that topic has one", () => {
  const without = (setting) => ["topic.txt", (text) => text.replace(new RegExp(`${setting}[^,]*,`, "g"), "")];
  const planOf = (edit) => answerOf(1, "plan", edited("repairs/kafka/lagging.tar.gz", edit), "--restart=1");
  assert.match(
    commandsOf(planOf(without("leader.replication"))),
    /--entity-name=slow --delete-config follower\.replication\.throttled\.replicas$/m,
  );
  const unthrottled = planOf(without("(leader|follower).replication"));
  assert.match(unthrottled.harms.at(-1).facts.join(), /\bslow\b/);
  assert.doesNotMatch(JSON.stringify(unthrottled), /throttl/);
});

test("the active controller restarts last, and an election follows each restart", () => {
  const third = ["quorum.txt", (text) => text.replace("Leader  ", "Follower").replace(/^(3.*)Follower/m, "$1Leader  ")];
  const commands = commandsOf(answerOf(0, "plan", edited("repairs/kafka/combined.tar.gz", third), "--restart=all"));
  assert.deepEqual(commands.match(/(?<= sh )\d|preferred/g), ["2", "preferred", "1", "preferred", "3", "preferred"]);
});

test("a plan for one node accepts the downtime, and asks for no more replicas", () => {
  const answer = answerOf(1, "plan", "../topics/new-disk/before", "--restart=all");
  assert.match(stepText(answer.steps[0]), /^Choose a time/);
  assert.doesNotMatch(commandsOf(answer), /reassign|election/);
});

test("a comparison that cannot tell gets its evidence first, and prints --ignore only with --all", () => {
  const args = ["diff", "edited/pair-5/before.tar.gz", "edited/pair-5/after.tar.gz", "--fail-on=worse"];
  assert.match(answerOf(2, ...args).steps[0].command, /kaas-orrery copy .*\nkaas-orrery diff /);
  assert.doesNotMatch(run(2, ...args).stdout, /--ignore \w+=/);
  assert.match(run(2, ...args, "--all").stdout, /--ignore group=billing/);
});

test("a record that fails is named with its partition and offset, and no command skips it", () => {
  const log = changed("edited/poison.log", (text) => text.replace("events-2 at offset 22", "eu-audit-11 at offset 99"));
  assert.match(run(1, "diagnose", log).stdout, /"eu-audit-11" .* offset 99\b/);
  assert.doesNotMatch(commandsOf(answerOf(1, "diagnose", log)), /--reset-offsets/);
});

test("a consumer that the group refuses is named, whichever assignor it has", () => {
  const scenario = changed("written/assignor-switch.json", (text) =>
    text.replaceAll("cooperative-sticky", "roundrobin"),
  );
  assert.match(run(0, "run", scenario).stdout, /new-1 stopped with INCONSISTENT_GROUP_PROTOCOL/);
});

test("a consumer that is cut off from kaas is not said to consume", () => {
  const { stdout } = run(
    0,
    "run",
    changed("written/cut-off.json", (text) => text.replace('"kafka"', '"kaas"')),
  );
  assert.match(stdout, /1 consumer was removed from its group.*Fetches are not simulated/s);
  assert.doesNotMatch(stdout, /no partition lost its consumer/);
});

test("the lost offsets are a harm of their own when a lost topic is the conclusion", () => {
  const pair = ["before", "after"].map((name) => `../harms/topic-recreated/${name}.tar.gz`);
  const { harms } = answerOf(1, "diff", ...pair, "--fail-on=worse");
  assert.deepEqual(
    harms.flatMap(({ kinds }) => kinds).filter((kind) => kind.endsWith("-lost")),
    ["topic-lost", "offset-lost"],
  );
});

test("a reassignment gives the partitions the replicas of the first snapshot", () => {
  const pair = ["before", "after"].map((name) => `../passes/one-replica/${name}.tar.gz`);
  const [, text] = /echo '(.*)' \|\n\S*kafka-reassign-partitions/.exec(commandsOf(answerOf(1, "diff", ...pair)));
  const table = readFileSync(join(edited("passes/one-replica/before.tar.gz"), "topic.txt"), "utf8");
  const { partitions } = JSON.parse(text);
  assert.ok(partitions.length > 0);
  for (const { topic, partition, replicas } of partitions) {
    assert.match(table, new RegExp(`Topic: ${topic}\tPartition: ${partition}\t.*Replicas: ${replicas}\t`));
  }
});

test("a login is passed to the election as the tools of Kafka 3 expect it", () => {
  const login = inJson("kaas-orrery.json", ({ source }) =>
    Object.assign(source, { commandConfig: "admin.properties" }),
  );
  const commands = commandsOf(answerOf(0, "plan", edited("repairs/kafka/combined.tar.gz", login), "--restart=1"));
  assert.match(commands, /kafka-leader-election\.sh \S+ \S+ --admin\.config admin\.properties /);
});

test("a harm stands once, and the verdict is not repeated", () => {
  const lost = inRows(
    ({ group, partition }) => group === "c-early" && partition === 3,
    () => ({ offset: "-" }),
  );
  const { stdout } = run(1, "diff", edited(KAFKA), edited(KAFKA, ...LATER, lost, STEP_FAULTS[1].edit));
  const [verdict] = stdout.split("\n");
  for (const text of [verdict, "[offset-lost]", "[partition-offline]"])
    assert.equal(stdout.split(text).length, 2, text);
});
