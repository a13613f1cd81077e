// Invariants by rule variant, and documented claims.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { designOldRelease } from "./support/design.mjs";

import { assertNoHorizontalScroll, PHONE } from "./support/drawer.mjs";
import { exportedCsv, exportedMarkdown } from "./support/exports.mjs";
import {
  assertAccessible,
  assertInViewport,
  button,
  choose,
  downloaded,
  idle,
  openPage,
  showView,
} from "./support/page.mjs";
import { atStep, goToStep, stepTitle } from "./support/present.mjs";

const claims = ["kaas", "kafka"].flatMap(
  (name) =>
    JSON.parse(readFileSync(new URL(`../../src/tools/content/claims/${name}.json`, import.meta.url), "utf8")).claims,
);
const CLAIMS = "/#view=verify&verify.tab=claims&verify.verdict=all";

const headings = (page) => page.getByRole("heading", { level: 3 }).allTextContents();
const statements = (list, language = "en") => list.map(({ says }) => says[language].replaceAll("`", ""));

/** One line per invariant: a dot where it holds, else the first letter of the cell. */
function matrix(page, name = /^Coordinators/) {
  return page
    .getByRole("region", { name })
    .locator("tbody tr")
    .evaluateAll((rows) =>
      rows.map((row) =>
        [...row.querySelectorAll("td")]
          .map(({ textContent }) => (textContent === "holds" ? "." : textContent[0]))
          .join(""),
      ),
    );
}

test("every invariant is checked under every variant, and a counterexample is drawn and played", async (t) => {
  const page = await openPage(t, { path: "/#view=verify&verify.depth=2" });
  await assertInViewport(page.getByRole("heading", { level: 1, name: /^kaas 0\.3\.68 breaks \d+ of 21 guarantees$/ }));
  await button(page, "Check").waitFor();
  await page.getByRole("combobox", { name: "Steps" }).selectOption("4");
  await button(page, "Check").click();
  await page.getByText("10 of 12 guarantees hold").waitFor();
  await button(page, "Check").waitFor();
  const expected = [
    "bbbbbb.bbb",
    "bbbbbb.bbb",
    "..........",
    ".bbb......",
    "...b......",
    "...bb.....",
    ".......bb.",
    ".....b....",
    "....b.....",
    "....b.....",
    "......b...",
    ".........b",
  ];
  assert.deepEqual(await matrix(page), expected);
  await assertAccessible(page);
  const row = page.getByRole("row", { name: /^A group on the alive broker/ });
  await button(row, "broken").first().click();
  const dialog = page.getByRole("dialog", { name: await row.getByRole("rowheader").innerText() });
  assert.deepEqual(await dialog.locator(".result").allTextContents(), [
    "The guarantee holds",
    "The guarantee is broken",
  ]);
  await button(dialog, "Play it").click();
  await assertInViewport(page.locator("[data-group]").first());

  await showView(page, "Verify");
  assert.equal(await page.getByRole("combobox", { name: "Steps" }).inputValue(), "4");
  assert.deepEqual(await matrix(page), expected);
});

test("the chosen design is marked, and its cells have the words and the figures of the review", async (t) => {
  const page = await openPage(t, { path: "/#cluster.panel=rules" });
  await designOldRelease(page);
  await page.getByRole("radio", { name: "Read after each move", exact: true }).click();
  await page.getByRole("radio", { name: "Check who commits", exact: true }).click();
  await button(page, "Compare all repairs").click();
  await page.getByRole("columnheader", { name: "Read at every request" }).waitFor();
  const cells = await page.locator(".design-repairs tbody td").allTextContents();
  await showView(page, "Verify");
  await page.getByRole("heading", { name: /^Your design repairs 1 of the 10 guarantees .* breaks 1 other$/ }).waitFor();
  const table = page.getByRole("region", { name: /^Committed offsets/ });
  await table
    .locator("tbody")
    .getByText(/^(running|not run)$/)
    .first()
    .waitFor({ state: "detached" });
  assert.deepEqual((await table.locator("tbody td").allTextContents()).slice(0, cells.length), cells);
  assert.equal(await table.locator("th.chosen").innerText(), "Your design");
  await button(table, "rewound if a broker lags").first().click();
  await assertInViewport(page.getByRole("dialog").getByText("Partition 0 is rewound from 40 to 10").last());
});

test("the counts, the exports and the slides have the cells on screen", async (t) => {
  const page = await openPage(t, { path: "/#verify.depth=2" });
  await button(page, "Kill kaas-1").click();
  await idle(page);
  await showView(page, "Verify");
  const csv = await exportedCsv(page, "Download tables (CSV)");
  const rows = await page
    .locator(".verify-table tbody tr")
    .evaluateAll((all) => all.map((row) => [...row.children].map(({ textContent }) => textContent)));
  const broken = rows.map(([, kaas]) => !["holds", "kept", "dropped if not yet stored"].includes(kaas));
  const count = (list) => list.filter(Boolean).length;
  const title = `kaas 0.3.68 breaks ${count(broken)} of 21 guarantees`;
  assert.equal(await page.getByRole("heading", { level: 1 }).innerText(), title);
  await page.getByText(`${9 - count(broken.slice(0, 9))} of 9 guarantees hold`).waitFor();

  const markdown = await exportedMarkdown(page);
  assert.ok(markdown.includes(`### ${title}`) && !markdown.includes("kaas-1 crashed"), markdown);
  for (const [label, ...cells] of rows) {
    assert.deepEqual(
      csv.filter(({ row }) => row === label).map(({ value }) => value),
      cells,
    );
    assert.ok(markdown.includes(` | ${cells.join(" | ")} |`), label);
  }
  const svg = (await downloaded(page, () => choose(page, "Share", "Download image (SVG)"))).text;
  assert.equal(svg.match(/>broken</g).length, count(rows.flat().map((cell) => cell === "broken")));

  await button(page, "Present").click();
  await atStep(page, 1);
  assert.equal(await stepTitle(page).innerText(), title);
  await goToStep(page, 2);
  assert.equal(
    await page.locator(".present-room").getByText("broken", { exact: true }).count(),
    count(broken.slice(9)),
  );
  const zip = await downloaded(page, () => choose(page, "Share", "Markdown with figures (zip)"));
  assert.equal(zip.text.match(/>States explored</g).length, 2);
});

test("playing a counterexample keeps the user's design, or says that it has another", async (t) => {
  const page = await openPage(t, { path: "/#cluster.panel=rules&verify.depth=2" });
  await page.getByRole("radio", { name: "Read at every request", exact: true }).click();
  const notice = page.getByText(/^This document has another design/);
  const play = async (column) => {
    await showView(page, "Verify");
    await button(page, "Check").waitFor();
    assert.deepEqual(await page.locator("th.chosen").allTextContents(), ["Your design: Read at every request"]);
    const row = page
      .getByRole("region", { name: /^Coordinators/ })
      .locator("tbody tr")
      .first();
    await button(row, "broken").nth(column).click();
    await button(page.getByRole("dialog"), "Play it").click();
    await page.locator("[data-broker]").first().waitFor();
  };
  await play(0);
  assert.equal(await notice.count(), 0);
  await play(1);
  await assertInViewport(notice);
  await page.reload();
  await play(0);
});

test("a stopped search does not claim that an invariant holds", async (t) => {
  const page = await openPage(t, { path: "/#view=verify&verify.depth=9", context: PHONE });
  await button(page, "Stop").click();
  const lines = await matrix(page, /^Committed offsets/);
  const stopped = lines.find((line) => line.includes("s")).indexOf("s");
  // Only a loss, which is erased, rewound or broken, needs no finished search.
  for (const line of lines) assert.match(line.slice(stopped), /^[serb][ner]*$/);
  await assertNoHorizontalScroll(page);
  await assertAccessible(page);
});

test("claims are filtered and searched, and the URL keeps both", async (t) => {
  const page = await openPage(t, { path: "/#view=verify" });
  await page.getByRole("radio", { name: "Guarantees" }).press("ArrowRight");
  const refuted = claims.filter((claim) => claim.against && !claim.for);
  await page
    .getByRole("heading", { name: `${refuted.length} of ${claims.length} documented claims are false` })
    .waitFor();
  assert.deepEqual(await headings(page), statements(refuted));
  await page.getByRole("radio", { name: `all ${claims.length}` }).click();
  assert.deepEqual(await headings(page), statements(claims));
  await page.getByRole("radio", { name: `false ${refuted.length}` }).click();
  assert.deepEqual(await headings(page), statements(refuted));
  await assertAccessible(page);
  const exported = await exportedCsv(page, "Download tables (CSV)");
  assert.deepEqual(
    exported.map(({ item }) => item),
    refuted.map(({ id }) => id),
  );
  await page.getByRole("searchbox").fill("MEMORY `__consumer_offsets`");
  await page.reload();
  await page.getByText(`1 of ${claims.length} claims`).waitFor();
  assert.deepEqual(await headings(page), ["Kafka, too, has the members of a group in memory only."]);
});

test("evidence is rerun, and returning from a scenario restores the place", async (t) => {
  const page = await openPage(t, { path: CLAIMS });
  // These rest on searches, on counts and on scenarios.
  for (const id of ["any-shared-hash-works", "alive-count-reshuffles", "routing-is-deterministic"]) {
    const { for: supporting = [], against = [] } = claims.find((claim) => claim.id === id);
    const count = supporting.length + against.length;
    await page.getByRole("searchbox").fill(id);
    await button(page, "Rerun the evidence").click();
    await page.getByText(`${count} of ${count} reproduced.`).waitFor();
  }
  await page.getByRole("searchbox").fill("");
  const scenario = page.locator(".verify-evidence button").last();
  const title = await scenario.innerText();
  await scenario.press("Enter");
  await button(page.getByRole("banner"), title).waitFor();
  await page.locator("[data-broker]").first().waitFor();
  await showView(page, "Verify");
  await page.waitForFunction(() => document.querySelector("main").scrollTop > 0);
  await assertInViewport(scenario);
  assert.equal(await page.getByText("reproduced.").count(), 3);
});

test("claims are translated and fit a phone", async (t) => {
  const page = await openPage(t, { path: CLAIMS, context: { ...PHONE, locale: "zh-CN" } });
  await page.getByRole("heading", { level: 3 }).last().waitFor();
  assert.deepEqual(await headings(page), statements(claims, "zh"));
  await assertNoHorizontalScroll(page);
});
