// A terminal of 80x24 shows the last 23 lines of help and of a runbook entry. They must say what to type or do.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { runbook } from "kaas-orrery";
import stringWidth from "string-width";
import { cli, folder } from "./support/project.mjs";

const [COLUMNS, ROWS] = [80, 23];
const terminal = join(folder(), "terminal.cjs");
writeFileSync(terminal, `Object.assign(process.stdout, { isTTY: true, columns: ${COLUMNS}, rows: 24 });`);
const env = { PATH: process.env.PATH, NO_COLOR: "1", NODE_OPTIONS: `--require ${terminal}` };

const squeezed = (text) => text.replace(/\s/g, "");
const rowsOf = (line, columns = COLUMNS) => Math.max(1, Math.ceil(stringWidth(line) / columns));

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

const names = cli(["--help"]).stdout.match(/(?<=^ {2})(?!help )[a-z]+/gm);

for (const lang of ["en", "zh"]) {
  // Piped help is wrapped at 80 columns too.
  const help = (...args) => screen(cli([...args, "--help", "--lang", lang]).stdout);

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

  test(`${lang}: a runbook entry keeps every remedy, and ends with the first one in view`, () => {
    let long = 0;
    for (const { id, remedies } of runbook("", { lang }).filter((entry) => entry.remedies.length > 0)) {
      const args = ["runbook", id, "--lang", lang];
      const piped = cli(args).stdout;
      for (const remedy of remedies) assert.ok(piped.includes(remedy), id);
      // A terminal needs a process of its own. What would fit in half of its width needs no such check.
      const rest = piped.slice(piped.indexOf(remedies[0])).trimEnd().split("\n");
      if (rest.reduce((rows, line) => rows + rowsOf(line, COLUMNS / 2), 1) <= ROWS) continue;
      long += 1;
      assert.ok(
        squeezed(screen(cli(args, { env }).stdout))
          .match(/[:：]-.*/)[0]
          .includes(squeezed(remedies[0])),
        id,
      );
    }
    assert.ok(long > 0);
  });
}
