// The frame of the page: start-up, menus, palette, help, theme and language.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { EXAMPLE, heading, reload, temporaryFolder, titled } from "./support/documents.mjs";
import { assertAccessible, assertInViewport, button, choose, openPage, rendered, singleFile } from "./support/page.mjs";
import { explore } from "./support/present.mjs";
import { open } from "./support.mjs";

const focused = (page) => page.evaluate(() => document.activeElement.textContent);

test("the header and its menus work by keyboard", async (t) => {
  const page = await openPage(t);
  await page.keyboard.press("Tab");
  assert.equal(await focused(page), "Skip to content");
  await button(page, EXAMPLE).press("Enter");
  await assertAccessible(page);
  for (const key of ["ArrowDown", "Escape"]) await page.keyboard.press(key);
  assert.equal(await focused(page), EXAMPLE);
  for (const key of ["Enter", "a", "ArrowDown", "ArrowDown", "Enter"]) await page.keyboard.press(key);
  const title = "Adding a broker moves only unpinned groups";
  await titled(page, title);
  assert.equal(await page.title(), `${title} · Cluster · kaas-orrery`);

  await button(page, "Open").focus();
  for (const name of ["Present", "Share"]) {
    await page.keyboard.press("Tab");
    assert.equal(await focused(page), name);
  }
});

test("the palette takes the very next key, and finds commands, groups and examples", async (t) => {
  const page = await openPage(t);
  const role = await page.evaluate(() => {
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "k", ctrlKey: true, bubbles: true }));
    return document.activeElement.role;
  });
  assert.equal(role, "combobox");
  await rendered(page);
  await assertAccessible(page);
  await page.keyboard.press("Escape");
  for (const [text, result] of [
    ["kill 2", button(page, "Start kaas-2")],
    ["fraud", heading(page, "fraud-check")],
    ["undo", button(page, "Kill kaas-2")],
    ["example rolling", heading(page, "What does a rolling restart cost consumers?")],
  ]) {
    await page.keyboard.press("ControlOrMeta+k");
    await page.keyboard.type(text);
    await page.keyboard.press("Enter");
    await result.waitFor();
  }
});

test("the help lists the shortcuts and switches single keys off", async (t) => {
  const page = await openPage(t);
  await page.keyboard.press("?");
  await page.getByText(/^kaas-orrery simulates consumer group coordination/).waitFor();
  const source = page.getByRole("link", { name: "The source code of kaas" });
  assert.equal(await source.getAttribute("href"), "https://github.com/kaas-rs/kaas-broker");
  const keys = await page.getByRole("dialog").locator("kbd").allInnerTexts();
  assert.deepEqual(
    ["Space", ",", ".", "Home", "End", "/", "Esc", ..."ADXMHOGJCT?"].filter((key) => !keys.includes(key)),
    [],
  );
  await assertAccessible(page);
  await page.getByLabel("Enable single-key shortcuts").click();
  await page.keyboard.press("Escape");
  await page.keyboard.press("t");
  assert.equal(await page.locator("html").getAttribute("data-theme"), "light");
  await page.keyboard.press("ControlOrMeta+k");
  await page.getByRole("dialog", { name: "All commands" }).waitFor();
});

test("the theme follows the system until one is chosen, and both theme and language are stored", async (t) => {
  const page = await openPage(t, { context: { colorScheme: "dark" } });
  const theme = (name) => page.locator(`html[data-theme=${name}]`).waitFor();
  await theme("dark");
  await page.emulateMedia({ colorScheme: "light" });
  await theme("light");
  await choose(page, "More", "Dark");
  await choose(page, "More", "中文");
  await heading(page, /协调器/).waitFor();
  await button(page, "分享").waitFor();
  await reload(page);
  await theme("dark");
  await button(page, "分享").waitFor();

  await page.emulateMedia({ media: "print" });
  assert.equal(await page.getByRole("banner").isVisible(), false);
  assert.equal(await page.evaluate(() => getComputedStyle(document.body).colorScheme), "light");
});

test("the header and its menus fit a phone", async (t) => {
  const page = await openPage(t, { context: { viewport: { width: 390, height: 844 }, hasTouch: true } });
  await assertInViewport(page.getByRole("link", { name: "Verify" }));
  for (const menu of [EXAMPLE, "Open", "Share", "More"]) {
    await assertInViewport(button(page, menu));
    await button(page, menu).tap();
    await assertInViewport(page.getByRole("menu"));
  }
});

test("a script that does not arrive, or a damaged file, is reported", async (t) => {
  const page = await open(t);
  await page.route("**/app.js?*", (route) => route.abort());
  await page.reload();
  const opacity = () => page.evaluate(() => getComputedStyle(document.querySelector(".skeleton"), "::after").opacity);
  assert.equal(await opacity(), "0");
  await page.evaluate(() => document.getAnimations()[0].finish());
  assert.equal(await opacity(), "1");

  const path = join(temporaryFolder(t), "damaged.html");
  const html = readFileSync(new URL(singleFile), "utf8");
  const index = html.indexOf('id="wasm"') + 300_000;
  writeFileSync(path, html.slice(0, index) + (html[index] === "A" ? "B" : "A") + html.slice(index + 1));
  await page.goto(pathToFileURL(path).href);
  await page.getByText("could not start").waitFor();
});

test("the title of a lesson follows the language", async (t) => {
  const page = await openPage(t, { path: "/?lesson=five-minute-rebalance" });
  const title = "A new consumer gets no partitions";
  await page.locator(".present-title").getByText(title).waitFor();
  await explore(page);
  await titled(page, title);
  await choose(page, "More", "中文");
  await button(page.getByRole("banner"), /消费者/).waitFor();
  await page.goBack();
  await page.locator(".present-title").getByText("新的消费者得不到分区").waitFor();
});

test("the Enter that confirms an input method's text runs no command", async (t) => {
  const page = await openPage(t);
  await page.keyboard.press("ControlOrMeta+k");
  await page.keyboard.type("kill 2");
  // Chromium and Firefox send the first, Safari the second.
  for (const marks of [{ isComposing: true }, { keyCode: 229 }]) {
    await page.locator(":focus").dispatchEvent("keydown", { key: "Enter", ...marks });
    await rendered(page);
    assert.equal(await button(page, "Start kaas-2").count(), 0);
  }
  await page.keyboard.press("Enter");
  await button(page, "Start kaas-2").waitFor();
});

test("the styles have the prefix that Safari needs", () => {
  const html = readFileSync(new URL(singleFile), "utf8");
  const count = (text) => html.split(text).length - 1;
  assert.ok(count("-webkit-user-select:") > 0);
  assert.equal(count("user-select:"), 2 * count("-webkit-user-select:"));
});
