// The room that the page gives to the steps of the built-in walkthroughs, in both languages, on a laptop and on a phone.
// src/tools/pictures/tests/slides checks that every figure is whole in that room, and fills it.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";

import { PHONE } from "./support/drawer.mjs";
import { openPage } from "./support/page.mjs";

const all = ["walkthroughs", "lessons"].flatMap((name) => {
  const folder = new URL(`../../src/tools/content/${name}/`, import.meta.url);
  const files = readdirSync(folder).map((file) => JSON.parse(readFileSync(new URL(file, folder), "utf8")));
  return files.map((file) => ({ name: file.name, steps: file.walkthrough ?? file.scenario.walkthrough }));
});

/** Of each layout, the steps with the most text, which have the least room. */
function longestSteps(language) {
  const layouts = new Map();
  for (const { name, steps } of all) {
    for (const [index, step] of steps.entries()) {
      const { figure, compare = [], choose, answers = [], code = [] } = step;
      const layout = JSON.stringify([figure, compare.length, choose, answers.length, code.length > 0]);
      const texts = [step.title, step.text, ...answers.map(({ text }) => text), ...compare.map(({ label }) => label)];
      const { length } = texts.map((text) => text?.[language] ?? text).join("");
      layouts.set(layout, [...(layouts.get(layout) ?? []), { name, first: index + 1, last: index + 1, length }]);
    }
  }
  return [...layouts.values()].flatMap((steps) => steps.sort((a, b) => b.length - a.length).slice(0, 2));
}

/** Runs in the page: steps through a walkthrough with the arrow key, and returns what is wrong. */
async function play({ name, first, last }) {
  const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const find = (selector) => document.querySelector(selector);
  location.hash = "view=learn";
  while (find(".present")) await frame();
  location.hash = `view=learn&lesson=${name}&step=${first}`;
  const problems = [];
  for (let step = first; step <= last; step++) {
    const isReady = () =>
      find(`.present-dots :nth-child(${step})[aria-current]`) && find(".present-room > *, .present [role=alert]");
    while (!isReady()) await frame();
    // The room is measured and the figure is drawn again in separate frames.
    for (let still = 0, previous; still < 5; await frame()) {
      const box = JSON.stringify(find(".present-room > *")?.getBoundingClientRect());
      [still, previous] = [box === previous ? still + 1 : 0, box];
    }
    const report = (problem) => problems.push(`${name} ${step}: ${problem}`);
    const isPhone = innerWidth < 760;
    for (const selector of [".present-caption", ".present-nav", ".present-room > *"]) {
      const box = find(selector)?.getBoundingClientRect();
      const isLow = box?.bottom > innerHeight + 1 && !(isPhone && selector.includes("room"));
      if (!box || isLow || box.left < -1 || box.right > innerWidth + 1) report(`${selector} is not in view`);
    }
    for (const selector of [".present-words", ".present-room"]) {
      if (find(selector).scrollHeight > find(selector).clientHeight + 1) report(`${selector} scrolls`);
    }
    const { width, height } = find(".present-stage").getBoundingClientRect();
    const least = find(".present-step.beside") ? [890, 640] : [1250, find(".present-answers") ? 400 : 470];
    if (!isPhone && find(".present-figures") && (width - 28 < least[0] || height - 24 < least[1]))
      report(`the stage is only ${width}x${height}`);
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight", bubbles: true }));
  }
  return problems;
}

async function assertInView(t, context, ranges) {
  const page = await openPage(t, { path: "/#view=learn", context });
  const problems = [];
  for (const range of ranges) problems.push(...(await page.evaluate(play, range)));
  assert.deepEqual(problems, []);
}

test("every step is drawn in view at 1280x720 in en-US", (t) =>
  assertInView(
    t,
    { locale: "en-US" },
    all.map(({ name, steps }) => ({ name, first: 1, last: steps.length })),
  ));

for (const [size, context, locale] of [
  ["1280x720", {}, "zh-CN"],
  ["390x844", PHONE, "en-US"],
  ["390x844", PHONE, "zh-CN"],
]) {
  test(`the longest steps of each layout are in view at ${size} in ${locale}`, (t) =>
    assertInView(t, { ...context, locale }, longestSteps(locale.slice(0, 2))));
}
