// Figures for scripts: `figure()` and `--format svg`.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

import { figure, readVolume } from "kaas-orrery";

import { cli } from "../../support/node/project.mjs";

const path = (name) => fileURLToPath(new URL(`../../${name}`, import.meta.url));
const VOLUME = path("snapshots/messy.tar");
const TABLES = path("cases/kafka-tables/healthy/offsets-topic.txt");
const SCENARIO = path("scenarios/clients/client-crash-is-missed-after-the-session.json");

test("each command prints the figure that the library draws", async () => {
  const files = await readVolume(VOLUME);
  const tables = readFileSync(TABLES, "utf8");
  const cases = [
    [["explain", "search", VOLUME], { kind: "explain", group: "search", files }, /slot 3 \(ids are sorted/],
    [
      ["explain", "search", TABLES],
      { kind: "explain", group: "search", files: tables },
      /Partition 6 .*broker-2 leads it/s,
    ],
    [
      ["explain", "search", "--flavor=kafka"],
      { kind: "explain", group: "search", files: null, options: { flavor: "kafka" } },
      /Unknown without/,
    ],
    [["plan", VOLUME, "--restart=all"], { kind: "plan", files, changes: { restart: "all" } }, /class="flow"/],
    [["deploy", "--consumers=2", "--surge"], { kind: "deploy", options: { consumers: 2, surge: true } }, />KIP-848</],
    [
      ["run", SCENARIO],
      { kind: "run", scenario: readFileSync(SCENARIO, "utf8") },
      /44\.0 s without a consumer, waiting for session\.timeout\.ms/,
    ],
  ];
  for (const [args, subject, expected] of cases) {
    const { stdout } = cli(args[0] === "plan" ? 1 : 0, [...args, "--format=svg"]);
    assert.match(stdout, /^<svg xmlns=.*<\/svg>\n$/s);
    assert.match(stdout, expected);
    assert.equal(figure(subject), stdout, args.join(" "));
  }
});

test("a figure keeps the exit code of a failed limit, and redacts names", () => {
  const { stdout, status } = cli(1, ["plan", VOLUME, "--restart=all", "--fail-on=moved>1", "--redact", "--format=svg"]);
  assert.deepEqual([status, stdout.startsWith("<svg"), stdout.includes("roaster")], [1, true, false]);
});

test("the style sets width, theme and language", () => {
  const svg = figure({ kind: "deploy", options: { consumers: 1 } }, { width: 400, theme: "dark", lang: "zh" });
  assert.match(svg, /^<svg [^>]*width="440".*fill="#0b1017".*没有消费者/s);
});

test("a wrong argument is named", () => {
  const scenario = readFileSync(SCENARIO, "utf8");
  assert.throws(() => figure({ kind: "pie" }), /subject\.kind/);
  assert.throws(() => figure({ kind: "deploy", consumers: 2 }), /consumers/);
  assert.throws(() => figure({ kind: "deploy" }, { width: 10 }), { path: "$.width" });
  assert.throws(() => figure({ kind: "run", scenario }, { group: "other" }), /no group other/);
  for (const args of [
    ["run", SCENARIO, SCENARIO, "--format=svg"],
    ["run", SCENARIO, "--at=5"],
    ["analyze", VOLUME, "--format=svg"],
  ]) {
    const { stdout, status } = cli(2, args);
    assert.deepEqual([status, stdout], [2, ""]);
  }
});
