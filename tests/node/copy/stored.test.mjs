// Users keep the archives of `copy` as backups, so these must keep opening. Never record them again.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { cli, folder, tests } from "../../support/node/project.mjs";

const cwd = join(tests, "fixtures/copy-format-1");

function open(name, verdict = "healthy") {
  const { status, stdout, stderr } = cli(0, ["analyze", name, "--format", "json"], { cwd });
  assert.deepEqual([status, stderr], [0, ""]);
  const report = JSON.parse(stdout);
  assert.deepEqual([report.verdict.status, report.verdict.unchecked], [verdict, []]);
  return { ...report, plan: cli([0, 1], ["plan", name, "--restart", "all"], { cwd }).stdout };
}

test("a copy of Kafka in format 1 opens whole", () => {
  const { groups, brokers, plan } = open("kafka.tar.gz");
  assert.deepEqual(
    groups.map(({ groupId, type, members, lag }) => [groupId, type, members, lag]),
    [
      ["Ann's $report", "Classic", 1, 0],
      ["audit", "Classic", 1, 0],
      ["billing", "Classic", 2, 0],
      ["mailer", "Consumer", 1, 0],
      ["nightly", "Classic", 1, 0],
      ["wordcount", "Streams", 1, 0],
    ],
  );
  assert.equal(brokers.length, 3);
  assert.match(plan, /guard --bootstrap-server 127\.0\.0\.1:40453 /);
});

test("a copy of kaas in format 1 opens whole", () => {
  const { groups, assignmentVersion, snapshotTime, plan } = open("kaas.tar.gz");
  assert.deepEqual(
    groups.map(({ groupId, offsets }) => [groupId, ...offsets.map(({ offset }) => offset)]),
    [
      ["audit", "62", "62", "62"],
      ["billing", "62", "62", "62"],
    ],
  );
  assert.equal(assignmentVersion, 3);
  assert.equal(Date.parse(snapshotTime), Date.parse("2026-12-31T11:57:33Z"));
  assert.match(plan, /guard --release prod -n kafka /);
});

test("a copy of Kafka by release b3cfa9e7 opens whole", () => {
  const { groups, brokers, plan } = open("../stored-b3cfa9e7/kafka-copy.tar.gz", "warnings");
  assert.deepEqual(groups.map(({ groupId, type, members, lag }) => [groupId, type, members, lag]).sort(), [
    ["batch", "Classic", 1, 100],
    ["c-early", "Classic", 1, 16],
    ["c-latest", "Classic", 1, 12],
    ["c-static", "Classic", 1, 12],
    ["events-app", "Classic", 1, 6],
    ["idle", "Classic", 0, 260],
    ["k-early", "Consumer", 1, 20],
    ["k-latest", "Consumer", 1, 20],
    ["k-static", "Consumer", 1, 20],
  ]);
  assert.equal(brokers.length, 3);
  assert.match(plan, /--bootstrap-server.127\.0\.0\.1:19091\b/);
});

test("a copy of kaas by release b3cfa9e7 opens whole", () => {
  const { groups, brokers, assignmentVersion, snapshotTime, plan } = open("../stored-b3cfa9e7/kaas-copy.tar.gz");
  assert.deepEqual(
    groups.map(({ groupId, offsets }) => [groupId, ...offsets.map(({ offset }) => offset)]),
    [
      ["billing", "360", "360", "358"],
      ["carts", "359", "359", "357"],
      ["coupons", "345", "345", "344"],
      ["search", "361", "361", "359"],
      ["skew-a", "367"],
      ["skew-c", "368", "20", "20"],
      ["skew-e", "367", "20", "20"],
    ],
  );
  assert.deepEqual([brokers.length, assignmentVersion], [3, 4]);
  assert.equal(Date.parse(snapshotTime), Date.parse("2027-01-01T08:51:52Z"));
  assert.match(plan, /\bprod\b/);
});

test("a copy of Kafka by release 2d641cc0 opens whole", () => {
  const { status, stdout } = cli(0, ["analyze", "../stored-2d641cc0/kafka-copy.tar.gz", "--format", "json"], { cwd });
  const { groups, brokers } = JSON.parse(stdout);
  assert.deepEqual([status, brokers.length], [0, 3]);
  assert.equal(
    groups.map(({ groupId, lag }) => `${groupId} ${lag}`).join(", "),
    "ads 14, audit 16, billing 32, cache 4, dr-stats 336, fraud 24, ledger 12, mailer 12, search 8, static 6, stats 24",
  );
});

test("a copy of kaas by release 2d641cc0 opens whole, with the readiness of its pods", () => {
  // The volume still has the producer ids of a fourth broker, which may be restarting.
  const { groups, brokers, assignmentVersion, plan } = open("../stored-2d641cc0/kaas-copy.tar.gz", "inconclusive");
  assert.deepEqual(
    groups.map(({ groupId, offsets }) => [groupId, ...offsets.map(({ offset }) => offset)].join(" ")),
    [
      "billing 5328 4648 5323",
      "carts 5331 4651 5326",
      "coupons 5330 4650 5325",
      "manual 5060 4380 5055",
      "nightly 5327 4647 5322",
      "search 5328 4648 5323",
      "skew-a 4653 140 140",
      "skew-c 4653 140 140",
      "skew-e 4653 140 140",
      "team 5330 4650 5325",
    ],
  );
  assert.deepEqual([brokers.length, assignmentVersion], [3, 36]);
  assert.match(plan, /guard --release prod -n kafka /);

  const copy = folder();
  execFileSync("tar", ["-xzf", "../stored-2d641cc0/kaas-copy.tar.gz", "-C", copy], { cwd });
  const manifest = JSON.parse(readFileSync(join(copy, "kaas-orrery.json"), "utf8"));
  manifest.pods["kaas-1"].ready = false;
  writeFileSync(join(copy, "kaas-orrery.json"), JSON.stringify(manifest));
  assert.match(cli(1, ["analyze", copy]).stdout, /kaas-1.* not Ready/);
});

test("a copy of Kafka by release d6d55a7e opens whole, with its quorum", () => {
  const { groups, brokers, plan } = open("../stored-d6d55a7e/kafka-copy.tar.gz");
  assert.equal(brokers.length, 3);
  assert.equal(
    groups.map(({ groupId, lag }) => `${groupId} ${lag}`).join(", "),
    "audit 48, billing 16, mailer 46, search 52",
  );
  assert.match(plan, /The controllers keep their quorum/);
});

test("a copy of kaas by release d6d55a7e opens whole, with its StatefulSet", () => {
  const { groups, brokers, assignmentVersion, plan } = open("../stored-d6d55a7e/kaas-copy.tar.gz");
  assert.deepEqual(
    groups.map(({ groupId, offsets }) => [groupId, ...offsets.map(({ offset }) => offset)].join(" ")),
    [
      "billing 2017 2015 2015",
      "carts 2020 2018 2018",
      "coupons 2016 2014 2014",
      "nightly 45 45 45",
      "search 2017 2015 2015",
      "skew-a 2027 220 220",
      "skew-c 2026 220 220",
      "skew-e 2026 220 220",
    ],
  );
  assert.deepEqual([brokers.length, assignmentVersion], [3, 22]);
  assert.match(plan, /guard --release blue -n staging --expect-restart -- kubectl -n staging delete pod brokers-2/);
});

test("a snapshot of Kafka by release d5295ecc opens whole", () => {
  const name = "../stored-d5295ecc/kafka-copy.tar.gz";
  const { groups, brokers } = JSON.parse(cli(0, ["analyze", name, "--format", "json"], { cwd }).stdout);
  assert.equal(brokers.length, 3);
  assert.deepEqual(
    groups.map(({ lag }) => lag),
    [6, 44, 719, 5640, 15, 0, 0, 108, 3, 36, 12, 725],
  );
  assert.match(cli(0, ["plan", name, "--restart", "all"], { cwd }).stdout, /The controllers keep their quorum/);
});

test("a snapshot of kaas by release d5295ecc opens whole", () => {
  const { groups, brokers, assignmentVersion, plan } = open("../stored-d5295ecc/kaas-copy.tar.gz");
  assert.deepEqual([groups.length, brokers.length, assignmentVersion], [11, 3, 38]);
  assert.deepEqual(
    groups.find(({ groupId }) => groupId === "billing").offsets.map(({ offset }) => offset),
    ["6069", "6068", "5839"],
  );
  assert.match(plan, /guard --release prod -n kafka --expect-restart -- kubectl -n kafka delete pod prod-kaas-2/);
});

test("the snapshots by release 7c977fc6 open whole", () => {
  const kaas = open("../stored-7c977fc6/kaas-copy.tar.gz");
  const kafka = JSON.parse(
    cli(0, ["analyze", "../stored-7c977fc6/kafka-copy.tar.gz", "--format", "json"], { cwd }).stdout,
  );
  assert.deepEqual([kaas.groups.length, kaas.brokers.length, kaas.assignmentVersion], [12, 3, 24]);
  assert.deepEqual(
    kafka.groups.map(({ groupId, lag }) => `${groupId} ${lag}`).join(", "),
    "adhoc-debug 11960, billing 18, hourly-report 7681, ledger 21, shipping 42",
  );
});

test("the snapshots of kaas by release d670b8a9 open whole, with their version of kaas", () => {
  const kaas = open("../stored-d670b8a9/kaas-copy.tar.gz");
  assert.deepEqual(
    [kaas.groups.length, kaas.brokers.length, kaas.assignmentVersion, kaas.kaasVersion],
    [10, 3, 8, "0.3.63"],
  );
  // Only 0.3.63 stores this group in team%25a.json.
  assert.ok(kaas.groups.some(({ groupId }) => groupId === "team%a"));
  const later = open("../stored-d670b8a9/kaas-0.3.68-copy.tar.gz");
  assert.deepEqual([later.groups.length, later.brokers.length, later.assignmentVersion], [4, 3, 2]);
  assert.match(JSON.stringify(later.answer), /kaas 0\.3\.68\b/);
});

test("a snapshot of Kafka by release d670b8a9 opens whole, with its brokers' settings", () => {
  const name = "../stored-d670b8a9/kafka-copy.tar.gz";
  const { groups, brokers } = open(name, "warnings");
  assert.equal(brokers.length, 3);
  assert.equal(
    groups.map(({ groupId, lag }) => `${groupId} ${lag}`).join(", "),
    "audit 25, billing 69, nightly 1200, shipping 12",
  );

  const after = folder();
  execFileSync("tar", ["-xzf", name, "-C", after], { cwd });
  const manifest = JSON.parse(readFileSync(join(after, "kaas-orrery.json"), "utf8"));
  manifest.brokerSettings["2"]["log.retention.hours"] = "1";
  writeFileSync(join(after, "kaas-orrery.json"), JSON.stringify(manifest));
  const { stdout } = cli(1, ["diff", name, after, "--fail-on", "worse", "--format", "json"], { cwd });
  assert.match(stdout, /log\.retention\.hours.*\b168\b/);
});
