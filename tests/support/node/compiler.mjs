// Turns values into TypeScript statements and compiles them against the package's types.d.ts.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import * as orrery from "kaas-orrery";
import { folder, home, tests } from "./project.mjs";

/** Collects results of the package's exports, as one statement per distinct literal. */
export class Samples {
  exports = new Set();
  statements = new Set();

  add(name, value, type = `Awaited<ReturnType<typeof api.${name}>>`) {
    this.exports.add(name);
    this.statements.add(satisfies(value, type));
    return value;
  }

  call(name, ...args) {
    return this.add(name, Reflect.get(orrery, name)(...args));
  }

  /** Runs an action that the package may reject. The error is then the sample. */
  attempt(action) {
    try {
      action();
    } catch (error) {
      if (!(error instanceof orrery.OrreryError)) throw error;
      this.add("OrreryError", { ...error, name: error.name, message: error.message }, "api.OrreryError");
    }
  }
}

/** A statement that compiles only if the value has the type and no further fields. */
export function satisfies(value, type) {
  return `(${literal(value)}) satisfies ${type};`;
}

/** A statement that compiles only if the union has exactly these strings. */
export function isUnion(names, type) {
  return satisfies(Object.fromEntries(names.map((name) => [name, true])), `Record<NonNullable<${type}>, true>`);
}

/** Compiles the statements in strict mode, with the package's types in scope as `api` and the lab's as `lab`. */
export function assertCompiles(statements) {
  const cwd = folder();
  for (const name of ["types.d.ts", "results.d.ts", "scenario.d.ts", "lab.d.ts"])
    copyFileSync(join(home, "dist", name), join(cwd, name));
  const imports = ['import type * as api from "./types.js";', 'import type * as lab from "./lab.js";'];
  writeFileSync(join(cwd, "check.ts"), [...imports, ...statements].join("\n"));
  const compilerOptions = { module: "nodenext", lib: ["es2022", "dom"], types: [], strict: true, noEmit: true };
  writeFileSync(join(cwd, "tsconfig.json"), JSON.stringify({ compilerOptions, files: ["check.ts"] }));
  const result = spawnSync(join(tests, "../node_modules/.bin/tsc"), { cwd, encoding: "utf8", maxBuffer: 2 ** 28 });
  assert.ifError(result.error);
  const errors = new Set(result.stdout.replace(/^check\.ts\(\d+,\d+\): /gm, "").split("\n"));
  assert.equal(result.status, 0, [result.stderr, ...errors].slice(0, 40).join("\n"));
}

/** Compiles programs in strict mode, in a project that depends on the package. Returns the paths of the JavaScript files. */
export function compilePrograms(sources) {
  const cwd = folder();
  const modules = join(tests, "../node_modules");
  mkdirSync(join(cwd, "node_modules"));
  symlinkSync(home, join(cwd, "node_modules/kaas-orrery"));
  symlinkSync(join(modules, "@types"), join(cwd, "node_modules/@types"));
  for (const [index, source] of sources.entries()) writeFileSync(join(cwd, `${index}.mts`), source);
  const compilerOptions = { module: "nodenext", target: "es2022", types: ["node"], strict: true };
  writeFileSync(join(cwd, "tsconfig.json"), JSON.stringify({ compilerOptions }));
  const { status, stdout } = spawnSync(join(modules, ".bin/tsc"), { cwd, encoding: "utf8" });
  assert.equal(status, 0, stdout);
  return sources.map((_, index) => join(cwd, `${index}.mjs`));
}

/** Source text of a value. Differences that no declared type can see are dropped, to keep the program small. */
function literal(value) {
  if (typeof value === "number") return "0";
  if (typeof value === "bigint") return "0n";
  if (typeof value === "string") return JSON.stringify(/\s/.test(value) ? "free text" : value);
  if (typeof value !== "object" || value === null) return String(value);
  if (Array.isArray(value)) {
    const items = value.map(literal);
    // The first three items always stay, so that a pair remains distinct from a longer array.
    return `[${[...items.slice(0, 3), ...new Set(items.slice(3))].join(",")}]`;
  }
  if (Object.getPrototypeOf(value) !== Object.prototype) return `new ${value.constructor.name}()`;
  const fields = Object.entries(value).map(([key, field]) => `${JSON.stringify(key)}:${literal(field)}`);
  return `{${fields.join(",")}}`;
}
