// Snapshots and logs of running brokers of kaas 0.3.63.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { analyze, diagnose, diff, plan, readVolume } from "kaas-orrery";
import { cli, tests } from "../../support/node/project.mjs";

const path = (name) => join(tests, "cases/kaas-0.3.63", name);
const archive = (name) => path(`${name}.tar.gz`);
const read = (name) => readVolume(archive(name));
const compared = (exit, ...names) => cli(exit, ["diff", ...names.map(archive), "--fail-on=worse"]);

async function problems(name) {
  const { kaasVersion, findings } = analyze(await read(name));
  const found = findings.filter(({ severity }) => severity !== "info");
  return [kaasVersion, ...found.map(({ code, groups }) => [code, ...groups].join(" "))];
}

test("each snapshot has its release, and only the fault that was caused", async () => {
  for (const [name, expected] of Object.entries({
    "first-before": ["0.3.63"],
    "first-after": ["0.3.63"],
    damaged: ["0.3.63", "offsets-file-refused team%a"],
    marker: ["0.3.63", "marker-set-aside"],
    "upgrade-before": ["0.3.7", "upgrade-hides-offsets 50%off", "upgrade-hides-offsets a%left"],
    "upgrade-after": ["0.3.63", "offsets-under-old-name 50%off", "offsets-under-old-name a%left"],
    "upgrade-resumed": ["0.3.63"],
  })) {
    assert.deepEqual(await problems(name), expected, name);
  }
});

test("the plan stops the group that the next restart rewound, and the comparison finds the rewind", async () => {
  const { answer } = plan(await read("stale-before"), { restart: "kaas-1" });
  assert.match(answer.steps[0].action, /^Stop the consumers of .*"skew-a"/);
  assert.match(
    compared(1, "stale-before", "stale-during").stdout,
    /\[offset-reset\].*\n {2}skew-a +skew +1 .*\n {2}skew-a +skew +2 /s,
  );
});

test("two snapshots around a move of running consumers leave a rewind open", () => {
  const { stdout } = compared(2, "first-before", "first-after");
  assert.match(stdout, /^Cannot tell: .*\n.*\[offsets-at-risk\]/);
  assert.match(stdout, /for repeated records/);
});

test("an upgrade loses the offsets under an old name, and a renamed file keeps them", async () => {
  const lost = async (later) => {
    const { lostOffsets } = diff(await read("upgrade-before"), await read(later));
    return [...new Set(lostOffsets.map(({ groupId }) => groupId))];
  };
  assert.deepEqual(await lost("upgrade-after"), ["50%off", "a%left"]);
  // This group has skipped records, and committed under its new name since.
  assert.deepEqual(await lost("upgrade-resumed"), ["a%left"]);
  assert.match(compared(1, "upgrade-before", "upgrade-after").stdout, /ln "\$1" "\$2"/);
});

test("a marker that was set aside has steps although its outcome is unknown", () => {
  assert.match(cli([0, 1], ["analyze", archive("marker")]).stdout, /and commit or abort as the marker does/);
});

test("the brokers' logs name the damaged file and the marker", () => {
  const conclusion = (name) => diagnose(readFileSync(path(name), "utf8")).answer.conclusion;
  assert.match(conclusion("damaged.log"), /"team%a".* cannot read their offsets file/);
  assert.match(conclusion("marker.log"), /has given up a transaction marker/);
});
