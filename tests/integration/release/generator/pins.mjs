// Reads what the generated pins of earlier releases already check.

import { readdirSync, readFileSync } from "node:fs";

/** Each file shortens paths by its own imports, so checks are compared without module names. */
const unqualified = (line) =>
  line
    .replace(/[«»]/g, "")
    .replace(/\b[a-z_][a-z_0-9]*::(?!<)/g, "")
    .trim();

/** The checks, exhaustive patterns, paths and gaps in the directories `api_*` of `parent`. */
export function readPins(parent) {
  const files = readdirSync(parent)
    .filter((name) => name.startsWith("api_"))
    .map((name) => new URL(`${name}/`, parent))
    .flatMap((directory) => readdirSync(directory).map((file) => new URL(file, directory)));
  const read = (list) => list.map((file) => readFileSync(file, "utf8")).join("\n");
  const hasPatterns = ({ pathname }) => pathname.endsWith("/exhaustive.rs");
  const text = read(files.filter((file) => !hasPatterns(file)));

  const patterns = new Set(Array.from(read(files.filter(hasPatterns)).matchAll(/^fn (\w+)/gm), ([, name]) => name));
  const checks = new Map();
  for (const [, name, body] of text.matchAll(/^fn (\w+).*\{\n((?: {4}.*\n)*)\}$/gm)) {
    checks.set(name, new Set([...(checks.get(name) ?? []), ...body.split("\n").map(unqualified)]));
  }
  const paths = new Set();
  for (const [, module, names] of text.matchAll(/^use (\S+)::\{(.* as _)\};$/gm)) {
    for (const name of names.split(", ")) paths.add(`${module}::${name.replace(" as _", "")}`);
  }
  const gaps = new Set(Array.from(text.matchAll(/^\/\/! - `(\S+)`(: .*)$/gm), ([, item, reason]) => item + reason));

  // A function is named by its item's path, which gains a segment when a module moves into another crate.
  const checksOf = (name) => [name, name.replace(/^[a-z]+_/, "")].flatMap((other) => checks.get(other) ?? []);
  return {
    hasFunction: (name) => checksOf(name).length > 0,
    hasCheck: (name, line) => checksOf(name).some((lines) => lines.has(unqualified(line))),
    hasPattern: (name) => patterns.has(name),
    hasPath: (path) => paths.has(path),
    hasGap: (gap) => gaps.has(gap),
  };
}
