// The Prove view: which rule breaks what, in how many steps.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";

import { open, ready, serious } from "./support.mjs";

const WIDE = { viewport: { width: 1600, height: 1000 } };

test("every rule is held against every invariant, and a way to break one plays on the stage", async (t) => {
  const page = await start(t);
  await page.getByRole("combobox", { name: "steps" }).selectOption("4");
  await page.getByRole("button", { name: "Check" }).click();
  await page.getByText("With the kaas rules 11 of 12 invariants hold").waitFor();
  // The last column is done when the button offers to check again.
  await page.getByRole("button", { name: "Check" }).waitFor();
  const found = await cells(page);
  assert.deepEqual(found, {
    "Brokers that work with the same version never both accept a group.": "✓✓✓✓✓✓✓✓✓✓",
    "A group that is at home on an alive broker does not move when another broker changes.": "✓112✓✓✓✓✓✓",
    "The first entry of a group names the broker that the hash names.": "✓✓✓2✓✓✓✓✓✓",
    "No group moves while no broker changes.": "✓✓✓2✓✓✓✓✓✓",
    "After its sweep a broker has only groups in memory that it coordinates.": "✓✓✓✓✓✓✓44✓",
    "A sweep drops no group that the broker coordinates.": "✓✓✓✓✓4✓✓✓✓",
    "When all brokers have read and swept, none lists a deleted group.": "✓✓✓✓✓✓✓✓✓✓",
    "At no moment do two brokers accept a group.": "222222✓222",
    "An entry stays as it is while its broker is alive.": "✓✓✓✓3✓✓✓✓✓",
    "A group with members leaves an alive broker only if an entry names another one.": "✓✓✓✓✓✓✓✓✓✓",
    "While a broker is alive, every group is coordinated by one that is.": "✓✓✓✓✓✓1✓✓✓",
    "A broker lists only groups that it coordinates.": "✓✓✓✓✓✓✓✓✓3",
  });
  await page.getByRole("button", { name: /^1 step/ }).first().click();
  const way = page.getByRole("region", { name: "The shortest way" });
  assert.equal(await way.getByRole("listitem").count(), 1);
  assert.deepEqual(await serious(page), []);
  await way.getByRole("button", { name: "Open in stage" }).click();
  await page.locator(".card").first().waitFor();

  await page.getByRole("button", { name: "Prove" }).click();
  await page.getByText("With the kaas rules 11 of 12 invariants hold").waitFor();
  assert.equal(await page.getByRole("combobox", { name: "steps" }).inputValue(), "4");
  assert.deepEqual(await cells(page), found);
  assert.deepEqual(page.problems, []);
});

test("a search that is stopped keeps what it knows", async (t) => {
  const page = await start(t, { viewport: { width: 390, height: 844 }, colorScheme: "dark" });
  await page.getByRole("combobox", { name: "steps" }).selectOption("9");
  await page.getByRole("button", { name: "Check" }).click();
  await page.getByRole("cell", { name: "running" }).first().waitFor();
  await page.getByRole("button", { name: "Stop" }).click();
  await page.getByRole("cell", { name: "stopped" }).first().waitFor();
  assert.equal(await page.getByRole("cell", { name: "running" }).count(), 0);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth), 0);
  assert.deepEqual(await serious(page), []);
  assert.deepEqual(page.problems, []);
});

test("what is written stands beside the rules, each claim with its verdict", async (t) => {
  const page = await start(t);
  // By keyboard alone, as far as the first card.
  await page.getByRole("radio", { name: "Rules" }).focus();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  const documents = written();
  const claims = documents.flatMap(({ claims }) => claims);
  const of = (name) => claims.filter((claim) => verdict(claim) === name);
  const filter = page.getByRole("group", { name: "Filter" });
  await filter.waitFor();
  assert.deepEqual(await page.getByRole("heading", { level: 2 }).allTextContents(), documents.map(({ title }) => title.en));
  assert.deepEqual(await said(page), claims.map(({ says }) => plain(says.en)));
  assert.deepEqual(
    await filter.getByRole("button").allTextContents(),
    [`All${claims.length}`, ...["holds", "holds with conditions", "false", "not modelled"].map((name) => name + of(name).length)],
  );
  assert.deepEqual(await serious(page), []);

  await page.keyboard.press("Tab");
  for (let key = 0; key < 3; key += 1) await page.keyboard.press("Tab");
  await page.keyboard.press("Space");
  assert.deepEqual(await said(page), of("false").map(({ says }) => plain(says.en)));
  await page.getByRole("searchbox", { name: "Find a claim" }).fill("BALANCES the");
  const found = of("false").filter(({ says, why }) => /balances the/i.test(`${says.en}\n${why.en}`));
  assert.deepEqual(await said(page), found.map(({ says }) => plain(says.en)));
  await page.getByText(`${found.length} of ${claims.length}`).waitFor();
  // As a card shows it, and as the documentation has it.
  for (const words of ["records of the topic __consumer_offsets", "topic `__consumer_offsets` records"]) {
    await page.getByRole("searchbox", { name: "Find a claim" }).fill(words);
    await page.getByRole("button", { name: /^All/ }).click();
    assert.deepEqual(await said(page), ["Kafka stores members and offsets of a group as records of the topic __consumer_offsets."]);
  }
  assert.deepEqual(page.problems, []);
});

test("the evidence of a claim is asked anew, and opens on the stage", async (t) => {
  const page = await start(t);
  await page.getByRole("radio", { name: "Claims" }).click();
  const find = page.getByRole("searchbox", { name: "Find a claim" });
  const claims = written().flatMap(({ claims }) => claims);
  // One that rests on searches, one on a count, one on scenarios.
  for (const id of ["any-shared-hash-works", "alive-count-reshuffles", "routing-is-deterministic"]) {
    const claim = claims.find((claim) => claim.id === id);
    await find.fill(claim.says.en);
    await page.getByRole("button", { name: "Check again" }).click();
    const all = evidence(claim).length;
    await page.getByText(`${all} of ${all} pieces of evidence confirmed.`).waitFor();
  }
  const [path] = claims.find(({ id }) => id === "routing-is-deterministic").against;
  const { title } = JSON.parse(readFileSync(new URL(`../${path}.json`, import.meta.url), "utf8"));
  await page.getByRole("button", { name: title }).click();
  await page.locator(".card").first().waitFor();
  await page.getByRole("button", { name: title }).first().waitFor();

  await page.getByRole("button", { name: "Prove" }).click();
  await page.getByText("2 of 2 pieces of evidence confirmed.").waitFor();
  assert.deepEqual(page.problems, []);
});

test("whoever looks at evidence comes back to the same place", async (t) => {
  const page = await start(t);
  await page.getByRole("radio", { name: "Claims" }).click();
  const main = page.locator("#main");
  const last = main.locator(".clm").last().getByRole("button", { name: /^(?!Check)/ }).last();
  await last.focus();
  const before = await main.evaluate(({ scrollTop }) => scrollTop);
  assert.ok(before > 1000, `${before}`);
  await page.keyboard.press("Enter");
  await main.locator(".clm").first().waitFor({ state: "detached" });
  await page.waitForFunction(() => document.activeElement.id === "main");
  await page.getByRole("button", { name: "Prove" }).click();
  await main.locator(".clm").first().waitFor();
  assert.equal(await main.evaluate(({ scrollTop }) => scrollTop), before);
  assert.deepEqual(page.problems, []);
});

test("claims speak Chinese on a phone", async (t) => {
  const page = await open(t, { context: { viewport: { width: 390, height: 844 }, locale: "zh-CN" } });
  await ready(page);
  await page.getByRole("button", { name: "证明" }).click();
  await page.getByRole("radio", { name: "论断" }).click();
  const claims = written().flatMap(({ claims }) => claims);
  assert.deepEqual(await said(page), claims.map(({ says }) => plain(says.zh)));
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth), 0);
  assert.deepEqual(await serious(page), []);
  assert.deepEqual(page.problems, []);
});

/** The documents of `claims/`. */
function written() {
  const folder = new URL("../../src/content/claims/", import.meta.url);
  return readdirSync(folder)
    .toSorted()
    .map((file) => JSON.parse(readFileSync(new URL(file, folder), "utf8")));
}

const evidence = ({ for: supporting = [], against: opposing = [] }) => [...supporting, ...opposing];

function verdict({ for: supporting = [], against: opposing = [] }) {
  if (supporting.length === 0) return opposing.length === 0 ? "not modelled" : "false";
  return opposing.length === 0 ? "holds" : "holds with conditions";
}

/** A text without the marks of what is code. */
const plain = (text) => text.replaceAll("`", "");

/** What the cards say, in their order. */
async function said(page) {
  await page.getByRole("heading", { level: 3 }).first().waitFor();
  return page.getByRole("heading", { level: 3 }).allTextContents();
}

async function start(t, context = WIDE) {
  const page = await open(t, { context });
  await ready(page);
  await page.getByRole("button", { name: "Prove" }).click();
  await page.getByRole("heading", { name: "Do the rules hold?" }).waitFor();
  return page;
}

/** By invariant: a tick where it holds, else the steps that break it. */
async function cells(page) {
  const rows = await page.locator(".pvt tbody tr:not(:last-child)").evaluateAll((rows) =>
    rows.map((row) => [
      row.querySelector("th").textContent,
      [...row.querySelectorAll("td")].map((cell) => (cell.textContent === "holds" ? "✓" : parseInt(cell.textContent))).join(""),
    ]),
  );
  return Object.fromEntries(rows);
}
