// A 1280x720 window at 200 % zoom.
import assert from "node:assert/strict";
import { test } from "node:test";

import { heading } from "./support/documents.mjs";
import { button, idle, openPage, showView } from "./support/page.mjs";
import { settled } from "./support/panels.mjs";
import { atStep, goToStep, openLesson } from "./support/present.mjs";

/** Text and controls that are cut at the side. Tables and code may scroll in a box of their own. */
function findClipped() {
  const isClipped = (element) => {
    const { left, right, width } = element.getBoundingClientRect();
    for (let parent = element.parentElement; parent && width > 1; parent = parent.parentElement) {
      const { overflowX, textOverflow } = getComputedStyle(parent);
      const isPage = parent.matches("html, body, .app, main, main > *");
      if (overflowX === "visible" && !isPage) continue;
      const box = parent.getBoundingClientRect();
      if (left >= box.left - 1 && right <= box.right + 1) continue;
      const isIntended = /auto|scroll/.test(overflowX) || textOverflow === "ellipsis" || box.width <= 1;
      return isPage || !isIntended;
    }
    return false;
  };
  return [
    ...document.querySelectorAll(
      ".app :is(h1, h2, h3, p, li, a, button:not(.skip-link), input, select, label, table, pre)",
    ),
  ]
    .filter((element) => element.checkVisibility() && isClipped(element))
    .map((element) => element.outerHTML.slice(0, 120));
}

test("every view works at 200 % zoom without horizontal clipping", async (t) => {
  const page = await openPage(t, { context: { viewport: { width: 640, height: 360 }, deviceScaleFactor: 2 } });
  const assertFits = async (result) => {
    await result.first().click({ trial: true });
    await idle(page);
    assert.deepEqual(await page.evaluate(findClipped), [], String(result));
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 640);
  };
  const title = page.getByRole("heading", { level: 1 });

  await button(page, "Kill kaas-1").click();
  await settled(page);
  await assertFits(heading(page, /^kaas-1 crashed/));
  await page.locator("[data-group=orders]").click();
  await assertFits(heading(page, "orders"));

  await showView(page, "Diagnose");
  await assertFits(title);
  await button(page, "Try an example volume").click();
  await assertFits(page.locator(".answer-steps").getByText("Save the offsets of all groups"));
  for (const name of ["Groups", "Snapshot"]) {
    await page.getByRole("tab", { name }).click();
    await assertFits(title);
  }

  await showView(page, "Plan");
  await button(page, "Cost of each step").click();
  await assertFits(page.getByRole("columnheader"));

  await showView(page, "Learn");
  await assertFits(title);
  await openLesson(page, "A new consumer gets no partitions");
  await atStep(page, 1);
  await assertFits(button(page, "Next"));
  await goToStep(page, 2);
  await assertFits(button(page, "At 310 s."));
  await button(page, "Close the walkthrough").click();

  await showView(page, "Verify");
  await assertFits(title);
  await page.getByRole("radio", { name: /claims/i }).click();
  await assertFits(title);
});
