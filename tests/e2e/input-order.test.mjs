// A snapshot means the same whatever was opened before it, and its figures show what its verdict says.
import assert from "node:assert/strict";
import { basename, join } from "node:path";
import { test } from "node:test";

import { stepText } from "../support/node/printed.mjs";
import { tests } from "../support/node/project.mjs";
import { answerLines } from "./support/answers.mjs";
import { cli, drop } from "./support/documents.mjs";
import { button, idle, openPage, showView } from "./support/page.mjs";

const sample = (kind, group, ...paths) => ({ kind, group, paths: paths.map((path) => join(tests, path)) });
const LOG = sample("log", undefined, "../web/examples/consumer.log");
const MESSY = sample("volume", "roaster-ctl", "snapshots/messy.tar");
const ROLLOUT = sample("volume", "triage", "snapshots/mid-rollout.tar");
const TABLES = sample("tables", "cedar", "cases/kafka-tables/healthy");
const ERASED = sample("pair", "billing", "cases/gates/before.tar.gz", "cases/gates/erased.tar.gz");
const OFFLINE = sample("pair", "labeller", "cases/topics/offline/before.tar.gz", "cases/topics/offline/after.tar.gz");

/** Opens a sample, checks the group that Cluster follows, and returns the verdict with its remedy. */
async function read(page, { paths, group }) {
  await drop(page, paths);
  const lines = await answerLines(page, ".report-answer");
  if (group) {
    await showView(page, "Cluster");
    await page.locator(".cluster .answer-urgency").waitFor();
    await idle(page);
    assert.equal(await page.locator(".route-group").textContent(), group);
  }
  return lines;
}

for (const one of [MESSY, ROLLOUT, TABLES, ERASED, OFFLINE]) {
  test(`${basename(one.paths.at(-1))} has the same verdict, remedy and group after each other kind of input`, async (t) => {
    const page = await openPage(t);
    const alone = await read(page, one);
    for (const earlier of [LOG, ROLLOUT, TABLES, ERASED].filter(({ kind }) => kind !== one.kind)) {
      await drop(page, earlier.paths);
      // A snapshot joins logs that are open.
      if (earlier === LOG) await button(page, "Close the logs").click();
      assert.deepEqual(await read(page, one), alone, `after ${earlier.kind}`);
    }
  });
}

test("beside a log, `diagnose` gives a volume the harms and the steps of `analyze`", () => {
  const answer = (...args) => JSON.parse(cli([0, 1, 2], ...args, "--format=json")).answer;
  const told = ({ harms, steps }) => [
    ...harms.map(({ label, facts }) => `${label} ${facts}`),
    ...steps.map((step) => `${stepText(step)} ${step.command}`),
  ];
  for (const { paths } of [MESSY, ROLLOUT]) {
    const [alone, beside] = [answer("analyze", ...paths), answer("diagnose", ...LOG.paths, ...paths)].map(told);
    assert.ok(alone.length > 2);
    assert.deepEqual(
      beside.filter((line) => alone.includes(line)),
      alone,
    );
  }
});

test("a mild volume does not soften the verdict on other input", () => {
  assert.match(cli(1, "diagnose", ...MESSY.paths, ...ROLLOUT.paths), /^Act now\. .*roaster-ctl/);
  assert.match(cli(1, "diagnose", OFFLINE.paths[1], ...ROLLOUT.paths), /^Act now\. Partitions are offline/);
  const redacted = cli(1, "diagnose", ...LOG.paths, ...MESSY.paths, "--redact");
  assert.match(redacted, /Commits fail/);
  assert.doesNotMatch(redacted, /shift-pay/);
});

test("Cluster has as many consumers as the tables", async (t) => {
  const page = await openPage(t);
  await read(page, TABLES);
  await button(page, /^Open cedar/).click();
  const consumers = page.locator(".cluster-figures").getByText(/^cedar-\d+$/);
  await consumers.first().waitFor();
  assert.deepEqual([...new Set(await consumers.allTextContents())].sort(), ["cedar-1", "cedar-2"]);
});

test("the figures show the waiting marker, the partition without a leader and the harmed group", async (t) => {
  const page = await openPage(t);
  const drawn = (name) => page.locator(".answer-figure").getByLabel(name).waitFor();
  await drop(page, ROLLOUT.paths);
  await drawn(/^kaas-2: Coordinates transaction ticket-eos-0, .*triage.* Commit marker: .* kaas-1: /);
  assert.equal(await button(page, "Plan a restart").count(), 0);
  for (const paths of [OFFLINE.paths[1], OFFLINE.paths]) {
    await drop(page, paths);
    await drawn(/archive-0: Has no leader\..*broker-0/);
  }
  await page.getByText("Brokers listed as up: 3 of 3").waitFor();
  await drop(page, join(tests, "cases/passes/offline-3.9.tar.gz"));
  await drawn(/Has no leader\..*Presumed down/);
  await read(page, ERASED);
  await page.locator("[data-group=billing] .harmed").waitFor();
});
