// What the user opens or chooses later neither discards earlier input, nor leaves an older answer standing.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { tests } from "../support/node/project.mjs";
import { drop, pasteOnPage, reload } from "./support/documents.mjs";
import { assertAccessible, button, idle, openFile, openPage, showView } from "./support/page.mjs";

const sample = (path) => join(tests, "cases", path);
const title = (page) => page.getByRole("heading", { level: 1 });
const showTab = (page, name) => page.getByRole("tab", { name }).click();

test("a snapshot gives no plan and no verdict while Diagnose has later files", async (t) => {
  const page = await openPage(t);
  await drop(page, sample("gates/before.tar.gz"));
  await drop(
    page,
    ["before.tar.gz", "erased.tar.gz", "loss.log"].map((name) => sample(`judge/kaas/${name}`)),
  );
  const assertHeld = async () => {
    await title(page)
      .getByText(/^before\.tar\.gz may be out of date/)
      .waitFor();
    assert.doesNotMatch(await page.locator("#main").innerText(), /Healthy|delete pod/);
  };
  await showView(page, "Cluster");
  await assertHeld();
  await showView(page, "Plan");
  await assertHeld();
  await assertAccessible(page);
  await reload(page);
  await assertHeld();
  await button(page, "Show the findings and steps").click();
  await button(page, "Close the logs").click();
  await showView(page, "Plan");
  await page.getByText("delete pod").first().waitFor();
});

test("a paste of tables and a log stays when an unknown file is added", async (t) => {
  const page = await openPage(t, { path: "/#view=diagnose" });
  const parts = ["kafka-tables/healthy/describe.txt", "logs/reports/01/input.log"];
  await pasteOnPage(page, parts.map((path) => readFileSync(sample(path), "utf8")).join("\n"));
  const cause = await title(page).innerText();
  assert.match(cause, /invoice-mailer/);
  const files = { "access.log": '10.0.0.1 - - "GET / HTTP/1.1" 200 612\n', "service.yaml": "kind: Service\n" };
  for (const [name, text] of Object.entries(files)) {
    await openFile(page, { name, mimeType: "text/plain", buffer: Buffer.from(text) });
    await page.getByRole("status").getByText(name).waitFor();
    assert.equal(await title(page).innerText(), cause);
  }
});

test("choosing a version of kaas keeps the entered release, and reaches the plan's command", async (t) => {
  const page = await openPage(t);
  await drop(page, sample("harms/pinned-and-marked.tar.gz"));
  const release = page.getByRole("textbox", { name: "Helm release", exact: true }).first();
  await release.fill("blue");
  await showTab(page, "Snapshot");
  await page.getByRole("combobox", { name: "Version of kaas" }).selectOption("0.3.7");
  await idle(page);
  assert.equal(await release.inputValue(), "blue");
  await showView(page, "Plan");
  await page.getByText("For a script").click();
  await page.getByText(/^kaas-orrery plan pinned-and-marked\.tar\.gz --restart all --kaas-version 0\.3\.7$/).waitFor();
});

test("a file with a part in another encoding is named, and is not called healthy", async (t) => {
  const page = await openPage(t);
  await drop(page, sample("safe/input/appended-table.txt"));
  await page
    .getByRole("alert")
    .getByText(/appended-table\.txt: line 4\b/)
    .waitFor();
  await drop(page, sample("safe/input/powershell-appended.log"));
  await page
    .getByText(/powershell-appended\.log.*Line 61\b/)
    .first()
    .waitFor();
});
