// Everything that was released keeps working. The fixtures come from release/record.mjs.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { differences, maskProse } from "./release/compare.mjs";
import { corrected } from "./release/corrections.mjs";
import { fixtures } from "./release/inputs.mjs";
import { observe, SUITES } from "./release/suites.mjs";
import { folder, home, json, tests } from "./support/project.mjs";

for (const suite of SUITES) {
  test(`${suite}: results are compatible with the release`, async () => {
    const expected = await corrected(suite, json(`fixtures/release/${suite}.json`));
    const found = differences(expected, await observe(suite, home), suite);
    assert.ok(found.length === 0, found.join("\n"));
  });
}

test("additions and reworded prose pass; removals, renames and changed values fail", () => {
  const released = { code: "a", message: "Two words.", text: "t=0 b0 Started", list: [1], owner: null };
  const check = (change) => differences(maskProse(released), { ...released, ...change }).length;
  assert.equal(check({ added: 1, message: "Other words." }), 0);
  for (const change of [
    { code: "b" },
    { code: undefined, id: "a" },
    { message: undefined },
    { message: "" },
    { text: "t=1 b0 Started" },
    { list: ["1"] },
    { list: [1, 2] },
    { owner: undefined },
    { throws: {} },
  ]) {
    assert.equal(check(change), 1, JSON.stringify(change));
  }
});

// Paths<T> lists the fields and string literals of T: none may disappear. Widen<T> lets unions in results grow.
const TYPE_CHECKS = `
import type * as Now from "kaas-orrery";
import type * as Released from "./types.js";
type Assignable<From extends To, To> = From;
type Paths<T, Depth extends 0[] = []> = Depth["length"] extends 5 ? never
  : T extends string ? \`=\${T}\`
  : T extends Iterable<infer Item> ? Paths<Item, [0, ...Depth]>
  : T extends object ? { [K in keyof T & string]: \`.\${K}\${"" | Paths<T[K], [0, ...Depth]>}\` }[keyof T & string]
  : never;
type Widen<T> = T extends string ? string
  : T extends Promise<infer Value> ? Promise<Widen<Value>>
  : T extends Iterator<infer Item> ? Iterator<Widen<Item>>
  : T extends Uint32Array ? T
  : T extends (...args: infer Args) => infer Result ? (...args: Args) => Widen<Result>
  : T extends object ? { [K in keyof T]: Widen<T[K]> }
  : T;
`;

/** Pairs of types, of which the first must be assignable to the second. */
function typePairs(kind, name) {
  const [released, now] = ["Released", "Now"].map((side) => `${kind === "function" ? "typeof " : ""}${side}.${name}`);
  const paths = (type) => (kind === "function" ? `Paths<Parameters<${type}>>` : `Paths<${type}>`);
  const pairs = [`${paths(released)}, ${paths(now)}`];
  if (kind === "function" || kind === "class") pairs.push(`${now}, Widen<${released}>`);
  return pairs;
}

test("programs typed against the released declarations compile", () => {
  const project = folder();
  mkdirSync(join(project, "node_modules"));
  symlinkSync(home, join(project, "node_modules/kaas-orrery"));
  for (const name of ["types.d.ts", "program.ts"]) copyFileSync(join(fixtures, name), join(project, name));
  const exported = [...readFileSync(join(fixtures, "types.d.ts"), "utf8").matchAll(/^export (\w+) (\w+)/gm)];
  assert.ok(exported.length > 0);
  const checks = exported.flatMap(([, kind, name]) =>
    typePairs(kind, name).map((pair, index) => `type ${name}${index} = Assignable<${pair}>;`),
  );
  writeFileSync(join(project, "checks.ts"), TYPE_CHECKS + checks.join("\n"));
  writeFileSync(join(project, "package.json"), '{"type": "module"}');
  const compilerOptions = { module: "nodenext", target: "es2022", strict: true, noEmit: true, types: [] };
  writeFileSync(join(project, "tsconfig.json"), JSON.stringify({ compilerOptions }));
  const tsc = join(tests, "../node_modules/.bin/tsc");
  const { status, stdout, error } = spawnSync(tsc, ["--pretty"], { cwd: project, encoding: "utf8" });
  assert.equal(status, 0, error ?? stdout);
});
