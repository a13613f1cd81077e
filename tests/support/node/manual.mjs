// Runs the commands and scripts that the documentation shows.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { folder, home, tests } from "./project.mjs";

/** The text of a file of the checkout. */
export function read(path) {
  return readFileSync(join(tests, "..", path), "utf8");
}

/** The content of each fenced block of a language. */
export function blocks(markdown, language) {
  const all = [...markdown.matchAll(/^```(\w*)\n(.*?)^```$/gms)];
  return all.filter(([, name]) => name === language).map(([, , content]) => content);
}

/** In shown output, "…" stands for the rest of a line, and on a line of its own for any number of lines. */
function pattern(shown) {
  const line = (text) =>
    text === "…" ? "(?:.*\\n)*?" : `${text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&").replace(/…$/, ".*")}\\n`;
  return new RegExp(`^${shown.map(line).join("")}$`);
}

/** Runs the commands of all `console` blocks in order, as in the checkout, and compares their output. Returns their number. */
export function checkConsoleBlocks(markdown) {
  const cwd = folder();
  for (const name of ["tests", "examples", "src"]) symlinkSync(join(tests, "..", name), join(cwd, name));
  mkdirSync(join(cwd, "dist"));
  const steps = blocks(markdown, "console").flatMap((block) => block.split(/^\$ /m).slice(1));
  const env = { ...process.env, NODE: process.execPath, CLI: join(home, "dist/cli.js") };
  let status = 0;
  for (const step of steps) {
    const [command, ...shown] = step.trimEnd().split("\n");
    const script = `exec 2>&1; kaas-orrery() { "$NODE" "$CLI" "$@"; }; (exit ${status}); ${command}`;
    const result = spawnSync("bash", ["-c", script], { cwd, env, encoding: "utf8" });
    assert.match(result.stdout, pattern(shown), `${command}\n${result.stdout}`);
    status = result.status;
  }
  return steps.length;
}

/** Runs a script as it is written, with the installed package. */
export function runScript(code, ...args) {
  const script = join(folder(), "script.mjs");
  writeFileSync(script, code.replace('"kaas-orrery"', JSON.stringify(import.meta.resolve("kaas-orrery"))));
  return spawnSync(process.execPath, [script, ...args], { encoding: "utf8" });
}
