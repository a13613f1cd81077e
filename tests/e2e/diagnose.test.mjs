// The Diagnose view: findings, groups, settings and exports.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

import { analyze, readVolume } from "../../npm/dist/node.js";
import {
  assignmentFile,
  cli,
  drop,
  heading,
  numberedGroups,
  openFolder,
  reload,
  temporaryFolder,
} from "./support/documents.mjs";
import {
  assertAccessible,
  assertInViewport,
  button,
  choose,
  clipboard,
  copyLink,
  downloaded,
  idle,
  openFile,
  openPage,
  showView,
  snapshot,
  unpacked,
} from "./support/page.mjs";
import { region } from "./support/panels.mjs";

const REPORT = JSON.parse(readFileSync(new URL("../snapshots/messy.report.json", import.meta.url), "utf8"));

const expanded = (page) => page.locator(".diagnose-finding > [aria-expanded=true]");
const expandWorst = (page) => page.getByRole("tabpanel").press("n");
const showTab = (page, name) => page.getByRole("tab", { name }).click();

test("findings are searched, grouped, stepped through and exported", async (t) => {
  const page = await openPage(t);
  await openFile(page, snapshot("messy"));
  await page.keyboard.press("/");
  await page.keyboard.type("LEGACY-kiosk");
  assert.equal(await page.locator("mark").innerText(), '"beans/0"');
  await page.getByText('{"offsets":{"beans/0":881,"beans/1":902}}').waitFor();
  await page.getByRole("searchbox").fill("");

  for (const line of await page.locator(".summary-line").all()) await line.click();
  const more = page.getByRole("button", { name: "Show more of this kind" });
  while (await more.count()) await more.first().click();
  const titles = await page.getByRole("tabpanel").locator("li [aria-expanded]").allInnerTexts();
  assert.equal(titles.length, REPORT.findings.length);
  for (const [key, index] of [
    ["n", 0],
    ["n", 1],
    ["n", 2],
    ["p", 1],
  ]) {
    await page.keyboard.press(key);
    assert.equal(await expanded(page).and(page.locator(":focus")).innerText(), titles[index]);
  }

  const save = async (format) => (await downloaded(page, () => choose(page, "Export findings", format))).text;
  const essentials = ({ code, file, path, line, message, advice }) => ({ code, file, path, line, message, advice });
  const sorted = ({ findings }) => findings.map((finding) => JSON.stringify(essentials(finding))).toSorted();
  assert.deepEqual(sorted(JSON.parse(await save("JSON"))), sorted(REPORT));
  assert.equal((await save("CSV")).split("\r\n").length, REPORT.findings.length + 2);
  const firstOther = page.locator(".answer-steps > li", { hasText: "Take a second snapshot" });
  assert.equal(await firstOther.count(), 0);
  await button(page, "Steps for the other problems").click();
  await assertInViewport(firstOther.and(page.locator('[value="9"]:focus')));
  const markdown = await save("Markdown");
  assert.deepEqual(
    REPORT.findings.filter(({ code }) => !markdown.includes(code)),
    [],
  );
});

test("the page and the command share the list of accepted findings", async (t) => {
  const folder = unpacked(t, "messy");
  const page = await openPage(t);
  await openFolder(page, folder);
  await expandWorst(page);
  await button(page, "Accept as known").click();
  await button(page, "Ignore list").click();
  const { text } = await downloaded(page, () => button(page, "Save as ignore.txt").click());
  const files = await readVolume(folder);
  const { ignored, findings, answer } = analyze(files, { ignore: text });
  assert.deepEqual(ignored[0].matches, [text.trim()]);
  assert.equal(findings.length, analyze(files).findings.length - 1);
  await heading(page, answer.conclusion).waitFor();
  assert.equal(await button(page, "roaster-ctl, no coordinator").count(), 0);
  await showView(page, "Cluster");
  await heading(page, answer.conclusion).waitFor();
  await showView(page, "Diagnose");
  await button(page, "Ignore list").click();

  const list = page.getByLabel("One entry per line");
  await list.fill("billing");
  await page.getByText('"billing" is not an entry').waitFor();
  await list.fill("# everything\ncode=*\n");
  await page.getByText("No findings to show.").waitFor();
});

test("an accepted finding stays last after a reload, and a repair is listed as resolved", async (t) => {
  const folder = unpacked(t, "messy");
  const page = await openPage(t);
  await openFolder(page, folder);
  await expandWorst(page);
  const worst = await expanded(page).innerText();
  await button(page, "Accept as known").click();
  await reload(page);
  await expandWorst(page);
  assert.notEqual(await expanded(page).innerText(), worst);
  await region(page, "Accepted").getByRole("button").click();
  await button(page, "Reopen").click();
  await expandWorst(page);
  assert.equal(await expanded(page).innerText(), worst);

  writeFileSync(join(folder, "__cluster/__consumer_offsets/legacy-kiosk.json"), '{"offsets":{"beans/0":881}}');
  await openFolder(page, folder);
  await button(page, "Resolved since the previous snapshot").click();
  assert.match(await page.getByRole("list", { name: "Resolved" }).getByRole("listitem").innerText(), /legacy-kiosk/);
});

test("modification times, a snapshot time and a slot count give the command line's findings", async (t) => {
  const folder = temporaryFolder(t);
  execFileSync("tar", [
    "-xf",
    fileURLToPath(new URL("../cases/kaas-runs/transactions/volume.tar.gz", import.meta.url)),
    "-C",
    folder,
  ]);
  const page = await openPage(t);
  async function assertVerdict(...flags) {
    const { verdict, answer } = JSON.parse(cli([0, 1], "analyze", folder, "--format", "json", ...flags));
    const state = [...answer.limits, ...answer.notes].find((text) => /State as of/.test(text));
    await heading(page, answer.conclusion).waitFor();
    if (!(await page.locator(".answer-notes").count())) await button(page, "Details").click();
    await page.getByText(state).waitFor();
    return verdict.headline;
  }
  await drop(page, folder);
  const inferred = await assertVerdict();

  await showTab(page, "Snapshot");
  await page.getByLabel("Snapshot time").fill("yesterday");
  await page.getByLabel("Transaction slots").fill("0");
  await button(page, "Analyse again").click();
  assert.equal(await page.getByRole("alert").count(), 2);
  await page.getByLabel("Snapshot time").fill("2030-01-01T00:00:00Z");
  await page.getByLabel("Transaction slots").fill("7");
  await button(page, "Analyse again").click();
  await reload(page);
  assert.notEqual(await assertVerdict("--now", "2030-01-01T00:00:00Z", "--transaction-slots", "7"), inferred);
});

test("the version of a snapshot without image tags is chosen, and a reload and a link keep it", async (t) => {
  const page = await openPage(t);
  const path = snapshot("messy");
  const field = (scope) => scope.getByRole("combobox", { name: "Version of kaas" });
  const counts = (...flags) => JSON.parse(cli(1, "analyze", path, "--format", "json", ...flags)).totals;
  const [either, newer] = [counts(), counts("--kaas-version", "0.3.63")];
  assert.notDeepEqual(either, newer);
  async function assertCounts(scope, expected) {
    await scope.getByRole("tab", { name: "Snapshot" }).waitFor();
    await idle(scope);
    const { text } = await downloaded(scope, () => choose(scope, "Export findings", "JSON"));
    assert.deepEqual(JSON.parse(text).totals, expected);
  }
  await openFile(page, path);
  await assertCounts(page, either);

  await showTab(page, "Snapshot");
  await field(page).selectOption("0.3.63");
  await page.locator(".answer-limits").getByText("--kaas-version").waitFor({ state: "detached" });
  await assertCounts(page, newer);
  assert.equal(await page.getByRole("button", { name: /^Compare with messy/ }).count(), 0);
  await reload(page);
  const linked = await openPage(t, { path: `/${new URL(await copyLink(page)).hash}` });
  for (const scope of [page, linked]) {
    await assertCounts(scope, newer);
    await showTab(scope, "Snapshot");
    assert.equal(await field(scope).inputValue(), "0.3.63");
  }
  await assertAccessible(linked);
});

test("20,000 groups are sorted, filtered and selected with few rows in the DOM", async (t) => {
  const page = await openPage(t);
  await openFile(page, assignmentFile(numberedGroups(20_000)));
  await showTab(page, "Groups");
  const table = page.getByRole("grid", { name: "Groups" });
  assert.equal(await table.getAttribute("aria-rowcount"), "20001");
  assert.ok((await table.getByRole("row").count()) < 150);
  await button(table, "Group").click();
  for (const key of ["End", "ArrowUp", "Enter"]) await table.press(key);
  await region(page, "g-19998").waitFor();
  await button(table, "Group").click();
  await assertInViewport(table.getByRole("row", { selected: true }).getByText("g-19998"));
  await page.keyboard.press("Escape");
  await region(page, "g-19998").waitFor({ state: "detached" });

  await page.getByRole("radio", { name: "No coordinator 6,666" }).click();
  await page.getByRole("searchbox").fill("0000");
  await page.getByText("3 of 20,000 groups").waitFor();
  assert.deepEqual(await table.getByRole("row").getByText(/^g-/).allInnerTexts(), ["g-00008", "g-00005", "g-00002"]);
});

for (const width of [390, 1280]) {
  test(`every part of Diagnose fits ${width} pixels and is accessible`, async (t) => {
    const page = await openPage(t, { path: "/#view=diagnose", context: { viewport: { width, height: 844 } } });
    async function check() {
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width);
      await assertAccessible(page);
    }
    await check();
    await button(page, "Try an example volume").click();
    await expandWorst(page);
    await button(page, "Show offsets").click();
    await assertInViewport(heading(page, "roaster-ctl"));
    await region(page, "roaster-ctl").getByText('"controller_epoch":31').waitFor();
    await check();
    await page.keyboard.press("Escape");
    await button(page, "Show offsets").and(page.locator(":focus")).waitFor();
    for (const tab of ["Groups", "Snapshot"]) {
      await showTab(page, tab);
      await check();
    }
  });
}

test("the start names the copy command, and a finding explains only the variables that it uses", async (t) => {
  const page = await openPage(t);
  await showView(page, "Diagnose");
  await assertInViewport(page.getByText("kaas-orrery copy --release"));
  await page.getByText("kaas-orrery copy --bootstrap-server").waitFor();
  await button(page, "Try an example volume").click();
  await page.getByRole("button", { name: /^Commits fail/ }).click();
  const hints = await page.locator(".diagnose-details .command-fields .hint:visible").allInnerTexts();
  assert.deepEqual(hints.join().match(/\$[A-Z]+/g), ["$RELEASE", "$STATE", "$EDITED"]);
});

test("a copy from a rollout says to wait, in Diagnose, in a ticket and in Cluster", async (t) => {
  const page = await openPage(t);
  await openFile(page, snapshot("mid-rollout"));
  await assertInViewport(button(page, "triage, pending transaction"));
  await button(page, "Copy as Markdown").click();
  assert.match(
    await clipboard(page),
    /^# .*kaas-1.*Wait, and check again.*^- \*\*Transaction not complete.*"triage"/ms,
  );
  for (const view of ["Cluster", "Diagnose"]) {
    await showView(page, view);
    await assertInViewport(heading(page, /^kaas-1 /));
    await assertInViewport(page.locator("svg").getByText("draining").last());
    assert.doesNotMatch(await page.getByRole("main").innerText(), /not alive|(?<!marker-for-|scale-)\bdown\b/);
  }
});

test("Cluster traces the group that a volume's answer names", async (t) => {
  const page = await openPage(t);
  await openFile(page, snapshot("mid-rollout"));
  await button(page, "Show the cluster").click();
  await assertInViewport(page.getByText(/^Open triage/));
  assert.equal(await page.locator(".cluster-figures .primary").count(), 0);
  await button(page, "Show the findings and steps").click();
  await page.locator(".diagnose .answer-steps").waitFor();
});
