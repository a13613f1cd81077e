// Proposed rules in the command and the library.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";

import { Cluster, compareDesign, explain, explore, plan, readVolume, runScenario } from "kaas-orrery";

import { stepText } from "../../support/node/printed.mjs";
import { cli, golden, json, tests } from "../../support/node/project.mjs";
import { sampleArchive } from "../../support/node/samples.mjs";

const VOLUME = sampleArchive("healthy");
const files = await readVolume(VOLUME);
const twin = (exit, ...args) => cli(exit, ["twin", VOLUME, ...args]);
/** The release for which the repairs were proposed. */
const OLD = "--kaas-version=0.3.7";

test("twin compares a design with kaas on a snapshot, in text and in Markdown", () => {
  const { status, stdout } = twin(0, "--rule", "offsetsLoad=after-move", "--rule", "placement=rendezvous");
  assert.equal(status, 0);
  golden("twin-design.txt", stdout);
  const markdown = twin(0, "--rule", "failoverPin=fallback", "--format", "md", "--lang", "zh").stdout;
  golden("twin-design.zh.md", markdown);
});

test("the JSON is the library's result, and its counterexamples fail", () => {
  const printed = JSON.parse(twin(0, OLD, "--rule", "offsetsLoad=after-move", "--format", "json").stdout);
  assert.deepEqual(printed, compareDesign(files, { version: "0.3.7", rules: { offsetsLoad: "after-move" } }));
  const worse = printed.guarantees.filter(({ trend }) => trend === "worse");
  assert.deepEqual(
    worse.map(({ guarantee, kaas, design }) => [guarantee, kaas.holds, runScenario(design.scenario).ok]),
    [["moved-transaction-keeps-offsets", true, false]],
  );
});

for (const { name, args, exit, mustSay, mustNotSay } of json("cases/designs/cases.json")) {
  test(`given case ${name}`, () => {
    // The tables of a design are printed only with --all.
    const { status, stdout, stderr } = cli([0, 2], [...args, "--all"], { cwd: join(tests, "cases/designs") });
    assert.ok(exit.includes(status), stderr);
    assert.match(stdout + stderr, new RegExp(mustSay));
    assert.doesNotMatch(stdout + stderr, new RegExp(mustNotSay));
  });
}

test("--fail-on worse stops a design that loses offsets which kaas keeps", () => {
  const gated = (exit, value, ...more) => twin(exit, OLD, "--rule", `offsetsLoad=${value}`, "--fail-on", ...more);
  const [worse, better] = [gated(1, "after-move", "worse"), gated(0, "always", "worse")];
  assert.deepEqual([worse.status, better.status, gated(2, "always", "error").status], [1, 0, 2]);
  assert.match(worse.stderr, /kaas keeps are lost if the group moves during a transaction/);
  assert.match(better.stdout, /^Passed/);
  assert.match(twin(2, "--fail-on", "worse").stderr, /--fail-on requires --rule/);
});

test("twin and explore draw the order of events", () => {
  const drawn = twin(0, "--rule", "offsetsLoad=if-uncached", "--format", "svg").stdout;
  assert.match(drawn, /^<svg[\s\S]*Partition 0 is rewound from 40 to 10/);
  const all = cli(0, ["explore", OLD, "--depth", "3", "--rule", "offsetsLoad=always", "--format", "svg"]).stdout;
  assert.match(all, /The offset of partition 1 is erased[\s\S]*Both offsets are kept[\s\S]*assignment\.json/);
});

test("a Cluster gives a group's stored offsets, and the error of a refused commit", () => {
  for (const [flavor, brokers] of [
    ["kaas", ["kaas-0", "kaas-1"]],
    ["kafka", ["b0", "b1"]],
  ]) {
    const cluster = new Cluster({ flavor, brokers, topics: { orders: 1 } });
    const topics = [{ name: "orders", partitions: [{ partitionIndex: 0, committedOffset: 7 }] }];
    for (const broker of brokers) cluster.apply({ request: "OffsetCommit", broker, body: { groupId: "g", topics } });
    const errors = cluster
      .advanceTo(1000)
      .answers()
      .map(({ error }) => error);
    assert.deepEqual(errors.toSorted(), ["NOT_COORDINATOR", undefined]);
    assert.deepEqual(cluster.offsets("g"), { "orders/0": 7 });
  }
});

test("the rules of the options add to those of a scenario", () => {
  const scenario = json("../src/tools/content/walkthroughs/design-stable-divisor.json");
  const { changes, remarks } = compareDesign(
    { ...scenario, rules: { placement: "rendezvous" } },
    { rules: { fallback: "by-id", commitCheck: "none" } },
  );
  assert.deepEqual(
    changes.map(({ rule }) => rule),
    ["fallback", "placement"],
  );
  assert.match(remarks.join("\n"), /commitCheck[^\n]*\n[^\n]*no effect/);
});

for (const [rules, message] of [
  [["offsetLoad=always"], /no rule "offsetLoad".*offsetsLoad/],
  [["offsetsLoad=never"], /no variant "never".*after-move/],
  [["statusMs=-1"], /statusMs.*60,000/],
  [["offsetsLoad"], /NAME=VALUE/],
  [["offsetsLoad=always", "offsetsLoad=after-move"], /two values/],
]) {
  test(`twin and explore refuse ${rules.join(" with ")}`, () => {
    const flags = rules.flatMap((rule) => ["--rule", rule]);
    for (const { status, stdout, stderr } of [twin(2, ...flags), cli(2, ["explore", ...flags])]) {
      assert.deepEqual([status, stdout], [2, ""]);
      assert.match(stderr, message);
    }
  });
}

test("explore searches the newest release, unless an option or the scenario names another", () => {
  const found = ({ version, offsets }) => [version, offsets.verdicts[0].steps.length > 0];
  assert.deepEqual(found(explore({}, { depth: 3 })), ["0.3.68", false]);
  assert.deepEqual(found(explore({}, { depth: 3, version: "0.3.7" })), ["0.3.7", true]);
  assert.deepEqual(found(explore({ version: "0.3.7" }, { depth: 3 })), ["0.3.7", true]);
  const stored = join(tests, "cases/releases/shutdown.json");
  assert.match(cli(0, ["explore", stored, "--depth", "1"]).stdout, /kaas 0\.3\.7 /);
  assert.match(cli(0, ["explore", "--depth", "3"]).stdout, /^kaas 0\.3\.68 violates \d+ of 21 invariants/);
});

test("explore takes rules, and says which of them it cannot notice", () => {
  const isBroken = (rules) => explore({}, { depth: 3, rules, version: "0.3.7" }).offsets.verdicts[0].steps.length > 0;
  assert.deepEqual([isBroken({}), isBroken({ offsetsLoad: "if-uncached" })], [true, false]);
  assert.match(cli(0, ["explore", "--depth", "1", "--rule", "statusMs=500"]).stdout, /no effect/);
});

test("a plan names groups that can lose offsets only if its design loses them", () => {
  const answer = (offsetsLoad, version) => plan(files, { restart: "all" }, { rules: { offsetsLoad }, version }).answer;
  const atRisk = (...args) =>
    answer(...args)
      .harms.find(({ kinds }) => kinds.includes("offsets-at-risk"))
      .facts.at(-1);
  for (const lossy of ["on-join", "if-uncached"]) assert.match(atRisk(lossy), /", "[\w-]+", …/);
  // No repair keeps the offsets of this group's open transaction.
  for (const repair of ["after-move", "always"]) assert.match(atRisk(repair), /^[^"]*"parcel-archiver"[^"]*$/);
  assert.match(answer("always", "0.3.63").conclusion, /^A proposal, not kaas 0\.3\.63/);
  const { limits } = plan(files, [{ rule: "offsetsLoad", variant: "after-move" }, { restart: "all" }]).answer;
  assert.match(limits.join("\n"), /only a commit before the first join was tried/);
});

const SNAPSHOT = join(tests, "fixtures/stored-d5295ecc/kaas-copy.tar.gz");

for (const flags of [
  "--rule offsetsLoad=always --restart all",
  "--rule offsetsLoad=after-move --restart all --fail-on no-go",
  "--rule placement=rendezvous --restart all",
  "--rule failoverPin=fallback --scale 2",
  "--restart all --rule sweep=none",
  "--rule offsetsLoad=always --restart all --batch 3",
]) {
  test(`plan ${flags} is a question about a proposal, without a decision or a command`, () => {
    const printed = (format) => cli(0, ["plan", SNAPSHOT, ...flags.split(" "), "--all", "--format", format]).stdout;
    assert.match(printed("text"), /^A proposal, not kaas 0\.3\.63 \(\w+=[\w-]+\)\. /);
    for (const format of ["text", "md"]) assert.doesNotMatch(printed(format), /\bGo\b|No-go|kubectl|guard /);
    assert.doesNotMatch(printed("json"), /\bGo\b|kubectl|guard /);
    const { answer, verdict } = JSON.parse(printed("json"));
    const { steps, tone } = answer;
    if (flags.includes("--batch 3"))
      assert.deepEqual([verdict.decision, answer.harms[0].kinds], ["no-go", ["commits-fail"]]);
    assert.deepEqual([steps, tone === "ok"], [[], false]);
  });
}

test("a plan whose rules are those of kaas keeps its steps", async () => {
  const snapshot = await readVolume(SNAPSHOT);
  const steps = (offsetsLoad) => plan(snapshot, { restart: "all" }, { rules: { offsetsLoad } }).answer.steps;
  assert.match(stepText(steps("on-join")[0]), /^Stop the consumers/);
  assert.deepEqual(steps("always"), []);
});

test("explain places a group without a pin by the design's rule", () => {
  const { steps } = json("vectors/kaas-proposals/placement-rendezvous.json");
  const end = steps.findIndex((step) => "cluster" in step);
  assert.ok(end > 0);
  const assignment = { ...JSON.parse(files.find(({ path }) => path === "assignment.json").text), consumerGroups: [] };
  assignment.brokers = assignment.brokers.slice(0, 3);
  for (const { expectOwner, is } of steps.slice(0, end)) {
    assert.equal(explain(expectOwner, assignment, { rules: { placement: "rendezvous" } }).coordinator, is.broker);
  }
});
