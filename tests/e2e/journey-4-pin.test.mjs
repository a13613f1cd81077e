import assert from "node:assert/strict";
import { test } from "node:test";

import { assertAccessible, assertInViewport, button, choose, openPage } from "./support/page.mjs";
import { assertTexts, beginPin, brokerCard, groupChip, inspect, openAssignment, region } from "./support/panels.mjs";

const assertOn = (page, group, broker) => assertInViewport(groupChip(brokerCard(page, broker), group));

/** Measures the text, because a line's element is as wide as the longest line, which fits only in some fonts. */
async function assertLineShown(editor, text) {
  const isShown = await editor.getByText(text).evaluate(async (line) => {
    // The editor scrolls in the next frame.
    await new Promise(requestAnimationFrame);
    const range = document.createRange();
    range.selectNodeContents(line);
    const { left, right, top, bottom } = range.getBoundingClientRect();
    const y = (top + bottom) / 2;
    return [left + 1, right - 1].every((x) => line.contains(line.getRootNode().elementFromPoint(x, y)));
  });
  assert.ok(isShown, `${text} is clipped or covered`);
}

test("journey 4: a group is pinned by menu and in the JSON", async (t) => {
  const page = await openPage(t);
  const inspector = await inspect(page, "search");
  await choose(inspector, "Pin to broker", "kaas-0");
  await assertOn(page, "search", "kaas-0");
  await assertTexts(region(inspector, "Why kaas-0?").getByRole("listitem"), [
    "Pinned to kaas-0 in assignment.json.",
    "The pin overrides the hash, which selects kaas-1.",
  ]);

  await choose(await inspect(page, "email"), "Pin to broker", "kaas-2");
  const editor = await openAssignment(page);
  await assertOn(page, "email", "kaas-2");
  await assertLineShown(editor, '"groupId": "email"');
  await assertLineShown(editor, '"broker": "kaas-2"');
  await editor.getByText('"groupId": "search"').click();
  assert.equal(await groupChip(page, "search").getAttribute("aria-pressed"), "true");

  await beginPin(editor, "orders");
  await page.keyboard.type("kass-1");
  await assertInViewport(editor.getByText("orders is pinned to kass-1, which is not a broker."));
  await assertAccessible(page);
  await button(editor, "Did you mean kaas-1?").click();
  await assertInViewport(editor.getByText("Apply writes version 4 and moves 1 group."));
  await button(editor, "Apply").click();
  await assertOn(page, "orders", "kaas-1");
  await assertInViewport(editor.getByText("Apply raised assignmentVersion to 4. Version 4 is in use."));
  await button(editor, "Close").click();
  await assertInViewport(page.getByText("kaas-2 swept orders from memory."));
  await page.getByRole("button", { name: /^Brokers load the file/ }).click();
  await assertInViewport(brokerCard(page, "kaas-2").getByText("1 stale group in memory"));
  await page.getByRole("button", { name: /^Brokers sweep/ }).click();
  await assertInViewport(brokerCard(page, "kaas-2").getByText("Swept 1"));
});

test("journey 4: a pin that is applied as typed is ignored, and both panels say why", async (t) => {
  const page = await openPage(t);
  const editor = await openAssignment(page);
  await beginPin(editor, "search");
  await page.keyboard.type("kaas-0");
  await button(editor, "Apply without raising the version").click();
  const reason = "Brokers ignore the file: its assignmentVersion is not above 1, which they have loaded.";
  await assertInViewport(editor.getByText(reason));
  await assertOn(page, "search", "kaas-1");

  await button(editor, "Close").click();
  await inspect(page, "search");
  const why = region(page, "Why kaas-1?");
  await assertInViewport(why.getByText("Not pinned in the assignment that brokers have loaded (version 1)."));
  await assertInViewport(why.getByText(`The file on the volume places it on kaas-0. ${reason}`));

  await button(await openAssignment(page), "Apply").click();
  await assertOn(page, "search", "kaas-0");
});
