// Two copies of a cluster in the Diagnose view.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

import { tests } from "../support/node/project.mjs";
import { CONSUMER_GROUPS, installTools } from "../support/node/tools.mjs";
import { answerLines, assertSameAnswer, command } from "./support/answers.mjs";
import { assignmentFile, download, drop, numberedGroups, reload, temporaryFolder } from "./support/documents.mjs";
import {
  assertAccessible,
  assertInViewport,
  button,
  choose,
  clipboard,
  copyLink,
  downloaded,
  openFile,
  openPage,
} from "./support/page.mjs";

const sample = (path) => join(tests, "cases", path);
const concludes = (page, name) => page.getByRole("heading", { level: 1, name }).waitFor();
const file = (name, text) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });

async function compareWith(page, path) {
  const chooser = page.waitForEvent("filechooser");
  await choose(page, "Compare", "With another snapshot: archive or files…");
  await (await chooser).setFiles(path);
}

test("Kafka's lost offsets are restored from the download, and a link has both copies", async (t) => {
  const page = await openPage(t);
  await drop(page, [sample("clusters/two-after"), sample("clusters/two-before")]);
  const { stdout } = command(["diff", "two-before", "two-after", "--fail-on=worse", "--all"], sample("clusters"));
  assertSameAnswer(await answerLines(page, ".pair"), stdout);
  await page.getByText("Stop the rollout").waitFor();
  await assertInViewport(page.getByRole("img", { name: "invoices-2: 20 → Lost. Restore it to 20" }).last());

  const cwd = dirname((await downloaded(page, () => button(page, "Download").click())).path);
  const printed = await page.locator(".answer-steps :is(code, pre):visible").allTextContents();
  const PATH = installTools(temporaryFolder(t), {
    "kafka-consumer-groups.sh": CONSUMER_GROUPS,
    "kafka-topics.sh": "echo invoices",
  });
  execFileSync("bash", ["-c", printed.join(" && ")], {
    cwd,
    env: { PATH, BOOTSTRAP: "b:9092" },
    stdio: ["ignore", "pipe", "pipe"],
  });
  const offsets = "invoices,0,20 invoices,1,20 invoices,2,20";
  // The groups are restored at the same time.
  const committed = readFileSync(join(cwd, "committed"), "utf8").trimEnd().split("\n");
  assert.deepEqual(committed.sort(), [`invoicing: ${offsets}`, `reminders: ${offsets}`]);

  await page.getByRole("button", { name: "Offsets lost or moved back: 4" }).click();
  await page.getByRole("row", { name: "reminders invoices-2 20 none" }).waitFor();
  await assertAccessible(page);
  assertSameAnswer(await answerLines(await openPage(t, { url: await copyLink(page) }), ".pair"), stdout);
});

test("a copy is added to an open one, and its loss is accepted, reopened and copied", async (t) => {
  const lost = 'Failed: Group "billing" has lost 2 committed offsets';
  const page = await openPage(t);
  await page.evaluate(() => localStorage.setItem("orrery.ignore", "group=elsewhere\n"));
  await openFile(page, sample("gates/erased.tar.gz"));
  await compareWith(page, sample("rehearsals/kafka-partial-loss/before.tar.gz"));
  await page.getByRole("alert").getByText("before.tar.gz is output of Apache Kafka's admin tools").waitFor();
  await compareWith(page, sample("gates/before.tar.gz"));
  await concludes(page, lost);

  await page.getByText("Or accept a known problem").click();
  await button(page, "Accept for these snapshots").press("Enter");
  await concludes(page, "apart from what is ignored");
  assert.doesNotMatch(await page.getByRole("main").innerText(), /matched nothing/);
  await page.getByText("Offsets that stayed or advanced: 16").waitFor();
  assert.equal(await page.evaluate(() => localStorage.getItem("orrery.ignore")), "group=elsewhere\n");
  await page.locator("button:focus", { hasText: "Undo accepting" }).press("Enter");
  await concludes(page, lost);

  await button(page, "Copy as Markdown").click();
  await page.getByText("Copied to the clipboard").waitFor();
  assert.match(await clipboard(page), /^# Failed: .*restore\.sh.*\| billing \| orders \| 2 \| 3 \| /s);
  await page.getByRole("button", { name: "and the ignore list" }).click();
  await button(page, "Ignore list").click();
  await page.getByLabel("One entry per line").fill("group=billing\ngroup=search,code=offsets-at-risk");
  await concludes(page, "apart from what is ignored");
  await button(page, "Swap").click();
  await page.getByText("the second volume is older than the first").waitFor();
});

test("tables without times ask for their interval, and two parts of one set are no pair", async (t) => {
  const table = (end, group = "g") =>
    `GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n${group} t 0 5 ${end} ${end - 5} c-1 /h c\n`;
  const page = await openPage(t);
  await openFile(page, [file("a.txt", table(905)), file("b.txt", table(5) + table(5, "gone"))]);
  await concludes(page, "Cannot tell");
  for (const [typed, result] of [
    ["soon", "This value was not used"],
    ["2m", 'group "g" no longer keeps up'],
  ]) {
    await page.getByLabel("How far apart").fill(typed);
    await page.keyboard.press("Enter");
    await page.getByText(result).waitFor();
  }
  await page.getByRole("img", { name: "t-0: 0 → 900 (+900)" }).waitFor();
  await button(page, "Open the logs…").waitFor();
  // A new result does not erase what is being typed.
  await page.getByLabel("How far apart").fill("later");
  await page.getByLabel("How far apart").evaluate((input) => {
    new MutationObserver(() => Object.assign(input, { value: "4" })).observe(input, {
      attributeFilter: ["aria-invalid"],
    });
  });
  await page.keyboard.press("Enter");
  await concludes(page, "Cannot tell");
  assert.equal(await page.getByLabel("How far apart").inputValue(), "4");

  const parts = (...names) => names.map((name) => sample(`clusters/healthy/${name}.txt`));
  for (const files of [
    parts("groups", "topic"),
    parts("state", "groups"),
    [file("g.txt", table(5)), file("h.txt", table(5, "h"))],
  ]) {
    await openFile(page, files);
    await page.getByRole("tab", { name: "Groups" }).waitFor();
  }
});

test("large copies survive a reload and an export, and their names stay text", async (t) => {
  const groups = numberedGroups(600).map((id) => `<img src=${id}>`);
  const copy = (name, ids) => file(name, assignmentFile(ids).buffer + " ".repeat(200_000));
  const moves = (page) => page.getByRole("button", { name: "Groups that changed coordinator: 600" });
  const page = await openPage(t);
  await openFile(page, [copy("one.json", groups), copy("two.json", ["new", ...groups])]);
  await page.getByText("The order below is assumed").waitFor();
  await reload(page);
  await moves(page).click();
  await page.getByText("and 100 more").waitFor();
  assert.equal(await page.locator(".listing td").first().innerText(), groups[0]);
  const { text } = await downloaded(page, () => button(page, "Download moves.csv").click());
  assert.equal(text.match(/^<img src=g-\d+>,kaas-\d,kaas-\d,/gm).length, 600);
  const { path } = await download(page, "Download HTML file");
  await moves(await openPage(t, { url: pathToFileURL(path).href })).waitFor();
});

test("a stored link with two copies opens both", async (t) => {
  const { kaas, kafka } = JSON.parse(readFileSync(join(tests, "fixtures/copy-format-1/links.json"), "utf8"));
  await concludes(await openPage(t, { path: `/${kaas}` }), 'Group "billing" has lost 2 committed offsets');
  await concludes(await openPage(t, { path: `/${kafka}` }), "2 groups have lost 4 committed offsets");
});
