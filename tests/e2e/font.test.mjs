import assert from "node:assert/strict";
import { test } from "node:test";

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
    await page.locator(".plan div[aria-busy=false] .plan-steps").waitFor();
    assert.deepEqual(await fontsInUse(page), ["Inter Variable, bundled"]);
  });
}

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
