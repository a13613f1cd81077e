// Groups glide to their new coordinator, also when the browser paints in the middle of a render.
import assert from "node:assert/strict";
import { test } from "node:test";

import { assertHeadline, chooseOldRelease } from "./support/cluster.mjs";
import { PHONE } from "./support/drawer.mjs";
import { assertInViewport, button, openPage } from "./support/page.mjs";
import { groupChip, settled } from "./support/panels.mjs";

const MOVING = { context: { reducedMotion: "no-preference" } };

/** Runs in the page. Returns the x position of a group in each frame that shows it, until it rests on `broker`. */
async function positions([group, broker]) {
  const seen = [];
  for (;;) {
    await new Promise(requestAnimationFrame);
    const chip = document.querySelector(`[data-group="${group}"]`);
    if (!chip || getComputedStyle(chip).opacity === "0") continue;
    seen.push(Math.round(chip.getBoundingClientRect().x));
    // The figure has every row placed once its render is complete, and so has started every animation.
    const isComplete = !document.querySelector(".figure-part:not([style])");
    if (isComplete && chip.closest(`[data-broker="${broker}"]`) && chip.getAnimations().length === 0) return seen;
  }
}

test("on a slow machine, a group is never drawn at its destination before it has travelled there", async (t) => {
  const page = await openPage(t, MOVING);
  await button(page, "Kill kaas-1").click();
  await page.getByRole("button", { name: /^The controller writes/ }).click();
  const browser = await page.context().newCDPSession(page);
  await browser.send("Emulation.setCPUThrottlingRate", { rate: 8 });
  const frames = Promise.all(["billing", "search"].map((group) => page.evaluate(positions, [group, "kaas-2"])));
  await button(page, "Next phase").click();
  for (const seen of await frames) {
    assert.ok(seen[0] < seen.at(-1), `${seen}`);
    assert.deepEqual(
      seen,
      seen.toSorted((one, other) => one - other),
    );
  }
});

test("a group still travels if the page stalls for longer than its glide takes", async (t) => {
  const page = await openPage(t, MOVING);
  const progress = page.evaluate(async () => {
    const seen = [0];
    while (seen.at(-1) < 1) {
      await new Promise(requestAnimationFrame);
      const chip = document.querySelector('[data-broker="kaas-2"] [data-group="billing"]');
      const timing = chip?.getAnimations()[0]?.effect.getComputedTiming();
      if (!timing?.localTime && seen.length === 1) continue;
      seen.push(timing ? timing.localTime / timing.endTime : 1);
      for (const end = performance.now() + 1500; seen.length === 2 && performance.now() < end;);
    }
    return seen;
  });
  await button(page, "Kill kaas-1").click();
  const seen = await progress;
  assert.ok(Math.max(...seen.slice(1).map((share, index) => share - seen[index])) < 0.5, `${seen}`);
});

test("an edit plays without captions; Play has them, and marks the conclusion as the result", async (t) => {
  const page = await openPage(t, MOVING);
  const seen = page.evaluate(async () => {
    const has = (selector) => document.querySelector(selector) !== null;
    const frames = [];
    while (frames.length === 0 || has(".playing")) {
      await new Promise(requestAnimationFrame);
      if (has(".playing")) frames.push([".story-caption", ".story-moment"].some(has));
    }
    return frames;
  });
  await button(page, "Kill kaas-1").click();
  assert.ok(!(await seen).includes(true));
  await settled(page);
  const marks = () => page.locator(".story-ahead, .story-moment span").allInnerTexts();
  assert.deepEqual(await marks(), []);
  await button(page, "Play").click();
  await page.locator(".story-caption").waitFor();
  assert.deepEqual(await marks(), ["Result at the end", "Edits now apply at this moment."]);
});

test("the user can skip to the result, and then play the order of requests that loses offsets", async (t) => {
  const page = await openPage(t, MOVING);
  await chooseOldRelease(page);
  await button(page, "Kill kaas-1").click();
  await settled(page);
  await button(page, "Play").click();
  await button(page, "Skip to the result").click();
  await button(page, "Play").and(page.locator(":focus")).waitFor();
  assert.equal(await page.getByRole("timer").innerText(), "00:46.0");
  assert.match(
    await page.locator(".story-risk").innerText(),
    /^4 groups can have offsets erased on real kaas 0.3.7. .* They lost none/,
  );
  await button(page, "Show how").click();
  await page
    .getByRole("dialog")
    .getByText(/kaas-1.*: billing moves from kaas-1 to kaas-2/)
    .waitFor();
  await button(page, "Play it on this cluster").click();
  await button(page, "Skip to the result").click();
  await assertHeadline(page, /billing lost committed offsets$/);
});

test("the route follows a group that has moved, and the link below the cards stays with it", async (t) => {
  const page = await openPage(t);
  await button(page, "+ Broker").click();
  await button(page, "Remove kaas-3 from the broker set").click();
  await settled(page);
  const followed = await page.locator(".route-group").textContent();
  await page.getByRole("button", { name: new RegExp(`^${followed}, from kaas-3`) }).waitFor();
  await groupChip(page, "billing").hover();
  assert.equal(await page.locator(".route-group").textContent(), "billing");
  assert.match(await page.locator(".cluster-open").textContent(), new RegExp(followed));
});

test("on a slow machine, groups also travel while an edit plays, and each phase is named on a phone", async (t) => {
  const page = await openPage(t, MOVING);
  const browser = await page.context().newCDPSession(page);
  await browser.send("Emulation.setCPUThrottlingRate", { rate: 6 });
  const frames = page.evaluate(positions, ["billing", "kaas-2"]);
  await button(page, "Kill kaas-1").click();
  const seen = await frames;
  assert.ok(new Set(seen).size > 2, `${seen}`);
  assert.deepEqual(
    seen,
    seen.toSorted((one, other) => one - other),
  );

  const phone = await openPage(t, { context: { ...PHONE, ...MOVING.context } });
  const names = phone.evaluate(async () => {
    const inView = new Set();
    while (inView.size === 0 || document.querySelector(".playing")) {
      await new Promise(requestAnimationFrame);
      const name = document.querySelector(".figure-part[style] > svg > .phase-name");
      const [above, below] = [".cluster-headline", ".story-controls"].map((bar) =>
        document.querySelector(bar).getBoundingClientRect(),
      );
      const box = name?.getBoundingClientRect();
      if (box?.top >= above.bottom && box.bottom <= below.top) inView.add(name.textContent);
    }
    return [...inView];
  });
  await button(phone, "Kill kaas-1").click();
  assert.deepEqual(await names, [
    "Kill kaas-1",
    "Controller notices",
    "Controller writes v2",
    "Brokers load v2",
    "Consumers rejoin",
    "Consumers resume",
  ]);
  await button(phone, "Previous phase").click();
  await assertInViewport(phone.locator(".story-caption"));
});

test("a phone shows which broker has swept how many groups, although it starts below the screen", async (t) => {
  const phone = await openPage(t, { context: { ...PHONE, ...MOVING.context } });
  for (const edit of ["Kill kaas-1", "Start kaas-1"]) {
    await button(phone, edit).click();
    await phone.locator(".playing").waitFor();
    await phone.locator(".playing").waitFor({ state: "detached" });
  }
  const swept = await phone.getByText("Swept 4").first().boundingBox();
  const controls = await phone.locator(".story-controls").boundingBox();
  assert.ok(swept.y > 0 && swept.y + swept.height <= controls.y, JSON.stringify([swept, controls]));
});
