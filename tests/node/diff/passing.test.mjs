// No pass has a note that records may be lost.
import assert from "node:assert/strict";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { cli, folder, tests } from "../../support/node/project.mjs";

const cwd = join(tests, "cases/defaults");

/** Compares the snapshots of a group with a backlog, of which the last has these files and edits. */
function withBacklog(exit, edits) {
  const after = join(folder(), "after");
  cpSync(join(cwd, "edited/backlog/before"), after, { recursive: true });
  cpSync(join(cwd, "edited/backlog/after/kaas-orrery.json"), join(after, "kaas-orrery.json"));
  for (const [name, edit] of Object.entries(edits))
    writeFileSync(join(after, name), edit(readFileSync(join(after, name), "utf8")));
  return cli(exit, ["diff", "edited/backlog/before", after, "--earlier=edited/backlog/earlier"], { cwd }).stdout;
}

const readTo = (offset) => ({
  "groups.txt": (text) => text.replaceAll(/1600 +500300 +498700/g, `${offset}  500600  ${500600 - offset}`),
});
const startAt = (offset) => ({ "log-start.txt": (text) => text.replaceAll(/(orders:\d):0/g, `$1:${offset}`) });
const retention = (topic) => ({
  "topic.txt": (text) => text.replace(new RegExp(`Topic: ${topic}\t.*Configs: .*`), "$&,retention.ms=7200000"),
});

test("a deleted backlog fails, unless the group's pace explains that it was read", () => {
  assert.match(withBacklog(0, { ...readTo(2200), ...startAt(2000) }), /^Passed/);
  const failed = withBacklog(1, { ...readTo(500_500), ...startAt(500_000) });
  assert.match(failed, /records-deleted/);
  assert.doesNotMatch(failed, /may have skipped/);
});

test("a backlog that shrinks far faster than its group reads is no pass", () => {
  const text = withBacklog(2, readTo(500_500));
  assert.match(text, /^Cannot tell: .*\n.*\[backlog-vanished\]/);
  assert.equal(text.match(/"billing" may have skipped/g).length, 1);
});

test("a lower retention fails only in a topic with a backlog", () => {
  assert.match(withBacklog(1, { ...readTo(2200), ...retention("orders") }), /^Failed.*retention\.ms/s);
  assert.match(withBacklog(0, { ...readTo(2200), ...retention("clicks") }), /^Passed.*retention\.ms/s);
});

test("an entry accepts that its group is not cleared, and no loss that is seen", () => {
  const args = ["diff", "kaas/not-cleared/0007-before.tar", "kaas/not-cleared/0024-after.tar"];
  const accept = (group) => `--ignore=group=${group},code=offsets-at-risk`;
  assert.doesNotMatch(cli(2, [...args, accept("skew-c")], { cwd }).stdout, /Not cleared.*skew-c/);
  cli(0, [...args, accept("skew-c"), accept("skew-e")], { cwd });
  const loss = ["before", "after"].map((name) => `../guard/loss-while-broker-down.${name}.tar.gz`);
  assert.match(cli(1, ["diff", ...loss, accept("search")], { cwd }).stdout, /Restore the offsets of "search"/);
});
