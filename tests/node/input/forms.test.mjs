// Every kind of pasted input, in every form in which a terminal, a chat or a ticket gives it back.
import assert from "node:assert/strict";
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { analyze, diagnose, readVolume, runScenario } from "kaas-orrery";

import { cli, folder, tests, zipped } from "../../support/node/project.mjs";

const given = (path) => join(tests, "cases/forms", path);
const read = (path) => readFileSync(given(path), "utf8").trim();
const mapLines = (change) => (text) => text.split("\n").map(change).join("\n");

const ASSIGNMENT = read("edited/assignment-jira.json")
  .replace(/\{code[^}]*\}/g, "")
  .trim();
const GROUPS = read("edited/sub/groups.txt");
const QUORUM = read("edited/slack.txt").split("```")[1];
const SCENARIO = {
  scenario: 1,
  name: "crash",
  title: "A consumer crashes",
  flavor: "kafka",
  topics: { orders: 4 },
  steps: [
    { client: "start", id: "c", count: 2, group: "billing" },
    { at: 20_000, client: "crash", id: "c-1" },
  ],
};

function analyzed(text) {
  const { findings, groups, lag } = analyze(text);
  return [findings.map(({ code }) => code), groups.map((group) => [group.groupId, group.coordinator]), lag?.total];
}

function diagnosed(text) {
  const { status, diagnoses } = diagnose(text);
  return [status, diagnoses.map(({ groupId, cause, summary }) => [groupId, cause, summary])];
}

/** The clean text, its result, and a fact of that result. */
const KINDS = {
  "assignment.json": [ASSIGNMENT, analyzed, /billing/],
  "assignment.json on one line": [JSON.stringify(JSON.parse(ASSIGNMENT)), analyzed, /billing/],
  scenario: [JSON.stringify(SCENARIO, null, 2), (text) => runScenario(text).answer.conclusion, /c-1/],
  "table of groups": [`Consumer group 'idle' has no active members.\n\n${GROUPS}`, analyzed, /audit.*idle/],
  "table of topics": [read("edited/sub/topics/topic.txt"), analyzed, /offline/],
  "table of the quorum": [QUORUM, analyzed, /controller-behind/],
  properties: ["session.timeout.ms=6000\nheartbeat.interval.ms=9000", diagnosed, /conflicting-settings/],
  YAML: [
    'spring:\n  kafka:\n    consumer:\n      group-id: "billing"\n      properties:\n        session.timeout.ms: "6000"\n        heartbeat.interval.ms: "9000"',
    diagnosed,
    /billing.*conflicting-settings/,
  ],
  log: [read("written/streams-partitions.log"), diagnosed, /assignor-failed/],
  "log as JSON": [
    read("written/kafkajs-stopped.log").replace(
      "Specified group generation id is not valid",
      "Not authorized to access group: Group authorization failed",
    ),
    diagnosed,
    /crate-sorter.*not-authorized/,
  ],
};

const WRAPPERS = {
  "coloured lines": mapLines((line) => `\x1b[1;32m${line}\x1b[0m`),
  "coloured words": (text) => text.replace(/"\w+"|\b\d+\b/g, "\x1b[34;1m$&\x1b[0m"),
  prompts: (text) => `me@host:~$ cat saved\n${text}\nme@host:~$ `,
  Markdown: (text) => `\`\`\`text\n${text}\n\`\`\`\n`,
  "Markdown with tildes": (text) => `~~~\n${text}\n~~~\n`,
  "Jira code": (text) => `{code:java}\n${text}\n{code}`,
  "Jira on the same lines": (text) => `{noformat}${text}{noformat}`,
  Slack: (text) => `Mara Voss  10:32 AM\n\`\`\`${text}\`\`\` (edited)\n:eyes:\n2\n`,
  chat: (text) => `Can you look at this?\n\n${text}\n\nThanks, I will be back after lunch.\n`,
  mail: (text) => `On Monday, Mara wrote:\n\n${mapLines((line) => `> ${line}`)(text)}\n`,
  "curly quotes": (text) => text.replace(/"([^"\n]*)"/g, "“$1”").replace(/'([^'\n]*)'/g, "‘$1’"),
  "no-break spaces": (text) => text.replaceAll(" ", "\u00a0"),
  "Markdown from Windows": (text) => `It fails here:\n\`\`\`\n${text}\n\`\`\`\nAny idea?\n`.replaceAll("\n", "\r\n"),
};

for (const [kind, [text, result, fact]] of Object.entries(KINDS)) {
  test(`${kind} gives the clean result in every wrapper`, () => {
    const clean = result(text);
    assert.match(JSON.stringify(clean), fact);
    const attempt = (wrapped) => {
      try {
        return result(wrapped);
      } catch (error) {
        return error.message;
      }
    };
    const results = Object.entries(WRAPPERS).map(([name, wrap]) => [name, attempt(wrap(text))]);
    const wrong = results.filter(([, found]) => JSON.stringify(found) !== JSON.stringify(clean));
    assert.deepEqual(wrong, [], `The clean result is ${JSON.stringify(clean)}`);
  });
}

const cells = (text) => text.split("\n").map((line) => line.trim().split(/\s+/));
const TABLE_FORMS = {
  Markdown: ([head, ...rows]) =>
    [head, head.map(() => "---"), ...rows].map((row) => `| ${row.join(" | ")} |`).join("\n"),
  Jira: ([head, ...rows]) => [`||${head.join("||")}||`, ...rows.map((row) => `|${row.join("|")}|`)].join("\n"),
};

for (const [form, write] of Object.entries(TABLE_FORMS)) {
  test(`a table of ${form} is read, or is named and passes no gate`, () => {
    for (const text of [GROUPS, QUORUM]) assert.deepEqual(analyzed(write(cells(text))), analyzed(text));
    const settings = write(cells("Key Value\nsession.timeout.ms 6000\nheartbeat.interval.ms 9000"));
    assert.deepEqual(diagnosed(settings), diagnosed(KINDS.properties[0]));
    const unused = write(cells("Topic Partition Leader Replicas Isr\norders 1 none 2 2"));
    const { status, stdout, stderr } = cli(2, ["analyze", "-", "--fail-on", "error"], {
      input: `${GROUPS}\n\n${unused}\n`,
    });
    assert.equal(status, 2);
    assert.match(stdout + stderr, /This header is cut off, or is not one of/);
  });
}

test("the quorum's status passes no gate, unless its table is there too", () => {
  const run = (exit, ...parts) =>
    cli(exit, ["analyze", "-", "--fail-on", "lag>5000"], { input: `${parts.join("\n\n")}\n` });
  const alone = run(2, GROUPS, read("written/quorum-status.txt"));
  assert.equal(alone.status, 2);
  assert.match(alone.stdout + alone.stderr, /describe --status is not read/);
  assert.equal(run(0, GROUPS, read("written/quorum-status.txt"), QUORUM).status, 0);
});

test("lines keep their numbers", () => {
  const { Slack } = WRAPPERS;
  assert.throws(() => runScenario(Slack('{\n  "scenario": 1,\n  "name": ,\n}')), { line: 4 });
  const line = (text) => diagnose(text).diagnoses[0].evidence[0].line;
  assert.equal(line(Slack(KINDS.log[0])), line(KINDS.log[0]) + 1);
});

test("a file inside a volume, and what a torn write leaves, are read as kaas reads them", () => {
  const isRefused = (input) => analyze(input).findings.some(({ severity }) => severity === "error");
  assert.equal(isRefused([{ path: "assignment.json", text: ASSIGNMENT }]), false);
  for (const name of ["Markdown", "Jira code", "coloured words", "curly quotes", "chat"])
    assert.ok(isRefused([{ path: "assignment.json", text: WRAPPERS[name](ASSIGNMENT) }]), name);
  assert.ok(isRefused(`${ASSIGNMENT}\n\x01\x02 some more garbage`));
  for (const rest of ['\n  "epoch": 1 }\n]', "garbage", "\nkaas-2.kaas:9092,17"])
    assert.ok(isRefused(ASSIGNMENT + rest), rest);
});

test("the tables of a subfolder are read, unless their names show another snapshot", () => {
  const root = folder();
  cpSync(given("edited/sub"), root, { recursive: true });
  assert.match(cli(1, ["analyze", "-"], { input: zipped(root) }).stdout, /orders-1/);
  mkdirSync(join(root, "yesterday"));
  writeFileSync(join(root, "yesterday/groups.txt"), GROUPS);
  for (const { status, stderr } of [cli(2, ["analyze", root]), cli(2, ["analyze", "-"], { input: zipped(root) })]) {
    assert.equal(status, 2);
    assert.match(stderr, /several snapshots.*yesterday/);
  }
});

test("a table beyond the size limit is not called assignment.json", async () => {
  const reading = readVolume(given("edited/slack.txt"), { limits: { fileBytes: 100 } });
  await assert.rejects(reading, /slack\.txt: cannot be read: the file has [\d,]+ bytes; the limit is 100/);
});

test("an id keeps its own curly quotes, and a list in Slack its first id", () => {
  const id = "Consumer group ‘a’ of Group “B”";
  const text = WRAPPERS.chat(ASSIGNMENT.replace("billing", id));
  assert.equal(analyze(text).groups[0].groupId, id);
  const active = join(folder(), "active.txt");
  writeFileSync(active, "```ghost1\nghost2```\n");
  const plan = cli(2, ["plan", given("edited/assignment-jira.json"), "--restart", "all", "--active", active, "--all"]);
  assert.match(plan.stdout + plan.stderr, /ghost1/);
});

test("a table that may be older does not replace another in silence", () => {
  const root = folder();
  mkdirSync(join(root, "old"));
  writeFileSync(join(root, "groups.txt"), `${GROUPS}\n`);
  writeFileSync(join(root, "old/monday.txt"), `${GROUPS}\n`);
  const gate = (exit, path, input) => cli(exit, ["analyze", path, "--fail-on", "lag>5000"], { input });
  for (const { status, stdout } of [gate(2, root), gate(2, "-", `${GROUPS}\n\n${WRAPPERS.mail(GROUPS)}`)]) {
    assert.equal(status, 2);
    assert.match(stdout, /may be the older one/);
  }
  assert.equal(gate(0, "-", `${WRAPPERS.mail(GROUPS)}\n${GROUPS}\n`).status, 0);
});

test("a fault of the controller that has passed is not urgent", () => {
  const urgency = (...lines) => diagnose(lines.join("\n")).answer.urgency;
  const lost = (day, minute) =>
    `2026-10-${day}T15:${minute}:00Z  WARN kaas_controller::kube_election: controller lease lost to another holder`;
  const published = "2026-10-06T15:00:00Z  INFO kaas::cluster: controller active: assignment published epoch=8";
  const failures = read("written/kaas-cannot-write.log");
  const urgent = urgency(failures);
  assert.equal(urgency(lost(10, 10), lost(10, 12)), urgent);
  assert.notEqual(urgency(lost(10, 10), lost(29, 12)), urgent);
  assert.notEqual(urgency(failures, published), urgent);
});
