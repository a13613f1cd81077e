//! Divides the library's Wasm module by size, for `kaas-orrery/inline`.
//!
//! That entry compiles synchronously, which Chromium refuses for more than 8 MiB on the main thread.
//! The first part keeps the memory, the tables and the exports. Each function is in one part, in the order of
//! [`call_order`], and a part imports what it calls in another. npm/lib/inline-modules.js loads a part when it is first called.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Result, ensure};
use walrus::{
    ConstExpr, ElementItems, ElementKind, ExportItem, FunctionId, FunctionKind, GlobalKind,
    ImportKind, ImportedFunction, Module, ModuleConfig, TableId, ir::Value, passes::gc,
};

use crate::call_graph::call_order;

/// Chromium's limit.
const BYTES_MAX: usize = 8 << 20;
/// The code and data of a part. The rest is for its imports, its exports and the table.
const CONTENT_BYTES_MAX: usize = BYTES_MAX / 8 * 7;

/// The part of each function, by its index. An import of the whole module has none.
type Placement = BTreeMap<usize, usize>;

/// The parts have no function names, for which the limit leaves no room.
pub fn divide(wasm: &[u8]) -> Result<Vec<Vec<u8>>> {
    let mut config = ModuleConfig::new();
    config.generate_producers_section(false).generate_name_section(false);
    // All have the same ids, because they are parsed from the same bytes.
    let mut first = config.parse(wasm)?;
    let data_bytes = first.data.iter().map(|data| data.value.len()).sum();
    let order = call_order(&first).into_iter().map(|(id, bytes)| (id.index(), bytes));
    let placement = place(order, data_bytes);

    let mut others = Vec::new();
    for part in 1..=placement.values().copied().max().unwrap_or(0) {
        let mut module = config.parse(wasm)?;
        let slots = table_slots(&module);
        remove_state_and_exports(&mut module);
        fill_slots(
            &mut module,
            slots.into_iter().filter(|(.., id)| placement.get(&id.index()) == Some(&part)),
        );
        import_others(&mut module, part, &placement);
        export_own(&mut module, part, &placement);
        gc::run(&mut module);
        others.push(module);
    }
    import_others(&mut first, 0, &placement);

    let imports = others.iter().flat_map(|module| module.imports.iter());
    let wanted =
        BTreeSet::from_iter(imports.map(|import| (import.module.clone(), import.name.clone())));
    for (name, item) in items(&first) {
        if wanted.contains(&(module_name(0), name.clone())) {
            first.exports.add(&name, item);
        }
    }
    gc::run(&mut first);
    let parts =
        Vec::from_iter([first].into_iter().chain(others).map(|mut module| module.emit_wasm()));
    for (index, part) in parts.iter().enumerate() {
        ensure!(
            part.len() <= BYTES_MAX,
            "part {index} of `kaas-orrery/inline` has {} bytes, and Chromium loads at most {BYTES_MAX}",
            part.len()
        );
    }
    Ok(parts)
}

/// Fills one part after another. Each function is its index and its size.
fn place(functions: impl Iterator<Item = (usize, usize)>, data_bytes: usize) -> Placement {
    let (mut part, mut filled) = (0, data_bytes);
    let placed = functions.map(|(index, bytes)| {
        if filled + bytes > CONTENT_BYTES_MAX {
            (part, filled) = (part + 1, 0);
        }
        filled += bytes;
        (index, part)
    });
    placed.collect()
}

fn module_name(part: usize) -> String {
    format!("part{part}")
}

/// Replaces the functions of the other parts with imports. The first part passes on those of the whole module.
fn import_others(module: &mut Module, part: usize, placement: &Placement) {
    for id in functions(module) {
        let home = placement.get(&id.index()).copied().unwrap_or(0);
        if home != part {
            import_function(module, &module_name(home), id);
        }
    }
}

fn export_own(module: &mut Module, part: usize, placement: &Placement) {
    for id in functions(module) {
        if placement.get(&id.index()) == Some(&part) {
            module.exports.add(&format!("f{}", id.index()), id);
        }
    }
}

/// The table, the index and the function of each target of indirect calls.
fn table_slots(module: &Module) -> Vec<(TableId, i32, FunctionId)> {
    let mut slots = Vec::new();
    for element in module.elements.iter() {
        if let ElementKind::Active { table, offset: ConstExpr::Value(Value::I32(start)) } =
            element.kind
            && let ElementItems::Functions(ids) = &element.items
        {
            slots.extend((start..).zip(ids).map(|(index, id)| (table, index, *id)));
        }
    }
    slots
}

/// Until its part is loaded, a slot holds the JavaScript function that loads it, which is slow to call.
fn fill_slots(module: &mut Module, slots: impl Iterator<Item = (TableId, i32, FunctionId)>) {
    for (table, index, id) in slots {
        let offset = ConstExpr::Value(Value::I32(index));
        let segment = module
            .elements
            .add(ElementKind::Active { table, offset }, ElementItems::Functions(vec![id]));
        module.tables.get_mut(table).elem_segments.insert(segment);
    }
}

fn functions(module: &Module) -> Vec<FunctionId> {
    module.funcs.iter().map(walrus::Function::id).collect()
}

fn import_function(module: &mut Module, from: &str, id: FunctionId) {
    let function = module.funcs.get_mut(id);
    if let FunctionKind::Import(earlier) = &function.kind {
        module.imports.delete(earlier.import);
    }
    let import = module.imports.add(from, &format!("f{}", id.index()), id);
    function.kind = FunctionKind::Import(ImportedFunction { import, ty: function.ty() });
}

/// Makes the module use the memory, tables and globals of the first one.
fn remove_state_and_exports(module: &mut Module) {
    (module.exports, module.data, module.elements) = Default::default();
    module.start = None;
    for (name, item) in items(module) {
        let mut import = |kind: ImportKind| module.imports.add(&module_name(0), &name, kind);
        match item {
            ExportItem::Memory(id) => {
                let memory = module.memories.get_mut(id);
                memory.import = Some(import(id.into()));
                memory.data_segments.clear();
            }
            ExportItem::Table(id) => {
                let table = module.tables.get_mut(id);
                table.import = Some(import(id.into()));
                table.elem_segments.clear();
            }
            ExportItem::Global(id) => {
                module.globals.get_mut(id).kind = GlobalKind::Import(import(id.into()));
            }
            ExportItem::Function(_) | ExportItem::Tag(_) => {}
        }
    }
}

/// What the first part can offer to the others, by the name that they use.
fn items(module: &Module) -> Vec<(String, ExportItem)> {
    let mut items = Vec::new();
    let mut add = |kind, index: usize, item| items.push((format!("{kind}{index}"), item));
    for id in module.funcs.iter().map(walrus::Function::id) {
        add('f', id.index(), id.into());
    }
    for id in module.memories.iter().map(walrus::Memory::id) {
        add('m', id.index(), id.into());
    }
    for id in module.tables.iter().map(walrus::Table::id) {
        add('t', id.index(), id.into());
    }
    for id in module.globals.iter().map(walrus::Global::id) {
        add('g', id.index(), id.into());
    }
    items
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_number_of_parts_follows_the_size() {
        let parts = |count, data_bytes| {
            let functions = (0..count).map(|index| (index, 3 << 20));
            Vec::from_iter(place(functions, data_bytes).into_values())
        };
        assert_eq!(parts(2, 0), [0, 0]);
        assert_eq!(parts(6, 2 << 20), [0, 1, 1, 2, 2, 3]);
    }
}
