// The lab's verdict on kafkajs services, in real time.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { after, describe, test } from "node:test";
import { fileURLToPath } from "node:url";
import { runScenario } from "kaas-orrery";
import { assertCompiles, satisfies } from "../../support/node/compiler.mjs";
import { labWithClients, until } from "../../support/node/kafka.mjs";
import { cli, home } from "../../support/node/project.mjs";

const program = join(home, "dist/cli.js");
const SERVICE = [process.execPath, fileURLToPath(new URL("../../support/node/service.mjs", import.meta.url))];
const CLUSTER = { flavor: "kafka", topics: { events: 3 }, config: { "group.initial.rebalance.delay.ms": 0 } };
const FLAGS = "--no-page --flavor kafka --topic events:3 --config group.initial.rebalance.delay.ms=0".split(" ");

/** The results of each run, as statements that must satisfy lab.d.ts. */
const samples = new Set();

/** Runs the service, and counts its records from its own output and its committed offsets. */
async function judge(t, defect, options, labOptions) {
  const clients = await labWithClients(t, { ...CLUSTER, ...labOptions });
  const lines = [];
  const output = (line) => lines.push(line);
  const report = await clients.lab.run({ command: [...SERVICE, defect], printsRecords: true, output, ...options });
  samples.add(satisfies(report, "lab.LabReport"));
  samples.add(satisfies(clients.lab.brokers, "lab.LabBroker[]"));
  samples.add(satisfies(clients.lab.scenario(), "lab.SavedScenario"));
  const done = lines.filter((line) => line.startsWith("done "));
  const distinct = new Set(done);
  const [{ partitions }] = await (await clients.admin()).fetchOffsets({ groupId: "billing", topics: ["events"] });
  const committed = partitions.flatMap(({ partition, offset }) =>
    Array.from({ length: Number(offset) }, (_, index) => `done ${partition} ${index}`),
  );
  const counted = {
    processedAgain: done.length - distinct.size,
    lost: committed.filter((line) => !distinct.has(line)).length,
  };
  const [group] = report.groups;
  assert.deepEqual({ processedAgain: group.processedAgain, lost: group.lost }, counted);
  assertEnded(lines);
  const failing = group.problems.filter(({ fails }) => fails).map(({ code }) => code);
  return { ...clients, report, group, failing, distinct };
}

function assertEnded(lines) {
  const pids = lines.flatMap((line) => /pid (\d+)/.exec(line)?.slice(1) ?? []);
  assert.ok(pids.length > 0);
  for (const pid of pids) assert.throws(() => process.kill(Number(pid), 0), { code: "ESRCH" });
}

describe("a service", { concurrency: 3, timeout: 300_000 }, () => {
  after(() => assertCompiles([...samples]));

  for (const flavor of ["kafka", "kaas"]) {
    test(`that is correct passes through faults of ${flavor} and of its instances`, async (t) => {
      const faults = ["shutdown the coordinator of billing", "crash instance 2", "roll instances"];
      const cluster = flavor === "kaas" ? { flavor, config: {} } : {};
      const { lab, report, group, distinct } = await judge(t, "none", { instances: 2, faults }, cluster);
      assert.deepEqual([report.status, report.exitCode], ["passed", 0], report.text);
      assert.deepEqual([group.lag, group.skipped, group.fetched - group.fetchedAgain], [0, 0, distinct.size]);
      const played = group.faults.map(({ fault, recoveryMs }) => [fault.split(" ")[0], recoveryMs > 0]);
      assert.deepEqual(
        played,
        ["shutdown", "restart", "crash", "roll", "roll"].map((name) => [name, true]),
      );
      assert.deepEqual(runScenario(lab.scenario().text).failures, []);
    });
  }

  test("that is correct passes through a pause and faults of the network, which replay", async (t) => {
    const faults = [
      "fail OffsetCommit with REBALANCE_IN_PROGRESS",
      "delay Fetch by 300ms for 1s",
      "silence coordinator for 1s",
      "pause instance for 1s",
    ];
    const { lab, logs, report } = await judge(t, "none", { faults });
    assert.equal(report.status, "passed", report.text);
    assert.ok(!logs.some((line) => line.includes("tested nothing")), logs.join("\n"));
    const saved = lab.scenario().text;
    assert.match(saved, /"cluster": ?"fail".*"cluster": ?"delay".*"cluster": ?"cut"/s);
    assert.deepEqual(runScenario(saved).failures, []);
  });

  test("that hangs while it heartbeats is stalled", async (t) => {
    // It hangs at the third record of a partition, which a run without a wait may never write.
    const { report, group, failing } = await judge(t, "hangs", { faults: ["wait 1s"] }, { stallMs: 3000 });
    assert.deepEqual([report.exitCode, failing], [1, ["stalled"]], report.text);
    assert.match(report.headline, /^Failed: group "billing": events-\d made no progress .* kept sending heartbeats/);
    assert.ok(group.lag > 0 && group.longestWaitMs >= 3000);
  });

  test("that commits before a crash loses records", async (t) => {
    const { report, group, failing } = await judge(t, "commits-first", { faults: ["wait 2s", "crash instance"] });
    assert.deepEqual([report.exitCode, failing, group.skipped], [1, ["lost"], 0], report.text);
  });

  test("that never reconnects does not recover", async (t) => {
    const options = { faults: ["kill coordinator", "crash instance"] };
    const { report, group, failing, logs } = await judge(t, "never-reconnects", options, { recoveryMs: 8000 });
    assert.deepEqual([report.exitCode, failing], [1, ["unrecovered"]], report.text);
    assert.equal(group.faults[0].recoveryMs, null);
    assert.match(logs.join("\n"), /"crash instance" was not played/);
  });

  test("that exits is failed at once", async (t) => {
    const faults = ["fail OffsetCommit with GROUP_AUTHORIZATION_FAILED for 1h", "wait 1h"];
    const { report, logs } = await judge(t, "exits-on-error", { faults });
    assert.equal(report.headline, "Failed: instance 1 ended by itself (exit code 3).");
    assert.match(logs.join("\n"), /^Problem: instance 1 ended by itself.*"wait 1h" was not played/ms);
  });

  for (const [defect, text] of [
    ["ignores-sigterm", "instance 1 did not stop on SIGTERM in time, and was killed."],
    ["fails-to-stop", "instance 1 failed while it stopped (exit code 1)."],
  ]) {
    test(`that ${defect} has that said`, async (t) => {
      const { lab, report, logs } = await judge(t, defect, {});
      assert.deepEqual(report.problems, [{ code: "unclean-stop", fails: false, text }]);
      assert.ok(logs.includes(`Problem: ${text}`), logs.join("\n"));
      assert.equal(lab.report({ failOn: "unclean-stop" }).status, "failed");
      await assert.rejects(lab.run({ command: SERVICE }), { code: "lab-second-run" });
    });
  }

  test("that asks for a missing topic is told so, and waited for until the timeout", async (t) => {
    const config = { "auto.create.topics.enable": false };
    const { lab, logs, admin } = await labWithClients(t, { ...CLUSTER, config });
    await assert.rejects((await admin()).fetchTopicMetadata({ topics: ["event"] }));
    assert.match(logs[0], /asked for the topic "event", which does not exist\. The lab has \["events"\]/);
    const idle = [process.execPath, "-e", "setInterval(() => {}, 1000)"];
    const message = /not stable after 0\.5 s.*do not exist: "event"/;
    await assert.rejects(lab.run({ command: idle, timeoutMs: 500 }), { code: "lab-timeout", message });
  });

  test("that needs the stopped broker is not waited for without end", async (t) => {
    const config = { ...CLUSTER.config, "min.insync.replicas": 3 };
    const { lab } = await labWithClients(t, { ...CLUSTER, config, recoveryMs: 3000 });
    const { groups } = await lab.run({ command: SERVICE, faults: ["shutdown coordinator"], output: () => {} });
    assert.deepEqual(
      groups[0].faults.map(({ fault }) => fault.split(" ")[0]),
      ["shutdown", "restart"],
    );
  });

  test("in Python prints without a buffer, and one that prints nothing cannot pass", async (t) => {
    const { lab } = await labWithClients(t, CLUSTER);
    const lines = [];
    const output = (line) => lines.push(line);
    const report = await lab.run({ command: [...SERVICE, "silent"], printsRecords: true, output });
    assert.ok(lines.includes(`PYTHONUNBUFFERED=${process.env.PYTHONUNBUFFERED ?? 1}`));
    assert.match(report.headline, /^Unknown: .*has not reported any record/);
  });

  test("in this process has its repeated and skipped records counted", async (t) => {
    const { lab, ...clients } = await labWithClients(t, { ...CLUSTER, topics: { events: 1 } });
    const seen = [];
    const consumer = await clients.consumer("billing", "a", async ({ message }) => seen.push(message.offset));
    await lab.waitUntilStable({ group: "billing" });
    const producer = await clients.producer();
    const send = (count) => producer.send({ topic: "events", messages: Array(count).fill({ value: "x" }) });
    await send(10);
    await until(t, () => lab.report().groups[0].hasCommitted);
    consumer.seek({ topic: "events", partition: 0, offset: "6" });
    await until(t, () => seen.length === 14);
    await consumer.disconnect();
    await send(7);
    const partitions = [{ partition: 0, offset: "15" }];
    await (await clients.admin()).setOffsets({ groupId: "billing", topic: "events", partitions });
    await clients.consumer("billing", "b", async ({ message }) => seen.push(message.offset));
    await until(t, () => seen.includes("16"));
    const { groups, status, notes } = lab.report();
    const { fetched, fetchedAgain, skipped, lost } = groups[0];
    const distinct = new Set(seen).size;
    assert.deepEqual(
      [fetched, fetchedAgain, skipped, lost],
      [seen.length, seen.length - distinct, 17 - distinct, null],
    );
    assert.deepEqual([status, lab.report({ failOn: "two-owners" }).status], ["failed", "passed"]);
    assert.match(notes[0], /^Fetched is not processed/);
  });

  test("is judged by the command", async () => {
    // Without the wait, a fast start ends the run before the record at which the service hangs.
    const flags = [...FLAGS, "--fault", "wait 1s", "--stall-after", "3s", "--format", "json"];
    const args = [program, "lab", ...flags, "--", ...SERVICE, "hangs"];
    const lab = spawn(process.execPath, args);
    const [stdout, stderr, [status]] = await Promise.all([text(lab.stdout), text(lab.stderr), once(lab, "exit")]);
    assert.deepEqual([status, JSON.parse(stdout).groups[0].problems[0].code], [1, "stalled"]);
    assertEnded([stderr]);
  });

  for (const [name, flags, exitCode, message] of [
    ["SIGINT", [], 130, /interrupted, so there is no verdict/],
    ["SIGQUIT", [], 130, /interrupted, so there is no verdict/],
    ["the timeout", ["--timeout", "8s"], 2, /did not end within 8 s/],
  ]) {
    test(`is ended at ${name}`, async () => {
      const lab = spawn(process.execPath, [program, "lab", ...FLAGS, ...flags, "--fault", "wait 5m", "--", ...SERVICE]);
      const [exit, lines] = [once(lab, "exit"), []];
      for await (const line of createInterface(lab.stderr)) {
        lines.push(line);
        if (flags.length === 0 && line.startsWith("Playing")) lab.kill(name);
      }
      assert.equal((await exit)[0], exitCode);
      assert.match(lines.join("\n"), message);
      assertEnded(lines);
    });
  }
});

test("a wrong run is refused before it starts", () => {
  for (const [args, message] of [
    [["--fault", "kill coordinator"], /--fault needs a command/],
    [["--fault", "explode", "--", "true"], /"explode" is not a fault/],
    [["--fault", "fail Fetch with OOPS", "--", "true"], /one of Kafka's errors/],
    [["--fault", "crash instance 2", "--", "true"], /count from 1 to 1/],
    [["--fail-on", "slow"], /"slow" is not a condition/],
    [["--produce", "orders:5"], /no topic "orders"/],
    [["--listen", "0.0.0.0"], /set advertise/],
    [["--", "echo $HOME"], /cannot start echo \$HOME \(ENOENT\)/],
    [["--", process.execPath, "-e", "process.exit(3)"], /instance 1 ended before the first fault \(exit code 3\)/],
  ]) {
    const { status, stderr } = cli(2, ["lab", "--no-page", ...args]);
    assert.deepEqual([status, message.test(stderr)], [2, true], stderr);
  }
});
