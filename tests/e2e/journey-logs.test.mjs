// From a pasted log to the cause, the fix and the lesson.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";

import { assertNoHorizontalScroll, PHONE } from "./support/drawer.mjs";
import {
  assertAccessible,
  assertInViewport,
  button,
  choose,
  downloaded,
  idle,
  openFile,
  openPage,
  snapshot,
} from "./support/page.mjs";
import { atStep } from "./support/present.mjs";

const LOG = readFileSync(new URL("../cases/logs/reports/01/input.log", import.meta.url), "utf8");
const DROPPED = /^Client "consumer-invoice-mailer-1" dropped out of group/;
const SECRET = "correct-horse";
const PROPERTIES = `group.id=invoice-mailer\nmax.poll.interval.ms=240000\nssl.key.password=${SECRET}\n`;
const DIAGNOSE = { path: "/#view=diagnose" };

const cause = (page, name) => page.getByRole("heading", { name, level: 1 });
const showTab = (page, name) => page.getByRole("tab", { name }).click();
const file = (name, content) => ({ name, mimeType: "text/plain", buffer: Buffer.from(content) });

/** Waits until this many files have been read. */
async function hasRead(page, count) {
  await showTab(page, "Files");
  await page
    .locator("tbody tr")
    .nth(count - 1)
    .waitFor();
  assert.equal(await page.locator("tbody tr").count(), count);
  await showTab(page, "Causes");
}

async function paste(page, text) {
  await page.evaluate((text) => navigator.clipboard.writeText(text), text);
  await page.keyboard.press("ControlOrMeta+V");
}

test("a pasted log leads to its cause and its lesson, and Back returns to the result", async (t) => {
  const page = await openPage(t, DIAGNOSE);
  await page.getByLabel("Paste text or drop files here").focus();
  await paste(page, LOG);
  await assertInViewport(cause(page, DROPPED));
  await assertInViewport(page.locator(".logs-figure").getByRole("img").first());
  assert.equal(await page.locator(".logs-figure .evidence").count(), await page.locator(".logs-evidence > li").count());
  await assertInViewport(page.locator(".logs-evidence"));
  assert.deepEqual(await page.locator(".logs-figure .partition").allTextContents(), ["invoices-0, invoices-1"]);
  await assertInViewport(page.locator("pre", { hasText: "spring.kafka.consumer.properties.max.poll.records=200" }));
  await page.getByText("Allow more time between polls.").waitFor();
  for (const name of ["max.poll.records=", "max.poll.interval.ms="]) {
    const { height } = await page.locator(".long-setting", { hasText: name }).boundingBox();
    assert.ok(height < 26, `${name} wraps`);
  }
  await page.getByRole("region", { name: "Harmless lines" }).waitFor();
  await assertAccessible(page);
  for (const label of ["Lesson on this cause", "Present"]) {
    await button(page, label).click();
    await atStep(page, 1);
    assert.match(page.url(), /slow-batch/);
    await page.goBack();
    await cause(page, DROPPED).waitFor();
  }
  await button(page, "Runbook").click();
  await button(page, "Open the lesson").waitFor();
  await page.goBack();
  await showTab(page, "Timeline");
  await page.getByRole("listitem").filter({ hasText: "poll timeout has expired" }).first().waitFor();
  await assertAccessible(page);
});

test("added settings reach the advice, but no secret is copied", async (t) => {
  const page = await openPage(t);
  await openFile(page, file("app.log.gz", gzipSync(LOG)));
  await cause(page, DROPPED).waitFor();
  await paste(page, PROPERTIES);
  await hasRead(page, 2);
  assert.ok(!(await page.content()).includes(SECRET));
  const report = await downloaded(page, () => choose(page, "Download the report", "JSON without names"));
  assert.equal(JSON.parse(report.text).diagnoses[0].cause, "poll-timeout");
  assert.doesNotMatch(report.text, new RegExp(`${SECRET}|invoice`));
  await button(page, "Copy as Markdown").click();
  const ticket = await page.evaluate(() => navigator.clipboard.readText());
  assert.match(ticket, /Act soon.*max\.poll\.interval\.ms=555000.*app\.log\S*:5 /s);
  assert.ok(!ticket.includes(SECRET));
  await page.reload();
  await page.getByText("Logs are kept only while the page is open").waitFor();
});

test("diagnosing writes nothing to browser storage", async (t) => {
  const page = await openPage(t, DIAGNOSE);
  const stored = () => page.context().storageState({ indexedDB: true });
  const before = await stored();
  await openFile(page, [file("pod-output", LOG), file("consumer.properties", PROPERTIES)]);
  await cause(page, DROPPED).waitFor();
  assert.equal(new URL(page.url()).hash, "#view=diagnose&diagnose.logs=1");
  await page.reload();
  await button(page, "Try an example log").waitFor();
  assert.deepEqual(await stored(), before);
});

test("a folder's logs, a UTF-16 file and a volume are read on a phone", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "orrery-"));
  t.after(() => rmSync(folder, { recursive: true }));
  for (const name of ["app.log.1", "messages", "app.snapshot", "credentials.log", "00000000000000000000.log"])
    writeFileSync(join(folder, name), LOG);
  const page = await openPage(t, { ...DIAGNOSE, context: PHONE });
  await page.locator("#open-folder").setInputFiles(folder);
  await cause(page, DROPPED).waitFor();
  await assertNoHorizontalScroll(page);
  await page.locator("#add-files").setInputFiles(snapshot("healthy"));
  await hasRead(page, 4);
  await showTab(page, "Files");
  assert.deepEqual(await page.locator("tbody td:nth-child(2)").allInnerTexts(), ["Log", "Log", "Log", "Volume"]);
  await assertNoHorizontalScroll(page);
  await assertAccessible(page);
  await button(page, "Close the logs").click();
  await openFile(page, file("powershell.txt", Buffer.from(`\ufeff${LOG}`, "utf16le")));
  await cause(page, DROPPED).waitFor();
});

test("a slow read shows progress, and cancelling it keeps the earlier result", async (t) => {
  const page = await openPage(t, DIAGNOSE);
  await openFile(page, file("other.log", "12:00:00 INFO nothing about Kafka\n"));
  await page.locator(".answer-urgency.answer-warning").waitFor();
  await openFile(page, file("consumer.properties", PROPERTIES));
  await page.evaluate(() => {
    const { slice } = Blob.prototype;
    const gate = new Promise((resolve) => Object.assign(globalThis, { release: resolve }));
    Blob.prototype.slice = function (start, end) {
      const part = slice.call(this, start, end);
      return start < 2 << 20 ? part : { arrayBuffer: () => gate.then(() => part.arrayBuffer()) };
    };
  });
  const large = file("large.log", `${"x".repeat(1023)}\n`.repeat(3 << 10) + LOG);
  await page.locator("#open-files").setInputFiles(large);
  await page.locator("#progress").getByText("1 of 3").waitFor();
  await button(page, "Cancel").click();
  await page.evaluate(() => globalThis.release());
  await idle(page);
  await openFile(page, large);
  await cause(page, DROPPED).waitFor();
  await hasRead(page, 2);
});

test("the user's own input replaces the example", async (t) => {
  const page = await openPage(t, DIAGNOSE);
  await button(page, "Try an example log").click();
  await cause(page, DROPPED).waitFor();
  await paste(page, "Member m-1 in group billing has failed, removing it from the group");
  await cause(page, /^Client ".+" timed out of group "billing"/).waitFor();
  assert.equal(await cause(page, DROPPED).count(), 0);
});
