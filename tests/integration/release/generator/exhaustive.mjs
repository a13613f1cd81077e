// The patterns that stop compiling when a public enum, variant or struct grows.

import {
  definitions,
  exported,
  identifier,
  index,
  isData,
  isNonExhaustive,
  itemsOf,
  nameOf,
  publicPaths,
} from "./api.mjs";
import { functionName, withImports } from "./files.mjs";
import { innerOf } from "./rustdoc.mjs";
import { declaration } from "./syntax.mjs";

const HEADER = `//!
//! An error here means that a released type gained a variant, a field or \`#[non_exhaustive]\`. That breaks a caller's
//! \`match\`, pattern or literal, even if the addition is private or \`#[doc(hidden)]\`. Do not add it here, and do not add
//! \`_\` or \`..\`. Restore the type, and do one of these:
//!
//! - Carry the new data beside the released type, in a hidden one.
//! - Let a hidden working type grow, and keep the released one in the facade with a conversion.
//!
//! Only a variant or field that is marked "hidden" below may be renamed or removed, here too, because it is not API.
//! Callers cannot build or match a struct with a private field, or a type without a public path, so those can grow.
`;
/** Ends each line that the compiler quotes in an error. */
const HINT = "// Cannot grow: see the top of this file.";
/** The number of characters after which a row of fields is full. */
const ROW_WIDTH = 100;

/** The ids of the fields of a struct or variant. A private field of a tuple is `null`. */
const fieldIds = ({ kind }) => kind.tuple ?? (kind.plain ?? kind.struct)?.fields ?? [];
const isUnit = ({ kind }) => typeof kind === "string";
const hasPrivateField = (struct) => struct.kind.plain?.has_stripped_fields || fieldIds(struct).includes(null);
const indented = (lines) => lines.map((line) => `    ${line}`);

/** Whether a caller who can name a struct, enum or variant can also list all that it has. */
export const isExhaustive = (item) =>
  !isNonExhaustive(item) && !(item.inner.struct && hasPrivateField(item.inner.struct));

/** The lines of a pattern without `..` for a struct or variant, between `start` and `end`. */
function pattern(item, start, end) {
  const inner = innerOf(item);
  const ids = fieldIds(inner);
  if (isUnit(inner)) return [`${start}${end} ${HINT}`];
  if (inner.kind.tuple) return [`${start}(${ids.map(() => "_").join(", ")})${end} ${HINT}`];
  const rows = [];
  for (const id of ids) {
    const field = `${identifier(definitions[id].name)}: _${index[id] ? "" : " /* hidden */"},`;
    rows.push(rows.length > 0 && rows.at(-1).length + field.length < ROW_WIDTH ? `${rows.pop()} ${field}` : field);
  }
  return [`${start} { ${HINT}`, ...indented(rows), `}${end}`];
}

function arm(variant, owner) {
  const path = `${owner}::${identifier(variant.name)}`;
  if (!index[variant.id]) return [`${path} { .. } /* hidden */ => {}`];
  return isExhaustive(variant) ? pattern(variant, path, " => {}") : [`${path} { .. } => {}`];
}

/**
 * The parts of a type that cannot grow, each with the lines that check the value `v`: the type itself or, in a
 * `#[non_exhaustive]` enum, each exhaustive variant. `suffix` continues the type's path.
 */
function exhaustiveParts(item) {
  const path = nameOf(item.id);
  const { struct, enum: enumeration } = item.inner;
  const match = (arms) => [`match *v { ${HINT}`, ...indented(arms), "}"];
  if (!isExhaustive(item)) {
    return itemsOf(enumeration?.variants ?? [])
      .filter(isExhaustive)
      .map((variant) => ({ suffix: `::${variant.name}`, lines: match([...arm(variant, path), "_ => {}"]) }));
  }
  if (!struct) return [{ suffix: "", lines: match(enumeration.variants.flatMap((id) => arm(definitions[id], path))) }];
  // A unit struct is built, because a bare name in a pattern can also be a new variable.
  const lines = isUnit(struct) ? pattern(item, `let _ = ${path}`, ";") : pattern(item, `let ${path}`, " = *v;");
  return [{ suffix: "", lines }];
}

/**
 * The source that checks the parts of `items` which no earlier pin checks, or `undefined` if there is none.
 * `newTypes` has the paths of the exhaustive types that became public in this release.
 */
export function exhaustivePin(items, pinned) {
  const functions = [];
  const newTypes = [];
  for (const item of items.filter(isData)) {
    const path = publicPaths.get(item.id);
    // An earlier release may have preferred another of these paths.
    const allPaths = exported.filter(({ id }) => id === item.id).map((entry) => entry.path);
    if (isExhaustive(item) && !allPaths.some(pinned.hasPath)) newTypes.push(path);
    const { params, args, where } = declaration(innerOf(item).generics, {});
    for (const { suffix, lines } of exhaustiveParts(item)) {
      const nameFor = (owner) => functionName(`${owner}${suffix}`.split("::"));
      if (allPaths.map(nameFor).some(pinned.hasPattern)) continue;
      const head = `fn ${nameFor(path)}${params}(v: &${nameOf(item.id)}${args})${where} {`;
      functions.push(`${[head, ...indented(lines), "}"].join("\n")}\n`);
    }
  }
  const source = functions.length > 0 ? `${HEADER}\n${withImports(functions.join(""))}` : undefined;
  return { source, newTypes };
}
