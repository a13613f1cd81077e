// The Share menu acts on the current document.
import assert from "node:assert/strict";
import { test } from "node:test";

import { openDesign, showBadRules } from "./support/design.mjs";
import { coordinators, download, pasteOnPage } from "./support/documents.mjs";
import { button, choose, clipboard, copyLink, downloaded, openPage, openScenario } from "./support/page.mjs";
import { settled } from "./support/panels.mjs";

async function afterCrash(t) {
  const page = await openPage(t);
  await button(page, "Kill kaas-1").click();
  await settled(page);
  return page;
}

async function copied(page, item) {
  await choose(page, "Share", item);
  await page.getByText("Copied to the clipboard").waitFor();
  await button(page, "Dismiss").click();
  return clipboard(page);
}

test("a link keeps undone edits, survives a chat program, and leaves the URL at the next edit", async (t) => {
  const page = await afterCrash(t);
  await button(page, "Kill kaas-2").click();
  await settled(page);
  await page.keyboard.press("ControlOrMeta+z");
  const link = await copyLink(page);
  const [address, text] = link.split("#2=");
  const guest = await openPage(t, { url: `${address}#2%3D${text.slice(0, 50)}%0A${text.slice(50)}%3E.` });
  assert.deepEqual(await coordinators(guest), await coordinators(page));
  assert.match(guest.url(), /#2/);
  await guest.keyboard.press("ControlOrMeta+Shift+z");
  await button(guest, "Start kaas-2").waitFor();
  await guest.waitForURL(address);

  for (const [fragment, error] of [
    [`2=${text.slice(0, 100)}`, "cut or changed"],
    ["7=abc", "format 7"],
  ]) {
    await guest.goto(`${address}#${fragment}`);
    await guest.getByRole("alert").getByText(error).waitFor();
    await button(guest, "Start kaas-2").waitFor();
  }
  await pasteOnPage(guest, link);
  await button(guest, "Kill kaas-2").waitFor();
});

test("without a clipboard the link is shown for copying", async (t) => {
  const page = await openPage(t);
  await page.evaluate(() => Object.defineProperty(navigator, "clipboard", { value: undefined }));
  await page.keyboard.press("c");
  assert.match(await page.getByLabel("Copy the link from here").inputValue(), /#2=[\w-]+A$/);
});

test("an image has group ids as text", async (t) => {
  const page = await openPage(t);
  const groups = [`\`\${x}\`\\`, "'; exit 1", "<img src=x>&", "__proto__"];
  await openScenario(page, {
    scenario: 1,
    name: "ids",
    title: "Ids",
    flavor: "kaas",
    steps: [{ cluster: "addGroups", groups }],
  });
  await button(page, "Kill kaas-1").click();
  await settled(page);
  assert.deepEqual(Object.keys(await coordinators(page)).sort(), groups.toSorted());
  assert.match((await download(page, "Download image (SVG)")).text, />&lt;img src=x&gt;&amp;</);
});

test("reports, tables and images show the edit", async (t) => {
  const page = await afterCrash(t);
  const report = await copied(page, "Copy as Markdown");
  assert.match(report, /\d\. Kill kaas-1 \(4 moves\)\n.*\| search \| kaas-1 \| kaas-2 \| \w.*#2=[\w-]+>\)\n$/s);
  assert.match(report, /^### kaas-1 crashed: 4 of 10 groups moved.*^\| Records processed twice \| 984 \|$/ms);
  const scenario = await download(page, "Download scenario");
  assert.equal(await copied(page, "Copy as scenario"), scenario.text);
  assert.ok(JSON.parse(scenario.text).steps.some((step) => step.cluster === "kill"));
  const { brokers } = JSON.parse((await download(page, "Download assignment.json")).text);
  assert.deepEqual(
    brokers.map(({ health }) => health),
    ["alive", "dead", "alive"],
  );
  assert.equal((await download(page, "Download moves (CSV)")).text.match(/,kaas-1,kaas-2,/g).length, 4);
  const svg = (await download(page, "Download image (SVG)")).text;
  assert.deepEqual([svg.match(/>fallback</g).length, svg.match(/>from kaas-1</g).length], [1, 4]);
  assert.equal((await download(page, "Download image (PNG)")).text.slice(1, 4), "PNG");

  await page.getByRole("radio", { name: "Apache Kafka" }).click();
  await settled(page);
  assert.match((await download(page, "Download moves (CSV)")).text, /__consumer_offsets-\d+ changed.,,Apache Kafka/);
});

test("Share has link, file and picture in front, and the keyboard reaches the rest", async (t) => {
  const page = await openPage(t);
  await button(page, "Share").click();
  const names = (await page.getByRole("menuitem").allInnerTexts()).map((text) => text.split("\n")[0]);
  assert.deepEqual(names, ["Copy link", "Download HTML file", "Download image (PNG)", "Other formats"]);
  await page.keyboard.press("End");
  await page.keyboard.press("Enter");
  assert.match((await downloaded(page, () => page.keyboard.press("Enter"))).name, /\.json$/);
});

test("the Markdown of a comparison states its difference", async (t) => {
  const page = await openPage(t);
  await openDesign(page);
  await showBadRules(page);
  await button(page, "Example: No sweep").click();
  await page
    .getByRole("heading", { name: "“No sweep” is worse than kaas, with 4 stale groups instead of 0" })
    .waitFor();
  assert.match(
    await copied(page, "Copy as Markdown"),
    /^### “No sweep” is worse than kaas, with 4 stale groups instead of 0$/m,
  );
});
