// The page and the command give the same answer for every sample volume, table and log, and for a deployment.
import assert from "node:assert/strict";
import { readdirSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { test } from "node:test";

import { answerLines, assertSameAnswer, checkEach, command, samples } from "./support/answers.mjs";
import { button, choose, clipboard, downloaded, openFile, openPage, showView } from "./support/page.mjs";

const VOLUMES = /^(tests\/(snapshots|cases\/(kaas-runs|gates))|web\/examples)\/.*\.tar(\.gz)?$/;
const TABLES = /^tests\/cases\/kafka-tables\/(healthy|(catching-up|damaged|faults)\/.*\.(txt|csv))$/;
const LOGS = /^(web\/examples\/.*\.log|tests\/cases\/logs\/.*\/input\.log(\.gz)?)$/;

const filesOf = (path) =>
  statSync(path).isDirectory()
    ? readdirSync(path)
        .filter((name) => name.endsWith(".txt"))
        .map((name) => join(path, name))
    : [path];

/** The page knows files only by their names, and shows the whole answer. */
const commandOn = (files, name, ...flags) =>
  command([name, ...files.map((path) => basename(path)), ...flags, "--all"], dirname(files[0]));

async function assertMarkdown(page, files, name, ...flags) {
  await button(page, "Copy as Markdown").click();
  const { stdout } = command(
    [name, ...files.map((path) => basename(path)), ...flags, "--format=md"],
    dirname(files[0]),
  );
  assert.equal((await clipboard(page)).trimEnd(), stdout.trimEnd());
}

async function assertPlan(page, files) {
  const { status, stdout } = commandOn(files, "plan", "--restart", "all", "--fail-on=none");
  // Without a valid assignment or the description of the topic, there is no plan.
  if (status !== 0) return 0;
  await page.locator("header a[href*='view=plan']").click();
  await page.locator(".plan div[aria-busy=false]").waitFor();
  assertSameAnswer(await answerLines(page, ".plan .report-answer"), stdout);
  await assertMarkdown(page, files, "plan", "--restart", "all");
  return 1;
}

for (const [name, pattern, least, leastPlans] of [
  ["volume", VOLUMES, 30, 30],
  ["set of tables", TABLES, 10, 3],
]) {
  test(`every sample ${name} has the same analysis and plan`, async (t) => {
    const page = await openPage(t);
    let plans = 0;
    await checkEach(samples(pattern, least), async (path) => {
      const files = filesOf(path);
      const { stdout, stderr } = commandOn(files, "analyze");
      // In Diagnose, tables would join those on screen.
      await showView(page, "Cluster");
      await openFile(page, files);
      // One archive has only the partitions of a cluster whose state is on another volume.
      if (stdout === "") {
        assert.match(stderr, /no kaas coordination state found/);
        return page
          .getByRole("alert")
          .getByText(/no kaas coordination state found/i)
          .waitFor();
      }
      assertSameAnswer(await answerLines(page, ".diagnose .report-answer > .answer"), stdout);
      await assertMarkdown(page, files, "analyze");
      const { text } = await downloaded(page, () => choose(page, "Export findings", "JSON"));
      assert.deepEqual(JSON.parse(text), JSON.parse(commandOn(files, "analyze", "--format=json").stdout));
      plans += await assertPlan(page, files);
    });
    assert.ok(plans >= leastPlans, `${plans} plans`);
  });
}

test("every sample log has the same diagnosis", async (t) => {
  const page = await openPage(t);
  await checkEach(samples(LOGS, 150), async (path) => {
    // A log would be added to the diagnosis that is shown.
    for (const close of await page.locator(".report-actions button", { hasText: "Close the logs" }).all())
      await close.click();
    await openFile(page, path);
    assertSameAnswer(await answerLines(page, ".logs .report-answer"), commandOn([path], "diagnose").stdout);
  });
});

test("consecutive copies of a cluster have the same difference", async (t) => {
  const page = await openPage(t);
  const copies = samples(/^tests\/cases\/kaas-runs\/.*\/snapshots\/.*\.tar\.gz$/, 15);
  const pairs = copies.slice(1).map((after, index) => [copies[index], after]);
  const isOfOneRun = ([before, after]) => join(before, "..") === join(after, "..");
  const erased = samples(/^tests\/cases\/gates\/(before|erased)\.tar\.gz$/, 2);
  const rehearsed = samples(/^tests\/cases\/rehearsals\/\w+-(partial-loss|recreated-topic)$/, 4).map((folder) =>
    ["before", "after"].map((name) => join(folder, `${name}.tar.gz`)),
  );
  await checkEach([erased, ...rehearsed, ...pairs.filter(isOfOneRun)], async (pair) => {
    await openFile(page, pair);
    assertSameAnswer(await answerLines(page, ".pair .answer"), commandOn(pair, "diff", "--fail-on=worse").stdout);
  });
});

test("a deployment has the same answer", async (t) => {
  const page = await openPage(t, { path: "/#view=plan&plan.compare=protocols&plan.consumers=3&plan.partitions=6" });
  await page.locator(".plan .answer-costs").waitFor();
  assertSameAnswer(await answerLines(page, ".plan"), command(["deploy", "--consumers=3", "--partitions=6"]).stdout);
});
