// Journey: Back, Forward, reload and a shared link in each view.
import assert from "node:assert/strict";
import { test } from "node:test";

import { heading, reload } from "./support/documents.mjs";
import { assertInViewport, button, copyLink, idle, openFile, openPage, showView, snapshot } from "./support/page.mjs";
import { inspect, settled } from "./support/panels.mjs";
import { goToStep, openLesson } from "./support/present.mjs";

const LESSON = "A new consumer gets no partitions";

const VIEWS = {
  Cluster: {
    async visit(page) {
      await button(page, "Kill kaas-1").click();
      await settled(page);
      await inspect(page, "search");
    },
    evidence: (page) => [heading(page, /^kaas-1 crashed/), heading(page, "search")],
  },
  Diagnose: {
    async visit(page) {
      await openFile(page, snapshot("messy"));
      await page.getByRole("tab", { name: "Groups" }).click();
    },
    evidence: (page) => [
      page.getByRole("row", { name: /^roaster-ctl/ }),
      page.getByRole("tabpanel", { name: "Groups" }).getByRole("columnheader").first(),
    ],
  },
  Plan: {
    async visit(page) {
      await openFile(page, snapshot("healthy"));
      await button(page, "Plan a restart").click();
      await button(page, /^Change the plan/).click();
      await page.getByLabel("How brokers stop").selectOption({ label: "SIGKILL" });
    },
    evidence: (page) => [
      page.getByText("Rolling restart of healthy.tar"),
      page
        .getByLabel("How brokers stop")
        .filter({ has: page.getByRole("option", { name: "SIGKILL", selected: true }) }),
    ],
  },
  Learn: {
    async visit(page) {
      await showView(page, "Learn");
      await openLesson(page, LESSON);
      await goToStep(page, 2);
    },
    // A lesson has its own bar in place of the header.
    bar: (page) => page.locator(".present-bar"),
    current: (page) => page.getByRole("button", { name: /^Step 2 of/ }).and(page.locator("[aria-current=step]")),
    evidence: (page) => [button(page, "At 310 s."), page.locator(".present-title").getByText(LESSON)],
  },
  Verify: {
    visit: (page) => showView(page, "Verify"),
    evidence: (page) => [heading(page, /guarantees/).first()],
  },
};

for (const [view, { visit, evidence, bar, current }] of Object.entries(VIEWS)) {
  test(`${view} survives reload, Back, Forward and a link`, async (t) => {
    async function assertShown(page) {
      await (current?.(page) ?? page.getByRole("banner").locator("[aria-current=page]", { hasText: view })).waitFor();
      for (const locator of evidence(page)) await assertInViewport(locator);
      await idle(page);
      assert.deepEqual(await page.getByRole("alert").allInnerTexts(), []);
    }
    const page = await openPage(t);
    await visit(page);
    await assertShown(page);
    await reload(page);
    await assertShown(page);

    await page.goBack();
    await evidence(page).at(-1).waitFor({ state: "detached" });
    await idle(page);
    assert.deepEqual(await page.getByRole("alert").allInnerTexts(), []);
    await page.goForward();
    await assertShown(page);
    await assertShown(await openPage(t, { url: await copyLink(page, bar?.(page)) }));
  });
}
