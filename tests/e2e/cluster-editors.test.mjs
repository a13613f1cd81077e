import assert from "node:assert/strict";
import { test } from "node:test";

import { chooseOldRelease } from "./support/cluster.mjs";
import { chooseBadRule, openDesign, showBadRules } from "./support/design.mjs";
import { PHONE } from "./support/drawer.mjs";
import { assertAccessible, assertInViewport, button, choose, openPage, singleFile } from "./support/page.mjs";
import {
  assertTexts,
  beginPin,
  brokerCard,
  groupChip,
  openAssignment,
  paste,
  region,
  settled,
} from "./support/panels.mjs";

const isInText = (page) => page.evaluate(() => document.activeElement.matches(".editor-code"));

for (const [name, url] of [
  ["the site", undefined],
  ["the single file", singleFile],
]) {
  test(`${name} opens the editor without a request or a policy violation`, async (t) => {
    const page = await openPage(t, { url });
    const requests = [];
    page.on("request", (request) => requests.push(request.url()));
    const editor = await openAssignment(page);
    await page.keyboard.type("typed at once");
    await assertTexts(editor.locator(".cm-line").first(), ["typed at once{"]);
    assert.equal(
      await editor.getByRole("textbox").evaluate((text) => getComputedStyle(text).caretColor),
      await page.evaluate(() => getComputedStyle(document.body).color),
    );
    assert.deepEqual([requests, page.violations], [[], []]);
  });
}

test("notes are marked and reached with F8, Ctrl+Enter applies, and the text has its own undo", async (t) => {
  const page = await openPage(t);
  const editor = await openAssignment(page);
  await beginPin(editor, "search");
  await page.keyboard.type("kaas-0");
  await editor.locator(".cm-lint-marker-info").waitFor();
  await page.keyboard.press("ControlOrMeta+Home");
  await page.keyboard.press("F8");
  await assertInViewport(editor.getByRole("status").getByText(/^Line \d+, column \d+: .*kaas-1/));
  await page.keyboard.press("ControlOrMeta+Enter");
  await editor.getByText("Version 2 is in use.").waitFor();

  await page.keyboard.press("ControlOrMeta+z");
  await editor.getByText("Not applied yet.").waitFor();
  await groupChip(brokerCard(page, "kaas-0"), "search").waitFor();
  await button(editor, "Discard changes").click();
  assert.ok(await isInText(page));
  await button(page, "Undo").click();
  await assertTexts(editor.getByRole("status"), ["Version 1 is in use."]);
});

test("a red mark has its message and no green banner, and Apply stays at the edited line", async (t) => {
  const page = await openPage(t);
  for (const action of ["Kill kaas-0", "Start kaas-0"]) await button(page, action).click();
  await settled(page);
  const editor = await openAssignment(page);
  const status = editor.getByRole("status");
  // The selected group's pin is far from the brokers.
  await editor.getByRole("textbox").press("ControlOrMeta+End");
  await editor.getByText('"groupId": "shipping"').click();
  await page.keyboard.press("ControlOrMeta+Home");
  const health = editor.locator(".cm-line").filter({ hasText: '"health"' }).nth(2);
  await health.click();
  for (const key of ["End", "ArrowLeft", "ArrowLeft", ...Array(5).fill("Backspace")]) await page.keyboard.press(key);
  await page.keyboard.type("dead");
  const error = status.locator(".err").getByText(/^Line \d+, column \d+: .*pinned to kaas-2, which is listed as dead/);
  await assertInViewport(error);
  await status.getByText("Not applied yet.").waitFor();
  const edited = editor.locator(".cm-activeLine");
  await assertInViewport(edited);

  await button(editor, "Apply").click();
  await status.getByText("Version 4 is in use.").waitFor();
  await assertTexts(edited, ['"health": "dead",']);
  await assertInViewport(edited);
  await assertInViewport(error);
  assert.equal(await status.locator(".ok").count(), 0);

  // Undo gives the text back as a draft. Without it, the version and the edited line change at once.
  await button(page, "Undo").click();
  await status.getByText("Not applied yet.").waitFor();
  await assertTexts(edited, ['"health": "dead",']);
  await button(editor, "Discard changes").click();
  await assertTexts(status.locator(".ok"), ["Version 3 is in use."]);
  await assertTexts(edited, ['"health": "alive",']);
  await assertInViewport(edited);
});

test("invalid text is located, and Tab leaves the text unless Ctrl+M is on", async (t) => {
  const page = await openPage(t);
  const editor = await openAssignment(page);
  await paste(page, "{}");
  await assertInViewport(editor.getByRole("status").getByText(/^Line 1, column 1: .*controllerEpoch/));
  assert.ok(await button(editor, "Apply").isDisabled());
  for (const [key, expected] of [
    ["Tab", false],
    ["Shift+Tab", true],
    [process.platform === "darwin" ? "Shift+Alt+m" : "ControlOrMeta+m", true],
    ["Tab", true],
    ["Escape", false],
  ]) {
    await page.keyboard.press(key);
    assert.equal(await isInText(page), expected, key);
  }
});

test("a text with a missing comma cannot be applied, and Esc in the find field closes only that field", async (t) => {
  const page = await openPage(t);
  const editor = await openAssignment(page);
  for (const key of ["ArrowDown", "End", "Backspace"]) await page.keyboard.press(key);
  await assertInViewport(editor.getByRole("status").getByText(/^Line 3, column 3: .*a double quote/));
  for (const name of ["Apply", "Apply without raising the version"]) {
    await assertInViewport(button(editor, name));
    assert.ok(await button(editor, name).isDisabled(), name);
  }
  assert.equal(await editor.getByText("A pin is written as").count(), 0);
  await page.keyboard.press("ControlOrMeta+f");
  await editor.getByLabel("Find in the file").press("Escape");
  assert.equal(await editor.getByLabel("Find in the file").count(), 0);
  assert.ok(await isInText(page));
  await page.keyboard.press("Escape");
  await editor.waitFor({ state: "detached" });
});

test("a draft survives closing the panel, a failover and a reload", async (t) => {
  const page = await openPage(t);
  const editor = await openAssignment(page);
  await beginPin(editor, "search");
  await page.keyboard.type("my-draft");
  await button(editor, "Close").click();
  const reminder = button(page, "Unapplied draft of assignment.json");
  await assertInViewport(reminder);
  await button(page, "Kill kaas-1").click();
  await reminder.click();
  await editor.getByText("It overwrites version 2, which is newer than this text.").waitFor();
  await page.reload();
  await editor.getByText("search is pinned to my-draft").waitFor();
  await button(editor, "Discard changes").click();
  await button(editor, "Close").click();
  assert.equal(await reminder.count(), 0);
});

test("the text is compared with any earlier version", async (t) => {
  const page = await openPage(t);
  const editor = await openAssignment(page);
  await button(page, "Kill kaas-1").click();
  await button(page, "Start kaas-1").click();
  await settled(page);
  const lines = editor.getByRole("region", { name: "Lines changed" });
  for (const version of [2, 1]) {
    await choose(editor, "Compare with", `Version ${version}`);
    await lines.locator("del").getByText(`"assignmentVersion": ${version}`).waitFor();
    await lines.locator("ins").getByText('"assignmentVersion": 3').waitFor();
    await editor
      .getByText(`${await lines.locator("ins").count()} added, ${await lines.locator("del").count()} removed`)
      .waitFor();
  }
  await assertAccessible(page);
  await button(editor, "Back to the text").click();
  await editor.getByRole("textbox", { name: "assignment.json" }).waitFor();
});

test("a text of 100,000 pins is checked after a pause in typing", async (t) => {
  const page = await openPage(t);
  const status = (await openAssignment(page)).getByRole("status");
  const consumerGroups = Array.from({ length: 100_000 }, (_, index) => ({
    groupId: `service-${index}`,
    broker: "kaas-0",
    epoch: 1,
  }));
  const brokers = [{ id: "kaas-0", health: "alive", lastSeen: "" }];
  const head = { controllerEpoch: 1, assignmentVersion: 99, generatedAt: "", controller: "kaas-0" };
  await paste(page, JSON.stringify({ ...head, brokers, partitions: [], consumerGroups }, null, 1));
  await status.getByText("Apply writes version 99").waitFor();
  await status.evaluate((element) => {
    new MutationObserver(() => {
      element.dataset.first ??= element.textContent;
    }).observe(element, { subtree: true, childList: true, characterData: true });
  });
  await page.keyboard.press("ControlOrMeta+Home");
  await page.keyboard.type("x");
  await status.getByText("Line 1, column 1:").waitFor();
  assert.equal(await status.getAttribute("data-first"), "Checking…");
});

test("groups are pasted, generated and removed, and a rejected id stays in the field", async (t) => {
  const page = await openPage(t);
  // The newest release can store the offsets of an id with a slash.
  await chooseOldRelease(page);
  await button(page, "+ Groups").click();
  const editor = region(page, "Add groups");
  await paste(page, "alpha, beta");
  await button(editor, "Add 2 groups").click();
  await assertInViewport(groupChip(page, "beta"));
  await button(editor, "Generate numbered groups").click();
  await editor.getByLabel("Count").fill("600");
  await editor.locator("option:checked", { hasText: /inactive/i }).waitFor({ state: "attached" });
  await editor.getByLabel("Count").fill("3");
  await button(editor, "Generate").click();
  await groupChip(page, "group-3").waitFor();
  await button(editor, "Remove groups").click();
  await button(editor, "Remove beta").click();
  await groupChip(page, "beta").waitFor({ state: "detached" });
  await assertAccessible(page);

  const field = editor.getByRole("textbox", { name: "Group ids" });
  await field.focus();
  await paste(
    page,
    [...Array.from({ length: 2000 }, (_, index) => `bulk-${index}`), "bulk-7", "orders", "not/a/file"].join("\n"),
  );
  await button(editor, "Add 2,001 groups").click();
  await assertTexts(editor.getByRole("status"), [
    "Added 2,000 inactive groups. Skipped 2 that already exist. Skipped 1 that kaas cannot use as the name of an offsets file.",
  ]);
  assert.equal(await field.inputValue(), "not/a/file");
  await editor.getByRole("searchbox").fill("bulk-1999");
  await button(editor, "Remove bulk-1999").click();
  await assertTexts(editor.getByRole("listitem"), []);
});

test("a broker is added by id and removed, and a rejected id stays in the field", async (t) => {
  const page = await openPage(t);
  await choose(page, "View", "Brokers…");
  const editor = page.locator(".editor");
  const field = editor.getByLabel("New broker id");
  await field.fill("foo");
  await field.press("Enter");
  await editor.getByRole("alert").getByText('"foo" is not a broker id. Write one like kaas-3').waitFor();
  await field.fill("kaas-1");
  await field.press("Enter");
  await editor.getByRole("alert").getByText("kaas-1").waitFor();
  assert.equal(await field.inputValue(), "kaas-1");
  await assertAccessible(page);
  await field.fill("kaas-10");
  await field.press("Enter");
  await brokerCard(page, "kaas-10").waitFor();
  await button(editor, "Remove kaas-1").click();
  await assertTexts(editor.getByRole("listitem"), [
    "kaas-0 slot 0 alive",
    "kaas-2 slot 2 alive",
    "kaas-10 slot 1 alive",
  ]);
});

test("a topic is created, grows, cannot shrink, and is deleted", async (t) => {
  const page = await openPage(t);
  await choose(page, "View", "Topics…");
  const editor = region(page, "Topics");
  await editor.getByLabel("New topic").fill("refunds");
  await button(editor, "Add").click();
  const partitions = editor.getByLabel("Partitions of refunds");
  for (const count of ["6", "2"]) {
    await partitions.fill(count);
    await partitions.press("Enter");
    await settled(page);
  }
  await editor.getByRole("alert").waitFor();
  assert.equal(await partitions.inputValue(), "6");
  await assertAccessible(page);
  await button(editor, "Remove refunds").click();
  await partitions.waitFor({ state: "detached" });
});

test("a faulty rule replays the user's own actions, and leads to its argument", async (t) => {
  const page = await openPage(t);
  await button(page, "Kill kaas-1").click();
  await openDesign(page);
  await chooseBadRule(page, "Hash over alive brokers");
  await assertInViewport(page.getByRole("heading", { level: 1, name: "7 coordinator moves instead of 4" }));
  await openDesign(page);
  await button(page.getByRole("group", { name: "Brokers in the hash" }), "Why?").click();
  await page.waitForURL(/design-stable-divisor/);
});

test("one click shows a variant on a fresh page, with its stale groups drawn", async (t) => {
  const page = await openPage(t, { path: "/#cluster.panel=rules" });
  await showBadRules(page);
  await button(page, "Example: Sweep of owned groups only").click();
  await assertInViewport(page.getByRole("heading", { level: 1, name: "4 stale groups instead of 0" }));
  await assertInViewport(
    region(page, "Faulty rule: Sweep of owned groups only")
      .getByRole("button", { name: /, stale group$/ })
      .nth(3),
  );
  await assertInViewport(region(page, "kaas' rules").getByText("Swept 4"));
});

test("a phone shows the faulty run first, and both runs with their brokers in order", async (t) => {
  const page = await openPage(t, { path: "/#cluster.panel=rules", context: PHONE });
  await showBadRules(page);
  await button(page, "Example: Sweep of owned groups only").click();
  const real = page.getByRole("radio", { name: "kaas' rules", exact: true });
  await real.waitFor();
  const brokers = async (run, text) => {
    await region(page, run).getByText(text).waitFor();
    const names = region(page, run).getByText(/^kaas-\d$/);
    return names.allTextContents();
  };
  const order = ["kaas-0", "kaas-1", "kaas-2"];
  assert.deepEqual(await brokers("Faulty rule: Sweep of owned groups only", "4 stale groups in memory"), order);
  await real.click();
  assert.deepEqual(await brokers("kaas' rules", "Swept 4"), order);
});

test("timestamps stay within the editor's pane", async (t) => {
  const page = await openPage(t);
  const editor = await openAssignment(page);
  await editor
    .locator(".cm-line")
    .filter({ hasText: /T\d\d:\d\d/ })
    .first()
    .waitFor();
  assert.equal(await editor.locator(".cm-scroller").evaluate((pane) => pane.scrollWidth - pane.clientWidth), 0);
});

test("after an action the text has most of the column, and each unknown broker is named with its line", async (t) => {
  const page = await openPage(t);
  for (const name of ["Kill kaas-1", "Start kaas-1"]) await button(page, name).click();
  await settled(page);
  const editor = await openAssignment(page);
  const [text, column] = await Promise.all([".editor-code", ".story"].map((one) => page.locator(one).boundingBox()));
  assert.ok(text.height > column.height / 2, `${text.height} of ${column.height}`);

  const pins = Object.entries({ search: "kass-2", orders: "other-7", email: "kass-2" });
  const lines = pins.map(([groupId, broker]) => JSON.stringify({ groupId, broker, epoch: 1 }));
  const head = '"controllerEpoch": 1, "assignmentVersion": 9, "generatedAt": "", "controller": "kaas-0"';
  await paste(page, `{${head}, "brokers": [], "partitions": [], "consumerGroups": [\n${lines.join(",\n")}\n]}`);
  await button(editor, "Line 3:").click();
  await assertTexts(editor.locator(".callout.err p"), [
    "Line 2: search and 1 more are pinned to kass-2, which is not a broker. Did you mean kaas-2?",
    "Line 3: orders is pinned to other-7, which is not a broker.",
  ]);
  await assertTexts(editor.locator(".cm-activeLine"), [`${lines[1]},`]);
});

test("Ctrl+Enter applies only a change, a listed broker that does not exist is named, and Undo brings the text back", async (t) => {
  const page = await openPage(t);
  const editor = await openAssignment(page);
  await page.keyboard.press("ControlOrMeta+Enter");
  await settled(page);
  assert.equal(await page.locator(".story-action").count(), 0);
  await editor.getByRole("textbox").press("ControlOrMeta+a");
  await page.keyboard.press("ControlOrMeta+c");
  const text = await page.evaluate(() => navigator.clipboard.readText());
  await paste(page, text.replace('"id": "kaas-2"', '"id": "kass-2"'));
  await editor.getByText(/^kass-2 is in brokers, but is not a broker of this cluster. Did you mean kaas-2/).waitFor();
  await button(editor, "Apply").click();
  await settled(page);
  await button(page, "Undo").click();
  await editor.getByText(/^Not applied yet/).waitFor();
  await editor.getByText(/^kass-2 is in brokers/).waitFor();
  await button(page, "Redo").click();
  await editor.getByText(/^Not applied yet/).waitFor({ state: "detached" });
});

test("on a phone, Apply is in view while the text is edited", async (t) => {
  const page = await openPage(t, { context: PHONE });
  await button(page, "Kill kaas-1").click();
  await settled(page);
  const editor = await openAssignment(page);
  await page.keyboard.type(" ");
  await assertInViewport(button(editor, "Apply"));
});
