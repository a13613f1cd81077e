// The controls of the column: undo, play, step and seek.
import assert from "node:assert/strict";
import { test } from "node:test";

import { kill, position, scenario, settled, showTab } from "./support/drawer.mjs";
import { button, choose, command, idle, openPage, openScenario } from "./support/page.mjs";

test("an action plays to its settled state, and Pause stops inside it", async (t) => {
  const page = await openPage(t, { context: { reducedMotion: "no-preference" } });
  await showTab(page, "Steps");
  await choose(page, "Speed 1×", "0.1×");
  await button(page, "Kill kaas-1").click();
  await page
    .getByRole("timer")
    .filter({ hasNotText: /00:[14]0.0/ })
    .waitFor();
  await button(page, "Pause").click();
  const slider = page.getByRole("slider", { name: "Time" });
  const [paused, end] = [await slider.inputValue(), await slider.getAttribute("max")];
  assert.ok(Number(paused) > 40_000 && Number(paused) < Number(end), paused);
  await choose(page, "Speed 0.1×", "10×");
  assert.equal(await slider.inputValue(), paused);
  await button(page, "Play").click();
  await settled(page);
  assert.equal(await slider.inputValue(), end);
});

test("with reduced motion an action jumps to its end, and Play replays it until the user seeks", async (t) => {
  const page = await openPage(t);
  await showTab(page, "Events");
  await choose(page, "Speed 1×", "0.1×");
  await kill(page, "kaas-1");
  const end = await position(page);
  await page.getByRole("slider", { name: "Time" }).press("Space");
  await button(page, "Pause").waitFor();
  assert.notEqual(await position(page), end);
  await page.keyboard.press("End");
  await settled(page);
  assert.equal(await position(page), end);
});

test("the commands, the keys and the slider move through time", async (t) => {
  const page = await openPage(t);
  await kill(page, "kaas-1");
  await command(page, "Previous action");
  assert.equal(await position(page), "00:40.000, Add 10 groups");
  await page.getByLabel("Kill kaas-1", { exact: true }).waitFor();
  await command(page, "Next completed rebalance");
  assert.equal(await position(page), "00:45.100, Kill kaas-1");
  await command(page, "Previous completed rebalance");
  assert.equal(await position(page), "00:03.000, Add 10 groups");
  const slider = page.getByRole("slider", { name: "Time" });
  for (const [key, expected] of [
    [".", "00:40.000, Kill kaas-1"],
    [".", "00:42.000, Kill kaas-1"],
    [",", "00:40.000, Kill kaas-1"],
    ["]", "00:42.000, Kill kaas-1"],
    ["[", "00:00.000, Initial state"],
  ]) {
    await slider.press(key);
    assert.equal(await position(page), expected, key);
  }
  await slider.fill("39500");
  assert.equal(await page.getByRole("timer").innerText(), "00:39.5");
  await slider.press("ArrowRight");
  assert.equal(await position(page), "00:40.000, Kill kaas-1");
});

test("Wait extends the run, and Undo and Redo keep the focus", async (t) => {
  const page = await openPage(t);
  assert.ok(await button(page, "Undo").isHidden());
  await command(page, "Wait 10 s");
  await idle(page);
  for (const [name, time] of [
    ["Undo", "00:10.0"],
    ["Redo", "00:20.0"],
  ]) {
    await button(page, name).press("Enter");
    await settled(page);
    assert.equal(await page.getByRole("timer").innerText(), time);
    assert.equal(await page.locator(":focus").innerText(), name);
  }
});

test("a scenario names the volume that it plays without, and a keyboard edit keeps the focus", async (t) => {
  const page = await openPage(t);
  await openScenario(page, scenario([{ client: "start", id: "c", group: "g" }], { snapshot: "../healthy" }));
  await page.getByText("../healthy").waitFor();
  await button(page, "Kill kaas-0").press("Enter");
  await settled(page);
  assert.match(await position(page), /Kill kaas-0$/);
  await button(page, "Start kaas-0").and(page.locator(":focus")).waitFor();
});
