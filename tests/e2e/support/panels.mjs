// Helpers for the inspector and the editors of the Cluster view.
import assert from "node:assert/strict";

import { button, idle, rendered } from "./page.mjs";

export function region(scope, name) {
  return scope.getByRole("region", { name, exact: true });
}

export function brokerCard(page, broker) {
  return page.getByRole("group", { name: broker, exact: true });
}

export function groupChip(scope, group) {
  return scope.getByRole("button", { name: new RegExp(`^${group},(?!.*stale group)`) }).first();
}

/** Selects a group and returns its inspector. */
export async function inspect(page, group) {
  await groupChip(page, group).click();
  return region(page, group);
}

/** Waits until the last edit has been computed and has played to its end. */
export async function settled(page) {
  await idle(page);
  await page.getByRole("button", { name: "Play", exact: true, includeHidden: true }).waitFor({ state: "attached" });
  await rendered(page);
}

/** Asserts the visible text of all matching elements, ignoring line breaks. */
export async function assertTexts(locator, expected) {
  await settled(locator.page());
  const texts = await locator.allInnerTexts();
  assert.deepEqual(
    texts.map((text) => text.replace(/\s+/g, " ").trim()),
    expected,
  );
}

/** Asserts that each consumer reads one of these shares. In kaas, random member ids decide which. */
export async function assertReading(consumers, shares) {
  await settled(consumers.page());
  const texts = await consumers.allTextContents();
  assert.deepEqual(texts.map((text) => text.split(" · reading ")[1]).toSorted(), shares.toSorted());
}

/** Opens the editor of assignment.json and returns its panel once the text has the focus. */
export async function openAssignment(page) {
  await button(page, "Edit assignment.json").click();
  await page.locator(".cm-content:focus").waitFor();
  return region(page, "assignment.json");
}

/** Replaces the text of the focused field from the clipboard. */
export async function paste(page, text) {
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.press("ControlOrMeta+v");
}

/** Rewrites the editor's text with a pin of the group, and leaves the cursor in its empty broker. */
export async function beginPin(editor, groupId) {
  const page = editor.page();
  await editor.getByRole("textbox").press("ControlOrMeta+a");
  await page.keyboard.press("ControlOrMeta+c");
  const file = JSON.parse(await page.evaluate(() => navigator.clipboard.readText()));
  const others = (file.consumerGroups ?? []).filter((pin) => pin.groupId !== groupId);
  file.consumerGroups = [...others, { groupId, broker: "|", epoch: 1 }];
  const [head, tail] = JSON.stringify(file, null, 2).split("|");
  await paste(page, tail);
  await page.keyboard.press("ControlOrMeta+Home");
  await page.evaluate((text) => navigator.clipboard.writeText(text), head);
  await page.keyboard.press("ControlOrMeta+v");
}
