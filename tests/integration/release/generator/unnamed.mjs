// The checks of the types without a public path. A value of such a type is taken from a field or a result that has it.

import { fieldsOf, identifier, index, inherentImpls, isData, isLocal, itemsOf, nameOf } from "./api.mjs";
import { check, fieldChecks, implementedBound, isPinned, unchecked } from "./checks.mjs";
import { allStatic } from "./lifetimes.mjs";
import { idsIn, innerOf } from "./rustdoc.mjs";
import { hasHole, type, Unnameable } from "./syntax.mjs";

const hasTypeParameters = ({ params }) => params.some(({ kind }) => !kind.lifetime);

/** The expressions that an item offers, with their types. `value` is an expression for a value of the item. */
function* expressionsOf(item, value, path) {
  const inner = innerOf(item);
  if (inner.generics && hasTypeParameters(inner.generics)) return;
  const isPlain = ({ generics, header }) => !hasTypeParameters(generics) && !header.is_async;
  const call = (callee, inputs) => `${callee}(${inputs.map(() => "any()").join(", ")})`;
  if (item.inner.constant) yield [path, inner.type];
  if (item.inner.function && isPlain(inner)) yield [call(path, inner.sig.inputs), inner.sig.output];
  if (!isData(item)) return;
  if (item.inner.struct) for (const { name, node } of fieldsOf(inner)) yield [`${value}.${name}`, node];
  for (const variant of path ? itemsOf(inner.variants ?? []) : []) {
    for (const { name, node } of fieldsOf(variant.inner.variant)) {
      yield [`match ${value} { ${path}::${variant.name} { ${name}: a, .. } => a, _ => any() }`, node];
    }
  }
  for (const { name, inner: member } of inherentImpls(item).flatMap((impl) => itemsOf(impl.items))) {
    if (!member.function || !isPlain(member.function)) continue;
    const { inputs, output } = member.function.sig;
    if (path) yield [call(`${path}::${name}`, inputs), output];
    else if (inputs[0]?.[0] === "self") yield [call(`${value}.${name}`, inputs.slice(1)), output];
  }
}

/** For each reachable type without a public path, the item that leads to it and an expression of that type. */
export function hiddenValues(items) {
  const found = new Map();
  const queue = items.map((item) => ({
    item,
    origin: item,
    path: nameOf(item.id),
    value: `any::<${nameOf(item.id)}>()`,
  }));
  for (const { item, origin, path, value } of queue) {
    for (const [expression, node] of expressionsOf(item, value, path)) {
      for (const id of idsIn(node).filter((id) => isLocal(id) && isData(index[id]) && !nameOf(id))) {
        const shape = type(allStatic(node), { [`#${id}`]: "U", Self: path ?? "_" });
        if (found.has(id) || hasHole(shape) || !/\bU\b/.test(shape)) continue;
        const picked = `({ fn pick<U>(_: ${shape}) -> U { any() } pick(${expression}) })`;
        found.set(id, { item: index[id], origin, value: shape === "U" ? `(${expression})` : picked });
        queue.push(found.get(id));
      }
    }
  }
  return found;
}

export function hiddenTypeChecks({ item, value }, label) {
  const inner = innerOf(item);
  const scope = { Self: "_", ...Object.fromEntries(inner.generics.params.map(({ name }) => [name, "_"])) };
  const lines = [`let mut v = ${value};`];
  if (item.inner.struct) lines.push(...fieldChecks(inner, label, scope, allStatic));
  else unchecked.push(`${label}: the variants of an enum without a public path cannot be named`);
  const traits = itemsOf(inner.impls)
    .map(innerOf)
    .filter((impl) => isPinned(impl) && impl.for.resolved_path?.id === item.id)
    .flatMap((impl) =>
      check("trait impls", label, () =>
        implementedBound({ ...impl, trait: allStatic(impl.trait) }, { ...scope, Self: "U", [`#${item.id}`]: "U" }),
      ),
    );
  if (traits.length > 0) lines.push(`{ fn has<U: ${traits.join(" + ")}>(_: &U) {} has(&v); }`);
  else unchecked.push(`${label}: rustdoc lists no impls for this type`);
  for (const member of inherentImpls(item).flatMap((impl) => itemsOf(impl.items))) {
    const write = () => {
      const { sig, generics, header } = member.inner.function ?? {};
      if (sig?.inputs[0]?.[0] !== "self" || hasTypeParameters(generics) || header.is_async) {
        throw new Unnameable("the type has no public path, and this is not a plain method");
      }
      const values = sig.inputs.slice(1).map(([, input]) => `any::<${type(allStatic(input), scope)}>()`);
      const result = sig.output ? type(allStatic(sig.output), scope) : "()";
      const call = `like(&v).${identifier(member.name)}(${values.join(", ")})`;
      const erased = result.includes("impl ") ? "_" : result.replaceAll("'static", "'_");
      return `let _: ${erased} = ${call};`;
    };
    lines.push(...check("methods", `${label}::${member.name}`, write));
  }
  return lines;
}
