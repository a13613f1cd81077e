// The checks of the items that have a public path. Each is one line in the body of a function that is never called.

import {
  fieldsOf,
  identifier,
  index,
  inherentImpls,
  isLocal,
  isNonExhaustive,
  itemsOf,
  kindOf,
  nameOf,
  paths,
  UNSTABLE,
} from "./api.mjs";
import { lifetimesIn, withNamedLifetimes, withNamedResult } from "./lifetimes.mjs";
import { innerOf } from "./rustdoc.mjs";
import {
  angled,
  binder,
  bounds,
  declaration,
  declared,
  hasHole,
  merged,
  NO_GENERICS,
  signature,
  traitPath,
  type,
  Unnameable,
} from "./syntax.mjs";

export const counts = {};
export const unchecked = [];

export function check(kind, label, write) {
  try {
    const line = write();
    counts[kind] = (counts[kind] ?? 0) + 1;
    return [line];
  } catch (error) {
    if (!(error instanceof Unnameable)) throw error;
    unchecked.push(`${label}: ${error.message}`.replace(/[«»]/g, ""));
    return [];
  }
}

/** Puts a statement where its generic parameters are declared. */
function inScope(generics, scope, statement) {
  const { params, where } = declaration(generics, scope);
  return params ? `{ fn f${params}()${where} { ${statement} } }` : statement;
}

const contains = (node, text) => JSON.stringify(node).includes(text);

function functionCheck(item, callee, outer, scope) {
  const { header } = item.inner.function;
  const { inputs, output, generics } = withNamedResult(item.inner.function);
  const own = declared(generics);
  const isLateBound = ({ name, kind }) => kind.lifetime?.outlives.length === 0 && lifetimesIn(inputs).includes(name);
  const isPointer =
    !header.is_async &&
    own.every(isLateBound) &&
    generics.where_predicates.length === 0 &&
    !contains([inputs, output], '"impl_trait"');
  const checks = [];
  if (isPointer) {
    const pointer = `${binder(own)}${header.is_unsafe ? "unsafe " : ""}fn${signature(inputs, output, scope)}`;
    // A hole cannot be inferred if it holds a lifetime that the pointer binds.
    if (!hasHole(pointer)) checks.push(inScope(outer, scope, `let _: ${pointer} = ${callee};`));
  }
  if (checks.length === 0 || header.is_const) {
    const types = inputs.map((input) => type(input, scope));
    const parameters = types.flatMap((text, position) => (hasHole(text) ? [] : [`a${position}: ${text}`]));
    if (types.some((text) => hasHole(text) && text.includes("impl "))) {
      throw new Unnameable("the bound of a parameter has a type without a public path");
    }
    const values = types.map((text, position) => (hasHole(text) ? `any::<${text}>()` : `a${position}`));
    const explicit = angled(own.filter(({ kind }) => !kind.lifetime).map(({ name }) => name));
    const call = `${callee}${explicit && `::${explicit}`}(${values.join(", ")})${header.is_async ? ".await" : ""}`;
    const result = output ? type(output, scope) : "()";
    const { params, where } = declaration(merged(outer, generics), scope);
    const returns = output && !hasHole(result) ? ` -> ${result}` : "";
    const body = hasHole(result) ? `std::mem::forget::<${result.includes("impl ") ? "_" : result}>(${call})` : call;
    const prefix = `${header.is_const ? "const " : ""}${header.is_async ? "async " : ""}`;
    checks.push(`{ ${prefix}fn f${params}(${parameters.join(", ")})${returns}${where} { ${body} } }`);
  }
  return checks.join(" ");
}

function constantCheck(node, path, scope) {
  // The length of a list of variants grows with the enum.
  const element = node.array?.type;
  const isList = element && (element.generic === "Self" || index[element.resolved_path?.id]?.inner.enum);
  return `is::<${isList ? `[${type(element, scope)}; _]` : type(node, scope)}>(&mut { ${path} });`;
}

/** Checks the fields of the value `v`. */
export const fieldChecks = (struct, label, scope, prepare = (node) => node) =>
  fieldsOf(struct).flatMap(({ name, node }) =>
    check("fields", label, () => `is::<${type(prepare(node), scope)}>(&mut v.${name});`),
  );

function variantCheck(variant, path, scope) {
  const fields = fieldsOf(variant.inner.variant);
  counts["variant fields"] = (counts["variant fields"] ?? 0) + fields.length;
  // Another crate can match a `#[non_exhaustive]` tuple variant only with braces.
  const isTuple = variant.inner.variant.kind.tuple && !isNonExhaustive(variant);
  const patterns = [...fields.map(({ name }, position) => `${isTuple ? "" : `${name}: `}a${position}`), ".."].join(
    ", ",
  );
  const body = fields.map(({ node }, position) => ` is::<${type(node, scope)}>(a${position});`).join("");
  return `if let ${path}::${variant.name}${isTuple ? `(${patterns})` : ` { ${patterns} }`} = v {${body && `${body} `}}`;
}

/** The bound that an impl satisfies, with its associated types. */
export function implementedBound(impl, scope) {
  const associated = itemsOf(impl.items)
    .filter((item) => item.inner.assoc_type?.generics.params.length === 0)
    .map((item) => `${item.name} = ${type(item.inner.assoc_type.type, scope)}`);
  const bound = traitPath(
    impl.trait,
    scope,
    associated.filter((text) => !hasHole(text) && !text.includes("'_")),
  );
  if (hasHole(bound)) throw new Unnameable(`${bound} has a type without a public path`);
  return bound;
}

export const isPinned = (impl) =>
  impl.trait &&
  !impl.blanket_impl &&
  !impl.is_negative &&
  !UNSTABLE.has(paths[impl.trait.id]?.path.at(-1)) &&
  (!impl.is_synthetic || ["Send", "Sync"].includes(nameOf(impl.trait.id)));

const seenImpls = new Set();

/** One line for all impls with the same header: a local trait that has their traits as supertraits. */
function implChecks(ids, label) {
  const groups = new Map();
  for (const item of itemsOf(ids).filter(({ id, inner }) => isPinned(inner.impl) && !seenImpls.has(id))) {
    seenImpls.add(item.id);
    const impl = withNamedLifetimes(item.inner.impl);
    check("trait impls", label, () => {
      const self = type(impl.for, {});
      if (hasHole(self)) throw new Unnameable("an impl is for a type that the tests cannot name");
      const scope = { Self: self };
      const { params, args, where } = declaration(impl.generics, scope);
      const line = `{ trait Has${params}: %${where} {} impl${params} Has${args} for ${self}${where} {} }`;
      groups.set(line, [...(groups.get(line) ?? []), implementedBound(impl, scope)]);
    });
  }
  return [...groups].map(([line, list]) => line.replace("%", list.join(" + ")));
}

function associatedChecks(ids, owner, generics, scope, label) {
  return itemsOf(ids).flatMap((item) => {
    const path = `${owner}::${identifier(item.name)}`;
    const { assoc_const: constant, assoc_type: associated } = item.inner;
    const kind = constant ? "associated constants" : associated ? "associated types" : "methods";
    return check(kind, `${label}::${item.name}`, () => {
      if (constant) return inScope(generics, scope, constantCheck(constant.type, path, scope));
      if (!associated) return functionCheck(item, path, generics, scope);
      const { params, where } = declaration(generics, scope);
      const bound = bounds(associated.bounds, scope) || "Sized";
      return `{ fn f${params}(v: ${path}) -> impl ${bound}${where} { v } }`;
    });
  });
}

export function typeChecks(item, path) {
  const inner = innerOf(item);
  const { params, args, where } = declaration(inner.generics, {});
  const scope = { Self: path + args };
  const lines = item.inner.struct
    ? fieldChecks(inner, path, scope)
    : itemsOf(inner.variants).flatMap((variant) => check("variants", path, () => variantCheck(variant, path, scope)));
  if (inner.generics.params.some(({ kind }) => kind.type?.default)) {
    const given = inner.generics.params.filter(({ kind }) => !kind.type?.default).map(({ name }) => name);
    const full = inner.generics.params.map(({ name, kind }) =>
      kind.type?.default ? type(kind.type.default, {}) : name,
    );
    lines.push(`is::<${path}${angled(full)}>(any::<*mut ${path}${angled(given)}>());`);
  }
  lines.push(...implChecks(inner.impls, path));
  for (const impl of inherentImpls(item).map(withNamedLifetimes)) {
    const self = type(impl.for, {});
    lines.push(
      ...associatedChecks(impl.items, self === path ? path : `<${self}>`, impl.generics, { Self: self }, path),
    );
  }
  return { head: `${params}(v: &mut ${scope.Self})${where}`, lines };
}

export function traitChecks(item, path) {
  const trait = item.inner.trait;
  const bound = path + declaration(trait.generics, {}).args;
  const scope = { Self: "S" };
  const args = { angle_bracketed: { args: trait.generics.params.map(({ name }) => ({ lifetime: name })) } };
  const self = { trait_bound: { trait: { id: item.id, args }, generic_params: [] } };
  const generics = merged(trait.generics, {
    ...NO_GENERICS,
    params: [{ name: "S", kind: { type: { bounds: [self] } } }],
  });
  const lines = associatedChecks(trait.items, `<S as ${bound}>`, generics, scope, path);
  if (trait.bounds.length > 0) {
    const { params, where } = declaration(generics, scope);
    lines.push(`{ fn f${params}(v: S) -> impl ${bounds(trait.bounds, scope)}${where} { v } }`);
  }
  if (trait.is_dyn_compatible && !itemsOf(trait.items).some(({ inner }) => inner.assoc_type)) {
    lines.push(inScope(trait.generics, {}, `any::<&dyn ${bound}>();`));
  }
  // The impls for types of this crate are checked with those types.
  const foreign = trait.implementations.filter((id) => !isLocal(index[id]?.inner.impl.for.resolved_path?.id));
  return { head: "()", lines: [...lines, ...implChecks(foreign, path)] };
}

/** The check of an item that is neither a type nor a trait. */
export function itemCheck(item, path) {
  const inner = innerOf(item);
  switch (kindOf(item)) {
    case "function":
      return check("functions", path, () => functionCheck(item, path, NO_GENERICS, {}));
    case "constant":
      return check("constants", path, () => constantCheck(inner.type, path, {}));
    case "static":
      return check("statics", path, () => `let _: *const ${type(inner.type, {})} = &raw const ${path};`);
    case "type_alias": {
      const statement = `is::<${type(inner.type, {})}>(any::<*mut ${path}${declaration(inner.generics, {}).args}>());`;
      return check("type aliases", path, () => inScope(inner.generics, {}, statement));
    }
    case "module":
    case "variant":
    case "macro":
      return [];
    default:
      throw new Error(`Unsupported item: ${path}`);
  }
}
