// Names or replaces the lifetimes that a signature elides.

import { merged, NO_GENERICS } from "./syntax.mjs";

const lifetimeParameter = (name) => ({ name, kind: { lifetime: { outlives: [] } } });

/** A copy of `node` with each lifetime replaced. An elided one is passed as `'_`. */
function mapLifetimes(node, replace) {
  if (node === null || typeof node !== "object" || node.function_pointer || node.parenthesized) return node;
  if (Array.isArray(node)) return node.map((element) => mapLifetimes(element, replace));
  const entry = ([key, value]) => {
    const isLifetime = (key === "lifetime" || key === "outlives") && !Array.isArray(value);
    return [key, isLifetime && (value || "is_mutable" in node) ? replace(value ?? "'_") : mapLifetimes(value, replace)];
  };
  return Object.fromEntries(Object.entries(node).map(entry));
}

export function lifetimesIn(node) {
  const found = [];
  mapLifetimes(node, (lifetime) => found.push(lifetime));
  return found;
}

export const allStatic = (node) => mapLifetimes(node, () => "'static");

/** Names the elided lifetimes in the header of an impl. */
export function withNamedLifetimes(impl) {
  const params = [];
  const fresh = () => {
    params.push(lifetimeParameter(`'i${params.length}`));
    return params.at(-1).name;
  };
  const header = mapLifetimes({ for: impl.for, trait: impl.trait }, (name) => (name === "'_" ? fresh() : name));
  return { ...impl, ...header, generics: merged(impl.generics, { ...NO_GENERICS, params }) };
}

/** Names the lifetime that the result elides, because elision treats a receiver differently from a parameter. */
export function withNamedResult({ sig, generics }) {
  const inputs = sig.inputs.map(([, input]) => input);
  if (!lifetimesIn(sig.output).includes("'_")) return { inputs, output: sig.output, generics };
  const source = inputs.findIndex((input) => lifetimesIn(input).length > 0 && !input.impl_trait);
  const [lifetime = "'static"] = lifetimesIn(inputs[source] ?? null);
  const name = (node) => mapLifetimes(node, (other) => (other !== "'_" ? other : lifetime === "'_" ? "'s" : lifetime));
  return {
    inputs: inputs.map((input, position) => (position === source ? name(input) : input)),
    output: name(sig.output),
    generics: merged(generics, { ...NO_GENERICS, params: lifetime === "'_" ? [lifetimeParameter("'s")] : [] }),
  };
}
