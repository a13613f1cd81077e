// Further input hides no problem, and the page says what it did with each file.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { folder, tests } from "../support/node/project.mjs";
import { answerLines } from "./support/answers.mjs";
import { drop, pasteOnPage } from "./support/documents.mjs";
import { openPage } from "./support/page.mjs";

const path = (name) => join(tests, "cases", name);
const [BEFORE, ERASED, LOG] = ["before.tar.gz", "erased.tar.gz", "loss.log"].map((name) => path(`judge/kaas/${name}`));
const answer = async (page) => (await answerLines(page, ".report-answer")).join("\n");

function strayFile() {
  const stray = join(folder(), "notes.txt");
  writeFileSync(stray, "Call back after lunch.\n");
  return stray;
}

test("a log beside two snapshots does not hide their loss, and a file that is no log is named", async (t) => {
  const page = await openPage(t);
  await drop(page, [BEFORE, ERASED, LOG]);
  assert.match(await answer(page), /billing.*lost/);
  await drop(page, [join(tests, "../web/examples/consumer.log")]);
  await drop(page, [strayFile()]);
  await page
    .getByText(/^Not used: .?notes\.txt/)
    .first()
    .waitFor();
});

for (const [name, files, shown] of [
  ["a snapshot", [BEFORE], ".report-answer"],
  ["a log", [LOG], ".report-answer"],
  ["tables", [path("advice/written/topic-pasted-from-two-tools.txt")], ".report-answer"],
  ["assignment.json", [path("advice/written/forms/pinned/assignment.json")], ".report-answer"],
  ["a scenario", [path("advice/written/forms/scenario.json")], ".story"],
]) {
  test(`${name} is used beside a stray file, which is named`, async (t) => {
    const page = await openPage(t);
    await drop(page, [...files, strayFile()]);
    await page
      .getByText(/^Not used: .?notes\.txt.?\./)
      .first()
      .waitFor();
    await page.locator(shown).first().waitFor();
  });
}

test("two snapshots are compared beside a stray file", async (t) => {
  const page = await openPage(t);
  await drop(page, [BEFORE, strayFile(), ERASED]);
  await page
    .getByText(/^Not used: .?notes\.txt/)
    .first()
    .waitFor();
  assert.match(await answer(page), /billing.*lost/);
});

test("a second pasted table completes the first, or says that it replaces it", async (t) => {
  const page = await openPage(t);
  const paste = (name) => pasteOnPage(page, readFileSync(path(name), "utf8"));
  await paste("kafka-tables/faults/offline.txt");
  await paste("gates/members-gone-2.txt");
  await page
    .getByText(/table was added/)
    .first()
    .waitFor();
  assert.match(await answer(page), /offsets-partition-offline/);
  await paste("gates/members-gone-1.txt");
  await page
    .getByText(/has replaced/)
    .first()
    .waitFor();
});

test("the answer asks whether unrelated volumes are of one cluster", async (t) => {
  const page = await openPage(t);
  await drop(page, [path("gates/before.tar.gz"), join(tests, "snapshots/healthy.tar")]);
  await page
    .getByText(/are not from two clusters/)
    .first()
    .waitFor();
});
