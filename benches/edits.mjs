// @ts-check
// How long ten edits of a review play in the page, at real speed.
//
// `node benches/edits.mjs [ORRERY_HTML]` prints the time from each click until a group travels, and until the stage rests.
import { pathToFileURL } from "node:url";

import { chromium } from "playwright-core";

import { executable, FLAGS, singleFile } from "../tests/e2e/support.mjs";

/** The button of each edit, and the items of its menu. */
const EDITS = [
  ["Kill kaas-1"],
  ["Start kaas-1"],
  ["Edit pins", "billing", "Pin it to kaas-0"],
  ["+ Broker"],
  ["Remove kaas-1 from the broker set"],
  ["Kill kaas-0"],
  ["Start kaas-0"],
  ["Edit pins", "email", "Pin it to kaas-3"],
  ["+ Broker"],
  ["Remove kaas-2 from the broker set"],
];

const browser = await chromium.launch({ executablePath: executable(), args: FLAGS });
try {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: "en-US" });
  await page.goto(process.argv[2] ? pathToFileURL(process.argv[2]).href : singleFile);
  const rows = [];
  for (const [name, ...items] of EDITS) {
    const times = page.evaluate(watchEdit);
    await page.getByRole("button", { name, exact: true }).click();
    for (const item of items) await page.getByRole("menuitem", { name: item }).click();
    rows.push({ edit: name, ...(await times) });
  }
  console.table(rows);
  console.log(`All ten: ${rows.reduce((sum, { restMs }) => sum + restMs, 0)} ms`);
} finally {
  await browser.close();
}

/** Runs in the page, from the last click before an edit plays until no group moves any more. */
async function watchEdit() {
  let clickMs = 0;
  addEventListener("click", () => (clickMs = performance.now()), { capture: true });
  let hasPlayed = false;
  /** @type {number | null} */
  let moveMs = null;
  for (;;) {
    await new Promise(requestAnimationFrame);
    const ms = Math.round(performance.now() - clickMs);
    const isPlaying = document.querySelector(".playing") !== null;
    const animations = [...document.querySelectorAll("[data-group]")].flatMap((group) => group.getAnimations());
    const timings = animations.map(({ effect }) => effect?.getComputedTiming());
    // Only a group that changes brokers waits for the others to make room.
    if (timings.some((timing) => timing?.delay && timing.progress)) moveMs ??= ms;
    hasPlayed ||= isPlaying;
    if (hasPlayed && !isPlaying && animations.length === 0) return { moveMs, restMs: ms };
  }
}
