//! Orders the functions of a Wasm module by who calls whom.

use std::collections::{BTreeMap, BTreeSet};

use walrus::{
    FunctionId, Module,
    ir::{Visitor, dfs_in_order},
};

struct Function {
    bytes: usize,
    callees: BTreeSet<FunctionId>,
}

impl Visitor<'_> for Function {
    fn visit_function_id(&mut self, id: &FunctionId) {
        self.callees.insert(*id);
    }
}

/// Each function of the module with its size. It follows those that it calls, unless they call it too.
/// Functions that need little other code come first, so that simple calls stay within the start of the list.
pub fn call_order(module: &Module) -> Vec<(FunctionId, usize)> {
    let functions = BTreeMap::from_iter(module.funcs.iter_local().map(|(id, code)| {
        let bytes = code.original_range.as_ref().map_or(0, ExactSizeIterator::len);
        let mut function = Function { bytes, callees: BTreeSet::new() };
        dfs_in_order(&mut function, code, code.entry_block());
        (id, function)
    }));
    // The bytes of a function and of its heaviest chain of calls.
    let mut weights = BTreeMap::new();
    for id in callees_first(&functions, functions.keys().copied()) {
        let function = &functions[&id];
        let heaviest = function.callees.iter().filter_map(|callee| weights.get(callee)).max();
        weights.insert(id, function.bytes + heaviest.unwrap_or(&0));
    }
    // Only an export or the table leads to a function that no other one calls.
    let called = BTreeSet::from_iter(functions.values().flat_map(|function| &function.callees));
    let mut roots = Vec::from_iter(functions.keys().copied());
    roots.sort_by_key(|id| (called.contains(id), weights[id]));
    let order = callees_first(&functions, roots.into_iter());
    Vec::from_iter(order.into_iter().map(|id| (id, functions[&id].bytes)))
}

fn callees_first(
    functions: &BTreeMap<FunctionId, Function>,
    roots: impl DoubleEndedIterator<Item = FunctionId>,
) -> Vec<FunctionId> {
    let (mut order, mut seen) = (Vec::new(), BTreeSet::new());
    let mut stack = Vec::from_iter(roots.rev().map(|id| (id, false)));
    while let Some((id, has_callees_placed)) = stack.pop() {
        if has_callees_placed {
            order.push(id);
        } else if let Some(function) = functions.get(&id)
            && seen.insert(id)
        {
            stack.push((id, true));
            stack.extend(function.callees.iter().map(|callee| (*callee, false)));
        }
    }
    order
}
