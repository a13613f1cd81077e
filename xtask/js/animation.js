// @ts-check
// Makes the README's pictures: the protocol comparison, and an animation of dist/orrery.html with a kill, a pin and the sweep.
// The page runs on a virtual clock, so the result does not depend on the speed of the machine.
import { execFileSync } from "node:child_process";
import { writeFile } from "node:fs/promises";

import { chromium } from "playwright-core";
import UPNG from "upng-js";

import { executable, FLAGS, singleFile } from "../../tests/e2e/support.mjs";

/** @import { Locator, Page } from "playwright-core" */
/** @typedef {{ png: Buffer, ms: number }} Frame */

const OUTPUT = new URL("../../docs/failover.png", import.meta.url);
const COMPARISON = new URL("../../docs/protocols.svg", import.meta.url);
const DEPLOYMENT = ["deploy", "--partitions=12", "--assign-ms=500", "--format=svg"];
const VIEWPORT = { width: 1440, height: 900 };
const FRAME_MS = 80;
const TOTAL_MS_MAX = 15_000;
const COLOURS = 256;

await writeFile(COMPARISON, execFileSync(process.execPath, ["npm/dist/cli.js", ...DEPLOYMENT]));

const browser = await chromium.launch({ executablePath: executable(), args: FLAGS });
try {
  const frames = await record(await browser.newPage({ viewport: VIEWPORT, locale: "en-US", colorScheme: "light" }));
  const ms = frames.reduce((sum, frame) => sum + frame.ms, 0);
  if (ms > TOTAL_MS_MAX) throw new Error(`the animation lasts ${ms} ms, and may last ${TOTAL_MS_MAX} ms`);
  const image = encode(frames);
  await writeFile(OUTPUT, image);
  console.log(`docs/failover.png: ${frames.length} frames, ${ms} ms, ${Math.round(image.length / 1024)} KiB`);
} finally {
  await browser.close();
}

/** @param {Page} page */
async function record(page) {
  await page.clock.install({ time: 0 });
  await page.goto(singleFile);
  const kill = page.getByRole("button", { name: "Kill kaas-1", exact: true });
  await kill.waitFor();
  await page.clock.pauseAt(3_600_000);
  await page.evaluate(useSmallFrameIds);
  const frames = [await capture(page, 800), ...(await play(kill, 1600))];
  frames.push(await press(page.getByRole("button", { name: "Edit pins" })));
  await capture(page, FRAME_MS);
  frames.push(await press(page.getByRole("menuitem", { name: "billing" })));
  await capture(page, FRAME_MS);
  return [...frames, ...(await play(page.getByRole("menuitem", { name: "Pin it to kaas-0" }), 2400))];
}

/**
 * Returns the frames of a control's action, up to its result.
 * @param {Locator} control
 * @param {number} restMs How long the result stands.
 */
async function play(control, restMs) {
  const page = control.page();
  const frames = [await press(control)];
  let playedMs = 0;
  do {
    playedMs += FRAME_MS;
    if (playedMs > TOTAL_MS_MAX) throw new Error(`the action is still playing after ${TOTAL_MS_MAX} ms`);
    const [last, frame] = [frames[frames.length - 1], await capture(page, FRAME_MS)];
    // While a phase is held, the picture stands still.
    if (Buffer.compare(last.png, frame.png) === 0) last.ms += frame.ms;
    else frames.push(frame);
  } while (await page.getByRole("button", { name: "Pause" }).isVisible());
  return [...frames, await capture(page, restMs)];
}

/** The virtual clock's frame ids exceed the 32 bits that web-sys keeps, so the page could not cancel a frame. */
function useSmallFrameIds() {
  const { requestAnimationFrame: request, cancelAnimationFrame: cancel } = window;
  const offset = request(() => {});
  window.requestAnimationFrame = (callback) => request(callback) - offset;
  window.cancelAnimationFrame = (id) => cancel(id + offset);
}

/**
 * Returns a frame in which the control is outlined, and clicks it.
 * @param {Locator} control
 */
async function press(control) {
  await control.evaluate((element) => element.style.setProperty("outline", "4px solid orange"));
  const frame = await capture(control.page(), 480);
  await control.evaluate((element) => element.style.removeProperty("outline"));
  await control.dispatchEvent("click");
  return frame;
}

/**
 * Advances the page by one frame and takes a screenshot, to be shown for `ms`.
 * @param {Page} page
 * @param {number} ms
 * @returns {Promise<Frame>}
 */
async function capture(page, ms) {
  await page.clock.runFor(FRAME_MS);
  // The virtual clock drives the groups' glides, but not the animations of the style sheets.
  await page.evaluate((step) => {
    for (const animation of document.getAnimations()) {
      if (animation.constructor === Animation) continue;
      const elapsed = animation.playState === "paused" ? Number(animation.currentTime) : 0;
      animation.pause();
      animation.currentTime = elapsed + step;
    }
  }, ms);
  return { png: await page.screenshot(), ms };
}

/**
 * Returns an animated PNG.
 * @param {Frame[]} frames
 */
function encode(frames) {
  const pixels = frames.flatMap(({ png }) => UPNG.toRGBA8(UPNG.decode(new Uint8Array(png).buffer)));
  const delays = frames.map(({ ms }) => ms);
  return Buffer.from(UPNG.encode(pixels, VIEWPORT.width, VIEWPORT.height, COLOURS, delays));
}
