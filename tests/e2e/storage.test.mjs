// Documents in the browser's storage: Recent, tabs, drafts, large volumes and failures.
import assert from "node:assert/strict";
import { test } from "node:test";
import { inflateSync } from "node:zlib";

import { assignmentFile, download, EXAMPLE, heading, numberedGroups, reload, titled } from "./support/documents.mjs";
import { showTab } from "./support/drawer.mjs";
import {
  button,
  choose,
  copyLink,
  idle,
  openFile,
  openPage,
  openScenario,
  showView,
  snapshot,
} from "./support/page.mjs";
import { openAssignment, paste, settled } from "./support/panels.mjs";

async function recent(page, title) {
  await button(page.getByRole("banner"), title).click();
  const items = await page.getByRole("group", { name: "Recent" }).getByRole("menuitem").allInnerTexts();
  await page.keyboard.press("Escape");
  return items.map((text) => text.split("\n")[0]);
}

async function fillStorage(page) {
  await page.evaluate(() => {
    for (let size = 5_300_000; size > 10; size >>= 1) {
      try {
        localStorage.setItem(`filler-${size}`, "x".repeat(size));
      } catch {
        // A smaller one may still fit.
      }
    }
  });
}

function storedVolumes(page) {
  return page.evaluate(async () => {
    const result = (request) =>
      new Promise((resolve) => request.addEventListener("success", () => resolve(request.result)));
    const database = await result(indexedDB.open("orrery"));
    return result(database.transaction("volumes").objectStore("volumes").count());
  });
}

test("a renamed, duplicated or replaced document stays under Recent with its edits and drafts", async (t) => {
  const page = await openPage(t);
  await button(page, "Kill kaas-1").click();
  await settled(page);
  await choose(page, EXAMPLE, "Rename…");
  await page.keyboard.type("  My  cluster \n");
  await choose(page, "My cluster", "Duplicate");
  await titled(page, "Copy of My cluster");
  await openAssignment(page);
  await paste(page, "not finished");

  await button(page, "New").click();
  await page.getByLabel("Group ids").fill("not added");
  await reload(page);
  assert.equal(await page.getByLabel("Group ids").inputValue(), "not added");
  assert.deepEqual(await recent(page, "Untitled"), ["Copy of My cluster", "My cluster"]);

  await choose(page, "Untitled", "Copy of My cluster");
  await page.locator(".cm-line", { hasText: "not finished" }).waitFor();
  await button(page, "Start kaas-1").focus();
  await page.keyboard.press("ControlOrMeta+z");
  await button(page, "Kill kaas-1").waitFor();
});

test("a new tab starts from the last document, and tabs do not overwrite each other", async (t) => {
  const untouched = await openPage(t);
  const tabs = [];
  for (const broker of ["kaas-1", "kaas-2"]) {
    const tab = await untouched.context().newPage();
    await tab.goto(untouched.url());
    await button(tab, `Kill ${broker}`).click();
    await settled(tab);
    await reload(tab);
    tabs.push(tab);
  }
  for (const [dead, tab] of [untouched, ...tabs].entries()) {
    await reload(tab);
    assert.equal(await button(tab, /^Start kaas/).count(), dead);
  }
});

test("a large volume survives a reload with its edits, and Clear recent deletes its files", async (t) => {
  const page = await openPage(t);
  await openFile(page, assignmentFile(numberedGroups(6000)));
  await reload(page);
  await heading(page, "No coordinator for 2,000 groups").waitFor();
  assert.equal(JSON.parse((await download(page, "Download assignment.json")).text).consumerGroups.length, 6000);
  await showView(page, "Cluster");
  await idle(page);
  await button(page, "Kill kaas-1").click();
  await settled(page);
  await reload(page);
  await button(page, "Start kaas-1").waitFor();
  assert.equal(await storedVolumes(page), 1);

  await button(page, "New").click();
  await choose(page, "Untitled", "Clear recent…");
  await button(page, "Delete").click();
  assert.deepEqual(await recent(page, "Untitled"), []);
  assert.equal(await storedVolumes(page), 0);
  await page.goBack();
  await page.getByRole("alert").getByText("no longer stored").waitFor();
});

test("unedited documents are evicted before an older one with edits", async (t) => {
  const page = await openPage(t);
  await button(page, "Kill kaas-1").click();
  await settled(page);
  for (let index = 0; index <= 16; index++) {
    await openScenario(page, {
      scenario: 1,
      name: "s",
      title: `S${index}`,
      flavor: "kaas",
      steps: [{ cluster: "recompute" }],
    });
  }
  const titles = await recent(page, "S16");
  assert.deepEqual([titles.length, ...titles.slice(-2)], [15, "S2", EXAMPLE]);
});

test("full storage is reported once and loses no older document", async (t) => {
  const page = await openPage(t);
  await button(page, "New").click();
  await titled(page, "Untitled");
  await fillStorage(page);
  await openFile(page, snapshot("messy"));
  await page.getByRole("alert").getByText("cannot store the cluster").waitFor();
  await button(page, "Dismiss").click();
  await page.evaluate(() => dispatchEvent(new Event("pagehide")));
  assert.deepEqual(await recent(page, "messy.tar"), ["Untitled"]);
  assert.equal(await page.getByRole("alert").count(), 0);
});

for (const disabled of [["indexedDB"], ["indexedDB", "localStorage", "sessionStorage"]]) {
  test(`without ${disabled.join(", ")} the page says so, and Back still works`, async (t) => {
    const page = await openPage(t);
    await page.addInitScript((names) => {
      const get = () => {
        throw new DOMException("disabled", "SecurityError");
      };
      for (const name of names) Object.defineProperty(globalThis, name, { get });
    }, disabled);
    await reload(page);
    await openFile(page, assignmentFile(numberedGroups(6000)));
    await page.getByText("cannot store the cluster").waitFor();
    await button(page, "New").click();
    await titled(page, "Untitled");
    await page.goBack();
    await heading(page, "No coordinator for 2,000 groups").waitFor();
  });
}

test("an unedited document never evicts an edited one, and an edited one says what it evicts", async (t) => {
  const page = await openPage(t);
  await button(page, "Kill kaas-1").click();
  await settled(page);
  await reload(page);
  await fillStorage(page);
  await button(page, "New").click();
  await page.getByRole("alert").getByText("cannot store the cluster").waitFor();
  assert.deepEqual(await recent(page, "Untitled"), [EXAMPLE]);
  await page.getByLabel("Group ids").fill("mine");
  await page.getByText(`Removed from Recent to make room: ${EXAMPLE}.`).waitFor();
});

test("editing one of two equal documents leaves the other unchanged", async (t) => {
  const page = await openPage(t);
  const link = await copyLink(page);
  await page.goto(link);
  await idle(page);
  await showView(page, "Learn");
  await page.goto(link);
  await button(page, "Kill kaas-1").click();
  await settled(page);
  await reload(page);
  await button(page, "Start kaas-1").waitFor();
  await page.evaluate(() => history.go(-2));
  await button(page, "Kill kaas-1").waitFor();
});

test("a scenario's credentials are left out, but not a group of that name", async (t) => {
  const page = await openPage(t);
  const volume = { "credentials.json": "not-a-real-password", "__consumer_offsets/credentials.json": "{}" };
  await openScenario(page, {
    scenario: 1,
    name: "s",
    title: "S",
    flavor: "kaas",
    volume,
    steps: [{ cluster: "recompute" }],
  });
  await page.getByText("neither stored nor shared: credentials.json.").waitFor();
  const record = inflateSync(Buffer.from((await copyLink(page)).split("#2=")[1], "base64url")).toString();
  assert.doesNotMatch(record, /not-a-real-password/);
  assert.deepEqual(Object.keys(JSON.parse(record).files), ["__consumer_offsets/credentials.json"]);
});

test("branches survive a reload", async (t) => {
  const page = await openPage(t);
  await showTab(page, "Steps");
  await button(page, "Keep as a branch").click();
  await button(page, "Kill kaas-1").click();
  await settled(page);
  await button(page, "Switch: Branch 1").click();
  await button(page, "Kill kaas-1").waitFor();
  await reload(page);
  await button(page, "Switch: Branch 1").click();
  await button(page, "Start kaas-1").waitFor();
});
