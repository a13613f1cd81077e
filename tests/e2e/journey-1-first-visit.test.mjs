import assert from "node:assert/strict";
import { test } from "node:test";

import { assertHeadline, groupsOn, legend } from "./support/cluster.mjs";
import { assertAccessible, assertInViewport, button, openPage, resize } from "./support/page.mjs";
import { assertTexts, brokerCard, groupChip, inspect } from "./support/panels.mjs";

const MOVED = ["billing", "checkout", "fraud-check", "search"];
const TITLE = "kaas-1 crashed: 4 of 10 groups moved to kaas-2; 24 partitions had no consumer for 3 s";

test("the first screen says what it is in at most 50 controls and 190 words, none under 13 px", async (t) => {
  const page = await openPage(t, { context: { viewport: { width: 1440, height: 900 } } });
  await assertHeadline(
    page,
    "Which broker coordinates a Kafka consumer group?",
    /^A coordinator tracks .* simulates kaas, a /,
  );
  const { controls, wordSizes } = await page.evaluate(countVisible);
  assert.ok(controls > 10 && controls <= 50, `${controls} controls`);
  assert.ok(wordSizes.length > 30 && wordSizes.length <= 190, `${wordSizes.length} words`);
  assert.deepEqual(
    wordSizes.filter((size) => size < 13),
    [],
  );
  await assertTexts(legend(page), []);
  await assertAccessible(page);
});

test("journey 1: one click kills a broker and shows the failover, and one more says why", async (t) => {
  const page = await openPage(t, { context: { reducedMotion: "no-preference" } });
  assert.deepEqual(await groupsOn(page, "kaas-1"), MOVED);
  await page.evaluate(recordFailover);
  await button(page, "Kill kaas-1").click();
  await assertHeadline(page, TITLE, /^The hash still selects kaas-1.* fallback/);
  const { travelled, labels } = await page.evaluate(() => globalThis.failover);
  assert.deepEqual(travelled, MOVED);
  assert.match(
    labels.join("\n"),
    /still using the former coordinator.*consumers joining.*Stable, 2 consumers reading$/s,
  );
  for (const group of MOVED) await assertInViewport(groupChip(brokerCard(page, "kaas-2"), group));
  await assertInViewport(brokerCard(page, "kaas-1").getByText("Its 4 groups moved to kaas-2"));

  const inspector = await inspect(page, "search");
  await assertInViewport(inspector.getByRole("heading", { name: "Why kaas-2?" }));
  await assertInViewport(inspector.getByText(/fallback/).first());
  await assertInViewport(brokerCard(page, "kaas-2"));
});

test("each suggestion of the first screen plays its action", async (t) => {
  const page = await openPage(t);
  for (const [name, title] of [
    [/^Kill a broker/, TITLE],
    [/^Restart all/, /^Rolling restart of 3 brokers: kaas is worse than Apache Kafka/],
  ]) {
    await page.getByRole("button", { name }).press("Enter");
    await assertHeadline(page, title);
    await button(page, "Undo").click();
  }
});

test("the cards stay whole beside the inspector at every height of the window", async (t) => {
  const page = await openPage(t);
  await button(page, "Kill kaas-1").click();
  await assertHeadline(page, TITLE);
  await inspect(page, "search");
  for (let height = 720; height <= 900; height += 10) {
    await resize(page, { width: 1280, height });
    await assertInViewport(brokerCard(page, "kaas-2"));
  }
});

test("with reduced motion the result appears without travel", async (t) => {
  const page = await openPage(t);
  await page.evaluate(recordFailover);
  await button(page, "Kill kaas-1").click();
  await assertHeadline(page, TITLE);
  assert.deepEqual(await page.evaluate(() => globalThis.failover.travelled), []);
  await inspect(page, "search");
  await assertInViewport(page.getByRole("heading", { name: "Why kaas-2?" }));
  await assertAccessible(page);
});

test("a phone can kill a broker and see why a group moved", async (t) => {
  const page = await openPage(t, {
    context: { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
  });
  await assertInViewport(button(page, "Kill kaas-1"));
  await button(page, "Kill kaas-1").click();
  await page.evaluate(() => scrollTo(0, 0));
  await assertHeadline(page, TITLE);
  await assertInViewport(page.getByRole("slider"));
  await inspect(page, "search");
  await assertInViewport(page.getByRole("heading", { name: "Why kaas-2?" }));
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
});

/** Records the groups that are animated sideways, and each accessible name of the group "search". */
function recordFailover() {
  const failover = { travelled: [], labels: [] };
  globalThis.failover = failover;
  const { animate } = Element.prototype;
  Element.prototype.animate = function (...parameters) {
    const { x } = this.getBoundingClientRect();
    const animation = animate.apply(this, parameters);
    if (Math.abs(this.getBoundingClientRect().x - x) > 100) failover.travelled.push(this.dataset.group);
    return animation;
  };
  const observer = new MutationObserver(() =>
    failover.labels.push(document.querySelector("[data-group=search] [role=img]")?.ariaLabel),
  );
  observer.observe(document.body, { subtree: true, attributeFilter: ["aria-label"] });
}

/** Counts the controls, and lists the font size of each word, whose centre can be seen without scrolling. */
function countVisible() {
  const isVisible = (element, box) => {
    if (box.width < 2 || box.height < 2) return false;
    if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) return false;
    const [x, y] = [box.left + box.width / 2, box.top + box.height / 2];
    const clips = [new DOMRect(0, 0, innerWidth, innerHeight)];
    for (let ancestor = element; ancestor !== document.body; ancestor = ancestor.parentElement) {
      const { overflow, display } = getComputedStyle(ancestor);
      if (overflow !== "visible" && !["contents", "inline"].includes(display))
        clips.push(ancestor.getBoundingClientRect());
    }
    return clips.every((clip) => x >= clip.left && x <= clip.right && y >= clip.top && y <= clip.bottom);
  };
  const roles = ["button", "tab", "option", "slider", "switch"].map((role) => `[role=${role}]`);
  const controls = [...document.querySelectorAll(`a[href],button,input,select,textarea,summary,${roles}`)];
  const wordSizes = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = walker.currentNode;
    for (const { 0: word, index } of node.data.matchAll(/\S+/g)) {
      const range = new Range();
      range.setStart(node, index);
      range.setEnd(node, index + word.length);
      if (/[\p{L}\p{N}]/u.test(word) && isVisible(node.parentElement, range.getBoundingClientRect())) {
        wordSizes.push(Number.parseFloat(getComputedStyle(node.parentElement).fontSize));
      }
    }
  }
  return {
    controls: controls.filter((control) => isVisible(control, control.getBoundingClientRect())).length,
    wordSizes,
  };
}
