// The order, language, colour and quoting of what the command prints.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { stripVTControlCharacters } from "node:util";

import { analyze, analyzeVolume, explain, readVolume } from "kaas-orrery";
import stringWidth from "string-width";
import { cli, folder, golden, home, json, tests } from "../../support/node/project.mjs";

const runs = join(tests, "cases/kaas-runs");
const HEALTHY = "broker-frozen/snapshots/0-before.tar.gz";
const FROZEN = "broker-frozen/volume.tar.gz";
const OPEN_TRANSACTION = "transactions/snapshots/1-open.tar.gz";
const ESCAPE = "\u001b";
const run = (exit, line, env) =>
  cli(exit, line.split(" "), { cwd: runs, env: env && { PATH: process.env.PATH, ...env } });

/** The environment in which the command takes its output for a terminal of this width. */
function onTerminal(columns, rows) {
  const terminal = join(folder(), "terminal.cjs");
  writeFileSync(
    terminal,
    `for (const s of [process.stdout, process.stderr]) Object.assign(s, { isTTY: true, columns: ${columns}, rows: ${rows} });`,
  );
  return { NODE_OPTIONS: `--require ${terminal}` };
}

for (const name of ["verdict-late", "unserved-hidden", "explain-hides-error", "md-list", "analyze-lone-file"]) {
  test(`${name} is answered on stdout`, () => {
    const { args, mustSay } = json("cases/inputs/cases.json").find((item) => item.name === name);
    assert.match(cli([0, 1, 2], args, { cwd: join(tests, "cases/inputs") }).stdout, new RegExp(mustSay, "i"));
  });
}

test("a healthy verdict takes at most five lines", () => {
  const { status, stdout, stderr } = run(0, `analyze ${HEALTHY} --fail-on warning`);
  assert.deepEqual([status, stderr], [0, ""]);
  assert.match(stdout, /^Passed: no errors or warnings .*\n( {2}.*\n){1,4}\nBrokers\n/);
});

test("recorded incidents match their golden output in both languages", () => {
  const lines = [
    `analyze ${FROZEN}`,
    "analyze marker-for-dead-broker/volume.tar.gz",
    `analyze ${OPEN_TRANSACTION} --now 2026-12-25T00:24:00Z`,
    "explain nightly-report --volume broker-killed/volume.tar.gz",
    "diff broker-killed/snapshots/1-before.tar.gz broker-killed/volume.tar.gz",
  ].flatMap((line) => [line, `${line} --lang zh`]);
  golden("recorded.txt", lines.map((line) => `$ kaas-orrery ${line}\n${run([0, 1], line).stdout}`).join("\n"));
});

test("--lang applies to help, errors and results, but not to JSON", () => {
  for (const line of [
    "--help",
    "open --help",
    "analyze --colour",
    "diff a",
    "explore --depth 2",
    "run ../../scenarios/leader-assigns.json",
  ]) {
    const { stdout, stderr } = run([0, 2], `${line} --lang zh`);
    assert.match(stdout + stderr, /\p{Script=Han}/u, line);
    assert.doesNotMatch(stdout + stderr, /\b(the|Usage|error:|failed)/, line);
  }
  const withoutAnswer = ({ stdout, ...rest }) => ({ ...rest, json: { ...JSON.parse(stdout), answer: null } });
  const json = `analyze ${FROZEN} --format json`;
  assert.deepEqual(withoutAnswer(run(0, `${json} --lang zh`)), withoutAnswer(run(0, json)));
  assert.equal(run(2, `analyze ${FROZEN} --lang fr`).status, 2);
});

test("the progress of long work has a number that can advance", () => {
  const [directory, env] = [folder(), onTerminal(80)];
  const steps = [
    { client: "start", id: "c", count: 2, group: "g" },
    { at: 3_600_000, client: "stop", id: "c-1" },
  ];
  const scenario = join(directory, "s.json");
  writeFileSync(
    scenario,
    JSON.stringify({ scenario: 1, name: "s", title: "s", flavor: "kafka", steps, walkthrough: [{ title: "One" }] }),
  );
  assert.match(run(0, `run ${scenario}`, env).stderr, /Simulating: \d+ %/);
  assert.match(run(0, `export ${scenario} --markdown ${directory}/out`, env).stderr, /Drawing step 1 of 1/);
  assert.match(run(1, `plan ${HEALTHY} --restart all`, env).stderr, /Simulating the plan: step 1/);
  assert.match(run(0, "claims --verdict false", env).stderr, /Checking claim 1 of \d+/);
});

test("work that blocks and has nothing to count shows its elapsed time", async () => {
  // This takes far longer than the first tick, at which the test ends it.
  const steps = [
    { client: "start", id: "c", count: 6, group: "g" },
    { at: 864_000_000, client: "stop", id: "c-1" },
  ];
  const scenario = join(folder(), "s.json");
  writeFileSync(scenario, JSON.stringify({ scenario: 1, name: "s", title: "s", flavor: "kafka", steps }));
  const options = { env: onTerminal(80), stdio: ["ignore", "ignore", "pipe"] };
  const child = spawn(process.execPath, [join(home, "dist/cli.js"), "twin", scenario], options);
  let stderr = "";
  child.stderr.setEncoding("utf8").on("data", (text) => {
    stderr += text;
    if (stderr.includes(" s)")) child.kill();
  });
  await once(child, "close");
  assert.match(stderr, /Simulating… \(\d+ s\)/);
});

test("no status line counts the seconds while a scenario is read from a pipe", () => {
  // An archive is refused as soon as it has been read.
  const options = { env: onTerminal(80), input: readFileSync(join(tests, "snapshots/healthy.tar")) };
  assert.doesNotMatch(cli(2, ["run", "-"], options).stderr, /Simulating/);
});

test("a terminal gets colour, wrapped lines and progress", () => {
  const env = onTerminal(80);
  const coloured = run(0, `analyze ${FROZEN}`, env);
  assert.ok(coloured.stdout.includes(`${ESCAPE}[33mCheck further. A broker may be frozen`));
  assert.ok(coloured.stderr.includes("Analyzing") && coloured.stderr.endsWith(`\r${ESCAPE}[K`));
  const plain = run(0, `analyze ${FROZEN}`, { ...env, NO_COLOR: "1" }).stdout;
  assert.ok(!plain.includes(ESCAPE));
  assert.doesNotMatch(plain.split("\nBrokers\n")[0], /^(?! +(kubectl |kaas-orrery )).{81}/m);
  assert.ok(!run(0, `analyze ${FROZEN} --format md`, env).stdout.includes(ESCAPE));
  assert.match(run(0, "deploy --consumers 2 --partitions 2", env).stderr, /\b1 of \d+/);
});

test("a summary has the same sections on a terminal of any width as in a pipe", () => {
  const headings = ({ stdout }) =>
    stripVTControlCharacters(stdout)
      .match(/(?<=\n\n) *\S.{0,15}/g)
      .map((start) => start.trimEnd());
  for (const line of [`analyze ${FROZEN}`, "analyze ../../snapshots/messy.tar --lang zh"]) {
    for (const columns of [40, 80, 200]) {
      assert.deepEqual(
        headings(run([0, 1], line, onTerminal(columns))),
        headings(run([0, 1], line)),
        `${line} at ${columns} columns`,
      );
    }
  }
});

test("a terminal of 80x24 gets the conclusion first, at most once more at the end, and only commands are wider", () => {
  const env = { ...onTerminal(80, 24), NO_COLOR: "1" };
  const tables = "../kafka-tables/catching-up";
  for (const command of [
    "analyze ../../snapshots/messy.tar",
    "analyze ../../snapshots/messy.tar --all",
    `analyze ${tables}/before.txt`,
    `plan ${HEALTHY} --restart all --all`,
    `diff ${tables}/before.txt ${tables}/after.txt`,
    "diff broker-killed/snapshots/1-before.tar.gz broker-killed/volume.tar.gz",
    "diagnose ../logs/reports",
    "deploy --consumers 2 --partitions 2",
    "runbook rebalance",
  ]) {
    for (const line of [command, `${command} --lang zh`]) {
      const lines = run([0, 1, 2], line, env).stdout.trimEnd().split("\n");
      const conclusion = run([0, 1, 2], line).stdout.split("\n")[0].replaceAll(" ", "");
      const [before, ...after] = lines.join("").replaceAll(" ", "").split(conclusion);
      assert.deepEqual([before, after.slice(1).join("")], ["", ""], line);
      assert.ok(after.length <= 2, line);
      // A word that is longer than a row is not broken.
      const isWide = (text) =>
        stringWidth(text) > 80 &&
        !/^ {4,}(kubectl|(while )?kafka-|kaas-orrery|copy=|after=|--ignore )|[!-~]{70}/.test(text);
      assert.deepEqual(lines.filter(isWide), [], line);
    }
  }
});

test("a terminal of any height gets the facts that a pipe gets, and the verdict stands once", () => {
  const squeezed = (text) => text.replace(/\s+/g, "");
  for (const command of [
    "analyze ../../snapshots/mid-rollout.tar",
    "plan ../statements/before-restart.tar.gz --restart all --all",
    "diff ../statements/all-stall/before.tar.gz ../statements/all-stall/after.tar.gz --fail-on worse --all",
  ]) {
    const piped = run([0, 1], command).stdout;
    for (const rows of [5, 24, 200]) {
      const { stdout } = run([0, 1], command, { ...onTerminal(400, rows), NO_COLOR: "1" });
      assert.equal(squeezed(stdout), squeezed(piped), command);
    }
    const { urgency, conclusion } = JSON.parse(run([0, 1], `${command} --format json`).stdout).answer;
    const verdict = [urgency, conclusion].filter(Boolean).join(". ");
    assert.equal(piped.lastIndexOf(verdict), 0, piped);
  }
});

test("an answer explains the variables of all its steps", () => {
  assert.match(run(1, "diagnose ../logs/first/21/input.log").stdout, /\{NEW_GROUP:\?\}.*\$NEW_GROUP is /s);
});

test("commands pass names to the shell unchanged", () => {
  const names = ["plain", "two words", "it's", '"$HOME"', "`pwd`", "a\nb", "a\\b!", "订单", "\u202ex", "*"];
  const cwd = folder();
  for (const name of names) {
    const path = `__consumer_offsets/${name}.json`;
    const { command } = analyze([{ path, text: "{" }]).answer.steps.find(({ command }) => / cat /.test(command));
    assert.doesNotMatch(command, /\p{C}/u);
    const stub = `kubectl() { printf '%s\\0' "$@" > arguments; }; RELEASE=prod STATE=/cluster`;
    execFileSync("bash", ["-c", `${stub}; ${command}`], { cwd });
    const received = readFileSync(join(cwd, "arguments"), "utf8").split("\0");
    assert.deepEqual(received, ["exec", "sts/prod-kaas", "-c", "broker", "--", "cat", `/cluster/${path}`, ""]);
  }
});

test("the library takes the snapshot time and the slot count", async () => {
  const path = join(runs, OPEN_TRANSACTION);
  const files = await readVolume(path);
  const options = { now: new Date("2026-12-25T00:24:00Z"), transactionSlots: 50 };
  const report = analyze(files, options);
  assert.deepEqual([report.verdict.status, report.snapshotTime], ["errors", "2026-12-25T00:24:00Z"]);
  assert.deepEqual((await analyzeVolume(path, options)).findings, report.findings);
  const codes = explain("ship", files, options).findings.map(({ code }) => code);
  assert.deepEqual(codes, ["transaction-overdue", "transaction-group-elsewhere"]);
  for (const wrong of [{ now: "yesterday" }, { now: new Date(Number.NaN) }, { transactionSlots: 0 }]) {
    assert.throws(() => analyze(files, wrong), { name: "OrreryError" });
  }
  for (const flag of ["--now 03:15", "--transaction-slots 0"])
    assert.equal(run(2, `analyze ${HEALTHY} ${flag}`).status, 2);
});

test("a slot number has no thousands separator and stays a number in JSON", () => {
  const files = [1234, 3000].map((slot) => ({ path: `txn_state/slot-${slot}.json`, text: "{" }));
  const { findings } = analyze(files, { transactionSlots: 2500 });
  const [refused, unread] = findings.filter(({ code }) => code.startsWith("slot-"));
  assert.match(refused.message, /slot 1234:/);
  assert.match(unread.message, /slot-2499\.json/);
  assert.equal(unread.args.last, 2499);
});
