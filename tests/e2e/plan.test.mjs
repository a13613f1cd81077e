// The Plan view: rollouts.
import assert from "node:assert/strict";
import { dirname, join } from "node:path";
import { test } from "node:test";

import { cli, tests } from "../support/node/project.mjs";
import { answerLines, assertSameAnswer } from "./support/answers.mjs";
import {
  assertAccessible,
  assertInViewport,
  assertReachable,
  button,
  choose,
  clipboard,
  copyLink,
  downloaded,
  openFile,
  openPage,
  openScenario,
  showView,
  snapshot,
} from "./support/page.mjs";

const heading = (page, name) => page.getByRole("heading", { level: 1, name });
const recording = (name) => join(tests, `cases/kaas-runs/broker-killed/snapshots/${name}.tar.gz`);
const combobox = (scope, name) => scope.getByRole("combobox", { name, exact: true });
const download = async (page, name) => (await downloaded(page, () => button(page, name).click())).text;

const sharedMoves = async (page) => (await downloaded(page, () => choose(page, "Share", "Download moves (CSV)"))).text;

async function sharedMarkdown(page) {
  await choose(page, "Share", "Copy as Markdown");
  await page.getByText("Copied to the clipboard").waitFor();
  await button(page, "Dismiss").click();
  return clipboard(page);
}

async function openPlan(t, file, options) {
  const page = await openPage(t, options);
  await (typeof file === "string" ? openFile : openScenario)(page, file);
  await showView(page, "Plan");
  return page;
}

/** A scenario in which kaas-1, the coordinator of billing and search, is killed. */
function failover(groups = ["billing", "carts", "coupons", "orders", "search"]) {
  const volume = Object.fromEntries(groups.map((id) => [`__consumer_offsets/${id}.json`, { offsets: { "t/0": 1 } }]));
  const steps = [{ at: 1000, cluster: "kill", broker: "kaas-1" }, { cluster: "recompute" }];
  return { scenario: 1, name: "failover", title: "Failover", flavor: "kaas", volume, steps };
}

async function unfold(page, ...names) {
  for (const name of names) {
    const line = page.locator(".summary-line", { hasText: name });
    if ((await line.getAttribute("aria-expanded")) === "false") await line.click();
  }
}

async function assertMatchesCommand(page, args) {
  await page.locator(".plan [aria-busy=false]").waitFor();
  await unfold(page, "Change the plan", "Cost of each step", "For a script");
  await page.getByText(`kaas-orrery ${args}`, { exact: true }).waitFor();
  const command = (...flags) => cli(1, [...args.split(" "), ...flags], { cwd: dirname(snapshot("messy")) }).stdout;
  const { steps } = JSON.parse(command("--format=json"));
  assertSameAnswer(await answerLines(page, ".plan .answer"), command("--all"));
  const rows = await page.locator(".plan-steps tbody tr:not(.plan-causes)").allInnerTexts();
  assert.deepEqual(
    rows.slice(1).map((row) => row.replaceAll(",", "").split("\t").slice(1, 5).map(Number)),
    steps.map(({ moved, unserved, bill }) => [
      moved.length,
      bill.rebalances,
      unserved,
      // The errors of an outage are not known, so the cell is not a number.
      unserved > 0 ? Number.NaN : bill.refusals.reduce((sum, { count }) => sum + count, 0),
    ]),
  );
}

test("the page and its command agree on messy, also after edits, a reload and in a link", async (t) => {
  const page = await openPlan(t, snapshot("messy"));
  await assertMatchesCommand(page, "plan messy.tar --restart all");
  await assertReachable(heading(page));
  await heading(page, "No-go: 9 groups with damaged files").waitFor();
  assert.match(
    (await page.locator(".answer-steps").allInnerTexts()).join("\n"),
    /producer_ids\/kaas-0\.json, producer_ids\/kaas-2\.json.*plan again/s,
  );

  await combobox(page, /^How brokers stop/).selectOption("replace");
  await page.getByLabel("Consumers per group").fill("5");
  await button(page, "Add a change").click();
  await combobox(page, "Action").last().selectOption("down");
  await page.getByLabel("Brokers", { exact: true }).last().fill("my-kaas-kaas-0");
  const args = "plan messy.tar --restart all --down my-kaas-kaas-0 --how replace --consumers 5";
  await assertMatchesCommand(page, args);
  const url = await copyLink(page);
  await page.reload();
  await assertMatchesCommand(page, args);
  await assertMatchesCommand(await openPage(t, { url }), args);
});

test("the example has a plan, and mistakes are named with their place", async (t) => {
  const page = await openPage(t, { path: "/#view=plan" });
  await page
    .locator(".answer-costs")
    .getByRole("row", { name: /^Partition-seconds without a consumer \d+$/ })
    .waitFor();
  await assertInViewport(page.getByRole("group", { name: /^Groups per broker after each step/ }));
  await assertInViewport(page.getByText("Stop the consumers first", { exact: true }));
  await assertInViewport(heading(page, /^All 10 groups can lose offsets if /));
  await assertReachable(page.locator(".answer .command", { hasText: "guard" }));
  assert.equal(await page.locator(".plan :is(.plan-form input, .table)").count(), 0);
  await unfold(page, "Cost of each step", "Change the plan");
  await page.locator("tr:has-text('kaas-0 stops') + .plan-causes", { hasText: "The controller stops" }).waitFor();
  await button(page, "Add a change").click();
  await page.getByLabel("Brokers", { exact: true }).last().fill("kaas-9");
  await assertInViewport(page.getByRole("alert").getByText(/^Change 2: .*kaas-9/));
  await button(page, "Remove this change").last().click();
  await page.getByLabel("Consumers per group").fill("many");
  await page
    .getByRole("alert")
    .getByText(/number of consumers .* "many"/)
    .waitFor();
  await page.getByLabel("Consumers per group").fill("");
  await combobox(page, "Action").selectOption("add");
  await page.getByLabel("Brokers", { exact: true }).fill("$(id)");
  await unfold(page, "For a script");
  await page.getByText("kaas-orrery plan /data --add $'$(id)'").waitFor();
});

test("moves and alternatives can be filtered, saved and adopted", async (t) => {
  const page = await openPlan(t, recording("0-no-entries"));
  await button(page, "All moves").click();
  await combobox(page, "Step").selectOption({ label: "kaas-2 stops" });
  await page.getByRole("searchbox").fill("CART");
  await page.getByText("Moves: 1 of 12").waitFor();
  assert.match(
    await download(page, "Download CSV"),
    /^step,action,groupId,from,to,rule,reason\r\n1,kaas-2 stops,carts,kaas-2,kaas-0,.*\r\n$/,
  );

  await page.getByRole("group", { name: /^Groups per broker after each step.* Moves: 12\./ }).waitFor();

  await button(page, "Other orders").click();
  await page.getByText("No restart order needs fewer moves (all 6 tried).").waitFor();
  await assertAccessible(page);
  await button(page, "SIGTERM, pod leaves the broker list").click();
  await assertReachable(page.getByRole("row", { name: "Coordinator moves 15" }));
});

test("a plan fits a phone", async (t) => {
  const page = await openPlan(t, failover(), { context: { viewport: { width: 390, height: 844 } } });
  const assertFits = async () =>
    assert.ok(await page.getByRole("main").evaluate((main) => main.scrollWidth <= innerWidth));
  await heading(page, "Hold: ").waitFor();
  await assertFits();
  await assertAccessible(page);
});

test("the plan for Kafka's tables is the command's", async (t) => {
  const files = ["offsets-topic", "list-state-type", "describe"].map((name) =>
    join(tests, `cases/kafka-tables/healthy/${name}.txt`),
  );
  const page = await openPage(t);
  await openFile(page, files);
  await showView(page, "Plan");
  await heading(page, /^Go: /).waitFor();
  assertSameAnswer(
    await answerLines(page, ".plan .answer"),
    cli([0, 1, 2], ["plan", ...files, "--restart=all", "--all"]).stdout.replace(/ \(.*\)/, ""),
  );
});

test("each restart has its own mode and batch size, also in its command and link", async (t) => {
  const page = await openPlan(t, snapshot("messy"));
  await unfold(page, "Change the plan");
  await page.getByLabel("Brokers at a time").fill("2");
  await button(page, "Add a change").click();
  await combobox(page.getByRole("group", { name: "Change 2" }), /^How brokers stop/).selectOption("drain");
  const args = "plan messy.tar --restart all:batch=2 --restart all:how=drain";
  await assertMatchesCommand(page, args);
  await assertMatchesCommand(await openPage(t, { url: await copyLink(page) }), args);
  await button(page, "Remove this change").first().click();
  await assertMatchesCommand(page, "plan messy.tar --restart all --how drain");
});

test("a large plan shows its progress and can be cancelled", async (t) => {
  const page = await openPlan(t, failover(Array.from({ length: 5000 }, (_, index) => `group-${index}`)));
  await unfold(page, "Change the plan");
  await combobox(page, "Action").selectOption("scale");
  await button(page, "Add a change").click();
  await page.getByRole("button", { name: "More assumptions" }).click();
  await combobox(page, /^Active groups/).selectOption("all");
  await page.getByLabel("Brokers", { exact: true }).first().fill("50");
  await assertInViewport(page.getByRole("progressbar", { name: "Simulating steps" }));
  await button(page, "Cancel").click();
  await page.getByRole("alert").getByText("The calculation was cancelled").waitFor();
  await page.getByLabel("Brokers", { exact: true }).first().fill("3");
  await page.getByRole("row", { name: "Coordinator moves 10,000" }).waitFor();
});

test("Share exports the plan that is shown", async (t) => {
  const page = await openPlan(t, snapshot("messy"));
  await unfold(page, "Change the plan");
  await page.getByLabel("Brokers", { exact: true }).fill("kaas-1");
  await page.getByText("Restart of kaas-1 in messy.tar").waitFor();
  const { moves } = JSON.parse(cli(1, ["plan", snapshot("messy"), "--restart=kaas-1", "--format=json"]).stdout);
  assert.equal((await sharedMoves(page)).match(/^"?\d"?,"?kaas-1 (stops|starts)/gm).length, moves);
  const markdown = await sharedMarkdown(page);
  assert.ok(markdown.startsWith(`# ${await heading(page).textContent()} (messy.tar)\n`));
  assert.match(markdown, new RegExp(`\\| Coordinator moves \\| ${moves} .*\\| kaas-1 stops `, "s"));
  await button(page, "Copy as Markdown").click();
  await button(page, "Dismiss").click();
  assert.equal(await clipboard(page), markdown.replace(/\n\[Open in .*\n$/, ""));
  await showView(page, "Diagnose");
  assert.doesNotMatch(await sharedMarkdown(page), /kaas-1 stops|Add \d+ groups/);
});

test("a step explains the moves of other brokers' groups", async (t) => {
  const page = await openPlan(t, snapshot("messy"));
  await heading(page, /^No-go: /).waitFor();
  await unfold(page, "Cost of each step");
  const [, step, causes] = await page.locator(".plan-steps tbody tr").allInnerTexts();
  assert.match(step, /^kaas-10 stops\t22\t.*\t26\t26\t–\t–\t–\t–$/);
  assert.match(causes, /new fallback broker.*3 groups left kaas-10/);
  await page.getByRole("columnheader", { name: "not listed kaas-7" }).waitFor();
  await assertAccessible(page);
});

test("a plan links to the volume's findings, and keeps its assumptions behind Details", async (t) => {
  const page = await openPlan(t, snapshot("messy"));
  await heading(page, /^No-go: /).waitFor();
  assert.doesNotMatch(await page.getByRole("main").innerText(), /counted as inactive/);
  await button(page.locator(".answer"), /details/i).click();
  const notes = await page.locator(".answer-notes").innerText();
  assert.match(notes, /counted as inactive/);
  assert.doesNotMatch(notes, /kaas-orrery| --\w/);
  await button(page, "Show the findings").click();
  await heading(page, 'No coordinator for "roaster-ctl" and "till-audit"').waitFor();
});
