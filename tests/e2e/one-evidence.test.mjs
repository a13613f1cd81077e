// A document has one list of evidence and one ignore list, which every view and export uses.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { tests } from "../support/node/project.mjs";
import { command } from "./support/answers.mjs";
import { drop, pasteOnPage } from "./support/documents.mjs";
import { assertAccessible, button, clipboard, idle, openFile, openPage, showView, snapshot } from "./support/page.mjs";

const sample = (path) => join(tests, "cases", path);
const text = (path) => readFileSync(sample(path), "utf8");
const file = (name, content) => ({ name, mimeType: "text/plain", buffer: Buffer.from(content) });
const diagnose = (t) => openPage(t, { path: "/#view=diagnose" });
const codes = async (page) =>
  (await page.locator(".report-answer .answer").first().innerText()).match(/(?<=\[)[a-z, -]+(?=\])/g) ?? [];
const LOG = "logs/reports/01/input.log";

for (const order of [
  [0, 1],
  [1, 0],
]) {
  test(`a log and tables are diagnosed together, in the order ${order}`, async (t) => {
    const texts = [text(LOG), text("kafka-tables/faults/two-down.txt")];
    const page = await diagnose(t);
    await pasteOnPage(page, texts[0]);
    const [cause] = await codes(page);
    await button(page, "Close the logs").click();
    for (const index of order) await pasteOnPage(page, texts[index]);
    const both = await codes(page);
    assert.ok(both.includes(cause) && both.includes("offsets-below-min-isr"), both.join());

    await page.getByRole("tab", { name: "Files" }).click();
    await assertAccessible(page);
    await page.getByRole("button", { name: /^Leave out/ }).click();
    await idle(page);
    assert.equal((await codes(page)).includes("offsets-below-min-isr"), false);
  });
}

test("the sample volume is no evidence for the user's log", async (t) => {
  const page = await diagnose(t);
  await page.getByRole("button", { name: /example volume/i }).click();
  await button(page, "Add files…").waitFor();
  await drop(page, sample(LOG));
  await page.getByRole("tab", { name: "Files" }).click();
  assert.equal(await page.locator(".logs tbody tr").count(), 1);
});

test("a table that joins others is not offered for a comparison with them", async (t) => {
  const page = await diagnose(t);
  await pasteOnPage(page, text("kafka-tables/healthy/describe.txt"));
  await drop(page, sample("kafka-tables/healthy/state.txt"));
  await page.getByRole("status").getByText("pasted-tables.txt").waitFor();
  assert.equal(await page.locator(".answer-figure .btn.primary").count(), 0);
});

test("a snapshot that replaces another names it", async (t) => {
  const page = await diagnose(t);
  await drop(page, sample("gates/before.tar.gz"));
  await drop(page, sample("harms/frozen.tar.gz"));
  await page.getByRole("status").getByText("before.tar.gz").waitFor();
});

test("Plan uses the entries of the ignore list that match, as the command does", async (t) => {
  const page = await diagnose(t);
  const entry = "code=broker-stopped-committing";
  await page.evaluate((list) => localStorage.setItem("orrery.ignore", list), `${entry}\ngroup=of-another-cluster`);
  await drop(page, sample("harms/frozen.tar.gz"));
  await showView(page, "Plan");
  await button(page, "Copy as Markdown").click();
  const plan = (...flags) =>
    command(["plan", "frozen.tar.gz", "--restart=all", "--format=md", ...flags], sample("harms")).stdout.trimEnd();
  assert.notEqual(plan(), plan("--ignore", entry));
  assert.equal((await clipboard(page)).trimEnd(), plan("--ignore", entry));
});

test("a loss that was accepted for two snapshots stays accepted after logs were open", async (t) => {
  const page = await diagnose(t);
  await drop(page, [sample("gates/before.tar.gz"), sample("gates/erased.tar.gz")]);
  await button(page, "Copy as Markdown").click();
  const { stdout } = command(["diff", "before.tar.gz", "erased.tar.gz", "--format=md"], sample("gates"));
  assert.equal((await clipboard(page)).trimEnd(), stdout.trimEnd());
  await page.getByText("Or accept a known problem").click();
  await button(page, "Accept for these snapshots").click();
  await button(page, "Undo accepting").waitFor();
  await drop(page, sample(LOG));
  await button(page, "Close the logs").click();
  await button(page, "Undo accepting").waitFor();
});

test("a file of no known kind is refused with all that the page reads", async (t) => {
  const page = await diagnose(t);
  for (const [name, content] of [
    ["notes.txt", "Buy milk.\n"],
    ["shot.png", [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a, 0, 0, 0, 0x0d]],
  ]) {
    await openFile(page, file(name, content));
    await page
      .getByRole("alert")
      .getByText(new RegExp(`${name}.* logs`))
      .waitFor();
  }
});

test("each field stands in the first step that needs it", async (t) => {
  const page = await diagnose(t);
  await openFile(page, snapshot("messy"));
  await page.locator(".answer-others").click();
  const remedy = page.locator(".report-answer .answer-remedy");
  assert.ok((await remedy.getByRole("textbox").count()) > 1);
  assert.equal(await remedy.getByRole("textbox").count(), await remedy.locator("li").getByRole("textbox").count());
  assert.equal(await remedy.getByRole("textbox", { name: "Helm release", exact: true }).count(), 1);
});

test("a batch of no broker is refused in words", async (t) => {
  const page = await openPage(t, { path: "/#view=plan" });
  await page.locator(".plan-settings").getByRole("button").first().click();
  await page.locator(".plan-number input").first().fill("0");
  assert.doesNotMatch(await page.getByRole("alert").getByText("brokers").innerText(), /4294967295/);
});

test("logs stay open in other views, and a snapshot that joins them later gets its plan", async (t) => {
  const page = await diagnose(t);
  await drop(page, sample(LOG));
  await showView(page, "Plan");
  await page.locator(".plan .answer").waitFor();
  await idle(page);
  await drop(page, sample("gates/before.tar.gz"));
  assert.ok((await codes(page)).includes("poll-timeout"));
  await showView(page, "Plan");
  await page.getByText("delete pod").first().waitFor();
});

test("two pasted snapshots of one cluster stay two beside a log", async (t) => {
  const page = await diagnose(t);
  for (const path of [LOG, "clusters/two-before/groups.txt", "clusters/two-after/groups.txt"])
    await pasteOnPage(page, text(path));
  assert.ok((await codes(page)).includes("offset-lost"));
});

test("the Markdown of a diagnosis is the command's, with its replay", async (t) => {
  const page = await diagnose(t);
  await drop(page, sample(LOG));
  await button(page, "Copy as Markdown").click();
  const { stdout } = command(["diagnose", "input.log", "--format=md"], sample("logs/reports/01"));
  assert.equal((await clipboard(page)).trimEnd(), stdout.trimEnd());
});
