// Redaction tells the keywords in a sentence from the names.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";

import { analyze, plan, readVolume } from "kaas-orrery";
import { tests } from "../../support/node/project.mjs";

const copy = (name) => readVolume(join(tests, `cases/kaas-runs/broker-killed/snapshots/${name}.tar.gz`));

test("a redacted go with a broker down still says to stop the consumers", async () => {
  const files = await copy("1-before");
  const { answer, gate } = plan(files, [{ down: "kaas-1" }, { restart: "all" }], { failOn: "no-go", redact: true });
  assert.equal(answer.urgency, "Stop the consumers first");
  assert.equal(gate.exitCode, 1);
});

test("a group named nobody gets a pseudonym", async () => {
  const files = [...(await copy("1-before")), { path: "__consumer_offsets/nobody.json", text: "{" }];
  assert.match(analyze(files).answer.reason, /nobody/);
  assert.doesNotMatch(JSON.stringify(analyze(files, { redact: true })), /nobody/);
});
