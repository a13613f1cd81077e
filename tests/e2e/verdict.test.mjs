// A document has one verdict, in every view.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { tests } from "../support/node/project.mjs";
import { cli, drop } from "./support/documents.mjs";
import { button, idle, openFile, openPage, showView } from "./support/page.mjs";

const sample = (path) => join(tests, "cases", path);
const VOLUMES = readdirSync(join(tests, "snapshots")).filter((name) => name.endsWith(".tar"));
const ERASED = ["gates/before.tar.gz", "gates/erased.tar.gz"].map(sample);
const DOCUMENTS = [
  ...VOLUMES.map((name) => [join(tests, "snapshots", name)]),
  [sample("clusters/two-before")],
  ERASED,
  ["clusters/two-before", "clusters/two-after"].map(sample),
  ["gates/members-gone-1.txt", "gates/members-gone-2.txt"].map(sample),
];
const VIEWS = { Diagnose: ".diagnose", Cluster: ".cluster", Plan: ".plan" };

async function verdictIn(page, view) {
  await showView(page, view);
  // A plan has its own answer first, unless the verdict takes its place.
  const answer = page.locator(`${VIEWS[view]} .answer:has(> .answer-urgency):not(.plan-settings ~ .report-answer > *)`);
  await answer.waitFor();
  return answer.locator(".answer-urgency, .answer-conclusion").allTextContents();
}

test("each sample and pair has the same verdict in Diagnose, Cluster and Plan", async (t) => {
  const page = await openPage(t);
  for (const paths of DOCUMENTS) {
    await drop(page, paths);
    await page.locator(VIEWS.Diagnose).waitFor();
    const verdict = await verdictIn(page, "Diagnose");
    if (paths === ERASED) assert.ok(cli(0, "diff", ...paths, "--fail-on=none").startsWith(`${verdict[0]}. `));
    for (const view of ["Cluster", "Plan"]) {
      assert.deepEqual(await verdictIn(page, view), verdict, `${view} of ${paths}`);
    }
    await page.locator(".plan h1.answer-conclusion").waitFor();
    if (/Stop|Wait|Act now/.test(verdict[0])) {
      assert.doesNotMatch(await page.locator(".plan .report-answer").textContent(), /kaas-orrery guard/, `${paths}`);
    }
  }
});

test("a second copy of the same cluster offers the comparison, and one of another system does not", async (t) => {
  const page = await openPage(t);
  for (const path of ERASED) await openFile(page, path);
  await button(page, "Compare with before.tar.gz").click();
  await page.getByText("Stop the rollout").waitFor();
  await openFile(page, sample("gates/never-committed.txt"));
  await idle(page);
  assert.equal(await page.getByRole("button", { name: /^Compare with/ }).count(), 0);
});
