// Reads the rustdoc JSON of the core's crates as if they were one crate.

import { readFileSync } from "node:fs";
import { join } from "node:path";

/** The rustdoc JSON format of Rust 1.95. The crate rustdoc-types documents it. */
const FORMAT_VERSION = 57;
/** The crate that users import. The other crates of the core are named `orrery_*`. */
export const FACADE = "orrery";
/** The properties whose numbers are item ids. */
const ID_KEYS = new Set(["id", "fields", "implementations", "impls", "items", "tuple", "variants"]);

export const innerOf = (item) => Object.values(item.inner)[0];
/** The ids of the items that a type, signature or bound names. */
export const idsIn = (node) => [...JSON.stringify(node).matchAll(/"id":(\d+)/g)].map(([, id]) => Number(id));

const isCore = ([crate]) => crate === FACADE || crate.startsWith(`${FACADE}_`);
const isHidden = (item) => item.attrs.some(({ other }) => other === "#[doc(hidden)]");
const headerIds = (impl) => idsIn([impl.for, impl.trait]);

/** A copy of `node` with each id replaced. */
function mapIds(node, replace, key) {
  if (typeof node === "number" && ID_KEYS.has(key)) return replace(node);
  if (node === null || typeof node !== "object") return node;
  if (Array.isArray(node)) return node.map((element) => mapIds(element, replace, key));
  return Object.fromEntries(Object.entries(node).map(([name, value]) => [name, mapIds(value, replace, name)]));
}

/** The facade, then each crate of the core that it refers to. Other files in the directory are ignored. */
function readCrates(directory) {
  const names = new Set([FACADE]);
  const crates = [];
  for (const name of names) {
    const file = join(directory, `${name}.json`);
    const crate = JSON.parse(readFileSync(file, "utf8"));
    if (crate.format_version !== FORMAT_VERSION) {
      throw new Error(`${file}: expected format version ${FORMAT_VERSION}, found ${crate.format_version}`);
    }
    for (const { path } of Object.values(crate.paths)) if (isCore(path)) names.add(path[0]);
    crates.push(crate);
  }
  return crates;
}

/** Each file has its own ids. An item that several files mention is identified by its kind and definition path. */
function merge(crates) {
  const index = {};
  const paths = {};
  const shared = new Map();
  let offset = 0;
  for (const crate of crates) {
    let next = offset;
    const renumber = (id) => {
      next = Math.max(next, offset + id + 1);
      const summary = crate.paths[id];
      if (!summary) return offset + id;
      const key = `${summary.kind} ${summary.path.join("::")}`;
      if (!shared.has(key)) shared.set(key, offset + id);
      return shared.get(key);
    };
    for (const [id, summary] of Object.entries(crate.paths)) paths[renumber(Number(id))] = summary;
    for (const item of Object.values(crate.index)) {
      if (item.crate_id !== 0 || item.inner.impl?.blanket_impl) continue;
      const copy = mapIds(item, renumber);
      index[copy.id] = copy;
    }
    offset = next;
  }
  return { index, paths, root: crates[0].root };
}

/** Lists each impl with the types in its header and with its trait, which rustdoc does only within a crate. */
function linkImpls({ index }) {
  for (const { id, inner } of Object.values(index)) {
    if (!inner.impl) continue;
    const { for: self, trait } = inner.impl;
    const named = [self, ...(trait?.args?.angle_bracketed?.args ?? []).map((arg) => arg.type)];
    const owners = named.map((node) => (node?.borrowed_ref?.type ?? node)?.resolved_path?.id);
    for (const owner of [...owners, trait?.id].map((other) => index[other]).filter(Boolean)) {
      const list = innerOf(owner).impls ?? innerOf(owner).implementations;
      if (list && !list.includes(id)) list.push(id);
    }
  }
}

/** The items that a user of the facade can reach without passing through a `#[doc(hidden)]` item. */
function publicItems({ index, paths, root }) {
  const isOwn = (id) => index[id] || (paths[id] && isCore(paths[id].path));
  const found = {};
  const visit = (id) => {
    const item = index[id];
    if (!item || found[id] || isHidden(item)) return;
    const { use, module } = item.inner;
    if (use && !index[use.id] && (!paths[use.id] || isOwn(use.id))) {
      throw new Error(`${use.source} is not in the JSON. Add --document-hidden-items to RUSTDOCFLAGS.`);
    }
    if (use && index[use.id] && isHidden(index[use.id])) return;
    found[id] = item;
    mapIds(item.inner, (other) => {
      const { impl, module: child } = index[other]?.inner ?? {};
      if (!impl && !(module && child?.is_stripped)) visit(other);
    });
  };
  visit(root);
  // An impl is public if all of its header is. Its methods can make more types public.
  const impls = Object.values(index).filter((item) => item.inner.impl && !isHidden(item));
  const isDue = ({ id, inner }) => !found[id] && headerIds(inner.impl).every((other) => found[other] || !isOwn(other));
  for (let due = impls.filter(isDue); due.length > 0; due = impls.filter(isDue)) for (const { id } of due) visit(id);
  return found;
}

/** Writes `orrery_input::log` as `orrery::input::log`, and `orrery_model::kaas` as `orrery::kaas`. */
function withFacadePaths({ index, paths, root }) {
  const modules = innerOf(index[root]).items.map((id) => index[id]?.inner.use?.name ?? index[id]?.name);
  const rename = ([crate, ...rest]) => {
    const name = crate.slice(FACADE.length + 1);
    return [FACADE, ...(modules.includes(name) ? [name] : []), ...rest];
  };
  const entry = ([id, summary]) => [id, isCore(summary.path) ? { ...summary, path: rename(summary.path) } : summary];
  return Object.fromEntries(Object.entries(paths).map(entry));
}

/**
 * The public API of the facade, in rustdoc's format. `index` holds only public items of the core, so a list of
 * fields, variants, items or impls can have ids that are not in it. `definitions` also holds the hidden items.
 */
export function readApi(directory) {
  const merged = merge(readCrates(directory));
  linkImpls(merged);
  return { index: publicItems(merged), definitions: merged.index, paths: withFacadePaths(merged), root: merged.root };
}
