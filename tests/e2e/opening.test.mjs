// Every way to open a document: drop, paste, pickers and the command line.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync, rmSync, symlinkSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

import { tests } from "../support/node/project.mjs";
import {
  CLI,
  cli,
  download,
  drop,
  EXAMPLE,
  heading,
  openFolder,
  pasteOnPage,
  reload,
  temporaryFolder,
  titled,
} from "./support/documents.mjs";
import { assertAccessible, button, openFile, openPage, singleFile, snapshot, unpacked } from "./support/page.mjs";
import { brokerCard, region, settled } from "./support/panels.mjs";

const SCENARIO = {
  scenario: 1,
  name: "own",
  title: "Own scenario",
  flavor: "kaas",
  steps: [{ cluster: "kill", broker: "kaas-1" }],
};

for (const [name, url] of [
  ["the site", undefined],
  ["the single file", singleFile],
]) {
  test(`${name} opens a folder, an archive, a file and pasted text without any request`, async (t) => {
    const page = await openPage(t, { url });
    const folder = unpacked(t, "healthy");
    await drop(page, folder);
    await page.getByText("24 groups").first().waitFor();

    const archive = join(folder, "backup");
    symlinkSync("../assignment.json", join(folder, "__cluster/__consumer_offsets/linked.json"));
    execFileSync("tar", ["-czf", archive, "-C", join(folder, "__cluster"), "."]);
    await drop(page, archive);
    await page.getByRole("searchbox").fill("linked.json");
    await page.getByRole("button", { name: /link.*linked\.json/ }).waitFor();

    mkdirSync(join(folder, "photos"));
    writeFileSync(join(folder, "program"), Uint8Array.of(127, 69, 76, 70, 0, 255));
    writeFileSync(join(folder, "v.tar.xz"), "x");
    for (const foreign of ["photos", "program", "v.tar.xz"]) {
      await drop(page, join(folder, foreign));
      await page.getByRole("alert").getByText(foreign).waitFor();
      await titled(page, "backup");
    }

    writeFileSync(archive, readFileSync(archive).subarray(0, -500));
    await drop(page, archive);
    await heading(page, /some checks could not run$/).waitFor();
    await drop(page, join(folder, "__cluster/__consumer_offsets/eta-model.json"));
    await page.getByRole("tab", { name: "Groups" }).click();
    await page.getByRole("row", { name: "eta-model" }).waitFor();

    const assignment = readFileSync(join(folder, "__cluster/assignment.json"), "utf8");
    await openFile(page, {
      name: "copy (1).txt",
      mimeType: "text/plain",
      buffer: Buffer.from(`\ufeff${assignment}`, "utf16le"),
    });
    await page
      .locator(".answer")
      .getByText(/The file is UTF-16/)
      .waitFor();
    await pasteOnPage(page, assignment);
    await pasteOnPage(page, "see you at five");
    await page
      .getByRole("alert")
      .getByText(/^Pasted text .* logs/)
      .waitFor();
    await titled(page, "Volume snapshot");
    assert.doesNotMatch((await page.locator(".command").allTextContents()).join(), /Pasted text|Volume snapshot/);
    await pasteOnPage(page, JSON.stringify(SCENARIO));
    await button(page, "Start kaas-1").waitFor();

    const requests = await page.evaluate(() =>
      performance.getEntriesByType("resource").map((entry) => new URL(entry.name).pathname),
    );
    assert.deepEqual(requests.toSorted(), url ? [] : ["/app.js", "/assets/app.css", "/assets/tokens.css"]);
  });
}

test("two volumes that are opened together are compared, the older first", async (t) => {
  const archives = ["erased", "before"].map((name) => join(tests, `cases/gates/${name}.tar.gz`));
  const lost = 'Failed: Group "billing" has lost 2 committed offsets';
  const page = await openPage(t);
  await openFile(page, archives);
  await heading(page, lost).waitFor();
  await titled(page, "2 snapshots: erased.tar.gz");
  await reload(page);
  await heading(page, lost).waitFor();

  const folders = archives.map((archive) => {
    const folder = temporaryFolder(t);
    execFileSync("tar", ["-xzf", archive, "-C", folder]);
    return join(folder, "__cluster");
  });
  for (const paths of [folders, folders.toReversed(), [archives[0], folders[1]]]) {
    const other = await openPage(t);
    await drop(other, paths);
    await heading(other, lost).waitFor();
  }

  // Two parts of one volume are still one volume.
  for (const part of ["__consumer_offsets", "__consumer_offsets/billing.json"]) {
    const other = await openPage(t);
    await drop(other, [join(folders[1], "assignment.json"), join(folders[1], part)]);
    await other.getByRole("tab", { name: "Groups" }).waitFor();
  }
});

test("reading shows its progress and first errors, and Cancel keeps the open document", async (t) => {
  const page = await openPage(t);
  await page.evaluate(() => {
    const read = FileReader.prototype.readAsArrayBuffer;
    FileReader.prototype.readAsArrayBuffer = function (file) {
      if (["z50.json", "zz.json"].includes(file.name)) globalThis.resume = () => read.call(this, file);
      else read.call(this, file);
    };
  });
  const folder = unpacked(t, "messy");
  for (const suffix of [...Array(123).keys(), "z"])
    writeFileSync(join(folder, `__cluster/__consumer_offsets/z${suffix}.json`), "{}");
  await page.locator("#open-folder").setInputFiles(folder);
  const progress = region(page, "Progress");
  const resume = async () => {
    await page.waitForFunction(() => globalThis.resume);
    await page.evaluate(() => {
      globalThis.resume();
      globalThis.resume = undefined;
    });
  };
  await progress.getByText("128 of 200").waitFor();
  await resume();
  await progress.getByText("192 of 200").waitFor();
  await progress.getByText('"roaster-ctl" has no coordinator').waitFor();
  await assertAccessible(page);
  await button(progress, "Cancel").click();
  await resume();
  await titled(page, EXAMPLE);
  await openFolder(page, unpacked(t, "healthy"));
  await titled(page, "healthy");
});

test("unreadable files are reported, and credentials are neither read nor shared", async (t) => {
  const page = await openPage(t);
  await page.evaluate(() => {
    const read = FileReader.prototype.readAsArrayBuffer;
    globalThis.read = [];
    FileReader.prototype.readAsArrayBuffer = function (file) {
      globalThis.read.push(file.name);
      read.call(this, file);
    };
  });
  const folder = unpacked(t, "healthy");
  const path = (name) => join(folder, "__cluster", name);
  for (const name of [
    "credentials.json",
    "old-credentials.json",
    ".credentials.json.swp",
    "4913",
    "__consumer_offsets/.acls.json.swp",
  ]) {
    writeFileSync(path(name), '{"password":"test-secret"}');
  }
  writeFileSync(path("__consumer_offsets/latin.json"), Buffer.from([0x7b, 0xff]));
  writeFileSync(path("__consumer_offsets/huge.json"), "{");
  truncateSync(path("__consumer_offsets/huge.json"), 3 * 2 ** 30);
  await openFolder(page, folder);
  await page.getByRole("searchbox").fill("huge.json");
  await page.getByRole("button", { name: /134,217,728.*huge\.json/ }).waitFor();
  await page.getByRole("searchbox").fill("latin.json");
  await page.getByRole("button", { name: /UTF-8.*latin\.json/ }).waitFor();
  assert.doesNotMatch(await page.evaluate(() => globalThis.read.join()), /credentials|acls|4913/);
  for (const item of ["Download scenario", "Download HTML file"]) {
    const { text } = await download(page, item);
    assert.deepEqual([text.includes("eta-model"), text.includes("test-secret")], [true, false]);
  }
});

test("`open` serves a volume, a reload reads it again, and the stored copy outlives the server's", async (t) => {
  const folder = unpacked(t, "healthy");
  const server = spawn(process.execPath, [CLI, "open", folder], { stdio: ["ignore", "pipe", "ignore"] });
  t.after(() => server.kill());
  const page = await openPage(t, { url: String(await once(server.stdout, "data")).trim() });
  await page.getByRole("tab", { name: "Groups" }).click();
  await page.getByText("24 of 24 groups").waitFor();
  writeFileSync(join(folder, "__cluster/__consumer_offsets/added.json"), '{"offsets":{}}');
  await reload(page);
  await page.getByText("25 of 25 groups").waitFor();
  rmSync(folder, { recursive: true });
  await reload(page);
  await page.getByText("This is the snapshot stored in this browser").waitFor();
  await page.getByText("25 of 25 groups").waitFor();
  assert.match(page.problems.pop(), /404/);
  await button(page, "Plan a restart").click();
  await button(page, "For a script").click();
  await page.getByText("kaas-orrery plan VOLUME --restart all").waitFor();
});

test("`export --html` embeds a volume or a scenario, and a reload keeps later edits", async (t) => {
  const folder = temporaryFolder(t);
  const exported = (input) => {
    writeFileSync(join(folder, "page.html"), cli(0, "export", "--html", input));
    return openPage(t, { url: pathToFileURL(join(folder, "page.html")).href });
  };
  const volume = await exported(snapshot("messy"));
  await button(volume, "roaster-ctl, no coordinator").click();
  await button(volume, "Show in Cluster").click();
  await brokerCard(volume, "kaas-10").waitFor();

  writeFileSync(join(folder, "own.json"), JSON.stringify(SCENARIO));
  const scenario = await exported(join(folder, "own.json"));
  await button(scenario, "Kill kaas-2").click();
  await settled(scenario);
  await reload(scenario);
  for (const broker of ["kaas-1", "kaas-2"]) await button(scenario, `Start ${broker}`).waitFor();
});
