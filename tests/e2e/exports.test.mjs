// An export has the values that are on screen, and names the variant of each.
import assert from "node:assert/strict";
import { test } from "node:test";

import { Random } from "../reference/cluster/random.mjs";
import { openDesign, showSection } from "./support/design.mjs";
import { exportedCsv, exportedMarkdown, exportedTexts } from "./support/exports.mjs";
import { button, idle, openPage } from "./support/page.mjs";
import { settled } from "./support/panels.mjs";

const DESIGNS = ["Fallback by the group's id", "Groups stay on their fallback"];

const texts = (locator) => locator.allTextContents();

/** The rows of the dialog "All costs": event, cost, and the value in kaas and in the design. */
async function allCosts(page) {
  await button(page, "All costs").click();
  const rows = await page
    .locator(".design-events tbody tr")
    .evaluateAll((all) =>
      all.map((row) =>
        [
          row.parentElement.querySelector("th span"),
          ...row.querySelectorAll("th[scope=row], th[scope=row] + td, .design-value"),
        ].map(({ textContent }) => textContent),
      ),
    );
  await page.keyboard.press("Escape");
  return rows;
}

for (let seed = 1; seed <= 3; seed++) {
  test(`each number in an export equals the one on screen (seed ${seed})`, async (t) => {
    const random = new Random(seed);
    const [added, design, killed] = [seed - 1, random.pick(DESIGNS), `kaas-${random.between(0, 2)}`];
    const page = await openPage(t, { context: { viewport: { width: 1280, height: 1400 } } });
    for (const action of [...Array(added).fill("+ Broker"), `Kill ${killed}`]) {
      await button(page, action).click();
      await idle(page);
    }
    await openDesign(page);
    await showSection(page, "Where groups go");
    await page.getByRole("radio", { name: design }).click();

    // The export is asked for before the comparison is complete.
    const csv = await exportedCsv(page, "Download tables (CSV)");
    const variants = ["kaas", `Your design: ${design}`];
    assert.deepEqual([...new Set(csv.map(({ variant }) => variant))], variants);
    const bars = await texts(page.locator(".design-figure .share"));
    assert.equal(bars.length, 8 * (3 + added));
    const isBar = ({ item }) => /^kaas-\d$/.test(item);
    assert.deepEqual(
      csv.filter(isBar).map(({ value }) => value),
      bars,
    );
    assert.deepEqual(await exportedTexts(page, "share"), bars);
    const markdown = await exportedMarkdown(page);
    const written = [...markdown.matchAll(/kaas-\d: (\d+ %|down)/g)].map(([, value]) => value);
    assert.deepEqual(written.toSorted(), bars.toSorted());
    const costs = await allCosts(page);
    assert.ok(costs.length > 5);
    for (const [event, cost, ...values] of costs) {
      const own = csv.filter(({ row, item }) => row === event && item === cost);
      assert.deepEqual(
        own.map(({ value }) => value),
        values,
      );
      assert.ok(markdown.includes(`| ${[cost, ...values].join(" | ")} |`), `${event}: ${cost}`);
    }

    await button(page, "Back to the cluster").click();
    await settled(page);
    const moves = await exportedCsv(page, "Download moves (CSV)");
    const report = await exportedMarkdown(page);
    const runs = await page
      .locator(".cluster-systems > section")
      .evaluateAll((all) =>
        all.map((run) => [
          run.getAttribute("aria-label"),
          Object.fromEntries(
            [...run.querySelectorAll("[data-broker] [data-group]")].map((chip) => [
              chip.dataset.group,
              chip.closest("[data-broker]").dataset.broker,
            ]),
          ),
        ]),
      );
    assert.deepEqual(
      runs.map(([name]) => name),
      ["kaas' rules", `Proposal: ${design}`],
    );
    for (const [name, coordinators] of runs) {
      const own = moves.filter(({ variant, from }) => variant === name && from === killed);
      const last = own.filter(({ step }) => step === moves.at(-1).step);
      assert.ok(last.length > 0);
      const section = report.split("\n### ").find((part) => part.startsWith(`${name}\n`));
      assert.ok(section.includes(`Kill ${killed} (${last.length} move`), section);
      for (const { group, to } of last) {
        assert.equal(to, coordinators[group], `${name}: ${group}`);
        assert.ok(section.includes(`| ${group} | ${killed} | ${to} |`), section);
      }
    }
  });
}
