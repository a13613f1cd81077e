// Everything that was released keeps working. The fixtures come from release/record.mjs.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { maskAnswers } from "./release/answer-shape.mjs";
import { additions, differences, maskProse } from "./release/compare.mjs";
import { checkCorrection, corrected } from "./release/corrections.mjs";
import { fixtures } from "./release/inputs.mjs";
import { expected, observe, RELEASES, releasesWith, SUITES } from "./release/suites.mjs";
import { drawn, isWellFormed } from "./release/svg.mjs";
import { folder, home, tests } from "./support/project.mjs";

const ADVICE = `If a change is intended, list it in tests/node/release/corrections.
For a field that a snapshot there lists, run: node tests/node/release/snapshots.mjs`;

for (const suite of SUITES) {
  test(`${suite}: results are compatible with ${releasesWith(suite).join(" and ")}`, async () => {
    const actual = await observe(suite, home);
    const found = [];
    for (const release of releasesWith(suite)) {
      found.push(...differences(expected(release, suite), actual, `${release} ${suite}`));
    }
    assert.ok(found.length === 0, [...found, ADVICE].join("\n"));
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

test("advice may gain or lose an alternative, but at least one sentence stays", () => {
  const check = (alternatives) => differences(maskProse({ alternatives: ["Do this."] }), { alternatives }).length;
  assert.deepEqual([["Wait."], ["Do that.", "Or wait."]].map(check), [0, 0]);
  assert.deepEqual([undefined, "Do this.", [], [""], [{ text: "Do this." }]].map(check), [1, 1, 1, 1, 1]);
});

test("an answer may change its advice, but keeps its fields and their types", () => {
  const step = { number: 1, text: "Wait.", command: null, isAlternative: false };
  const advice = { conclusion: "Go.", reason: null, steps: [step], variables: null, limits: [], notes: [] };
  const answer = { ...advice, tone: "ok", worse: null, costs: { columns: [], rows: [] }, marksCode: true };
  const check = (change) => differences(maskAnswers({ answer }), { answer: { ...answer, ...change } }).length;
  assert.equal(check({ steps: [{ ...step, command: "ls" }, step], limits: ["A limit."], added: 1 }), 0);
  for (const change of [
    { reason: undefined },
    { notes: null },
    { limits: [1] },
    { steps: [step, { ...step, number: "2" }] },
  ]) {
    assert.equal(check(change), 1, JSON.stringify(change));
  }
});

test("a later release records only what it adds", () => {
  const earlier = { same: { a: 1 }, list: [{ a: 1 }, { a: 2 }, 3] };
  const later = { same: { a: 1 }, list: [{ a: 1 }, { a: 2, b: null }, 3], added: false };
  assert.deepEqual(additions(earlier, later), { list: [{}, { b: null }, 3], added: false });
  assert.deepEqual(differences(additions(earlier, later), later), []);
  assert.equal(additions(later, later), undefined);
});

test("a correction replaces, adds and removes values by their place in the recording", () => {
  const recorded = { a: { status: 1, list: ["x", "y", "z"], gone: null }, b: { status: 1 } };
  const first = { status: { old: 1, new: 2 }, "list[0]": { old: "x" }, gone: { old: null } };
  const second = { "list[1]": { old: "y", new: null }, "list[3]": { new: "w" }, added: { new: [] } };
  assert.deepEqual(corrected(recorded, [{ cases: { a: first } }, { cases: { a: second } }]), {
    a: { status: 2, list: [null, "z", "w"], added: [] },
    b: { status: 1 },
  });
});

test("a correction that does not fit its recording fails", () => {
  const recorded = { a: { status: 1, list: ["x"] } };
  const valid = { release: "r", suite: "s", reason: "A reason.", cases: { a: { status: { old: 1, new: 2 } } } };
  const apply = (change) => {
    const correction = { ...valid, ...change };
    checkCorrection(correction, { r: { suites: ["s"] } });
    return corrected(recorded, [correction]);
  };
  const fields = (a) => ({ cases: { a } });
  assert.equal(apply({}).a.status, 2);
  for (const [change, message] of [
    [{ release: "other" }, /matches no recording/],
    [{ suite: "other" }, /matches no recording/],
    [{ reason: "" }, /has no reason/],
    [{ cases: {} }, /names no field/],
    [fields({}), /names no field/],
    [{ cases: { b: valid.cases.a } }, /matches no case/],
    [fields({ status: { old: "1", new: 2 } }), /wrong old value. The recording has 1/],
    [fields({ status: { new: 2 } }), /wrong old value/],
    [fields({ list: { old: ["x"], new: ["x"] } }), /changes nothing/],
    [fields({ missing: {} }), /changes nothing/],
    [fields({ status: { old: 1, now: 2 } }), /keys other than/],
    [fields({ list: { old: ["x"], new: [] }, "list[0]": { old: "x" } }), /overlaps/],
    [fields({ "list[0]": { old: "x" }, list: { old: ["x"], new: [] } }), /overlaps/],
    [fields({ "list[2]": { new: "z" } }), /has no place/],
    [fields({ "missing.field": { new: 1 } }), /has no place/],
  ]) {
    assert.throws(() => apply(change), { message }, JSON.stringify(change));
  }
});

test("a figure must be well-formed and self-contained", () => {
  const svg = (content) => `<svg width="1">${content}</svg>`;
  assert.ok(isWellFormed(svg('<g><path d="M0 0"/><text>a &amp; b</text></g>')));
  for (const content of ["<g>", "<g></a>", "<g x=1></g>", "a & b", "a < b", '</svg><svg width="1">']) {
    assert.equal(isWellFormed(svg(content)), false, content);
  }
  const isSelfContained = (content) => drawn(svg(content)).selfContained;
  assert.deepEqual(['<use href="#a"/>', '<use href="a.svg"/>', "<script/>"].map(isSelfContained), [true, false, false]);
});

// Paths<T> lists the fields and string literals of T: none may disappear. Widen<T> lets unions in results grow.
const TYPE_CHECKS = `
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

/** A module that compiles if `entry` is compatible with the released declarations in `file`. */
function typeChecks(declarations, file, entry) {
  // An overloaded function is declared several times.
  const exported = new Set(declarations.match(/(?<=^export )\w+ \w+/gm));
  assert.ok(exported.size > 0);
  for (const [, names] of declarations.matchAll(/^export type \{ (.*?) \}/gm)) {
    for (const name of names.split(", ")) exported.add(`type ${name}`);
  }
  const pairs = [...exported].flatMap((item) => typePairs(...item.split(" ")));
  const imports = `import type * as Now from "${entry}";\nimport type * as Released from "${file}";`;
  return imports + TYPE_CHECKS + pairs.map((pair, index) => `type Check${index} = Assignable<${pair}>;`).join("\n");
}

test("programs typed against the released declarations compile", () => {
  const project = folder();
  mkdirSync(join(project, "node_modules"));
  symlinkSync(home, join(project, "node_modules/kaas-orrery"));
  for (const [release, { declarations }] of Object.entries(RELEASES)) {
    cpSync(join(fixtures, release), join(project, release), { recursive: true });
    for (const [file, entry] of Object.entries(declarations)) {
      const released = readFileSync(join(fixtures, release, `${file}.d.ts`), "utf8");
      writeFileSync(join(project, release, `${file}-checks.ts`), typeChecks(released, `./${file}.js`, entry));
    }
  }
  writeFileSync(join(project, "package.json"), '{"type": "module"}');
  const compilerOptions = { module: "nodenext", target: "es2022", strict: true, noEmit: true, types: [] };
  writeFileSync(join(project, "tsconfig.json"), JSON.stringify({ compilerOptions }));
  const tsc = join(tests, "../node_modules/.bin/tsc");
  const { status, stdout, error } = spawnSync(tsc, ["--pretty"], { cwd: project, encoding: "utf8" });
  assert.equal(status, 0, error ?? stdout);
});
