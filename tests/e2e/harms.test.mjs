// The Diagnose view names every harm of an incident.
import assert from "node:assert/strict";
import { test } from "node:test";

import { incident } from "../support/node/faults.mjs";
import { drop } from "./support/documents.mjs";
import { assertAccessible, openPage } from "./support/page.mjs";

for (let seed = 1; seed <= 6; seed++) {
  test(`seed ${seed}: the page names each of two to five faults`, async (t) => {
    const { faults, copies } = incident(seed);
    const page = await openPage(t);
    await drop(page, copies);
    const harms = page.locator(".report-answer .answer-harms > li");
    await harms.first().waitFor();
    const texts = await harms.allInnerTexts();
    const unlisted = faults.filter(
      ({ label, name }) => !texts.some((text) => text.startsWith(label) && text.includes(name)),
    );
    // The worst one stands below the conclusion.
    assert.ok(unlisted.length <= 1, texts.join("\n"));
    for (const { name } of unlisted)
      assert.ok((await page.locator(".report-answer .answer-reason").innerText()).includes(name), name);
    if (seed <= 2) await assertAccessible(page);
  });
}
