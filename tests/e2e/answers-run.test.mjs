// The page and `run` give the same answer for every sample scenario.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { answerLines, assertSameAnswer, checkEach, command, samples } from "./support/answers.mjs";
import { withDetails } from "./support/cluster.mjs";
import { openFile, openPage } from "./support/page.mjs";

const SCENARIOS = /^(tests\/scenarios\/|web\/examples\/|tests\/cases\/answers\/run-).*\.json$/;

test("every sample scenario has the same answer", async (t) => {
  const page = await openPage(t);
  // A scenario with a snapshot needs a folder beside it.
  const isWhole = (path) => {
    const { scenario, snapshot } = JSON.parse(readFileSync(path, "utf8"));
    return scenario !== undefined && snapshot === undefined;
  };
  await checkEach(samples(SCENARIOS, 200).filter(isWhole), async (path) => {
    await openFile(page, path);
    const lines = await withDetails(page, () => answerLines(page, ".story-answer"));
    const { status, stdout } = command(["run", path]);
    // The page names the release in its toolbar.
    const [note = "", release] = /\n {2}Simulated with (kaas [\d.]+)\./.exec(stdout) ?? [];
    if (release) assert.equal(await page.getByRole("radio", { name: release, exact: true }).count(), 1);
    if (status === 0) return assertSameAnswer(lines, stdout.replace(note, ""));
    // Failed expectations come first, and the page's conclusion is their reason.
    const [title, reason] = stdout.split("\n");
    assert.ok(title.startsWith("Failed: ") && reason.includes(lines[0]), `${lines[0]}\n${stdout}`);
  });
});
