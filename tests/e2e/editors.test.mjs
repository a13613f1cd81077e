import assert from "node:assert/strict";
import { test } from "node:test";

import { open, ready, singleFile } from "./support.mjs";

const WIDE = { viewport: { width: 1600, height: 1000 } };

for (const [name, url] of [
  ["the site", undefined],
  ["the single file", singleFile],
]) {
  test(`${name} opens the editor when somebody goes into the text, and loses no key meanwhile`, async (t) => {
    const page = await start(t, WIDE, { url });
    const asked = [];
    page.on("request", (request) => asked.push(new URL(request.url()).pathname));
    assert.equal(await page.locator(".cm").count(), 0);
    await page.locator("textarea#assignment").focus();
    await page.keyboard.press("Control+Home");
    await page.keyboard.type("typed at once ", { delay: 5 });
    await page.locator(".cm.ready").waitFor();
    await page.keyboard.type("and later");
    await page.locator(".cm-line").first().getByText("typed at once and later{", { exact: true }).waitFor();
    assert.deepEqual(asked, []);
    assert.equal(await page.getByRole("textbox", { name: "assignment.json" }).count(), 1);
    // Its colours are the tokens, so the style sheets got past the policy.
    assert.equal(
      await page.locator(".cm-content").evaluate((text) => getComputedStyle(text).caretColor),
      await page.evaluate(() => getComputedStyle(document.body).color),
    );
    assert.deepEqual(page.violations, []);
    quiet(page);
  });
}

test("the first click into the text puts the cursor on the clicked line", async (t) => {
  const page = await start(t);
  await page.locator("textarea#assignment").click({ position: { x: 100, y: 12 } });
  await page.locator(".cm-content:focus").waitFor();
  await page.keyboard.type("x");
  assert.equal((await page.locator("textarea#assignment").inputValue()).split("\n")[0], "{x");
  quiet(page);
});

test("J moves the focus into the text when its section is behind the rail", async (t) => {
  const page = await start(t, { viewport: { width: 1280, height: 800 } });
  await page.keyboard.press("j");
  await page.locator(".cm-content:focus").waitFor();
  quiet(page);
});

test("problems are marked at their place, F8 goes through them, and Ctrl+Enter applies what is valid", async (t) => {
  const page = await start(t);
  const verdict = page.locator("#file-state");
  const before = await page.locator("textarea#assignment").inputValue();
  const odd = before
    .replace('"assignmentVersion": 42', '"assignmentVersion": 50')
    .replace(/("groupId": "billing.dunning",\s+"broker": )"[^"]+"/, '$1"kaas-9"');
  await write(page, odd);
  // Only lines on the screen have their marks; the text was left at its end.
  const mark = page.locator(".cm-lint-marker").first();
  for (let turn = 0; turn < 100 && !(await mark.isVisible()); turn += 1) await page.keyboard.press("PageUp");
  await mark.waitFor();
  const seen = [];
  for (let step = 0; step < 12 && !seen.at(-1)?.includes("kaas-9"); step += 1) {
    await page.keyboard.press("F8");
    await verdict.locator(".where").waitFor();
    seen.push(await verdict.innerText());
  }
  assert.match(seen.at(-1), /names "kaas-9", which has no row/);
  await page.keyboard.press("Control+Enter");
  await page.locator(".say .ver", { hasText: "v50" }).waitFor();
  await page.locator(".nobody").getByText("billing.dunning").waitFor();

  // Undo in the text is the editor's; outside it is the page's.
  await page.keyboard.press("Control+z");
  await page.getByText("not applied yet").waitFor();
  await page.locator(".say .ver", { hasText: "v50" }).waitFor();
  await page.getByRole("button", { name: "Revert" }).click();
  assert.equal(await inText(page), true);
  // The first lets go of what is selected, the second of the text.
  await page.keyboard.press("Escape");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Control+z");
  await page.locator(".say .ver", { hasText: "v42" }).waitFor();
  quiet(page);
});

test("Tab leaves the text unless somebody asks for it, and Escape leaves it too", async (t) => {
  const page = await start(t);
  await write(page, "{}");
  await page.getByText("not valid").waitFor();
  await page.keyboard.press("Tab");
  assert.equal(await inText(page), false);
  await page.keyboard.press("Shift+Tab");
  assert.equal(await inText(page), true);
  await page.keyboard.press("Control+m");
  await page.keyboard.press("Tab");
  assert.equal(await inText(page), true);
  await page.keyboard.press("Escape");
  assert.equal(await inText(page), false);
  quiet(page);
});

test("the text is compared with any earlier version", async (t) => {
  const page = await start(t);
  await card(page, "kaas-4").getByRole("radio", { name: "dead" }).click();
  await page.locator(".say .ver", { hasText: "v43" }).waitFor();
  await page.getByRole("button", { name: "Diff to 42" }).click();
  const lines = page.getByRole("region", { name: "What differs" });
  await lines.locator(".add").getByText('"assignmentVersion": 43').waitFor();
  await lines.locator(".del").getByText('"assignmentVersion": 42').waitFor();
  await lines.getByText(/unchanged lines/).first().waitFor();
  const [added, removed] = (await page.locator(".delta [aria-hidden]").innerText()).match(/\d+/g).map(Number);
  assert.deepEqual([await lines.locator(".add").count(), await lines.locator(".del").count()], [added, removed]);

  await page.getByRole("combobox", { name: "Version to compare with" }).selectOption({ label: "Diff to 41" });
  await lines.locator(".del").getByText('"assignmentVersion": 41').waitFor();
  await page.getByRole("button", { name: "Text", exact: true }).click();
  await page.getByRole("textbox", { name: "assignment.json" }).waitFor();
  quiet(page);
});

test("thousands of groups are added at once, and what is refused stays", async (t) => {
  const page = await start(t);
  await page.locator("summary", { hasText: "Groups" }).click();
  const field = page.getByRole("textbox", { name: "Ids of groups" });
  const ids = Array.from({ length: 2000 }, (_, number) => `bulk-${number}`);
  await paste(page, field, [...ids, "bulk-7", "orders.audit", "not/a/file"].join("\n"));
  await page.getByText("2,003 lines").waitFor();
  await page.getByRole("button", { name: "Add quiet" }).click();
  await page.getByText("2,000 new, 2 already there, 1 refused.").waitFor();
  assert.equal(await field.inputValue(), "not/a/file");
  await page.locator("summary", { hasText: "2,038" }).waitFor();

  // A quiet group joins, is deleted as a client does it, and one on disk only by hand.
  await field.fill("bulk-1999");
  await page.getByRole("button", { name: "Remove bulk-1999" }).click();
  await page.getByText("kaas deletes no group that is only on disk").waitFor();
  await field.fill("bulk-1998");
  await page.getByRole("button", { name: "Join bulk-1998" }).click();
  await page.getByRole("img", { name: "Empty" }).waitFor();
  await page.getByRole("button", { name: "Remove bulk-1998" }).click();
  await page.getByText("answers DeleteGroups with NONE").waitFor();
  await page.locator("summary", { hasText: "2,036" }).waitFor();
  quiet(page);
});

test("topics appear, grow, never shrink, and go", async (t) => {
  const page = await start(t);
  await page.locator("summary", { hasText: "Topics" }).click();
  await page.getByRole("textbox", { name: "Name of the new topic" }).fill("refunds");
  await page.getByRole("button", { name: "Add", exact: true }).click();
  const partitions = page.getByRole("spinbutton", { name: "Partitions of refunds" });
  await partitions.fill("6");
  await partitions.press("Enter");
  await page.locator(".stepl .now", { hasText: "refunds has 6 partitions" }).waitFor();
  await partitions.fill("2");
  await partitions.press("Enter");
  await page.getByRole("alert").getByText("refunds").waitFor();
  assert.equal(await partitions.inputValue(), "6");
  await page.getByRole("button", { name: "Delete refunds" }).click();
  await partitions.waitFor({ state: "detached" });
  quiet(page);
});

test("a variant of a rule brings what its price said", async (t) => {
  const page = await start(t);
  const rule = page.getByRole("radiogroup", { name: "Hash divisor counts" });
  await rule.locator(".fx").nth(1).waitFor();
  const [real, wrong] = (await rule.locator(".fx").allInnerTexts()).map((text) => Number.parseInt(text, 10));
  assert.ok(real > 0 && wrong > real, `${real} ${wrong}`);
  await rule.getByRole("radio", { name: "alive only" }).click();
  await page.getByText("1 rule differs").waitFor();
  const moved = await page.locator(".stepl .m").allInnerTexts();
  assert.equal(moved.reduce((sum, text) => sum + Number.parseInt(text, 10), 0), wrong);
  quiet(page);
});

test("a narrow desktop has the editors on a rail, a phone says that it only reads", async (t) => {
  const page = await start(t, { viewport: { width: 1280, height: 800 } });
  const rail = page.getByRole("navigation", { name: "Editors" });
  assert.equal(await page.locator(".fx").count(), 0);
  await rail.getByRole("button", { name: "Topics" }).click();
  await page.getByRole("textbox", { name: "Name of the new topic" }).waitFor();
  await rail.getByRole("button", { name: "Rules" }).click();
  await page.locator(".fx").first().waitFor();
  await rail.getByRole("button", { name: "Rules" }).click();
  await page.locator("#edit").waitFor({ state: "hidden" });
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByText("editing needs a wider screen").waitFor();
  assert.equal(await rail.isVisible(), false);
  quiet(page);
});

test("a text of 100,000 entries is edited without waiting for its check", async (t) => {
  const page = await start(t);
  const entry = (_, number) => `{"groupId": "team.service-${number}",\n"broker": "kaas-0",\n"epoch": 1}`;
  const entries = Array.from({ length: 100_000 }, entry).join(",\n");
  const head = '{"controllerEpoch": 3, "assignmentVersion": 99, "generatedAt": "", "controller": "kaas-0",';
  const rows = '"brokers": [{"id": "kaas-0", "health": "alive", "lastSeen": ""}], "partitions": [],';
  await write(page, "");
  await paste(page, page.locator(".cm-content"), `${head}\n${rows}\n"consumerGroups": [\n${entries}\n]}`);
  await page.getByText("checking").waitFor();
  await page.getByText("not applied yet").waitFor();
  await page.keyboard.press("Control+Home");
  await page.keyboard.type("x");
  await page.getByText("checking").waitFor();
  await page.locator("#file-state").getByText("line 1, column 1").waitFor();
  quiet(page);
});

async function start(t, context = WIDE, options = {}) {
  const page = await open(t, { context, ...options });
  await ready(page);
  return page;
}

/** Goes into the text and puts another one there. */
async function write(page, text) {
  await page.getByRole("textbox", { name: "assignment.json" }).focus();
  await page.locator(".cm.ready").waitFor();
  await page.keyboard.press("Control+a");
  await page.keyboard.insertText(text);
}

/** As from the clipboard: in one piece, where typing would take a second for every hundred lines. */
async function paste(page, field, text) {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await field.focus();
  await page.keyboard.press("Control+v");
}

async function inText(page) {
  return page.evaluate(() => document.activeElement.matches(".cm"));
}

function card(page, broker) {
  return page.getByRole("region", { name: new RegExp(`^${broker}, slot`) });
}

/** The page has not complained, and its policy has refused nothing. */
function quiet(page) {
  assert.deepEqual(page.problems, []);
}
