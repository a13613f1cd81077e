// What is written by hand agrees with what it describes.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import * as orrery from "kaas-orrery";
import { tests } from "../../support/node/project.mjs";
import { vocabulary } from "../../support/node/vocabulary.mjs";

const read = (path) => readFileSync(join(tests, "..", path), "utf8");

test("package.ftl has exactly the messages that the package uses", () => {
  const defined = read("npm/shared/messages/en/package.ftl").match(/^[a-z0-9-]+(?= =)/gm);
  const files = readdirSync(join(tests, "../npm/lib")).map((name) => `npm/lib/${name}`);
  for (const name of readdirSync(join(tests, "../npm/cli"), { recursive: true })) if (/\.[jt]s$/.test(name)) files.push(`npm/cli/${name}`);
  files.push("npm/src/impact.rs");
  const used = new Set([
    ...files.map(read).join("\n").match(/(?<=")((argument|cluster|impact|place|problem|snapshot|volume)-[a-z0-9-]+|usage-file|diagnose-too-many|diff-mixed|diff-earlier-needs-worse|diff-fail-on-volume)(?=")/g),
  ]);
  for (const key of read("src/tools/input/messages/en/core.ftl").match(/^[a-z0-9-]+(?= =)/gm)) used.delete(key);
  for (const key of read("npm/lib/messages.js").match(/(?<=^ {2}")[a-z0-9-]+(?=":)/gm)) used.delete(key);
  assert.deepEqual([...used].sort(), defined.sort());
});

test("the numbers in the README are right", () => {
  const [, shown] = read("npm/README.md").match(/^\/\/ (\{ coordinator: .*\})$/m);
  const route = orrery.coordinatorFor("search", { brokers: ["kaas-0", "kaas-1", "kaas-2"], alive: ["kaas-0", "kaas-2"] });
  assert.deepEqual(route, JSON.parse(shown.replace(/(\w+):/g, '"$1":')));
});
