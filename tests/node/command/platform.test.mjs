// The command on platforms and under limits that differ from those of development.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { home, tests } from "../../support/node/project.mjs";

const withPages = (pages, args, input) =>
  spawnSync(process.execPath, [`--wasm-max-mem-pages=${pages}`, join(home, "dist/cli.js"), ...args], {
    encoding: "utf8",
    input,
  });

test("a module that gets no memory is no diagnosis", () => {
  for (const args of [["diagnose", "-"], ["lab"]]) {
    const { status, stderr } = withPages(1, args, "");
    assert.deepEqual([status, stderr.split("\n").length], [70, 2], stderr);
    assert.match(stderr, /WebAssembly memory could not be allocated/);
  }
});

test("a module that runs out of memory says so", () => {
  const rows = Array.from({ length: 60_000 }, (_, n) => `g${n} t 0 1 2 1 c-${n} /h c\n`);
  const table = `GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n${rows.join("")}`;
  for (const command of ["analyze", "diagnose"]) {
    const { status, stderr } = withPages(300, [command, "-", "--lang", "zh"], table);
    assert.equal(status, 70, stderr);
    assert.match(stderr, /^kaas-orrery: WebAssembly 模块已停止.*\n$/);
  }
});

test("an unsupported Node is named, and is no failed check", () => {
  const on = (version) => {
    const code = `Object.defineProperty(process.versions, "node", { value: "${version}" })`;
    const args = ["--import", `data:text/javascript,${code}`, join(home, "dist/cli.js"), "--version"];
    return spawnSync(process.execPath, args, { encoding: "utf8" });
  };
  for (const version of ["18.20.4", "22.3.0", "25.9.0"]) {
    const { status, stderr } = on(version);
    assert.deepEqual([status, stderr.includes(`Node.js ${version} is not supported`)], [70, true], stderr);
  }
  for (const version of ["26.0.0", "27.1.0"]) assert.equal(on(version).status, 0, version);
});

test("git keeps LF in the files that the build embeds, whatever core.autocrlf says", () => {
  assert.match(readFileSync(join(tests, "../.gitattributes"), "utf8"), /^\* text=auto eol=lf$/m);
});
