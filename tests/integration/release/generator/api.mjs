// The API that is being pinned: its items, and the paths by which the tests name them.
// `loadApi` fills the tables that the other modules of the generator read.

import { FACADE, innerOf, readApi } from "./rustdoc.mjs";

/** The crates that the tests can name, by the name of the defining crate. */
const CRATES = {
  alloc: "std",
  borsh: "borsh",
  bytes: "bytes",
  core: "std",
  indexmap: "indexmap",
  serde: "serde",
  serde_core: "serde",
  serde_json: "serde_json",
  std: "std",
  strum: "strum",
};
/** Items of those crates that are public only where they are defined. */
const INNER_PATHS = ["borsh::de::EnumExt", "serde::de::value::Error"];
export const PRELUDE = new Set(
  `AsMut AsRef Box Clone Copy Default DoubleEndedIterator Drop Eq ExactSizeIterator Extend Fn FnMut FnOnce From
  FromIterator Into IntoIterator Iterator Option Ord PartialEq PartialOrd Send Sized String Sync TryFrom Vec`.split(
    /\s+/,
  ),
);
/** Traits that the compiler implements and that stable Rust cannot name. */
export const UNSTABLE = new Set(["StructuralPartialEq", "TrivialClone"]);

/** The public items, and the summary of each item that they mention, by id. */
export const index = {};
export const paths = {};
/** The items by id, including the hidden ones. */
export const definitions = {};
/** One entry for each public path. */
export const exported = [];
/** For each item, the public path that is closest to its definition. */
export const publicPaths = new Map();

/** Reads the rustdoc JSON in `directory`. */
export function loadApi(directory) {
  const api = readApi(directory);
  Object.assign(index, api.index);
  Object.assign(definitions, api.definitions);
  Object.assign(paths, api.paths);
  walk(api.root, FACADE, [api.root]);
  choosePublicPaths();
}

export const kindOf = (item) => Object.keys(item.inner)[0];
export const isLocal = (id) => index[id]?.crate_id === 0;
export const isData = (item) => item.inner.struct || item.inner.enum;
export const isNonExhaustive = (item) => item.attrs.includes("non_exhaustive");
export const itemsOf = (ids) => ids.map((id) => index[id]).filter(Boolean);
export const compare = (a, b) => Number(a > b) - Number(a < b);
export const identifier = (name) =>
  /^(type|match|in|for|loop|move|ref|use|gen|final|yield)$/.test(name) ? `r#${name}` : name;

/** The public fields of a struct or variant. */
export function fieldsOf({ kind }) {
  return itemsOf(kind.tuple ?? kind.plain?.fields ?? kind.struct?.fields ?? []).map((field) => ({
    name: identifier(field.name),
    node: field.inner.struct_field,
  }));
}

export const inherentImpls = (item) =>
  itemsOf(innerOf(item).impls)
    .map(innerOf)
    .filter((impl) => !impl.trait);

/** The public names in a module or enum, as pairs of name and id. */
function members(parent) {
  const named = [];
  const globbed = [];
  for (const item of itemsOf(innerOf(parent).items ?? innerOf(parent).variants)) {
    const { use, module } = item.inner;
    if (use?.is_glob) globbed.push(...members(index[use.id]));
    else if (use) named.push([use.name, use.id]);
    else if (item.name && !module?.is_stripped) named.push([item.name, item.id]);
  }
  return [...named, ...globbed.filter(([name]) => !named.some(([other]) => other === name))]
    .filter(([name]) => name !== "_")
    .sort(([a], [b]) => compare(a, b));
}

function walk(id, module, ancestors) {
  for (const [name, member] of members(index[id])) {
    const kind = index[member] ? kindOf(index[member]) : paths[member].kind;
    const path = `${module}::${identifier(name)}`;
    exported.push({ id: member, kind, module, name: identifier(name), path });
    if (kind === "module" && isLocal(member) && !ancestors.includes(member)) walk(member, path, [...ancestors, member]);
  }
}

function choosePublicPaths() {
  for (const { id, path } of exported) {
    const definition = paths[id]?.path ?? [];
    const score = (candidate) => {
      const segments = candidate.split("::");
      const shared = segments.findIndex((segment, position) => segment !== definition[position]);
      return shared < 0 ? Infinity : shared * 100 - segments.length;
    };
    if (!publicPaths.has(id) || score(path) > score(publicPaths.get(id))) publicPaths.set(id, path);
  }
}

/** The name of an item in the output, if it has one. `«path»` is shortened by `withImports`. */
export function nameOf(id) {
  if (publicPaths.has(id)) return `«${publicPaths.get(id)}»`;
  const [crate, ...rest] = paths[id]?.path ?? [];
  const name = rest.at(-1);
  if (!CRATES[crate] || UNSTABLE.has(name)) return undefined;
  if (CRATES[crate] === "std") {
    if (PRELUDE.has(name) || rest.join("::") === "result::Result") return name;
    const module = rest[1] === "btree" && !name.startsWith("BTree") ? `collections::btree_${rest[2]}` : rest[0];
    return `«std::${module}::${name}»`;
  }
  const inner = INNER_PATHS.find((path) => path === [CRATES[crate], ...rest].join("::"));
  const isInModule = CRATES[crate] === "serde" || (crate === "indexmap" && !name.startsWith("Index"));
  return `«${inner ?? [CRATES[crate], ...(isInModule ? [rest[0]] : []), name].join("::")}»`;
}
