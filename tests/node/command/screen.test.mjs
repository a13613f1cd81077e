// A terminal of 80x24 shows the last 23 lines of help, which must say what to type. A runbook entry is read from its top.
import assert from "node:assert/strict";
import { test } from "node:test";

import { runbook } from "kaas-orrery";
import stringWidth from "string-width";
import { cli } from "../../support/node/project.mjs";

const [COLUMNS, ROWS] = [80, 23];
const rowsOf = (line) => Math.max(1, Math.ceil(stringWidth(line) / COLUMNS));

/** The whole lines that stay in view. */
function screen(text) {
  let rows = 0;
  const lines = text.trimEnd().split("\n").reverse();
  const isInView = (line) => {
    rows += rowsOf(line);
    return rows <= ROWS;
  };
  return lines.filter(isInView).reverse().join("\n");
}

const names = cli(0, ["--help"]).stdout.match(/(?<=^ {2})(?!help )[a-z]+/gm);

for (const lang of ["en", "zh"]) {
  // Piped help is wrapped at 80 columns too.
  const help = (...args) => screen(cli(0, [...args, "--help", "--lang", lang]).stdout);

  test(`${lang}: the program's help ends with every command under its heading`, () => {
    assert.equal(names.length, 19);
    assert.deepEqual(help().match(/(?<=^ {2})[a-z]+/gm), [...names, "help"]);
    assert.equal(help().match(/^\S.*[:：]$/gm).length, 3);
  });

  test(`${lang}: a command's help ends with its whole description and a command line`, () => {
    for (const name of names) {
      assert.match(help(name), new RegExp(`^ {2}-h, --help .*\\n\\n[^]*^ {2}kaas-orrery ${name} \\S`, "m"), name);
    }
  });

  test(`${lang}: a runbook entry has its checks, and then all of its steps in order`, () => {
    for (const { id, steps, checks } of runbook("", { lang })) {
      const parts = steps.flatMap((step) => [
        step.caveat,
        step.warning,
        step.action,
        step.note,
        ...(step.command?.split("\n") ?? []),
      ]);
      const { stdout } = cli(0, ["runbook", id, "--lang", lang]);
      let end = 0;
      for (const text of [...checks, ...parts].filter(Boolean)) {
        const start = stdout.indexOf(text, end);
        assert.ok(start >= 0, `${id}: ${text}`);
        end = start + text.length;
      }
    }
  });
}

test("the entry on session timeouts names the setting", () => {
  assert.match(cli(0, ["runbook", "session-timeout"]).stdout, /Raise `session\.timeout\.ms`/);
});
