// An answer names every harm, and its steps belong to the incident. Each of cases/harms has one more of its kind here.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { analyze, diagnose, diff, readVolume, runbook } from "kaas-orrery";
import {
  edited,
  incident,
  inJson,
  inRows,
  KAAS,
  KAFKA,
  LATER,
  pinned,
  STEP_FAULTS,
} from "../../support/node/faults.mjs";
import { printedCommands, stepText } from "../../support/node/printed.mjs";
import { cli, folder, tests } from "../../support/node/project.mjs";

const cwd = join(tests, "cases/harms");
const run = (exit, ...args) => cli(exit, args, { cwd });
const answerOf = (exit, ...args) => JSON.parse(run(exit, ...args, "--format=json").stdout).answer;
const kindsOf = ({ harms }) => harms.flatMap(({ kinds }) => kinds);
const headingsOf = ({ steps }) => [...new Set(steps.map(({ heading }) => heading))];
const afterStep = (...edits) => [edited(KAFKA), edited(KAFKA, ...LATER, ...edits)];
const editOf = (label) => STEP_FAULTS.find((fault) => fault.label === label).edit;
const GATE = "--fail-on=worse";

function saved(name, content) {
  const path = join(folder(), name);
  writeFileSync(path, content);
  return path;
}

test("the copies of the seeded incidents have no harm without their faults", () => {
  assert.deepEqual(answerOf(0, "diff", ...afterStep(), GATE).harms, []);
  // kaas-3 has only just left the list of brokers.
  assert.deepEqual(kindsOf(answerOf(0, "analyze", edited(KAAS))), ["rollout-unfinished"]);
});

for (let seed = 1; seed <= 30; seed++) {
  test(`seed ${seed}: text, Markdown and JSON name each of two to five faults`, () => {
    const { faults, copies } = incident(seed);
    const calls = copies.length === 1 ? [["analyze"]] : [["diff", GATE], ["diff"], ["diff", "--fail-on=lost"]];
    for (const call of calls) {
      const [text, markdown] = ["text", "md"].map(
        (format) => run([0, 1], ...call, ...copies, `--format=${format}`).stdout,
      );
      const { harms } = answerOf([0, 1], ...call, ...copies);
      for (const { label, name } of faults) {
        const { kinds, facts } = harms.find((harm) => harm.label === label);
        assert.ok(facts.join().includes(name), `${label}: ${facts}`);
        const named = new RegExp(`${name}(.*\\n {20,})*.*\\[${kinds.join(", ")}\\\\?\\]`);
        for (const printed of [text, markdown]) assert.match(printed, named, `${call}\n${printed}`);
      }
    }
  });
}

test("a failed gate lists its harms in the order of repair, with the brokers before the offsets", () => {
  const answer = answerOf(1, "diff", "several-harms/before.tar.gz", "several-harms/after.tar.gz", GATE);
  assert.deepEqual(kindsOf(answer), [
    "topic-lost",
    "partition-offline",
    "broker-not-back",
    "under-replicated",
    "offset-lost",
    "consumption-stopped",
  ]);
  assert.deepEqual(headingsOf(answer), [
    "Find out what happened to the topic",
    "Bring the partitions back",
    "Bring the brokers back",
    'Restore the offsets of "events-app"',
    "Get the groups consuming again",
    "Or accept a known problem instead of repairing it",
  ]);
  assert.equal(answer.steps.filter(({ caveat }) => /^Skip this if/.test(caveat)).length, 2);
  assert.ok(answer.steps.map(stepText).every((text) => !/on purpose|was intended/.test(text)));
});

test("the repair of a truncated partition touches no other partition", () => {
  const copies = afterStep(editOf("Records lost"));
  for (const flags of [[GATE], []]) {
    const { stdout } = run(1, "diff", ...copies, ...flags);
    assert.match(stdout, /^[^\n]*Topic events has lost records/);
    assert.deepEqual(
      printedCommands(stdout)
        .join()
        .match(/--topic=\S+ --to-\w+|restore\.sh/g),
      ["--topic=events:0 --to-earliest"],
    );
  }
});

test("a restore for another loss leaves out only the truncated partition", async () => {
  const lost = inRows(
    ({ topic, partition }) => topic === "events" && partition === 1,
    () => ({ offset: "-" }),
  );
  const copies = await Promise.all(afterStep(editOf("Records lost"), lost).map((path) => readVolume(path)));
  const { restore } = diff(...copies, { failOn: "worse", restore: "out" });
  assert.match(restore.files[0].text, /^events,1,\d+\n$/);
  assert.deepEqual(restore.leftOut, [
    { groupId: "events-app", topic: "events", partition: 0, reason: "log-truncated" },
  ]);
});

// On Kafka 4.4.0, these steps made each group read exactly the records that it had missed or could have missed.
test("a real truncation with a deleted offset gets a restore for one group, and a reset of one partition for both", () => {
  const answer = answerOf(1, "diff", "truncated-and-deleted/before.tar.gz", "truncated-and-deleted/after.tar.gz", GATE);
  assert.deepEqual(kindsOf(answer), ["log-truncated", "offset-lost", "offset-beyond-end"]);
  assert.ok(!answer.steps.map(stepText).some((text) => /repair the other problems/.test(text)));
  const commands = answer.steps.map(({ command }) => command).join("\n");
  assert.deepEqual(commands.match(/restore\.sh|--group=\S+ --reset-offsets \S+ \S+/g), [
    "restore.sh",
    "--group=mixed --reset-offsets --topic=events:1 --to-earliest",
    "--group=events-app --reset-offsets --topic=events:1 --to-earliest",
  ]);
});

test("without topic ids, one shorter log is reset alone, and a topic with several as a whole", () => {
  const withoutIds = ["topic.txt", (text) => text.replace(/(?<=^Topic: events\t)TopicId: \S+\t/m, "")];
  const resets = (...edits) => {
    const copies = [edited(KAFKA, withoutIds), edited(KAFKA, ...LATER, withoutIds, ...edits)];
    const { steps } = answerOf(1, "diff", ...copies, GATE);
    return steps.flatMap(({ command, isAlternative }) =>
      /--topic=(\S+) --to-earliest/.test(command) ? [[command.match(/--topic=(\S+)/)[1], isAlternative]] : [],
    );
  };
  assert.deepEqual(resets(editOf("Records lost")), [
    ["events:0", false],
    ["events", true],
  ]);
  const emptied = inRows(
    ({ topic }) => topic === "events",
    () => ({ offset: 1, end: 1 }),
  );
  assert.deepEqual(resets(emptied), [["events", false]]);
});

test("without a gate, an offline partition is the conclusion, and redaction keeps the steps that have no names", () => {
  const args = ["diff", "several-harms/before.tar.gz", "several-harms/after.tar.gz", "--fail-on=none"];
  const { conclusion, reason } = answerOf(0, ...args, "--ignore=topic=bulk", "--ignore=code=offset-lost");
  assert.match(`${conclusion}: ${reason}`, /^Partitions are offline: archive-0/);
  const redacted = answerOf(0, ...args, "--redact");
  assert.deepEqual(headingsOf(redacted).slice(0, 4), [
    "Find out what happened to the topic",
    "Bring the partitions back",
    "Bring the brokers back",
    "Restore the offsets",
  ]);
  assert.doesNotMatch(JSON.stringify(redacted), /bulk|archive|events|k-early|127\.0/);
});

test("kaas restarts a broker before it restores offsets, because a later move could lose them again", () => {
  const lowered = inJson("producer_ids/kaas-1.json", (file) => Object.assign(file, { nextBlock: 0 }));
  const erased = inJson("__consumer_offsets/billing.json", ({ offsets }) => delete offsets["orders/0"]);
  const answer = answerOf(1, "diff", edited(KAAS), edited(KAAS, lowered, erased), GATE);
  assert.deepEqual(headingsOf(answer).slice(0, 2), ["Raise the next producer id", 'Restore the offsets of "billing"']);
  assert.match(stepText(answer.steps[0]), /^Stop the consumers/);
  assert.match(answer.steps.find(({ command }) => /delete pod/.test(command)).command, /^kaas-orrery guard /);
});

test("diagnose names the offline partition in a description of a topic", () => {
  assert.match(run(1, "diagnose", "one-topic.txt").stdout, /spindles-1 has no leader/);
});

test("diagnose repairs a dead pin as analyze does, and deletes no pod", () => {
  const volume = "../../snapshots/messy.tar";
  const commandsOf = (...flags) => answerOf(1, "diagnose", volume, ...flags).steps.map(({ command }) => command);
  assert.deepEqual(
    commandsOf(),
    answerOf(1, "analyze", volume).steps.map(({ command }) => command),
  );
  assert.match(run(1, "diagnose", volume).stdout, /^(?!.*delete pod).*orrery-recompute/s);
  assert.doesNotMatch(commandsOf("--redact").join(), /messy/);
  assert.ok(kindsOf(answerOf(1, "analyze", volume)).includes("entry-names-dead-broker"));
});

test("the step for an offline partition names the broker that was last in sync, if the row shows it", () => {
  for (const topic of ["ledger", "__consumer_offsets"]) {
    for (const [columns, start] of [
      ["Isr: 2", "Start broker 2,"],
      ["Isr: \tElr: 1,3\tLastKnownElr: 3", "Start brokers 1, 3,"],
      ["Isr: \tElr: \tLastKnownElr: 3", "Start broker 3,"],
      ["Isr: ", "Start a broker"],
    ]) {
      const header = `Topic: ${topic}\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2`;
      const row = `\tTopic: ${topic}\tPartition: 0\tLeader: none\tReplicas: 1,2,3\t${columns}`;
      const [{ action }] = answerOf(1, "analyze", saved("topic.txt", `${header}\n${row}\n`)).steps;
      assert.ok(action.startsWith(start), action);
    }
  }
});

test("one step serves all replicas that are out of sync, and names the broker that is not back", () => {
  const { steps } = answerOf(1, "diff", "several-harms/before.tar.gz", "several-harms/after.tar.gz", GATE);
  assert.deepEqual(
    steps.flatMap(({ action }) => action.match(/^Start brokers? .*, unless/) ?? []),
    ["Start broker 2, unless"],
  );
});

test("the most urgent finding is the conclusion, and its steps come first", () => {
  const answer = answerOf(1, "analyze", edited("harms/frozen.tar.gz", ["producer_ids/kaas-1.json", () => "{"]));
  assert.match(answer.conclusion, /not Ready/);
  assert.deepEqual(
    [answer.urgency, headingsOf(answer)],
    ["Act now", ["Stop the consumers, and then replace the broker's pod", "Keep producer ids unique"]],
  );
});

test("lost records and the lower offset are accepted one by one", () => {
  const copies = afterStep(editOf("Records lost"));
  const status = (exit, ...codes) =>
    run(exit, "diff", ...copies, GATE, ...codes.map((code) => `--ignore=code=${code}`)).status;
  assert.deepEqual(
    [status(1, "offset-reset"), status(1, "log-truncated"), status(0, "offset-reset", "log-truncated")],
    [1, 1, 0],
  );
});

test("a step that acts on many groups has all of them", () => {
  const args = ["plan", "many-groups.tar.gz", "--restart=all"];
  const [step] = answerOf(1, ...args).steps;
  const { groups } = step;
  assert.equal(groups.length, 25);
  for (const format of ["text", "md"]) {
    const [, list] = /these 25 groups\.\n(.*?)\n+ *guard waits/s.exec(
      run(1, ...args, "--all", `--format=${format}`).stdout,
    );
    assert.deepEqual(list.trim().split(/,\s+/), groups);
  }
  const lost = inRows(
    ({ group, partition }) => group.startsWith("c-") && partition === 0,
    () => ({ offset: "-" }),
  );
  assert.deepEqual(answerOf(1, "diff", ...afterStep(lost), GATE).steps[0].groups, ["c-early", "c-latest", "c-static"]);
});

test("a reassignment waits for the repair of an offsets file that it would load", () => {
  const pin = pinned("team", "kaas-7");
  const marked = (group) => [`__consumer_offsets/${group}.json`, (text) => `\ufeff${text}`];
  const commands = (group) => printedCommands(run(1, "analyze", edited(KAAS, pin, marked(group))).stdout);
  assert.match(commands("team").join("\n"), /copy .*\n.* sed .*team\.json.*\n.*orrery-recompute/);
  assert.match(commands("billing").join(), /^(?:(?! sed ).)*orrery-recompute/s);
  const twice = inJson("assignment.json", ({ consumerGroups }) => {
    consumerGroups.push({ ...consumerGroups.find(({ groupId }) => groupId === "billing"), broker: "kaas-0" });
  });
  assert.match(
    run(1, "analyze", edited(KAAS, pin, twice, marked("billing"))).stdout,
    / sed .*billing\.json.*orrery-recompute/s,
  );
});

test("a plan's remedy is for the cause of its no-go", () => {
  const remedies = (...args) => answerOf(1, "plan", ...args).steps.map(({ action }) => action.split(" ", 3).join(" "));
  assert.deepEqual(remedies("three-replicas.tar.gz", "--restart=all", "--batch=2"), ["Stop fewer brokers"]);
  assert.deepEqual(remedies("three-replicas.tar.gz", "--down=2,3"), ["Stop fewer brokers"]);
  assert.deepEqual(remedies("offsets-too-few", "--down=1"), ["Reassign the failing"]);
  const strict = edited(KAFKA, [
    "topic.txt",
    (text) => text.replaceAll("min.insync.replicas=2", "min.insync.replicas=3"),
  ]);
  assert.deepEqual(remedies(strict, "--down=1"), ["Reassign the failing", "Set the min.insync.replicas"]);
  assert.deepEqual(remedies("shrink.tar.gz", "--remove=3,4"), ["Reassign all replicas"]);
  const behind = edited(KAFKA, ["topic.txt", (text) => text.replace(/(Topic: archive\t.*Isr: 1,2),3/, "$1")]);
  assert.deepEqual(remedies(behind, "--down=1"), ["Start broker 3,", "After the repairs,"]);
  assert.match(answerOf(1, "plan", behind, "--down=1").reason, /out of sync before the first step/);
});

test("a plan lists every harm, with its costs and moves", () => {
  const kinds = (...args) => kindsOf(answerOf(1, "plan", ...args));
  assert.deepEqual(kinds("shrink.tar.gz", "--remove=3,4"), [
    "partition-lost",
    "commits-fail",
    "below-min-isr",
    "replicas-left",
  ]);
  assert.deepEqual(kinds("../../snapshots/messy.tar", "--restart=all").slice(0, 8), [
    "offsets-file-refused",
    "offsets-in-old-shape",
    "producer-id-beyond-block",
    "producer-ids-refused",
    "group-in-subdirectory",
    "transaction-group-elsewhere",
    "offsets-at-risk",
    "entry-names-dead-broker",
  ]);
  const { harms } = answerOf(1, "plan", "several-harms/after.tar.gz", "--restart=all");
  assert.match(
    harms.flatMap(({ urgency, facts }) => (urgency === "If the plan is carried out" ? [] : facts)).join("\n"),
    /^archive-0 has no leader.*\n50 of 50 offsets partitions.*\n.*"batch".*\n.* have replicas out of sync on brokers 1, 2, 3\.$/,
  );
  assert.match(
    run(1, "plan", "many-groups.tar.gz", "--restart=all", "--all").stdout,
    /Coordinator moves +50\n.* kaas-2 stops +8 /s,
  );
  assert.match(
    run(1, "plan", "many-groups.tar.gz", "--scale=4").stdout,
    /\n {2}group +from +to.*1\. Stop the consumers/s,
  );
});

test("a kaas topic that no group reads is lost too, until that is accepted", () => {
  const extra = inJson("assignment.json", ({ partitions }) => partitions.push({ ...partitions[0], topic: "audit" }));
  const args = ["diff", edited("harms/topic-gone/before.tar.gz", extra), "topic-gone/after.tar.gz", GATE];
  assert.match(answerOf(1, ...args).conclusion, /The records of 2 topics are lost/);
  assert.match(
    answerOf(1, ...args, "--ignore=topic=skew,code=topic-lost").conclusion,
    /records of topic audit are lost/,
  );
  assert.equal(run(0, ...args, "--ignore=code=topic-lost", "--ignore=code=offsets-at-risk").status, 0);
});

// On real kaas, a running producer created the deleted topic again within a second, with one partition of three.
test("a kaas topic that has fewer partitions is lost, and gets none of its old offsets", () => {
  const answer = answerOf(1, "diff", "topic-recreated/before.tar.gz", "topic-recreated/after.tar.gz", GATE);
  assert.equal(answer.conclusion, "Failed: The records of topic skew are lost");
  assert.deepEqual(kindsOf(answer), ["topic-lost", "offset-lost"]);
  assert.deepEqual(headingsOf(answer), [
    "Find out what happened to the topic",
    "Or accept a known problem instead of repairing it",
  ]);
});

// On real kaas, the group then missed and repeated no record.
test("the steps that were run for a wrong pin and a byte order mark repair the file before the reassignment", () => {
  const commands = printedCommands(run(1, "analyze", "pinned-and-marked.tar.gz").stdout).join("\n");
  assert.match(commands, /^kaas-orrery copy .*\nkubectl .* sed .*search\.json\n.*--create .*orrery-recompute/);
});

test("a pod that is not Ready affects the groups that read its partitions, and no others", () => {
  const moved = inJson("assignment.json", ({ partitions }) => {
    for (const row of partitions) if (row.topic === "orders") row.broker = "kaas-0";
  });
  const { answer, findings } = JSON.parse(
    run(1, "analyze", edited("harms/frozen.tar.gz", moved), "--format=json").stdout,
  );
  assert.equal(answer.urgency, "Act now");
  assert.deepEqual(findings[0].groups, ["carts", "skew-a", "skew-c", "skew-e"]);
});

test("only a group that had members is told to stop its consumers", () => {
  const lost = (id) =>
    inRows(
      ({ group, partition }) => group === id && partition === 0,
      () => ({ offset: "-" }),
    );
  const { harms, steps } = answerOf(1, "diff", ...afterStep(lost("batch"), lost("c-early")), GATE);
  assert.match(harms[0].facts.join(" "), /(^|\. )"batch" had no members/);
  assert.deepEqual(steps[0].groups, ["c-early"]);
});

test("the name that analyze prints explains its own remedy, and it and the older code are accepted", () => {
  for (const [path, name, code, remedy] of [
    [
      "../statements/pin-outlives-topic-change.copy.tar.gz",
      "assignment-ignored",
      "fence-newer-than-assignment",
      /Restart the controller/,
    ],
    ["frozen.tar.gz", "broker-not-ready", "broker-stopped-committing", /still not Ready/],
    [
      "offsets-too-few",
      "offsets-below-min-isr-too-few-replicas",
      "offsets-below-min-isr",
      /Give the partitions of __consumer_offsets more replicas/,
    ],
  ]) {
    const findings = (exit, ...flags) =>
      JSON.parse(run(exit, "analyze", path, "--format=json", ...flags).stdout).findings;
    assert.equal(findings(1)[0].code, name);
    assert.match(run(1, "analyze", path).stdout, new RegExp(`\\[${name}\\].*${remedy.source}`, "s"));
    assert.doesNotMatch(run(1, "analyze", path).stdout, new RegExp(`${code}(?!-)`));
    assert.match(run(0, "analyze", "--explain", name).stdout, remedy);
    for (const entry of [name, code])
      assert.ok(findings(0, `--ignore=code=${entry}`).every((finding) => finding.code !== name));
  }
  assert.match(
    run(0, "analyze", "--explain", "coordinators-skewed-hot-partition").stdout,
    /A new leader for partition/,
  );
});

test("no answer says that only Kafka 4 caps min.insync.replicas", () => {
  assert.match(run(1, "analyze", "offsets-too-few").stdout, /Before Kafka 3\.7, their groups cannot commit/);
});

test("the description of a healthy topic is read alone, and does not pass for the cluster", () => {
  const text = readFileSync(join(cwd, "one-topic.txt"), "utf8");
  const healthy = saved(
    "topic.txt",
    text.replace(/Leader: \w+\tReplicas: (\d),(\d)\tIsr: \d/g, "Leader: $1\tReplicas: $1,$2\tIsr: $1,$2"),
  );
  const { status, stdout } = run(2, "analyze", healthy, "--fail-on=error");
  assert.equal(status, 2);
  assert.match(stdout, /^Cannot tell.*__consumer_offsets were not checked/s);
});

test("the text of an error is no group's name, but a name that resembles one is", () => {
  const groupOf = (ending) => diagnose(`ERROR Not authorized to access group: ${ending}`).diagnoses[0].groupId;
  for (const error of [
    "Broker: Group authorization failed",
    "GROUP_AUTHORIZATION_FAILED",
    "[30] Group Authorization Failed",
  ])
    assert.equal(groupOf(error), null, error);
  for (const name of ["Group", "group-authorization", "Broker"]) assert.equal(groupOf(name), name);
});

test("a long join is reported in every client that logs its start", () => {
  const kafkaGo = (time, text) => `2026/02/17 ${time} ${text}\n`;
  const joined = (time) => kafkaGo(time, "Joined group looms as member m-1 in generation 8");
  const librdkafka = (seconds, facility, text) =>
    `%7|${1771315200 + seconds}.120|${facility}|rdkafka#consumer-1| [thrd:main]: ${text}\n`;
  const logs = (seconds) => {
    const end = new Date(Date.UTC(2026, 1, 17, 8, 0, seconds)).toISOString().slice(11, 19);
    return [
      joined("07:00:00") + kafkaGo("08:00:00", "stopped heartbeat for group looms") + joined(end),
      librdkafka(0, "JOIN", 'Joining group "looms" with 1 subscribed topic(s) and member id "m-1"') +
        librdkafka(
          seconds,
          "JOINGROUP",
          "JoinGroup response: GenerationId 8, Protocol range, LeaderId m-1 (me), my MemberId m-1, member metadata count 1: (no error)",
        ),
    ];
  };
  for (const log of logs(200))
    assert.match(run(2, "diagnose", saved("a.log", log)).stdout, /A rebalance took 200 s/, log);
  for (const log of logs(3)) assert.equal(diagnose(log).status, "healthy", log);
  const started = (time) => kafkaGo(time, "entering loop for consumer group, looms");
  assert.equal(diagnose(started("08:00:00") + started("08:05:00") + joined("08:05:03")).status, "healthy");
});

test("one line of librdkafka on a subscription without topics names the missing topic as a cause", () => {
  const [, line] = readFileSync(join(cwd, "no-topic.log"), "utf8").split("\n");
  const [{ cause, groupId }] = diagnose(line).diagnoses;
  assert.deepEqual([cause, groupId], ["topic-missing", "loom-stats"]);
});

test("a diagnosis lists each of its causes as a harm", () => {
  const answer = answerOf(1, "diagnose", "denied.log", "no-topic.log");
  assert.deepEqual(kindsOf(answer).toSorted(), ["not-authorized", "topic-missing"]);
  assert.match(
    run(2, "diagnose", "slow-join.log").stdout,
    /"loom-stats".*\[unexplained\].*\nFind the cause\n.*loom-stats: A rebalance took 300 s/s,
  );
});

test("an object that is no volume gets an error, and a damaged assignment.json a finding", async () => {
  const files = await readVolume(join(cwd, "frozen.tar.gz"));
  for (const value of [{}, { path: "/data" }, { files }, new Date(0)]) {
    const calls = [() => analyze(value), () => diff(files, value), () => diagnose("", { volume: value })];
    for (const call of calls) assert.throws(call, { code: "argument-type" });
  }
  for (const value of ["{}", { assignmentVersion: "x" }])
    assert.equal(analyze(value).findings[0].code, "assignment-refused");
});

test("the runbook says how to reset and replay a group", () => {
  for (const question of [
    "how do I reset the offsets of a consumer group",
    "replay a topic from the beginning",
    "reprocess yesterday's messages",
    "如何重置消费者组的 offset",
  ])
    assert.equal(runbook(question)[0].id, "reset-and-replay", question);
  const resets = run(0, "runbook", "reset-and-replay").stdout.match(/--(to|from)-\w+/g);
  assert.deepEqual(resets, ["--to-datetime", "--to-earliest", "--to-offset", "--from-file"]);
});

test("a loss is said to come with a move only if the copies show that move", () => {
  const reasonOf = (prefix) => answerOf(1, "diff", `../${prefix}before.tar.gz`, `../${prefix}after.tar.gz`).reason;
  assert.match(reasonOf("guard/loss-while-broker-down."), /"search".*kaas-1.*kaas-2/);
  assert.doesNotMatch(reasonOf("rehearsals/kaas-partial-loss/"), /kaas-\d/);
});
