// Writes the Rust files of a pin.

import { PRELUDE } from "./api.mjs";

/** Imports each type and trait whose name is unambiguous in the file, and writes the other paths in full. */
export function withImports(source) {
  const used = [...new Set([...source.matchAll(/«(.*?)»/g)].map(([, path]) => path))].sort();
  const last = (path) => path.split("::").at(-1);
  const taken = new Set([...PRELUDE, ...source.replace(/«.*?»|::\w+/g, "").match(/\w+/g), "Result"]);
  const imported = used.filter(
    (path) =>
      /^[A-Z].*[a-z]/.test(last(path)) &&
      !taken.has(last(path)) &&
      used.every((other) => other === path || last(other) !== last(path)),
  );
  const body = source.replace(/«(.*?)»/g, (_, path) => (imported.includes(path) ? last(path) : path));
  return `${imported.map((path) => `use ${path};\n`).join("")}\nuse super::{any, is, like};\n\n${body}`;
}

/** The name of the function that checks the item with these path segments. */
export const functionName = (segments) => segments.slice(1).join("_").replaceAll("r#", "") || "root";

/** The source of a file of checks. `functions` maps each name to its head and its lines. */
export function checksSource(functions) {
  const source = [...functions].map(
    ([name, { head, lines }]) => `fn ${name}${head} {\n${lines.map((line) => `    ${line}\n`).join("")}}\n`,
  );
  return `\n${withImports(source.join(""))}`;
}

/** The source that imports each of the public paths `added`. */
export function pathsSource(added) {
  const imports = [...new Set(added.map(({ module }) => module))].map((module) => {
    const names = new Set(added.filter((entry) => entry.module === module).map(({ name }) => `${name} as _`));
    return `use ${module}::{${[...names].join(", ")}};\n`;
  });
  return `\n${imports.join("")}`;
}

/** The source of `mod.rs`, after its first line. */
export function moduleSource(modules, gaps) {
  return `//!
//! No function here is called, so the compiler checks the types and generates no code.
//! A type that the tests cannot name is written as \`_\`.
${gaps.length > 0 ? `//!\n//! Not checked:\n${gaps.map((gap) => `//! - ${gap.replace(/^(\S+): /, "`$1`: ")}\n`).join("")}` : ""}#![allow(
    clippy::all,
    dead_code,
    deprecated,
    non_snake_case,
    unused,
    irrefutable_let_patterns,
    reason = "generated code that is only type-checked"
)]

${modules
  .toSorted()
  .map((file) => `#[rustfmt::skip]\nmod ${file};\n`)
  .join("")}
/// Requires exactly the type \`T\`. A reference would allow deref coercion and subtyping.
fn is<T: ?Sized>(_: *mut T) {}

/// Stands for a value of any type.
const fn any<T>() -> T {
    unimplemented!()
}

/// Stands for another value of a type that has no public path.
fn like<T>(_: &T) -> T {
    any()
}
`;
}
