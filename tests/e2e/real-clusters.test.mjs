// Diagnose and Plan judge a snapshot as it was opened, whatever was simulated since, and a reload brings back no older verdict.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

import { tests } from "../support/node/project.mjs";
import { cli, drop, reload, temporaryFolder } from "./support/documents.mjs";
import { button, choose, clipboard, copyLink, idle, openPage, showView } from "./support/page.mjs";
import { settled } from "./support/panels.mjs";

const sample = (path) => join(tests, "cases", path);
const HEALTHY = sample("gates/before.tar.gz");

/** The text of Diagnose and of Plan, which is then shown. */
async function answers(page) {
  await showView(page, "Diagnose");
  const diagnosis = await page.locator(".diagnose .report-answer").innerText();
  await showView(page, "Plan");
  await page.locator(".plan .stack[aria-busy=false] .summary").waitFor();
  return [diagnosis, await page.locator(".plan").innerText()];
}

async function simulate(page, action) {
  await showView(page, "Cluster");
  await button(page, action).first().click();
  await settled(page);
}

for (const [path, action, plan] of [
  [sample("kaas-runs/broker-killed/snapshots/2-kaas-1-dead.tar.gz"), "Start kaas-1", /Hold: /],
  [HEALTHY, "Kill kaas-1", /kaas-orrery guard/],
  [sample("copies/kafka"), "Kill broker-1", /kaas-orrery guard/],
]) {
  test(`a simulated ${action} changes no answer about a snapshot, also after a reload and in a link`, async (t) => {
    const page = await openPage(t);
    await drop(page, path);
    const opened = await answers(page);
    assert.match(opened[1], plan);
    const shared = async () => answers(await openPage(t, { url: await copyLink(page) }));
    const markdown = async () => {
      await choose(page, "Share", "Copy as Markdown");
      await button(page, "Dismiss").click();
      return (await clipboard(page)).replace(/\[Open in .*/, "");
    };
    const exported = [await shared(), await markdown()];
    await simulate(page, action);
    assert.deepEqual(await answers(page), opened);
    assert.deepEqual([await shared(), await markdown()], exported);
    await reload(page);
    assert.deepEqual(await answers(page), opened);
  });
}

test("the chart of both systems and the slides of a plan start from the snapshot", async (t) => {
  const page = await openPage(t);
  await drop(page, HEALTHY);
  await showView(page, "Cluster");
  await page.getByRole("radio", { name: "Both" }).click();
  await idle(page);
  const chart = async () => {
    await showView(page, "Plan");
    const both = page.getByRole("region", { name: "These steps in both systems" });
    return both.getByRole("img", { name: /^kaas\. In total/ }).getAttribute("aria-label");
  };
  const opened = await chart();
  await simulate(page, "Kill kaas-1");
  assert.equal(await chart(), opened);
  await button(page, "Present").click();
  await button(page, "Edit").click();
  const slides = await page.getByRole("main").innerText();
  assert.match(slides, /kaas-1 shut down/);
  assert.doesNotMatch(slides, /crashed/);
});

for (const [name, paths] of [
  ["a snapshot of kaas", [HEALTHY]],
  ["a snapshot of Kafka", [sample("copies/kafka")]],
  ["two snapshots", [HEALTHY, sample("gates/erased.tar.gz")]],
]) {
  test(`after a reload, the verdict on ${name} does not take the place of later logs`, async (t) => {
    const page = await openPage(t);
    const conclusion = page.locator(".diagnose .answer-conclusion").first();
    await drop(page, paths);
    const earlier = await conclusion.innerText();
    await drop(page, sample("on-call/billing.log"));
    await page.getByText("Act now").first().waitFor();
    await reload(page);
    await page.getByText("Logs are kept only while the page is open").waitFor();
    assert.equal(await conclusion.count(), 0);
    await button(page, "Close the logs").click();
    assert.equal(await conclusion.innerText(), earlier);
  });
}

test("without storage, a reload of an HTML file does not put its snapshot in the place of a later one", async (t) => {
  const file = join(temporaryFolder(t), "page.html");
  writeFileSync(file, cli(0, "export", "--html", HEALTHY));
  const page = await openPage(t, { url: pathToFileURL(file).href });
  await page.getByText("Nothing to do").waitFor();
  await page.addInitScript(() => localStorage.clear());
  await reload(page);
  await page.getByText("Nothing to do").waitFor();
  await drop(page, sample("kaas-runs/broker-killed/snapshots/2-kaas-1-dead.tar.gz"));
  await reload(page);
  await page.getByText("That cluster is no longer stored in this browser").waitFor();
  assert.equal(await page.getByText("Nothing to do").count(), 0);
});
