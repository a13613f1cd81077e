// The snapshot view: opening a volume in every way, its findings, its groups, and the way to the stage.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

import { open, ready, serious, singleFile, unpacked } from "./support.mjs";

const WIDE = { viewport: { width: 1600, height: 1000 } };

test("a folder shows what is wrong in it: why, where, and what to do", async (t) => {
  const page = await start(t);
  await page.getByRole("button", { name: "Snapshot" }).click();
  await page.getByRole("heading", { name: "Open a snapshot" }).waitFor();
  await drop(page, unpacked(t, "messy"));
  await page.getByRole("heading", { name: "messy/__cluster" }).waitFor();
  const { totals } = JSON.parse(readFileSync(new URL("../snapshots/messy.report.json", import.meta.url), "utf8"));
  const sections = page.locator(".fl .gh2 span");
  const counts = [totals.errors, totals.warnings, totals.infos].map(String);
  assert.deepEqual(await sections.allInnerTexts(), counts);
  assert.deepEqual(await tiles(page), [
    [String(totals.groups), "groups"],
    [String(totals.unserved), "unserved now"],
    ["4", "move at the next recompute"],
    ["9", "offsets files do not load"],
    ["5", "entries differ from the hash"],
  ]);
  await page.getByText("to kaas-0 2, to kaas-1 2").waitFor();

  await page.getByRole("searchbox", { name: "Search findings" }).fill("LEGACY-kiosk");
  const kiosk = finding(page, "legacy-kiosk");
  await kiosk.click();
  const item = page.locator(".fi.op");
  await item.getByText("the next commit erases beans/0=881, beans/1=902").waitFor();
  await item.getByText("wrap the map").waitFor();
  assert.equal(await item.locator("mark").innerText(), '"beans/0"');
  assert.equal(await item.locator(".add > span").innerText(), '{"offsets":{"beans/0":881,"beans/1":902}}');

  // Letters typed in a field are text, elsewhere N and P go through what is listed.
  const search = page.getByRole("searchbox", { name: "Search findings" });
  await search.fill("");
  await search.press("n");
  assert.equal(await search.inputValue(), "n");
  await search.fill("");
  await page.getByRole("button", { name: "Warnings" }).click();
  const shown = await page.locator(".fi > button").evaluateAll((buttons) => buttons.map((button) => button.dataset.finding));
  assert.equal(shown.length, totals.warnings);
  for (const [key, at] of [["n", 0], ["n", 1], ["n", 2], ["p", 1]]) {
    await page.keyboard.press(key);
    await page.locator(`[data-finding="${shown[at]}"][aria-expanded=true]:focus`).waitFor();
  }
  assert.equal(await page.locator(".fi.op").count(), 1);
  quiet(page);
});

test("what is accepted goes to the end, stays there over a reload and comes back; what is repaired is said", async (t) => {
  const folder = unpacked(t, "messy");
  const page = await start(t);
  await show(page, folder);
  const titles = () => page.locator(".fl .part").evaluateAll((parts) =>
    Object.fromEntries(parts.map((part) => [part.querySelector("h3").firstChild.data, [...part.querySelectorAll("li b")].map((b) => b.textContent)])));
  const before = await titles();
  const [first] = before.Errors;
  await finding(page, first).click();
  await page.getByRole("button", { name: "Accept", exact: true }).click();
  await page.getByRole("heading", { name: "Accepted" }).waitFor();
  const after = { ...before, Errors: before.Errors.slice(1), Accepted: [first] };
  assert.deepEqual(await titles(), after);

  await page.reload();
  await ready(page);
  await show(page, folder);
  assert.deepEqual(await titles(), after);
  await finding(page, first).click();
  await page.getByRole("button", { name: "Take back" }).click();
  await page.getByRole("heading", { name: "Accepted" }).waitFor({ state: "detached" });
  assert.deepEqual(await titles(), before);

  writeFileSync(join(folder, "__cluster/__consumer_offsets/legacy-kiosk.json"), '{"offsets":{"beans/0":881,"beans/1":902}}');
  await page.locator("#volume").setInputFiles(folder);
  await page.getByRole("heading", { name: "Fixed since the last load" }).waitFor();
  const { "Fixed since the last load": fixed } = await titles();
  assert.deepEqual(fixed, ['The file of group "legacy-kiosk" has the old plain-map shape']);
  quiet(page);
});

test("a finding, its group and the stage lead to each other", async (t) => {
  const page = await start(t);
  await show(page, unpacked(t, "messy"));
  await finding(page, '"roaster-ctl" names kaas-3').click();
  assert.equal(await page.locator(".fi.op mark").innerText(), '"kaas-3"');
  await page.getByRole("button", { name: "Show the group" }).click();
  const row = page.getByRole("row", { name: "roaster-ctl" });
  await row.and(page.locator("[aria-selected=true]")).waitFor();
  const group = page.getByRole("region", { name: "Selected group" });
  await group.getByText('"controller_epoch":31').waitFor();
  assert.equal(await page.locator(".fi").count(), 1);

  await page.getByRole("button", { name: "Show in stage" }).first().click();
  await page.locator("#insp").getByRole("heading", { name: "roaster-ctl" }).waitFor();
  await page.getByRole("button", { name: /^Snapshot/ }).click();
  await group.waitFor();
  await page.keyboard.press("Escape");
  await group.waitFor({ state: "detached" });
  assert.ok((await page.locator(".fi").count()) > 40);
  quiet(page);
});

test("findings are saved as JSON, CSV and Markdown", async (t) => {
  const page = await start(t);
  // A picker does not see the empty directory that one of them is about.
  await drop(page, unpacked(t, "messy"));
  const saved = async (format) => {
    await page.getByText("Export findings").click();
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: format, exact: true }).click();
    const file = await download;
    return [file.suggestedFilename(), readFileSync(await file.path(), "utf8")];
  };
  const { findings } = JSON.parse(readFileSync(new URL("../snapshots/messy.report.json", import.meta.url), "utf8"));
  const [json, csv, markdown] = [await saved("JSON"), await saved("CSV"), await saved("Markdown")];
  assert.deepEqual([json[0], csv[0], markdown[0]], ["findings.json", "findings.csv", "findings.md"]);
  assert.deepEqual(
    JSON.parse(json[1]).map(({ code, file, path, line, message, advice }) => ({ code, file, path, line, message, advice })),
    findings.map(({ code, file, path, line, message, advice }) => ({ code, file, path, line, message, advice })),
  );
  assert.equal(csv[1].split("\r\n").length, findings.length + 2);
  assert.equal(markdown[1].match(/^- /gm).length, findings.length);
  quiet(page);
});

for (const [name, url] of [
  ["the site", undefined],
  ["the single file", singleFile],
]) {
  test(`a folder, an archive, a file and pasted text open on ${name}`, async (t) => {
    const page = await start(t, WIDE, { url });
    const folder = unpacked(t, "healthy");
    await drop(page, folder);
    await page.getByRole("heading", { name: "healthy/__cluster" }).waitFor();
    assert.equal((await tiles(page))[0][0], "24");

    const archive = join(folder, "volume.tar.gz");
    writeFileSync(archive, "x");
    await drop(page, archive);
    await page.getByRole("alert").getByText("volume.tar.gz is no archive that can be read").waitFor();
    symlinkSync("/etc/hostname", join(folder, "__cluster/__consumer_offsets/out.json"));
    execFileSync("tar", ["-czf", archive, "-C", folder, "__cluster"]);
    await drop(page, archive);
    await page.getByRole("heading", { name: "volume.tar.gz" }).waitFor();
    assert.equal((await tiles(page))[0][0], "25");
    await page.getByText("This file could not be read here").click();
    await page.getByText("a link: not followed, as it may lead out of the volume").first().waitFor();

    mkdirSync(join(folder, "others"));
    writeFileSync(join(folder, "ls"), Uint8Array.of(127, 69, 76, 70, 255));
    writeFileSync(join(folder, "v.tar.xz"), "x");
    for (const [name, why] of [
      ["others", "Nothing in others belongs to a __cluster directory."],
      ["ls", "ls: not UTF-8"],
      ["v.tar.xz", "v.tar.xz is no archive that can be read"],
    ]) {
      await drop(page, join(folder, name));
      await page.getByRole("alert").getByText(why).waitFor();
      await page.getByRole("heading", { name: "volume.tar.gz" }).waitFor();
    }

    writeFileSync(archive, readFileSync(archive).subarray(0, -500));
    await drop(page, archive);
    await page.getByRole("alert").getByText(/^volume.tar.gz: the archive is cut off or damaged after byte [\d,]+: the rest is missing$/).waitFor();
    await drop(page, join(folder, "__cluster/__consumer_offsets/eta-model.json"));
    await page.getByRole("heading", { name: "eta-model.json" }).waitFor();
    await page.getByText("No assignment.json that brokers accept").waitFor();
    assert.equal(await page.getByRole("row", { name: "eta-model" }).count(), 1);

    await paste(page, readFileSync(join(folder, "__cluster/assignment.json"), "utf8"));
    await page.getByRole("heading", { name: "Pasted text" }).waitFor();
    await page.getByText("Version").filter({ visible: true }).first().waitFor();
    await paste(page, '{"offsets":{"t/0":5}}');
    await page.getByRole("row", { name: "pasted" }).waitFor();
    await paste(page, "see you at five");
    await page.getByRole("alert").getByText("neither an assignment.json").waitFor();
    await page.getByRole("row", { name: "pasted" }).waitFor();
    const steps = [{ cluster: "kill", broker: "kaas-1" }];
    await paste(page, JSON.stringify({ scenario: 1, name: "pasted", title: "Pasted scenario", flavor: "kaas", steps }));
    await page.locator(".card.dead").filter({ hasText: "kaas-1" }).waitFor();
    quiet(page);
  });
}

test("reading says how far it is and what it knows, and stops without a trace", async (t) => {
  const page = await start(t);
  await show(page, unpacked(t, "healthy"));
  // These files are not handed out before the test says so.
  await page.evaluate(() => {
    const read = FileReader.prototype.readAsArrayBuffer;
    FileReader.prototype.readAsArrayBuffer = function (file) {
      const go = () => read.call(this, file);
      if (["z50.json", "zz.json"].includes(file.name)) globalThis.handOut = go;
      else go();
    };
  });
  const folder = unpacked(t, "messy");
  const groups = join(folder, "__cluster/__consumer_offsets");
  for (let at = 0; at < 120; at += 1) writeFileSync(join(groups, `z${at}.json`), "{}");
  writeFileSync(join(groups, "zz.json"), "{}");
  await page.locator("#volume").setInputFiles(folder);
  const progress = page.getByRole("region", { name: "Reading the volume" });
  await progress.getByText("128 of 202 files").waitFor();
  await page.evaluate(() => globalThis.handOut());
  await progress.getByText("192 of 202 files").waitFor();
  await progress.getByText("So far 22 errors and 30 warnings").waitFor();
  await progress.getByRole("button", { name: "Cancel" }).click();
  await progress.waitFor({ state: "detached" });
  await page.evaluate(() => globalThis.handOut());
  await page.getByRole("heading", { name: "healthy/__cluster" }).waitFor();

  // The next one is not disturbed by the one that was given up.
  await page.locator("#volume").setInputFiles(unpacked(t, "mid-rollout"));
  await page.getByRole("heading", { name: "mid-rollout/__cluster" }).waitFor();
  assert.equal(await progress.count(), 0);
  quiet(page);
});

test("a file that is too large or no text is named with its reason, and the others are read", async (t) => {
  const page = await start(t);
  const folder = unpacked(t, "healthy");
  const file = (name) => join(folder, "__cluster/__consumer_offsets", name);
  writeFileSync(file("huge.json"), "{");
  truncateSync(file("huge.json"), 3 * 2 ** 30);
  writeFileSync(file("latin.json"), Buffer.from([0x7b, 0xff]));
  await page.locator("#volume").setInputFiles(folder);
  const reasons = { huge: "larger than 134,217,728 bytes, not read", latin: "not UTF-8" };
  for (const [name, reason] of Object.entries(reasons)) {
    await finding(page, `${name}.json`).click();
    await page.locator(".fi.op").getByText(reason).waitFor();
  }
  // kaas refuses the one too, and may read the other.
  assert.deepEqual((await page.locator(".fl .gh2 span").allInnerTexts()).slice(0, 2), ["1", "1"]);
  quiet(page);
});

test("20,000 groups are sorted, filtered and walked through, and few of them are in the document", async (t) => {
  const page = await start(t);
  const groups = Array.from({ length: 20_000 }, (_, at) => `g-${String(at).padStart(5, "0")}`);
  const assignment = {
    controllerEpoch: 1, assignmentVersion: 1, generatedAt: "2026-09-07T03:15:44Z", controller: "b-0",
    brokers: ["b-0", "b-1", "b-2"].map((id) => ({ id, health: id === "b-2" ? "dead" : "alive", lastSeen: "2026-09-07T03:15:44Z" })),
    partitions: [],
    consumerGroups: groups.map((groupId, at) => ({ groupId, broker: `b-${at % 3}`, epoch: 1 })),
  };
  const folder = mkdtempSync(join(tmpdir(), "orrery-"));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  mkdirSync(join(folder, "big"));
  writeFileSync(join(folder, "big/assignment.json"), JSON.stringify(assignment));
  await page.locator("#volume").setInputFiles(join(folder, "big"));
  const table = page.getByRole("grid", { name: "Groups" });
  await table.waitFor();
  assert.equal(await table.getAttribute("aria-rowcount"), "20001");
  assert.ok((await table.getByRole("row").count()) < 150);

  await table.getByRole("button", { name: "group", exact: true }).click();
  await table.locator("th[aria-sort=ascending]").waitFor();
  const row = (at) => table.locator(`[aria-rowindex="${at + 2}"]`);
  assert.equal(await row(0).locator("td").first().innerText(), "g-00000");
  await table.focus();
  await table.press("End");
  await row(19_999).getByText("g-19999").waitFor();
  await table.press("ArrowUp");
  await table.press("Enter");
  await page.getByRole("region", { name: "Selected group" }).getByText("g-19998").waitFor();
  // The choice stays in sight when the order changes.
  await table.getByRole("button", { name: "group", exact: true }).click();
  await row(1).and(page.locator("[aria-selected=true]")).getByText("g-19998").waitFor();
  await page.keyboard.press("Escape");

  const wheel = async (pixels) => {
    await table.hover();
    await page.mouse.wheel(0, pixels);
  };
  await wheel(280_000);
  await row(10_005).getByText("g-09994").waitFor();
  await page.getByRole("button", { name: "Unserved 6,666" }).click();
  await page.getByRole("status").getByText("6,666 of 20,000").waitFor({ state: "attached" });
  await page.keyboard.press("/");
  await page.keyboard.type("0000");
  await page.getByRole("status").getByText("3 of 20,000").waitFor({ state: "attached" });
  assert.deepEqual(await table.locator("td.g").allInnerTexts(), ["g-00008", "g-00005", "g-00002"]);
  quiet(page);
});

test("what kaas does not keep in a volume is not opened, and is in nothing that is shared", async (t) => {
  const page = await start(t, { ...WIDE, permissions: ["clipboard-read", "clipboard-write"] });
  const folder = unpacked(t, "mid-rollout");
  const strange = ["credentials.json", "old-credentials.json", ".credentials.json.swp", "4913", "__consumer_offsets/.acls.json.swp"];
  for (const name of strange) writeFileSync(join(folder, "__cluster", name), '{"password":"hunter2"}');
  await show(page, folder);
  await page.getByRole("button", { name: "Load into stage" }).click();
  await page.getByRole("button", { name: "Copy and download" }).click();
  await page.getByRole("group", { name: "Copy as" }).getByRole("menuitem", { name: /^Scenario/ }).click();
  await page.getByRole("alert").getByText("Copied.").waitFor();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  assert.ok(copied.includes("assignment.json"));
  assert.ok(!/hunter2|credentials|acls|4913/.test(copied));
  quiet(page);
});

test("the table of the stage has its selection and its filters", async (t) => {
  const page = await start(t);
  await page.keyboard.press("g");
  const table = page.getByRole("grid", { name: "Table" });
  await table.waitFor();
  assert.equal(await table.getAttribute("aria-rowcount"), "39");
  await page.keyboard.press("m");
  await page.getByRole("status").getByText("12 of 38 groups").waitFor();
  const names = table.locator("td.g");
  assert.equal(await names.count(), 12);
  const first = await names.first().innerText();
  await table.focus();
  await table.press("Enter");
  await page.locator("#insp").getByRole("heading", { name: first }).waitFor();
  await table.getByRole("button", { name: "group" }).click();
  await table.locator("th[aria-sort=descending]").waitFor();
  assert.equal(await names.last().innerText(), first);
  assert.equal(await table.locator("[aria-selected=true] td.g").innerText(), first);
  await page.keyboard.press("g");
  await page.locator(".chip.sel").first().waitFor();
  quiet(page);
});

for (const [width, colorScheme] of [
  [390, "light"],
  [1280, "dark"],
]) {
  test(`the snapshot view fits a window ${width} pixels wide, and axe finds nothing serious, ${colorScheme}`, async (t) => {
    const page = await start(t, { viewport: { width, height: 844 }, colorScheme });
    const fits = async () => {
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth), 0);
      assert.deepEqual(await serious(page), []);
    };
    await page.getByRole("button", { name: "Snapshot" }).click();
    await page.getByRole("heading", { name: "Open a snapshot" }).waitFor();
    await fits();
    await page.getByRole("button", { name: "Try an example" }).click();
    await page.getByRole("heading", { name: "messy/__cluster" }).waitFor();
    await finding(page, '"roaster-ctl" names kaas-3').click();
    await fits();
    await page.getByRole("button", { name: "Show the group" }).click();
    await page.getByRole("region", { name: "Selected group" }).waitFor();
    await fits();
    quiet(page);
  });
}

async function start(t, context = WIDE, options = {}) {
  const page = await open(t, { context, ...options });
  await ready(page);
  return page;
}

async function show(page, folder) {
  await page.locator("#volume").setInputFiles(folder);
  await page.locator(".sgrid").waitFor();
}

/** The finding whose title has this text. */
function finding(page, text) {
  return page.locator(".fi > button").filter({ hasText: text }).first();
}

async function tiles(page) {
  return page.locator(".tt").evaluateAll((tiles) => tiles.map((tile) => [tile.children[0].textContent, tile.children[1].textContent]));
}

/** Drops a file or a folder of this machine on the middle of the page. */
async function drop(page, path) {
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: [path], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"]) {
    await session.send("Input.dispatchDragEvent", { type, x: 800, y: 500, data });
  }
}

/** Pastes text as Ctrl V does, whatever the clipboard of this machine allows. */
async function paste(page, text) {
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}

/** The page has not complained, and its policy has refused nothing. */
function quiet(page) {
  assert.deepEqual(page.problems, []);
}
