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
    for (const { label, name } of faults) {
      const isNamed = (text) => text.startsWith(label) && text.includes(name);
      assert.ok(texts.some(isNamed), `${label} ${name}\n${texts.join("\n")}`);
    }
    if (seed <= 2) await assertAccessible(page);
  });
}
