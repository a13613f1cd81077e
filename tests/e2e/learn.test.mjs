// The tour and the course.
import assert from "node:assert/strict";
import { test } from "node:test";

import { assertNoHorizontalScroll, PHONE } from "./support/drawer.mjs";
import { assertAccessible, assertInViewport, button, choose, openPage } from "./support/page.mjs";
import { brokerCard, groupChip } from "./support/panels.mjs";
import { atStep, explore, goToStep, stepTitle } from "./support/present.mjs";

const answers = (page) => page.getByRole("group", { name: "Predict" }).getByRole("button");

test("the tour plays by keyboard, Explore shows its step, and Back returns", async (t) => {
  const page = await openPage(t);
  await button(page, "Take the two-minute tour").click();
  await atStep(page, 1);
  await assertAccessible(page);
  await page.keyboard.press("Enter");
  await atStep(page, 2);
  const title = await stepTitle(page).innerText();
  await explore(page);
  await assertInViewport(groupChip(brokerCard(page, "kaas-2"), "search"));
  await page.goBack();
  await atStep(page, 2);
  await page.reload();
  await atStep(page, 2);
  assert.equal(await stepTitle(page).innerText(), title);
  await page.keyboard.press("Escape");
  await assertInViewport(groupChip(brokerCard(page, "kaas-1"), "search"));
  await choose(page, "More", "Start the tour");
  await atStep(page, 1);
});

test("a released link to a page of the tour opens that step", async (t) => {
  await atStep(await openPage(t, { path: "/#cluster.tour=3" }), 3);
});

test("with motion, a step starts before its event", async (t) => {
  const page = await openPage(t, { path: "/#lesson=tour&step=2", context: { reducedMotion: "no-preference" } });
  await page.locator(".present-room[aria-busy=true]").waitFor();
  await atStep(page, 2);
});

test("the course counts from 1, a wrong answer is explained, a setting picks a run, and only a correct answer earns a tick", async (t) => {
  const page = await openPage(t, { path: "/#view=learn" });
  const ticks = page.getByRole("main").locator('use[href="#i-check"]');
  assert.match(await page.locator(".learn-index li").first().innerText(), /^Lesson 1\n/);
  await assertInViewport(button(page, "Start with lesson 1"));
  await page.getByRole("button", { name: /^Basics · 11 lessons, about \d+ minutes/ }).click();
  await page.locator(".learn-picture .figure").nth(1).waitFor();
  await button(page, "What does a consumer read?").click();
  await atStep(page, 1);
  for (let step = 2; (await answers(page).count()) === 0; step++) await goToStep(page, step);
  await answers(page).first().click();
  await assertInViewport(page.getByRole("button", { name: /Incorrect$/ }));
  await assertInViewport(page.getByText("a consumer can read any number of partitions"));
  await assertAccessible(page);
  await button(page, "Close the walkthrough").click();
  await page.getByText("0 of 11 answered correctly").waitFor();
  await page.goBack();
  await page.getByRole("button", { name: /Right answer$/ }).click();
  for (let step = 2; (await page.getByRole("radio").count()) === 0; step++) await goToStep(page, step);
  const figure = await page.locator(".present-room").innerText();
  await page.getByRole("radio").last().click();
  assert.notEqual(await page.locator(".present-room").innerText(), figure);
  await goToStep(page, await page.locator(".present-dots button").count());
  await assertAccessible(page);
  await assertInViewport(page.locator(".present-code mark").first());
  await button(page, "Next lesson").click();
  await page.getByText("Lesson 8").waitFor();
  await button(page, "Close the walkthrough").click();
  await page.reload();
  await page.getByText("1 of 11 answered correctly").click();
  await ticks.waitFor();
  assert.equal(await ticks.count(), 1);
});

test("an embedded lesson works on a phone", async (t) => {
  const page = await openPage(t, { path: "/?embed=1&lesson=five-minute-rebalance", context: PHONE });
  assert.equal(await page.getByRole("banner").isVisible(), false);
  await goToStep(page, 2);
  await button(page, "At 310 s.").click();
  await assertInViewport(page.getByText("Correct", { exact: true }));
  await assertNoHorizontalScroll(page);
  await assertAccessible(page);
});

test("an unknown lesson is named", async (t) => {
  const page = await openPage(t, { path: "/?lesson=__proto__" });
  assert.equal(await page.getByRole("main").getByRole("alert").innerText(), "There is no lesson named __proto__.");
});

test("the design of kaas is in Learn, and each argument has its conclusion and its figure", async (t) => {
  const page = await openPage(t, { path: "/#view=learn" });
  await page.getByRole("tab", { name: "The design of kaas" }).click();
  await page.locator(".learn-design .figure").nth(8).waitFor();
  await page.getByText("Dividing by the alive brokers also moves 2 healthy groups").waitFor();
  await button(page, "Why the hash divides by all brokers").click();
  await atStep(page, 1);
});

test("the runbook lists its results beside the open entry", async (t) => {
  const page = await openPage(t, { path: "/#view=learn&learn.tab=runbook&learn.entry=UNKNOWN_MEMBER_ID" });
  const third = page.getByRole("group", { name: "Runbook" }).getByRole("button").nth(2);
  await assertInViewport(third);
  await third.click();
  await assertInViewport(page.getByRole("heading", { name: await third.innerText() }));
});

for (const [name, context] of [
  ["desktop", undefined],
  ["phone", PHONE],
]) {
  test(`on a ${name}, the path for kaas is taken by keyboard, and leads to the drills`, async (t) => {
    const page = await openPage(t, { path: "/#view=learn", context });
    await assertInViewport(page.getByText("6 lessons, about 20 minutes"));
    await button(page, "Start with lesson 1").press("Enter");
    for (let lesson = 1; lesson <= 6; lesson++) {
      await page.locator(".present-title").getByText(`Lesson ${lesson}`).waitFor();
      const count = await page.locator(".present-dots button").count();
      for (let step = 1; step <= count; step++) {
        await atStep(page, step);
        if ((await answers(page).count()) > 0) await answers(page).first().press("Enter");
        if (step === count) {
          await assertInViewport(page.locator(".present-answer .answer-conclusion"));
          await assertNoHorizontalScroll(page);
          await assertAccessible(page);
        }
        await page.locator(".present-next").press("Enter");
      }
    }
    await page.getByText("2 of 6 answered correctly").first().waitFor();
    await button(page, "Try the five drills").press("Enter");
    await page.getByRole("heading", { name: "Drill 1 of 5" }).waitFor();
  });
}

test("the tour shows what the sweep keeps and drops, and ends with a loss of offsets", async (t) => {
  const page = await openPage(t, { path: "/#lesson=tour&step=5" });
  for (const word of ["kept", "dropped"]) await page.locator(".present-room").getByText(word).first().waitFor();
  await goToStep(page, 7);
  assert.match(await stepTitle(page).innerText(), /^search returns to kaas-1, whose stale cache rewinds its offsets$/);
  await page.locator(".present-room").getByText("292, was 503").first().waitFor();
});

test("the explanation of a wrong answer stands under that answer", async (t) => {
  const page = await openPage(t, { path: "/#lesson=move-rewinds-offsets&step=2" });
  await page.locator(".present-answers button").first().click();
  await page.locator(".present-answers [aria-pressed=true] + .present-why").waitFor();
});
