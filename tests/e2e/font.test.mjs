import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { test } from "node:test";

import { CHARACTERS } from "../../xtask/js/font.js";
import { assertHeadline } from "./support/cluster.mjs";
import { button, openPage, showView, singleFile } from "./support/page.mjs";
import { inspect } from "./support/panels.mjs";

for (const [name, url] of [
  ["the site", undefined],
  ["the single file", singleFile],
]) {
  test(`${name} draws all English text but code in its own font`, async (t) => {
    const page = await openPage(t, { url });
    await button(page, "Kill kaas-1").click();
    await assertHeadline(page, /^kaas-1 crashed/);
    await inspect(page, "search");
    assert.deepEqual(await fontsInUse(page), ["Inter Variable, bundled"]);
    await showView(page, "Plan");
    await page.locator(".summary-line", { hasText: "Cost of each step" }).click();
    await page.locator(".plan div[aria-busy=false] .plan-steps").waitFor();
    assert.deepEqual(await fontsInUse(page), ["Inter Variable, bundled"]);
  });
}

test("the core has the advance widths of the page's font", async (t) => {
  const page = await openPage(t);
  // The font has no glyph for these, so their width depends on the machine.
  const characters = CHARACTERS.replace(/[\u00ad\u0149\u2028-\u202e]/g, "");
  await page.locator("#app").evaluate((app, textContent) => {
    app.append(Object.assign(document.createElement("p"), { textContent }));
  }, characters);
  assert.deepEqual(await fontsInUse(page), ["Inter Variable, bundled"]);
  const widths = await page.evaluate(async (characters) => {
    await document.fonts.load("13px Inter");
    const context = document.createElement("canvas").getContext("2d");
    const width = (character, weight) => {
      context.font = `${weight} 1000px Inter`;
      return Math.round(context.measureText(character).width);
    };
    return [...characters].toSorted().map((one) => [one.codePointAt(0), width(one, 400), width(one, 600)]);
  }, characters);
  const rows = [];
  for (const [code, ...pair] of widths) {
    const last = rows.at(-1);
    if (last && last.first + last.pairs.length === code && last.pairs.length < 12) last.pairs.push(pair);
    else rows.push({ first: code, pairs: [pair] });
  }
  const line = ({ first, pairs }) => `(0x${first.toString(16)}, &[${pairs.map((pair) => `(${pair})`).join(", ")}]),`;
  const table = `// Written by tests/e2e/font.test.mjs with ORRERY_BLESS=1.\n&[\n${rows.map(line).join("\n")}\n]\n`;
  const file = new URL("../../src/stage/figure/draw/advances.in", import.meta.url);
  if (process.env.ORRERY_BLESS) writeFileSync(file, table);
  assert.equal(readFileSync(file, "utf8"), table);
});

/** Asks Chromium which fonts supplied the glyphs, which the styles alone do not tell. */
async function fontsInUse(page) {
  const session = await page.context().newCDPSession(page);
  const { root } = await session.send("DOM.getDocument");
  await session.send("CSS.enable");
  const selector = "#app :not(:has(*), code, pre, kbd, .mono, :is(code, pre, .mono) *, :empty)";
  const { nodeIds } = await session.send("DOM.querySelectorAll", { nodeId: root.nodeId, selector });
  const replies = await Promise.all(nodeIds.map((nodeId) => session.send("CSS.getPlatformFontsForNode", { nodeId })));
  await session.detach();
  const fonts = replies.flatMap((reply) => reply.fonts);
  return [...new Set(fonts.map((font) => `${font.familyName}, ${font.isCustomFont ? "bundled" : "installed"}`))];
}
