// The room that the page gives to the steps of the built-in walkthroughs, in both languages, on a laptop and on a phone.
// tests/integration/walkthroughs.rs checks that every step's subject fits that room, and that its text is short and filled.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";

import { PHONE } from "./support/drawer.mjs";
import { openPage } from "./support/page.mjs";

const all = ["walkthroughs", "lessons"].flatMap((name) => {
  const folder = new URL(`../../src/content/${name}/`, import.meta.url);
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
      find(`.present-dots :nth-child(${step})[aria-current]`) && find(".present-subject, .present [role=alert]");
    while (!isReady()) await frame();
    // The figure is measured, drawn again and scrolled in separate frames.
    for (let still = 0, previous; still < 5; await frame()) {
      const box = JSON.stringify(find(".present-subject")?.getBoundingClientRect());
      [still, previous] = [box === previous ? still + 1 : 0, box];
    }
    const report = (problem) => problems.push(`${name} ${step}: ${problem}`);
    const window = { top: 0, left: 0, bottom: innerHeight, right: innerWidth };
    const room = find(".present-room")?.getBoundingClientRect();
    for (const [selector, outer] of [
      [".present-caption", window],
      [".present-footer", window],
      [".present-subject", room],
    ]) {
      const box = find(selector)?.getBoundingClientRect();
      if (
        !box ||
        box.top < outer.top - 2 ||
        box.bottom > outer.bottom + 2 ||
        box.left < outer.left - 2 ||
        box.right > outer.right + 2
      )
        report(`${selector} is not in view`);
    }
    if (room.height < 400) report(`the room is only ${room.height} pixels high`);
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
