// What stands around the views: menus, links, copies and downloads, keys, colours, paper, and a tab that comes back.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";

import { open, ready, rendered, serious, singleFile, unpacked } from "./support.mjs";

const WIDE = { viewport: { width: 1600, height: 1000 }, permissions: ["clipboard-read", "clipboard-write"] };
const DEMO = "Rolling restart: one dead, one draining";

test("the scenario menu opens examples and files, and keeps what was there before", async (t) => {
  const page = await start(t);
  const menu = page.getByRole("menu", { name: "Scenario" });
  await page.getByRole("button", { name: /^Scenario / }).click();
  await menu.getByRole("menuitemradio", { name: DEMO, checked: true }).waitFor();
  assert.deepEqual(await serious(page), []);
  // By keyboard: search, down to the result, enter.
  await page.keyboard.type("drain re-picks");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await titled(page, "A drain re-picks the entry once");
  await page.locator(".chip.mv").first().waitFor();
  assert.match(await page.evaluate(() => document.activeElement.className), /scen/);

  await card(page, "kaas-0").getByRole("radio", { name: "dead" }).click();
  await page.locator(".card.dead").first().waitFor();
  await choose(page, "Duplicate this scenario");
  await titled(page, "Copy of A drain re-picks the entry once");
  await choose(page, "Rename");
  await page.getByRole("textbox", { name: "Title of the scenario" }).fill("  Mine  now ");
  await page.keyboard.press("Enter");
  await titled(page, "Mine now");

  await choose(page, "New scenario");
  await titled(page, "New scenario");
  assert.equal(await page.locator(".card").count(), 3);
  assert.equal(await page.locator(".chip").count(), 0);

  const steps = [{ cluster: "kill", broker: "kaas-1" }];
  const file = { scenario: 1, name: "own", title: "From a file", flavor: "kaas", steps };
  await page.locator("#scenario").setInputFiles({
    name: "own.json",
    mimeType: "application/json",
    buffer: Buffer.from(JSON.stringify(file)),
  });
  await titled(page, "From a file");
  assert.equal(await page.locator(".card.dead").count(), 1);
  quiet(page);
});

test("a link brings back steps, place and view, whatever a chat program does to it", async (t) => {
  const page = await start(t);
  await card(page, "kaas-4").getByRole("radio", { name: "dead" }).click();
  await page.locator(".card.dead").nth(1).waitFor();
  await page.keyboard.press(",");
  await page.locator(".stepl .later").waitFor();
  await page.locator(".chip", { hasText: "risk.limits" }).first().click();
  await page.locator("#insp h2").waitFor();
  const shown = await everything(page);
  await page.keyboard.press("c");
  await page.getByRole("alert").getByText("Link copied").waitFor();
  const link = await clipboard(page);
  assert.match(link, /#1=[\w-]+A$/);
  assert.equal(page.url(), link);

  // Another person, in a browser of their own.
  const [address, text] = link.split("#1=");
  const guest = await open(t, { url: `${address}#1%3D${text.slice(0, 50)}%0A${text.slice(50)}%3E.`, context: WIDE });
  await ready(guest);
  await guest.locator("#insp h2").waitFor();
  assert.deepEqual(await everything(guest), shown);
  // A link that no longer says what is on the screen leaves the address.
  await guest.keyboard.press("Control+Shift+z");
  await card(guest, "kaas-0").getByRole("radio", { name: "draining" }).click();
  await guest.waitForURL(address);

  for (const [hash, refusal] of [
    [`1=${text.slice(0, 400)}`, "cut or changed"],
    ["7=abc", "format 7"],
  ]) {
    await guest.evaluate((wanted) => (location.hash = wanted), hash);
    await guest.getByRole("alert").getByText(refusal).waitFor();
  }
  quiet(page);
});

test("a closed tab comes back as it was, and two tabs do not get in each other's way", async (t) => {
  const page = await start(t);
  const context = page.context();
  await card(page, "kaas-4").getByRole("radio", { name: "dead" }).click();
  await page.locator(".card.dead").nth(1).waitFor();
  await page.keyboard.press(",");
  await page.locator(".chip", { hasText: "risk.limits" }).first().click();
  await page.getByRole("textbox", { name: "assignment.json" }).fill("not finished");
  await kept(page, 1);
  const first = await everything(page);
  await page.reload();
  await ready(page);
  await page.locator("#insp h2").waitFor();
  assert.deepEqual(await everything(page), first);

  // A second tab begins with the same, and goes its own way.
  const second = await context.newPage();
  await second.goto(page.url());
  await ready(second);
  await second.getByRole("alert").getByText("last session").waitFor();
  await choose(second, "New scenario");
  await kept(second, 2);
  await second.reload();
  await ready(second);
  await titled(second, "New scenario");
  await page.reload();
  await ready(page);
  await page.locator("#insp h2").waitFor();
  assert.deepEqual(await everything(page), first);
  // The menu has the session of the other tab.
  await second.getByRole("button", { name: /^Scenario / }).click();
  await second.getByRole("group", { name: "Earlier sessions" }).getByRole("menuitem", { name: DEMO }).click();
  await titled(second, DEMO);
  quiet(page);
});

test("a tab that nobody touched stays as it is when another one has a session", async (t) => {
  const page = await start(t);
  const other = await page.context().newPage();
  await other.goto(page.url());
  await ready(other);
  await choose(other, "New scenario");
  await kept(other, 1);
  await page.reload();
  await ready(page);
  await titled(page, DEMO);
  quiet(page);
});

test("a page whose script does not come says after a while what to do", async (t) => {
  const page = await open(t, { context: WIDE });
  await page.route("**/app.js", (route) => route.abort());
  await page.reload();
  const shown = () => page.evaluate(() => getComputedStyle(document.querySelector(".skeleton"), "::after").opacity);
  assert.equal(await shown(), "0");
  await page.evaluate(() => document.getAnimations().forEach((animation) => animation.finish()));
  assert.equal(await shown(), "1");
});

test("a page that did not come whole says so at once", async (t) => {
  const file = join(mkdtempSync(join(tmpdir(), "orrery-")), "damaged.html");
  t.after(() => rmSync(dirname(file), { recursive: true }));
  const whole = readFileSync(new URL(singleFile), "utf8");
  // The Wasm module is embedded as gzip, whose header is H4sI in base64.
  const at = whole.indexOf("H4sI") + 300_000;
  writeFileSync(file, `${whole.slice(0, at)}${whole[at] === "A" ? "B" : "A"}${whole.slice(at + 1)}`);
  const page = await open(t, { url: pathToFileURL(file).href, context: WIDE });
  await page.locator("#start-problem").waitFor();
});

test("the session of a volume and one of thousands of groups come back; without room the page says so once", async (t) => {
  const page = await start(t);
  await page.locator("#volume").setInputFiles(unpacked(t, "messy"));
  await page.getByRole("button", { name: "Load into stage" }).click();
  await card(page, "kaas-0").getByRole("radio", { name: "dead" }).click();
  const news = page.locator(".say");
  await news.getByText("kaas-0 is dead").waitFor();
  await page.locator("summary", { hasText: "Groups" }).click();
  await page.getByRole("textbox", { name: "Ids of groups" }).evaluate((field) => {
    field.value = Array.from({ length: 6000 }, (_, at) => `group-${at}`).join("\n");
    field.dispatchEvent(new Event("input", { bubbles: true }));
  });
  await page.getByRole("button", { name: "Join", exact: true }).click();
  await news.getByText("6,000 groups join").waitFor();
  const toggles = page.locator(".stagebar .toggle");
  const before = await toggles.allInnerTexts();
  await kept(page, 1);
  await page.reload();
  await ready(page);
  await news.getByText("6,000 groups join").waitFor();
  assert.deepEqual(await toggles.allInnerTexts(), before);
  await page.keyboard.press("Control+z");
  await news.getByText("kaas-0 is dead").waitFor();

  const told = page.getByRole("alert").getByText("no room to keep this session");
  await page.evaluate(() => {
    localStorage.clear();
    for (let size = 5_300_000; size > 10; size >>= 1) {
      try {
        localStorage.setItem(`other-${size}`, "x".repeat(size));
      } catch {
        // A smaller one may still fit.
      }
    }
  });
  await choose(page, "New scenario");
  await told.waitFor();
  await page.keyboard.press("Escape");
  await card(page, "kaas-1").getByRole("radio", { name: "dead" }).click();
  // Leaving the page tries to write the session at once.
  await page.evaluate(() => dispatchEvent(new Event("pagehide")));
  await rendered(page);
  assert.equal(await told.isVisible(), false);
  quiet(page);
});

test("keys that are typed right after Ctrl+K go to the command palette", async (t) => {
  const page = await start(t);
  await page.evaluate(() => {
    // Unlike keyboard.press, this does not wait for the render.
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "k", ctrlKey: true, bubbles: true }));
  });
  await page.keyboard.type("drain 2");
  const field = page.getByRole("combobox", { name: "All commands" });
  await field.waitFor();
  assert.equal(await field.inputValue(), "drain 2");
  await page.keyboard.type(" ");
  await page.keyboard.press("Enter");
  await page.locator(".card.draining", { hasText: "kaas-2" }).waitFor();
});

test("text that was not applied outlives another scenario and another view", async (t) => {
  const page = await start(t);
  const chips = await page.locator(".chip").count();
  await page.getByRole("textbox", { name: "assignment.json" }).fill("not finished");
  await page.locator("summary", { hasText: "Groups" }).click();
  const ids = page.getByRole("textbox", { name: "Ids of groups" });
  await ids.fill("nor this");
  const view = (name) => page.getByRole("navigation", { name: "Views" }).getByRole("button", { name }).click();
  await view("Compare");
  await ids.waitFor({ state: "hidden" });
  await view("Stage");
  assert.equal(await ids.inputValue(), "nor this");
  await page.reload();
  await page.locator("summary", { hasText: "Groups" }).click();
  assert.equal(await ids.inputValue(), "nor this");
  // The editor of text loads when somebody goes into it.
  await page.getByRole("textbox", { name: "assignment.json" }).click();
  const draft = page.locator(".cm-line", { hasText: "not finished" });
  await draft.waitFor();

  await choose(page, "New scenario");
  await titled(page, "New scenario");
  await draft.waitFor({ state: "detached" });
  await page.getByRole("button", { name: /^Scenario / }).click();
  await page.getByRole("group", { name: "Earlier sessions" }).getByRole("menuitem", { name: DEMO }).click();
  await titled(page, DEMO);
  await draft.waitFor();
  assert.equal(await page.locator(".chip").count(), chips);
  quiet(page);
});

test("a browser that keeps nothing still shows everything", async (t) => {
  const page = await open(t, { context: WIDE });
  await page.addInitScript(() => {
    for (const name of ["localStorage", "sessionStorage"]) {
      Object.defineProperty(globalThis, name, {
        get() {
          throw new DOMException("forbidden", "SecurityError");
        },
      });
    }
  });
  await page.reload();
  await ready(page);
  await page.keyboard.press("t");
  await card(page, "kaas-4").getByRole("radio", { name: "dead" }).click();
  await page.locator(".card.dead").nth(1).waitFor();
  await page.evaluate(() => dispatchEvent(new Event("pagehide")));
  quiet(page);
});

test("the command palette finds actions, brokers and groups by name", async (t) => {
  const page = await start(t);
  const run = async (typed) => {
    await page.keyboard.press("Control+k");
    const field = page.getByRole("combobox", { name: "All commands" });
    await field.fill(typed);
    const option = page.getByRole("listbox").getByRole("option", { selected: true });
    // On a busy machine the list follows a few ms later.
    await option.filter({ hasText: typed.split(" ", 1)[0] }).waitFor();
    const name = await option.locator("bdi").innerText();
    assert.equal(await field.getAttribute("aria-activedescendant"), await option.getAttribute("id"));
    await page.keyboard.press("Enter");
    await field.waitFor({ state: "detached" });
    return name;
  };
  assert.equal(await run("kill 4"), "Kill kaas-4");
  await card(page, "kaas-4").locator(":scope.dead").waitFor();
  assert.equal(await run("risk"), "Select risk.limits");
  await page.locator("#insp h2", { hasText: "risk.limits" }).waitFor();
  assert.equal(await run("undo"), "Undo");
  await card(page, "kaas-4").locator(":scope.alive").waitFor();

  // A key that works on the focused broker does so from here, too, and the focus returns.
  await card(page, "kaas-0").getByRole("radio", { name: "alive" }).focus();
  assert.equal(await run("focused draining"), "Focused broker: draining");
  await card(page, "kaas-0").locator(":scope.draining").waitFor();
  await page.keyboard.press("Control+k");
  assert.deepEqual(await serious(page), []);
  await page.keyboard.press("Escape");
  await page.getByRole("dialog").waitFor({ state: "detached" });
  quiet(page);
});

test("the key sheet says what the keys do, and switches them off", async (t) => {
  const page = await start(t);
  await page.keyboard.press("?");
  const sheet = page.getByRole("dialog", { name: "Keys" });
  await sheet.waitFor();
  const keys = await sheet.locator("kbd").allInnerTexts();
  assert.equal(new Set(keys).size, keys.length, "a key has two meanings");
  for (const key of [",", ".", "Home", "End", "/", "Esc", "A", "D", "X", "M", "H", "O", "G", "J", "C", "T", "?"]) {
    assert.ok(keys.includes(key), key);
  }
  assert.deepEqual(await serious(page), []);
  await sheet.getByRole("button", { name: "Switch single-letter keys off" }).click();
  await page.keyboard.press("Escape");
  await sheet.waitFor({ state: "detached" });
  await page.keyboard.press("g");
  await page.keyboard.press("Control+k");
  await page.getByRole("dialog").waitFor();
  assert.equal(await page.locator(".gtbl").count(), 0);
  quiet(page);
});

test("colours follow the system until somebody chooses, and paper is light", async (t) => {
  const page = await start(t, { ...WIDE, colorScheme: "dark" });
  const theme = (name) => page.locator(`html[data-theme=${name}]`).waitFor({ state: "attached" });
  await theme("dark");
  await page.emulateMedia({ colorScheme: "light" });
  await theme("light");
  await page.keyboard.press("t");
  await theme("dark");
  await page.reload();
  await ready(page);
  await theme("dark");

  await page.locator(".chip").first().click();
  await page.locator("#insp h2").waitFor();
  await page.emulateMedia({ media: "print", colorScheme: "light" });
  const paper = await page.evaluate(() => ({
    chrome: [".top", ".left", ".time", ".stagebar"].filter((part) => document.querySelector(part)?.checkVisibility()),
    shown: [".cards", "#insp h2"].every((part) => document.querySelector(part).checkVisibility()),
    card: getComputedStyle(document.querySelector(".card")).backgroundColor,
  }));
  assert.deepEqual(paper, { chrome: [], shown: true, card: "rgb(255, 255, 255)" });
  await page.emulateMedia({ media: "screen", colorScheme: "light" });

  // The colours of the system again: followed from now on.
  await page.keyboard.press("t");
  await theme("light");
  await page.emulateMedia({ colorScheme: "dark" });
  await theme("dark");
  quiet(page);
});

test("copies play the same steps elsewhere", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "orrery-"));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  mkdirSync(join(folder, "node_modules/.bin"), { recursive: true });
  symlinkSync(fileURLToPath(new URL("../../npm", import.meta.url)), join(folder, "node_modules/kaas-orrery"));
  symlinkSync("../kaas-orrery/dist/cli.js", join(folder, "node_modules/.bin/kaas-orrery"));
  const run = (program, file) => execFileSync(program, [file], { cwd: folder, encoding: "utf8" });

  const page = await start(t);
  await page.locator("summary", { hasText: "Groups" }).click();
  await page.getByRole("textbox", { name: "Ids of groups" }).fill("`${evil}`\\\n'; exit 1");
  await page.getByRole("button", { name: "Join", exact: true }).click();
  await page.locator(".stepl .now", { hasText: "2 groups join" }).waitFor();
  await card(page, "kaas-4").getByRole("radio", { name: "dead" }).click();
  await page.locator(".card.dead").nth(1).waitFor();
  const copy = async (name) => {
    await page.getByRole("button", { name: "Copy and download" }).click();
    await page.getByRole("group", { name: "Copy as" }).getByRole("menuitem", { name }).click();
    await page.getByRole("alert").getByText("Copied.").waitFor();
    const text = await clipboard(page);
    await page.keyboard.press("Escape");
    return text;
  };
  const stopped = /kaas-4 BrokerStopped/;
  writeFileSync(join(folder, "play.sh"), await copy(/^Command line/));
  const played = run("bash", "play.sh");
  assert.match(played, stopped);
  writeFileSync(join(folder, "play.mjs"), await copy(/^Node/));
  const lines = run(process.execPath, "play.mjs").trimEnd().split("\n");
  assert.ok(lines.length > 100 && lines.every((line) => played.includes(line)));
  assert.equal(JSON.parse(await copy(/^Scenario/)).title, DEMO);
  const report = await copy(/^Markdown/);
  assert.match(report, /\n7\. kaas-4 is dead \(\d+ moved\)\n/);
  assert.match(report, /\| search\.suggest \| kaas-4 \| kaas-\d \| .+ \|\n/);
  assert.match(report, /\[Open in kaas-orrery\]\(http:.+#1=[\w-]+\)\n$/);
  assert.match(await copy(/^Mermaid/), /^sequenceDiagram\n/);
  quiet(page);
});

test("downloads are tables and pictures that other programs read", async (t) => {
  const page = await start(t);
  const download = async (name) => {
    await page.getByRole("button", { name: "Copy and download" }).click();
    const started = page.waitForEvent("download");
    await page.getByRole("group", { name: "Download" }).getByRole("menuitem", { name }).click();
    const file = await started;
    return [file.suggestedFilename(), readFileSync(await file.path())];
  };
  const stem = "rolling-restart-one-dead-one-draining";
  const [scenario, text] = await download(/^Scenario/);
  assert.deepEqual([scenario, JSON.parse(text).name], [`${stem}.json`, stem]);
  const [assignment, file] = await download(/^assignment/);
  assert.deepEqual([assignment, JSON.parse(file).assignmentVersion], ["assignment.json", 42]);
  const [moves, table] = await download(/^Moves/);
  assert.deepEqual([moves, String(table).trimEnd().split("\r\n").length], [`${stem}-moves.csv`, 13]);
  const [events, log] = await download(/^Events/);
  const rows = Number(await page.locator(".panels .toggle", { hasText: "All" }).locator("b").innerText());
  assert.deepEqual([events, String(log).trimEnd().split("\r\n").length], [`${stem}-events.csv`, rows + 1]);
  const [drawing, svg] = await download(/SVG/);
  assert.equal(drawing, `${stem}.svg`);
  const groups = String(svg).match(/<text class="group/g).length;
  assert.equal(groups, await page.locator(".cards .chip").count());
  const [painting, png] = await download(/PNG/);
  assert.deepEqual([painting, png.subarray(1, 4).toString()], [`${stem}.png`, "PNG"]);
  quiet(page);
});

test("undo takes back the change of a rule in its turn", async (t) => {
  const page = await start(t);
  const shown = () => page.locator(".card .n").allInnerTexts();
  const before = await shown();
  await page.getByRole("radiogroup", { name: "Hash divisor counts" }).getByRole("radio").nth(1).click();
  const undo = page.getByRole("button", { name: /^Undo: Rule divisor/ });
  await undo.waitFor();
  const wrong = await shown();
  assert.notDeepEqual(wrong, before);
  await undo.click();
  await page.getByRole("button", { name: /^Redo: Rule divisor/ }).waitFor();
  assert.deepEqual(await shown(), before);
  await page.keyboard.press("Control+Shift+z");
  await undo.waitFor();
  assert.deepEqual(await shown(), wrong);
  quiet(page);
});

test("a phone has a menu for what its top bar has no room for", async (t) => {
  const page = await start(t, { viewport: { width: 390, height: 844 }, hasTouch: true });
  assert.ok(!(await page.getByRole("button", { name: "Copy link" }).isVisible()));
  await page.getByRole("button", { name: "More" }).tap();
  await page.getByRole("menu").getByText("Editing needs a wider screen.").waitFor();
  assert.deepEqual(await serious(page), []);
  const small = await page.getByRole("menuitem").evaluateAll((items) => items.filter((item) => item.offsetHeight < 44));
  assert.deepEqual(small, []);
  await page.getByRole("menuitem", { name: "Help and keys" }).tap();
  await page.getByRole("dialog", { name: "Keys" }).waitFor();
  quiet(page);
});

async function start(t, context = WIDE) {
  const page = await open(t, { context });
  await ready(page);
  return page;
}

function quiet(page) {
  assert.deepEqual(page.problems, []);
}

function card(page, broker) {
  return page.getByRole("region", { name: new RegExp(`^${broker}, slot`) });
}

async function choose(page, name) {
  await page.getByRole("button", { name: /^Scenario / }).click();
  await page.getByRole("menuitem", { name }).click();
}

async function titled(page, title) {
  await page.getByRole("button", { name: `Scenario ${title}`, exact: true }).waitFor();
}

function clipboard(page) {
  return page.evaluate(() => navigator.clipboard.readText());
}

/** Waits until the browser keeps so many sessions, each with the latest change. */
async function kept(page, count) {
  await page.waitForFunction((wanted) => {
    const slots = Object.keys(localStorage).filter((key) => key.startsWith("orrery.session."));
    return slots.filter((slot) => localStorage[slot].includes('"session"')).length >= wanted;
  }, count);
}

/** What a person sees of the session: who coordinates what, the steps, the place, the selection, the draft. */
async function everything(page) {
  return page.evaluate(() => ({
    chips: [...document.querySelectorAll(".card .chip")].map((chip) => chip.getAttribute("aria-label")),
    steps: [...document.querySelectorAll(".stepl li")].map((step) => step.className + step.textContent),
    log: [...document.querySelectorAll(".logl li")].map((row) => row.title),
    selected: document.querySelector("#insp h2")?.textContent,
    draft: document.querySelector("#assignment").value,
  }));
}
