// Writes rustdoc's types, bounds and generics as Rust source.
// A scope maps type parameters and `Self` to source text, and `#<id>` to a name for a type without a path.

import { index, nameOf, paths } from "./api.mjs";

export class Unnameable extends Error {}

export const angled = (list) => (list.length > 0 ? `<${list.join(", ")}>` : "");
export const hasHole = (text) => /(?<![\w'])_(?!\w)/.test(text);

export function type(node, scope) {
  if (node === "infer") return "_";
  const [[kind, value]] = Object.entries(node);
  const pointee = () => {
    const text = type(value.type, scope);
    return /^(dyn|impl) .* \+ /.test(text) ? `(${text})` : text;
  };
  switch (kind) {
    case "primitive":
      return value === "never" ? "!" : value;
    case "generic":
      return scope[value] ?? value;
    case "resolved_path": {
      const name = nameOf(value.id);
      if (name) return name + genericArguments(value.args, scope);
      const alias = index[value.id]?.inner.type_alias;
      if (alias?.generics.params.length === 0) return type(alias.type, scope);
      return scope[`#${value.id}`] ?? "_";
    }
    case "tuple":
      return `(${value.map((element) => type(element, scope)).join(", ")}${value.length === 1 ? "," : ""})`;
    case "slice":
      return `[${type(value, scope)}]`;
    case "array":
      return `[${type(value.type, scope)}; ${/^(\d+|[A-Z])$/.test(value.len) ? value.len : "_"}]`;
    case "borrowed_ref":
      return `&${value.lifetime ? `${value.lifetime} ` : ""}${value.is_mutable ? "mut " : ""}${pointee()}`;
    case "raw_pointer":
      return `*${value.is_mutable ? "mut" : "const"} ${pointee()}`;
    case "function_pointer":
      return `${binder(value.generic_params)}fn${signature(
        value.sig.inputs.map(([, input]) => input),
        value.sig.output,
        scope,
      )}`;
    case "dyn_trait": {
      if (!value.traits.every(({ trait }) => nameOf(trait.id))) return "_";
      const traits = value.traits.map((poly) => binder(poly.generic_params) + traitPath(poly.trait, scope));
      return `dyn ${[...traits, value.lifetime].filter(Boolean).join(" + ")}`;
    }
    case "impl_trait":
      return `impl ${bounds(value, scope)}`;
    case "qualified_path": {
      const self = type(value.self_type, scope);
      const trait = value.trait && (value.trait.path || self === "S") && nameOf(value.trait.id);
      const owner = trait ? `<${self} as ${traitPath(value.trait, scope)}>` : self;
      return `${owner}::${value.name}${genericArguments(value.args, scope)}`;
    }
    default:
      throw new Error(`Unsupported type: ${kind}`);
  }
}

export const binder = (params) => (params.length > 0 ? `for${angled(params.map(({ name }) => name))} ` : "");
export const signature = (inputs, output, scope) =>
  `(${inputs.map((input) => type(input, scope)).join(", ")})${output ? ` -> ${type(output, scope)}` : ""}`;

function genericArguments(args, scope, extra = []) {
  if (args?.parenthesized) return signature(args.parenthesized.inputs, args.parenthesized.output, scope);
  const { args: list = [], constraints = [] } = args?.angle_bracketed ?? {};
  return angled([
    ...list.map((arg) => (arg.type ? type(arg.type, scope) : (arg.lifetime ?? arg.const?.expr ?? "_"))),
    ...constraints.map(({ name, binding }) =>
      binding.equality
        ? `${name} = ${type(binding.equality.type, scope)}`
        : `${name}: ${bounds(binding.constraint, scope)}`,
    ),
    ...extra,
  ]);
}

export function traitPath(trait, scope, extra) {
  const name = nameOf(trait.id);
  if (!name) throw new Unnameable(`the tests cannot name the trait ${paths[trait.id]?.path.join("::") ?? trait.path}`);
  return name + genericArguments(trait.args, scope, extra);
}

export function bounds(list, scope) {
  const text = ({ outlives, use, trait_bound: bound }) => {
    if (outlives) return outlives;
    if (use) return `use<${use.map((captured) => captured.lifetime ?? captured.param).join(", ")}>`;
    return binder(bound.generic_params) + (bound.modifier === "maybe" ? "?" : "") + traitPath(bound.trait, scope);
  };
  return list.map(text).join(" + ");
}

export const NO_GENERICS = { params: [], where_predicates: [] };
export const declared = ({ params }) => params.filter(({ name, kind }) => name !== "'_" && !kind.type?.is_synthetic);
export const merged = (...list) => ({
  params: list.flatMap(declared).sort((a, b) => Number(!a.kind.lifetime) - Number(!b.kind.lifetime)),
  where_predicates: list.flatMap((generics) => generics.where_predicates),
});

/** The parameter list, its names as arguments, and the where clause. */
export function declaration(generics, scope) {
  const params = declared(generics);
  const parameter = ({ name, kind }) => {
    if (kind.const) return `const ${name}: ${type(kind.const.type, scope)}`;
    const text = kind.lifetime ? kind.lifetime.outlives.join(" + ") : bounds(kind.type.bounds, scope);
    return text ? `${name}: ${text}` : name;
  };
  const predicates = generics.where_predicates.map(({ bound_predicate: bound, lifetime_predicate: lifetime }) =>
    bound
      ? `${binder(bound.generic_params)}${type(bound.type, scope)}: ${bounds(bound.bounds, scope)}`
      : `${lifetime.lifetime}: ${lifetime.outlives.join(" + ")}`,
  );
  return {
    params: angled(params.map(parameter)),
    args: angled(params.map(({ name }) => name)),
    where: predicates.length > 0 ? ` where ${predicates.join(", ")}` : "",
  };
}
