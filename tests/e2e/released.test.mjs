// What release f4fd655 wrote or documented keeps working: links, browser storage, scenario files, URL parameters and
// the <kaas-orrery> element. The fixtures were written by that release and are never regenerated.
import assert from "node:assert/strict";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { inflateSync } from "node:zlib";

import { open, ready, serve } from "./support.mjs";

const WIDE = { viewport: { width: 1600, height: 1000 }, permissions: ["clipboard-read", "clipboard-write"] };
const LESSON = "A new consumer gets no partitions";

const fixture = (name) => fileURLToPath(new URL(`../fixtures/stored-f4fd655/${name}`, import.meta.url));
const read = (name) => JSON.parse(readFileSync(fixture(name), "utf8"));
const links = read("links.json");
const scenario = read("new-scenario.json");
const { localStorage: stored, mustComeBack: session } = read("storage.json");

for (const { description, fragment, visible } of links) {
  test(`a stored link opens whole: ${description}`, async (t) => {
    const page = await start(t, `/${fragment}`);
    await shows(page, visible);
    await assertNoProblem(page);
    const record = unpack(fragment);
    if (record.look.group) assert.equal(await page.locator("#insp h2").innerText(), record.look.group);
    // A new link holds the same steps, undo units, position and view. It may spell out defaults of the scenario.
    const copied = await copiedRecord(page);
    assert.deepEqual(copied, { ...record, scenario: { ...copied.scenario, ...record.scenario } });
  });
}

test("a stored session comes back with its selection and its unapplied draft", async (t) => {
  const url = await serve(t);
  const localStorage = Object.entries(stored).map(([name, value]) => ({ name, value }));
  const storageState = { cookies: [], origins: [{ origin: url, localStorage }] };
  // The stored language wins over that of the browser.
  const page = await open(t, { url, context: { ...WIDE, locale: "zh-CN", storageState } });
  await ready(page);
  await assertSession(page);
  assert.equal(await page.locator("#insp h2").innerText(), session.selectedGroup);
  assert.equal(await page.locator("#assignment").inputValue(), session.draft);
  await page.getByRole("button", { name: "Revert" }).click();
  const applied = await page.locator("#assignment").inputValue();
  assert.equal(applied.includes(session.draftContains), session.draftIsApplied);
  await page.locator("#main").focus();
  const record = await copiedRecord(page);
  assert.deepEqual([record.undo.length, record.at], [session.steps, session.steps]);
  assert.deepEqual(record.scenario.steps, scenario.steps);
  assert.deepEqual(page.problems, []);
});

test("a stored scenario file opens whole", async (t) => {
  const page = await start(t, "/");
  await page.locator("#scenario").setInputFiles(fixture("new-scenario.json"));
  await assertSession(page);
  await assertNoProblem(page);
  assert.deepEqual((await copiedRecord(page)).scenario, scenario);
});

test("a link of format s opens whole", async (t) => {
  const page = await start(t, `/#s=${readFileSync(fixture("new-scenario.json"), "base64url")}`);
  await assertSession(page);
  await assertNoProblem(page);
});

test("?lang= wins over the browser's language and the stored one; ?embed=1 hides the top bar", async (t) => {
  const page = await start(t, "/?lang=zh");
  await page.getByRole("button", { name: "证明" }).waitFor();
  assert.equal(await page.locator("html").getAttribute("lang"), "zh-Hans");
  await page.goto(new URL(`/?lang=en&embed=1${links[0].fragment}`, page.url()).href);
  await shows(page, links[0].visible);
  await page.getByRole("button", { name: "Step back" }).waitFor();
  assert.equal(await page.locator("header.top").isVisible(), false);
  await assertNoProblem(page);
});

test("the element follows its attributes lesson, link, lang and site", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "orrery-"));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const copy = (from, to) =>
    cpSync(new URL(`../../npm/dist/${from}`, import.meta.url), join(folder, to), { recursive: true });
  copy("element.js", "element.js");
  copy("site", "site");
  copy("site", "elsewhere");
  writeFileSync(
    join(folder, "index.html"),
    `<!doctype html><link rel="icon" href="data:,"><script type="module" src="element.js"></script>
    <kaas-orrery lesson="five-minute-rebalance"></kaas-orrery>`,
  );
  const page = await open(t, { url: await serve(t, folder), context: WIDE });
  const frame = page.frameLocator("kaas-orrery iframe");
  await frame.getByRole("heading", { name: LESSON }).waitFor();
  assert.equal(await frame.locator("header.top").isVisible(), false);

  await page.locator("kaas-orrery").evaluate((element, fragment) => {
    element.removeAttribute("lesson");
    element.setAttribute("link", `${location.origin}/${fragment}`);
    element.setAttribute("lang", "zh");
    element.setAttribute("site", "elsewhere/index.html");
  }, links[0].fragment);
  await frame.locator("html[lang=zh-Hans]").waitFor();
  await shows(frame, links[0].visible);
  assert.equal(await frame.locator("html").evaluate(() => location.pathname), "/elsewhere/index.html");
  assert.deepEqual(page.problems, []);
});

async function start(t, path) {
  const page = await open(t, { path, context: WIDE });
  await ready(page);
  return page;
}

async function shows(page, texts) {
  for (const text of texts) await page.locator("#main").getByText(text).filter({ visible: true }).first().waitFor();
}

/** The cluster that both storage.json and new-scenario.json describe. */
async function assertSession(page) {
  await page.getByRole("button", { name: `Scenario ${session.title}`, exact: true }).waitFor();
  await shows(page, session.visible);
  assert.equal(await page.locator(".card").count(), session.brokers);
  await page.locator(".say .ver", { hasText: `v${session.assignmentVersion}` }).waitFor();
  for (const [group, broker] of Object.entries(session.coordinator)) {
    await page.locator(`[data-broker="${broker}"] .chip.e[data-group="${group}"]`).waitFor();
  }
}

/** No notice about errors, unknown fields or omitted steps, and nothing in the console. */
async function assertNoProblem(page) {
  assert.deepEqual(await page.getByRole("alert").allInnerTexts(), []);
  assert.deepEqual(page.problems, []);
}

async function copiedRecord(page) {
  await page.keyboard.press("c");
  await page.getByRole("alert").getByText("Link copied").waitFor();
  return unpack(await page.evaluate(() => navigator.clipboard.readText()));
}

function unpack(link) {
  return JSON.parse(inflateSync(Buffer.from(link.split("#1=")[1], "base64url")));
}
