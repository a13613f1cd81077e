import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

import { heading, openFolder, pasteOnPage, reload } from "./support/documents.mjs";
import {
  assertAccessible,
  assertInViewport,
  assertReachable,
  button,
  copyLink,
  openFile,
  openPage,
  showView,
} from "./support/page.mjs";
import { brokerCard, groupChip, region } from "./support/panels.mjs";

const path = (name) => fileURLToPath(new URL(`../cases/kafka-tables/${name}`, import.meta.url));
const text = (name) => readFileSync(path(name), "utf8");

const expandFirstFinding = (page) => page.getByRole("tabpanel", { name: "Findings" }).press("n");

test("pasted Kafka tables lead from a finding to its group, and survive a reload and a link", async (t) => {
  const page = await openPage(t);
  await pasteOnPage(page, text("faults/two-down.txt").split("\n").slice(0, 2).join("\n"));
  await assertInViewport(page.getByText("line 2: The table is cut off"));

  await pasteOnPage(page, `$ kafka-topics.sh --describe --topic __consumer_offsets\n${text("faults/two-down.txt")}`);
  await assertInViewport(heading(page, "Commits fail on offsets partitions below min.insync.replicas"));
  await assertInViewport(page.locator(".answer-steps").getByText("Start or repair the brokers that are out of sync"));
  await expandFirstFinding(page);
  await page.getByText("Partition: 0 Leader: 3 Replicas: 1,2,3 Isr: 3").waitFor();
  await assertAccessible(page);

  await page.getByRole("tab", { name: "Input" }).click();
  await page.getByLabel("More output from the same cluster").fill(text("healthy/state.txt"));
  await assertAccessible(page);
  await button(page, "Add and check again").click();
  await expandFirstFinding(page);
  await button(page, "Show 42 in Cluster").click();
  await assertInViewport(region(page, "Why broker-3?"));

  await showView(page, "Diagnose");
  await button(page, "Close").click();
  const link = await copyLink(page);
  await reload(page);
  for (const restored of [page, await openPage(t, { url: link })]) {
    await assertInViewport(
      restored.locator(".answer-reason").getByText("fewer in-sync replicas than min.insync.replicas=2"),
    );
    await button(restored, "Details").click();
    await assertInViewport(restored.getByText("Apache Kafka, 12 groups"));
  }
});

test("a folder of Kafka tables is listed, simulated and planned", async (t) => {
  const page = await openPage(t);
  await openFolder(page, path("healthy"));
  await assertInViewport(heading(page, 'No errors or warnings, but the lag of "cedar" is unknown'));
  await expandFirstFinding(page);
  await page.getByText("GROUP=42 TOPIC=events PARTITION=0").waitFor();
  await page.getByRole("tab", { name: "Groups" }).click();
  const birch = page.getByRole("row", { name: "birch" });
  assert.match(await birch.innerText(), /^birch\s+2\s+Consumer\s+Stable\s+uniform/);
  await assertAccessible(page);
  await page.getByRole("searchbox").fill("fraud-score");
  await assertInViewport(page.getByText('no group "fraud-score"; Kafka broker 3 would coordinate it'));

  await button(page, "Show the cluster").click();
  await assertInViewport(groupChip(brokerCard(page, "broker-2"), "birch"));
  await showView(page, "Plan");
  await assertInViewport(heading(page, /^Go: 12 of 12 groups change/));
  await button(page, /^Change the plan/).click();
  await page.getByLabel("Brokers at a time").fill("2");
  await assertInViewport(heading(page, /^No-go: 12 of 12 groups cannot commit during the rollout/));
  await assertAccessible(page);
});

test("a pasted group is drawn with its own lag, and a bad row is named", async (t) => {
  const page = await openPage(t);
  await pasteOnPage(page, `{code}\n${text("../pasted/id-touches-host/table.txt")}cam1  3  199\n{code}`);
  await assertInViewport(page.locator(".answer-harms").getByText(/"\(unnamed\)".*\[lag\]/));
  await assertReachable(page.getByText("line 8: This line does not match"));
  await page.getByRole("img", { name: /^cam1\/1: reporting1.*, lag 12,832,416$/i }).waitFor();
  await page.getByRole("img", { name: /^reporting3.*2 partitions, lag 13,126,587$/ }).waitFor();
  await assertAccessible(page);
  await button(page, "Add tables").click();
  await page.getByLabel("More output from the same cluster").waitFor();
});

test("a pasted group is drawn with its real offsets, and long member ids stay in their cards", async (t) => {
  const page = await openPage(t);
  await pasteOnPage(page, text("../pasted/id-touches-host/table.txt"));
  const figure = page.locator(".diagnose-described");
  await assertInViewport(figure.getByText("lag", { exact: true }));
  await assertInViewport(figure.getByText("2 partitions, lag 12,832,416", { exact: true }));
  const margins = await figure.locator(".activity").evaluateAll((statuses) =>
    statuses.map(({ parentElement: card }) => {
      const right = (element) => element.getBoundingClientRect().right;
      return right(card.querySelector("rect")) - Math.max(...Array.from(card.querySelectorAll("text"), right));
    }),
  );
  assert.deepEqual(
    margins.map((margin) => margin > 0),
    [true, true, true],
  );
  await assertAccessible(page);
});

test("a copy keeps its Streams group after a reload and in a link, and packed copies are found", async (t) => {
  const page = await openPage(t);
  await openFolder(page, path("../copies/kafka"));
  await heading(page, /^Healthy/).waitFor();
  const link = await copyLink(page);
  await reload(page);
  for (const restored of [page, await openPage(t, { url: link })]) {
    await restored.locator(".answer-reason").getByText("Apache Kafka, 4 groups").waitFor();
  }
  await openFile(page, path("../clusters/step-3.zip"));
  await heading(page, /^Lag is unevenly spread in group "/).waitFor();
  await openFile(page, path("../clusters/artifact.zip"));
  await page.locator(".answer-reason").getByText("3 of 3 brokers alive").waitFor();
  await openFolder(page, path("../clusters/packed"));
  await heading(page, /^Lag is unevenly spread in group "/).waitFor();
});
