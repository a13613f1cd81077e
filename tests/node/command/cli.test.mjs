// The command as people use it: what it prints, and how it ends. ORRERY_BLESS=1 rewrites tests/node/golden.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { existsSync, lstatSync, mkdirSync, openSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { analyze, diff, explain, plan, readVolume } from "kaas-orrery";
import { cli, folder, golden, home, json, snapshot, tests } from "../../support/node/project.mjs";
import { installTools, KUBECTL } from "../../support/node/tools.mjs";

const work = folder();
for (const name of ["healthy", "mid-rollout"]) snapshot(name, work);
writeFileSync(join(work, "messy"), readFileSync(join(tests, "snapshots/messy.tar")));
const at = "2026-01-01T00:00:00Z";
const assignment = (consumerGroups) => ({
  controllerEpoch: 1,
  assignmentVersion: 7,
  generatedAt: at,
  controller: "kaas-0",
  brokers: ["kaas-0", "kaas-1", "kaas-2"].map((id) => ({ id, health: "alive", lastSeen: at })),
  partitions: [],
  consumerGroups,
});
const hostile = ["", " ", "__proto__", "-x", "nobody", "../x", "<img onerror=alert(1)>", "| a | b |", "`code`", "\u001b[31mred\u001b[0m", "\u202ereversed", "a\nb", "\u05e9\u05dc\u05d5\u05dd", "\u{1f600}", "\u6ce8\u6587", "x".repeat(10_000)];
writeFileSync(join(work, "hostile.json"), JSON.stringify(assignment(hostile.map((groupId) => ({ groupId, broker: "kaas-9", epoch: 1 })))));
writeFileSync(join(work, "before.json"), JSON.stringify(assignment([{ groupId: "orders", broker: "kaas-1", epoch: 1 }])));
writeFileSync(join(work, "after.json"), JSON.stringify(assignment([{ groupId: "payments", broker: "kaas-1", epoch: 1 }])));
writeFileSync(join(work, "torn.json"), '{\n  "controllerEpoch": 1,\n  "assignmentVersion": "7"\n}\n');
const consumer = (memberId, partitions) => ({ memberId, topics: ["orders", "payments"], ownedPartitions: { orders: partitions }, generation: 4 });
writeFileSync(join(work, "group.json"), JSON.stringify({ topics: { orders: 6, payments: 3 }, members: [consumer("a", [0, 1, 2, 3, 4, 5]), consumer("| b", []), consumer("__proto__", [])] }));
writeFileSync(join(work, "active.txt"), "orders\n-x\n\n");
writeFileSync(join(work, "from-windows.txt"), "orders\r\n-x\r\n");
writeFileSync(join(work, "active.json"), '["orders", "a\\nb"]');
writeFileSync(join(work, "slips.txt"), "\ufeffgdpr-erase\r\n\r\ngdpr-erace\r\n");
const scenario = (name, steps, { folder = "scenarios", ...head } = {}) =>
  writeFileSync(join(work, folder, `${name}.json`), JSON.stringify({ scenario: 1, name, title: name, flavor: "kaas", ...head, steps }));
for (const folder of ["scenarios", "more", "empty", "linked/__consumer_offsets"]) mkdirSync(join(work, folder), { recursive: true });
writeFileSync(join(work, "linked/__consumer_offsets/orders.json"), '{"offsets":{"orders:0":7}}');
symlinkSync("../before.json", join(work, "linked/assignment.json"));
// The folder of offsets leads elsewhere, and that of transactions is a file.
mkdirSync(join(work, "half"));
writeFileSync(join(work, "half/txn_state"), "");
symlinkSync("../linked/__consumer_offsets", join(work, "half/__consumer_offsets"));
writeFileSync(join(work, "half/assignment.json"), JSON.stringify(assignment([{ groupId: "orders", broker: "kaas-1", epoch: 1 }])));
writeFileSync(join(work, "half/credentials (1).json"), '["TOPSECRET"]');
const eta = { expectOwner: "eta-model", is: { broker: "kaas-4", tier: "explicit" } };
scenario("over-a-volume", [eta], { folder: "more", snapshot: "../healthy" });
scenario("over-nothing", [eta], { folder: "more", snapshot: "../nowhere" });
scenario("endless", [{ ...eta, at: 315360000000 }], { folder: "more", clock: "auto" });
scenario("drained", [{ client: "start", id: "c1", group: "search" }, { at: 10500, cluster: "drain", broker: "kaas-1" }, { at: 20000, cluster: "recompute" }], { folder: "more", clock: "auto" });
const start = { client: "start", id: "c1", group: "search" };
scenario("lived-in", [start], { folder: "more", clock: "auto", snapshot: "../healthy" });
scenario("ages", [start, { at: 315360000000, client: "stop", id: "c1" }], { folder: "more", clock: "auto" });
scenario("alive-count", [eta], { folder: "more", rules: { divisor: "alive-count" } });
scenario("passes", [{ expectOwner: "search", is: { broker: "kaas-1" } }, { cluster: "kill", broker: "kaas-1" }]);
scenario("fails", [{ at: 5, cluster: "kill", broker: "kaas-1" }, { cluster: "recompute" }, { expectOwner: "search", is: { broker: "kaas-1" } }]);
scenario("later", [{ cluster: "restart", broker: "kaas-1", config: { txnNumSlots: 7 } }]);
mkdirSync(join(work, "bad"));
writeFileSync(join(work, "bad/invalid.json"), '{"scenario":1,"name":"invalid","title":"t","flavor":"kaas",\n "steps":[{"cluster":"explode"},\n  {"expectOwner":"g"}]}');
writeFileSync(join(work, "bad/torn.json"), "{");
writeFileSync(join(work, "bad/latin-1.json"), Buffer.from('{"title":"\xe9"}', "latin1"));

const CASES = {
  help: [["--help"], ["help", "plan"], ["analyze", "--help"], ["explain", "-h"], ["diff", "--help"], ["run", "--help"], ["learn", "--help"], ["twin", "--help"], ["explore", "--help"], ["claims", "--help"], ["assign", "--help"], ["open", "--help"], ["export", "--help"]],
  usage: [
    [],
    ["help", "constructor"],
    ["explain", "g", "--brokers", "a,b,"],
    ["explain", "g", "--brokers", "a,b", "--dead", "a", "--draining", "a"],
    ["plan", "mid-rollout", "--add", ""],
    ["run", "scenarios", "--record", "--seed", "7"],
    ["analyse", "x"],
    ["analyze"],
    ["analyze", "a", "b"],
    ["analyze", "mid-rollout", "--fail-on", "panic"],
    ["analyze", "mid-rollout", "--format", "xml"],
    ["analyze", "mid-rollout", "--colour"],
    ["analyze", "nowhere"],
    ["analyze", "scenarios"],
    ["explain", "-x", "--brokers", "a"],
    ["explain", "x"],
    ["explain", "x", "--volume", "mid-rollout", "--brokers", "a"],
    ["explain", "x", "--volume", "mid-rollout", "--dead", "a"],
    ["explain", "x", "--brokers", "a,b", "--dead", "c"],
    ["explain", "x", "--brokers", "a,b,a"],
    ["explain", "x", "--volume", "torn.json"],
    ["diff", "before.json"],
    ["diff", "before.json", "torn.json"],
    ["export", "--html", "torn.json"],
    ["plan", "mid-rollout"],
    ["plan", "mid-rollout", "--down", "kaas-77"],
    ["plan", "torn.json", "--restart", "all"],
    ["plan", "mid-rollout", "--restart", "all", "--how", "gently"],
    ["plan", "mid-rollout", "--restart", "all", "--batch", "0"],
    ["plan", "mid-rollout", "--restart", "all", "--fail-on", "moved"],
    ["plan", "mid-rollout", "--rule", "divisor"],
    ["plan", "mid-rollout", "--restart", "all", "--active", "nobody.txt"],
    ["plan", "mid-rollout", "--restart", "all", "--active", "before.json"],
    ["plan", "mid-rollout", "--down", "kaas-0", "--restart", "kaas-0", "--scale", "0"],
    ["plan", "mid-rollout", "--down", "kaas-0", "--restart", "kaas-0"],
    ["plan", "mid-rollout", "--restart", "all", "--rule", "divisor=alive-count=3"],
    ["run"],
    ["run", "half/credentials (1).json"],
    ["export", "--html", "half/credentials (1).json"],
    ["run", "nowhere"],
    ["run", "empty"],
    ["run", "bad"],
    ["run", "scenarios", "--seed", "x"],
    ["run", "scenarios", "--all"],
    ["run", "scenarios", "--trac"],
    ["plan", "mid-rollout", "--add", "--all"],
    ["open", "--port", "9-8"],
    ["export"],
    ["\u001b[31m"],
    ["analyze", "--\u001b[31m"],
  ],
  analyze: [
    ["analyze", "healthy"],
    ["analyze", "mid-rollout", "--fail-on", "warning"],
    ["analyze", "messy", "--fail-on", "none"],
    ["analyze", "torn.json"],
    ["analyze", "linked"],
    ["analyze", "half"],
  ],
  "analyze-md": [["analyze", "mid-rollout", "--format", "md", "--fail-on", "none"]],
  explain: [
    ["explain", "search", "--brokers", "kaas-0,kaas-1,kaas-2", "--dead", "kaas-1"],
    ["explain", "search", "--brokers", "kaas-0", "--brokers", "kaas-1,kaas-2", "--draining", "kaas-1", "--dead", "kaas-0"],
    ["explain", "search", "--brokers", "kaas-0, kaas-1"],
    ["explain", "eta-model", "--volume", "healthy"],
    ["explain", "eta-model", "--volume", "healthy", "--format", "md"],
    ["explain", "orders", "--volume", "before.json", "--format", "json"],
  ],
  diff: [
    ["diff", "before.json", "after.json"],
    ["diff", "before.json", "after.json", "--format", "md"],
    ["diff", "before.json", "after.json", "--format", "json"],
    ["diff", "mid-rollout", "mid-rollout/__cluster"],
  ],
  plan: [
    ["plan", "before.json", "--restart", "all"],
    ["plan", "before.json", "--drain", "kaas-1", "--remove", "kaas-1", "--add", "kaas-3", "--restart", "kaas-0,kaas-2", "--how", "drain"],
    ["plan", "before.json", "--down", "kaas-1", "--active", "active.txt", "--format", "md"],
    ["plan", "before.json", "--down", "kaas-1", "--active", "from-windows.txt"],
    ["plan", "before.json", "--down", "kaas-1", "--active", "active.json", "--format", "json"],
    ["plan", "mid-rollout", "--restart", "all", "--active", "all"],
    ["plan", "mid-rollout", "--down", "kaas-0", "--active", "slips.txt"],
    ["plan", "mid-rollout", "--restart", "all", "--how", "drain", "--batch", "2", "--fail-on", "moved>70", "--fail-on", "unserved>0", "--fail-on", "unowned>200"],
    ["plan", "before.json", "--rule", "divisor=alive-count", "--scale", "5", "--scale", "2", "--fail-on", "touched>0", "--format", "md"],
  ],
  assign: [
    ["assign", "group.json"],
    ["assign", "group.json", "--assignor", "cooperative-sticky"],
    ["assign", "group.json", "--assignor", "range", "--assignor", "roundrobin", "--format", "md"],
    ["assign", "group.json", "--assignor", "sticky", "--format", "json"],
    ["assign", "group.json", "--assignor", "greedy"],
    ["assign", "group.json", "--assignor", "range,sticky,uniform"],
    ["assign", "torn.json"],
    ["assign", "nowhere.json"],
  ],
  run: [
    ["run", "scenarios/passes.json"],
    ["run", "scenarios/passes.json", "--trace"],
    ["run", "scenarios"],
    ["run", "scenarios", "--trace"],
    ["run", "scenarios", "--format", "json"],
    ["run", "scenarios", "bad"],
    ["run", "more/over-a-volume.json", "--trace"],
    ["run", "more/over-nothing.json"],
    ["run", "more/endless.json"],
  ],
  twin: [
    ["twin", "more/drained.json"],
    ["twin", "more/drained.json", "--format", "json"],
    ["twin", "more/lived-in.json"],
    ["twin", "more/ages.json"],
    ["twin", "more/over-a-volume.json"],
    ["twin", "bad/invalid.json"],
    ["twin", "nowhere.json"],
  ],
  explore: [
    ["explore", "--depth", "2"],
    ["explore", "more/alive-count.json", "--depth", "1", "--format", "md"],
    ["explore", "more/alive-count.json", "--depth", "1", "--format", "json"],
    ["explore", "--depth", "10"],
    ["explore", "bad/torn.json"],
    ["explore", "nowhere.json"],
  ],
  learn: [
    ["learn"],
    ["learn", "modulus-over-alive-brokers"],
    ["learn", "modulus-over-alive-brokers", "--answer", "3"],
    ["learn", "five-minute-rebalance", "--answer", "1", "--lang", "zh"],
    ["learn", "99"],
    ["learn", "modulus-over-alive-brokers", "--answer", "4"],
    ["learn", "--answer", "1"],
  ],
  claims: [
    ["claims", "--verdict", "not-modelled"],
    ["claims", "--verdict", "false", "--lang", "zh"],
    ["claims", "every-check-asks-both-tiers"],
    ["claims", "hash-is-the-absolute-value", "--format", "md"],
    ["claims", "alive-count-reshuffles", "--format", "json"],
    ["claims", "alive-count-reshuffles", "--lang", "zh"],
    ["claims", "hash-is-the-absolute-value", "--scenario", "smallest-hash-is-partition-0"],
    ["claims", "hash-is-the-absolute-value", "--scenario", "x"],
    ["claims", "--scenario", "x"],
    ["claims", "--verdict", "maybe"],
    ["claims", "hash-is-absolute"],
  ],
  hostile: [
    ["analyze", "hostile.json", "--fail-on", "none"],
    ["analyze", "hostile.json", "--fail-on", "none", "--format", "md"],
    ...hostile.filter((group) => group.length < 100).map((group) => ["explain", "--volume", "hostile.json", "--", group]),
    ["plan", "hostile.json", "--down", "kaas-0"],
  ],
};

for (const [name, calls] of Object.entries(CASES)) {
  test(name, () => {
    const told = calls.map((args) => {
      const { status, stdout, stderr } = cli([0, 1, 2, 3], args, { cwd: work });
      return [`$ kaas-orrery ${args.map((arg) => (/^[\w./,=-]+$/.test(arg) ? arg : ascii(arg))).join(" ")}`, `exit ${status}`, stdout, stderr && `stderr:\n${stderr}`]
        .filter((part) => part !== "")
        .map((part) => (part.endsWith("\n") ? part : `${part}\n`))
        .join("");
    });
    const text = told.join("\n");
    assert.doesNotMatch(text, /[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u200b-\u200f\u2028-\u202e\u2066-\u2069]/, "nothing that a terminal obeys");
    golden(`${name}.txt`, text);
  });
}

test("json is what the functions of the package return", async () => {
  const files = await readVolume(join(work, "mid-rollout"));
  const printed = (exit, command, ...args) => JSON.parse(cli(exit, [command, "--format", "json", ...args], { cwd: work }).stdout);
  assert.deepEqual(printed(0, "analyze", "mid-rollout"), analyze(files));
  assert.deepEqual(printed(0, "explain", "x", "--volume", "mid-rollout"), explain("x", files));
  assert.deepEqual(printed(2, "diff", "mid-rollout", "healthy"), diff(files, await readVolume(join(work, "healthy"))));
  assert.deepEqual(printed(1, "plan", "mid-rollout", "--restart", "all", "--how", "drain"), plan(files, { restart: "all", how: "drain" }, { paths: ["mid-rollout"] }));
  const huge = hostile.at(-1);
  assert.equal(printed(0, "explain", "--volume", "hostile.json", "--", huge).groupId, huge);
});

test("commands that lessons name run on a volume as they are written", () => {
  const lessons = readdirSync(join(tests, "../src/tools/content/lessons")).map((name) => json(`../src/tools/content/lessons/${name}`));
  const texts = lessons.flatMap(({ remedy, checks }) => [remedy ?? {}, ...checks]).flatMap(Object.values);
  const named = new Set(texts.flatMap((text) => [...text.matchAll(/`kaas-orrery ([^`]+)`/g)].map(([, command]) => command)));
  assert.ok(named.size > 0);
  const pod = { cwd: folder(), env: { PATH: installTools(folder(), { kubectl: KUBECTL }), KAAS_DATA_DIR: join(work, "mid-rollout") } };
  for (const command of named) {
    const filled = command.replace("/data/__cluster", "mid-rollout/__cluster").replace('"${GROUP:?}"', "triage").replace('"${BROKER:?}"', "kaas-2").replace('"${RELEASE:?}"', "prod").replace('"${BEFORE:?}"', "mid-rollout");
    assert.doesNotMatch(filled, /[A-Z]{3}/, "nothing else is left to fill in");
    const { stderr } = cli({ plan: [1, 2], diff: 2 }[command.split(" ")[0]] ?? 0, filled.split(" "), filled.startsWith("copy ") ? pod : { cwd: work });
    assert.equal(stderr, "", command);
  }
});

test("record writes what a run then accepts", () => {
  mkdirSync(join(work, "record"));
  const path = join(work, "record/holes.json");
  writeFileSync(path, JSON.stringify({ scenario: 1, name: "holes", title: "t", flavor: "kaas", steps: [{ expectOwner: "search", is: { broker: "?" } }] }));
  assert.equal(cli(2, ["run", path]).status, 2, "a hole is not run");
  assert.equal(cli(0, ["run", path, "--record"]).status, 0);
  assert.match(readFileSync(path, "utf8"), /"broker": ?"kaas-1"/);
  assert.equal(cli(0, ["run", path]).status, 0);
  assert.equal(cli(0, ["run", path, "--record", "--all"]).status, 0);
  assert.equal(cli(0, ["run", path]).status, 0);
});

test("record leaves other files and links as they are", () => {
  const path = join(work, "record/linked.json");
  const target = join(work, "record/target.json");
  const step = { expectOwner: "search", is: { broker: "?" } };
  writeFileSync(target, JSON.stringify({ scenario: 1, name: "linked", title: "t", flavor: "kaas", steps: [step] }));
  writeFileSync(`${target}.tmp`, "mine");
  symlinkSync(target, path);
  assert.equal(cli(0, ["run", path, "--record"]).status, 0);
  assert.ok(lstatSync(path).isSymbolicLink());
  assert.match(readFileSync(target, "utf8"), /"broker": ?"kaas-1"/);
  assert.equal(readFileSync(`${target}.tmp`, "utf8"), "mine");
});

test("output that cannot be written is not a finding", { skip: !existsSync("/dev/full") }, () => {
  const full = openSync("/dev/full", "w");
  const { status, stderr } = spawnSync(process.execPath, [join(home, "dist/cli.js"), "explain", "g", "--brokers", "a"], { stdio: ["ignore", full, "pipe"], encoding: "utf8" });
  assert.deepEqual([status, stderr], [2, "the output cannot be written (the disk is full)\n"]);
});

test("the version is that of the package", () => {
  const { version } = JSON.parse(readFileSync(join(home, "package.json"), "utf8"));
  assert.deepEqual(cli(0, ["--version"]), { status: 0, stdout: `${version}\n`, stderr: "" });
});

test("a reader that stops early is no error, and one that reads gets everything", async () => {
  const groups = Array.from({ length: 20_000 }, (_, n) => ({ groupId: `group-${n}`, broker: `kaas-${n % 3}`, epoch: 1 }));
  const path = join(work, "large.json");
  writeFileSync(path, JSON.stringify(assignment(groups)));
  const call = (onData) =>
    new Promise((resolve) => {
      const child = spawn(process.execPath, [join(home, "dist/cli.js"), "analyze", path, "--format", "json", "--fail-on", "none"]);
      let [stdout, stderr] = ["", ""];
      child.stdout.on("data", (data) => {
        stdout += data;
        onData(child);
      });
      child.stderr.on("data", (data) => (stderr += data));
      child.on("close", (status) => resolve({ status, stdout, stderr }));
    });
  const cut = await call((child) => child.stdout.destroy());
  assert.deepEqual([cut.status, cut.stderr], [0, ""]);
  const whole = await call(() => {});
  assert.equal(JSON.parse(whole.stdout).groups.length, 20_000);
  const { stdout } = cli(0, ["analyze", path, "--fail-on", "none", "--format", "md"]);
  assert.match(stdout, /… and 19,950 more \(--all shows them\)/);
  assert.ok(cli(0, ["analyze", path, "--fail-on", "none", "--all"]).stdout.split("\n").length > 20_000);
  assert.equal(json("snapshots/healthy.report.json").assignmentAccepted, true);
});

function ascii(text) {
  return JSON.stringify(text).replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

test("analyze --explain says what a finding is, why it matters and what to do", () => {
  const explained = (exit, ...args) => cli(exit, ["analyze", "--explain", ...args]);
  golden("explain-finding.txt", explained(0, "entry-names-dead-broker").stdout + explained(0, "entry-names-dead-broker", "--lang", "zh").stdout);
  const codes = new Set(json("snapshots/messy.report.json").findings.map(({ code }) => code));
  const { status, stdout, stderr } = explained(2, "entry-names-ded-broker");
  assert.deepEqual([status, stdout], [2, ""]);
  const [first, ...listed] = stderr.split("\n");
  assert.equal(first, 'error: unknown finding "entry-names-ded-broker". Did you mean entry-names-dead-broker? kaas-orrery runbook explains the problems that are no findings. Known codes:');
  for (const code of codes) assert.ok(listed.includes(`  ${code}`), code);
  assert.match(explained(2, "slot-empty", work).stderr, /--explain cannot be used with a path/);
  assert.match(explained(2, "slot-empty", "--all").stderr, /'--explain <code>' cannot be used with option '--all'/);
});

test("--redact leaves no name in any format, and the same answers", () => {
  const names = (path) => {
    const { brokers, groups, transactions } = JSON.parse(cli(0, ["analyze", path, "--format", "json"]).stdout);
    const topics = groups.flatMap(({ offsets }) => offsets.map(({ topic }) => topic));
    return new Set([...brokers.map(({ id }) => id), ...groups.map(({ groupId }) => groupId), ...transactions.map(({ transactionalId }) => transactionalId), ...topics]);
  };
  const [before, after] = ["healthy", "mid-rollout"].map((name) => join(work, name));
  const known = [...names(before), ...names(after), before, after, "acme-9"];
  assert.ok(known.length > 60);
  for (const call of [["analyze", before, "--fail-on", "none"], ["diff", before, after], ["plan", before, "--add", "acme-9", "--restart", "all"]]) {
    for (const format of ["text", "json", "md"]) {
      const { stdout } = cli({ analyze: 0, diff: 1, plan: 2 }[call[0]], [...call, "--redact", "--all", "--format", format]);
      const plain = stdout.replaceAll("\\", "");
      assert.deepEqual(known.filter((name) => plain.includes(name)), [], `${call[0]} ${format}`);
      assert.match(plain, /group-1\b/);
    }
  }
  const loads = (...args) => JSON.parse(cli(0, ["analyze", before, "--format", "json", ...args]).stdout).brokers.map(({ groups, transactions }) => [groups, transactions]);
  assert.deepEqual(loads("--redact"), loads());
});

test("the command line uses every message of its catalogue and no missing one", () => {
  const read = (path) => readFileSync(join(tests, "..", path), "utf8");
  const keys = (name, root = "npm/shared") => read(`${root}/messages/${name}.ftl`).match(/^[a-z0-9-]+(?= =)/gm);
  const sources = readdirSync(join(tests, "../npm/cli"), { recursive: true }).filter((name) => /\.[jt]s$/.test(name));
  sources.push(...readdirSync(join(tests, "../npm/lab")).filter((name) => name.endsWith(".ts")).map((name) => `../lab/${name}`));
  const code = sources.map((name) => read(`npm/cli/${name}`)).join("\n");
  const english = keys("en/cli");
  const isUsed = (key) => new RegExp(`">?${key.replace(/^column-/, "")}"`).test(code) || read("npm/shared/messages/en/cli.ftl").includes(`{ ${key} }`);
  assert.deepEqual(english.filter((key) => !isUsed(key)), [], "unused");
  const used = code.match(/(?<=(sentence|refuse|progress)\(")[^"]+|(?<=")(help|usage|show|gate|learn|claims)-[a-z-]+(?=")/g);
  const known = [...english, ...keys("en/package"), ...keys("en/diagnose", "src/tools/diagnose"), ...keys("en/core", "src/tools/analysis"), ...keys("en/core", "src/stage/session"), ...keys("en/core", "src/core/measure"), ...keys("en/core", "src/tools/review")];
  assert.deepEqual(used.filter((key) => !known.includes(key)), [], "missing");
  assert.deepEqual(keys("zh/cli").sort(), english.sort(), "translated");
});
