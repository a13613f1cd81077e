// Tests the command cases of a directory. A case has one exit code and a fact that must be printed.
import assert from "node:assert/strict";
import { existsSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { test } from "node:test";

import { cli, folder, json, tests } from "./project.mjs";

const CLOCK = new URL("./virtual-clock.mjs", import.meta.url);

/** A case runs in its `inputs`, which is a directory of tests/cases. */
function casesOf(directory) {
  return json(`${directory}/cases.json`).map((given) => ({ inputs: basename(directory), ...given }));
}

/** Those of every command, and those that stand beside their inputs because they have a test of their own. */
export function allCases() {
  const directories = ["node", "cases"].flatMap((root) =>
    readdirSync(join(tests, root))
      .sort()
      .map((name) => `${root}/${name}`),
  );
  return directories.filter((directory) => existsSync(join(tests, directory, "cases.json"))).flatMap(casesOf);
}

/** `read` returns the text in which a case's patterns are sought. */
export function testCases(set, { read = printed, matchCase } = {}) {
  for (const given of casesOf(set)) {
    const { name, inputs, args, exit, mustSay, mustNotSay, right } = given;
    const [directory, flags] = [join(tests, "cases", inputs), matchCase || given.matchCase ? "" : "i"];
    const check = (cwd) => {
      const result = cli(exit, ...invocation(args, cwd));
      const text = read(result, given);
      assert.match(text, new RegExp(mustSay, flags));
      if (mustNotSay) assert.doesNotMatch(text + result.stderr, new RegExp(mustNotSay, flags));
    };
    test(`${name}: ${right}`, () => {
      assert.ok(mustSay, "The case needs a fact in mustSay.");
      assert.equal([exit].flat().length, 1, "The case needs one exit code.");
      check(directory);
      if (args.some((word) => existsSync(join(directory, word))))
        assert.throws(() => check(folder()), "The case passes without its input.");
    });
  }
}

/** The arguments and the options with which a case runs. */
export function invocation(args, cwd) {
  const env = args[0] === "guard" ? { ...process.env, NODE_OPTIONS: `--import=${CLOCK}` } : undefined;
  const out = args.includes("$OUT") && join(folder(), "out");
  const words = args.map((word) => (word === "$OUT" ? out : word));
  return [words, { cwd, env }];
}

function printed({ stdout, stderr }, { stdoutOnly }) {
  // A figure wraps a long text into spans.
  return (stdoutOnly ? stdout : stdout + stderr).replace(/<\/?tspan[^>]*>/g, "");
}
