//! Divides the library's Wasm module in two for `kaas-orrery/inline`.
//!
//! That entry compiles synchronously, which Chromium refuses for more than 8 MiB on the main thread.
//! The first module keeps the memory, the tables and the exports. The second has the functions of
//! [`DEFERRED`] and what only they call. Each imports what it calls in the other, so no code is
//! there twice. npm/lib/inline-modules.js loads the second one when the first calls it.

use std::collections::BTreeSet;

use anyhow::{Result, ensure};
use walrus::{
    ExportItem, FunctionId, FunctionKind, GlobalKind, ImportKind, ImportedFunction, Module,
    ModuleConfig, passes::gc,
};

/// The crates that a call for a route or a scenario does not need.
const DEFERRED: [&str; 7] = [
    "orrery_analysis",
    "orrery_content",
    "orrery_diagnose",
    "orrery_figure",
    "orrery_input",
    "orrery_session",
    "orrery_verify",
];

/// The part of those that a scenario does need.
const IMPACT_OF_A_RUN: &str = "orrery_analysis::ownership::";

/// Chromium's limit.
const BYTES_MAX: usize = 8 << 20;

/// A module in each form that the package has.
pub struct Modules {
    pub whole: Vec<u8>,
    pub first: Vec<u8>,
    pub second: Vec<u8>,
}

/// Divides a module that has function names. The results have them only with `keep_names`.
pub fn divide(wasm: &[u8], keep_names: bool) -> Result<Modules> {
    let mut config = ModuleConfig::new();
    config
        .generate_name_section(keep_names)
        .generate_producers_section(false);
    // Both have the same ids, because they are parsed from the same bytes.
    let (mut first, mut second) = (config.parse(wasm)?, config.parse(wasm)?);
    let whole = first.emit_wasm();

    let deferred = functions(&first, |function| {
        function.name.as_deref().is_some_and(is_deferred)
    });
    ensure!(
        !deferred.is_empty(),
        "the module has no function of {DEFERRED:?}"
    );
    for &id in &deferred {
        import_function(&mut first, "second", id);
    }
    // Deferred code may be the only user of an import, a table or a global. The first module keeps them for it.
    let roots = Vec::from_iter(
        shared(&first)
            .into_iter()
            .map(|item| first.exports.add("", item)),
    );
    gc::run(&mut first);
    roots
        .into_iter()
        .for_each(|root| first.exports.delete(root));
    let remaining = BTreeSet::from_iter(first.funcs.iter().map(|function| function.id().index()));
    let deferred = BTreeSet::from_iter(deferred.iter().map(FunctionId::index));

    remove_state_and_exports(&mut second);
    for id in functions(&second, |_| true) {
        match (
            remaining.contains(&id.index()),
            deferred.contains(&id.index()),
        ) {
            (true, true) => _ = second.exports.add(&format!("f{}", id.index()), id),
            (true, false) => import_function(&mut second, "first", id),
            (false, _) => {}
        }
    }
    gc::run(&mut second);

    let wanted = BTreeSet::from_iter(second.imports.iter().map(|import| import.name.as_str()));
    for (name, item) in items(&first) {
        if wanted.contains(name.as_str()) {
            first.exports.add(&name, item);
        }
    }
    Ok(Modules {
        whole,
        first: first.emit_wasm(),
        second: second.emit_wasm(),
    })
}

impl Modules {
    /// Fails if `kaas-orrery/inline` could not load in Chromium.
    pub fn check_sizes(&self) -> Result<()> {
        for (name, module) in [("first", &self.first), ("second", &self.second)] {
            ensure!(
                module.len() <= BYTES_MAX,
                "the {name} module of `kaas-orrery/inline` has {} bytes, and Chromium loads at most \
                 {BYTES_MAX}: change DEFERRED in xtask/src/inline.rs",
                module.len()
            );
        }
        Ok(())
    }
}

/// Whether a function belongs to a deferred crate, or implements a trait for one of its types.
fn is_deferred(name: &str) -> bool {
    let (owner, _) = name
        .trim_start_matches('<')
        .split_once("::")
        .unwrap_or_default();
    DEFERRED.contains(&owner) && !name.contains(IMPACT_OF_A_RUN)
}

fn functions(module: &Module, keep: impl Fn(&walrus::Function) -> bool) -> Vec<FunctionId> {
    let kept = module.funcs.iter().filter(|function| keep(function));
    kept.map(walrus::Function::id).collect()
}

fn import_function(module: &mut Module, from: &str, id: FunctionId) {
    let function = module.funcs.get_mut(id);
    if let FunctionKind::Import(earlier) = &function.kind {
        module.imports.delete(earlier.import);
    }
    let import = module.imports.add(from, &format!("f{}", id.index()), id);
    function.kind = FunctionKind::Import(ImportedFunction {
        import,
        ty: function.ty(),
    });
}

/// Makes the module use the memory, tables and globals of the first one.
fn remove_state_and_exports(module: &mut Module) {
    (module.exports, module.data, module.elements) = Default::default();
    module.start = None;
    for (name, item) in items(module) {
        let mut import = |kind: ImportKind| module.imports.add("first", &name, kind);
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

fn shared(module: &Module) -> Vec<ExportItem> {
    let items = items(module).into_iter().map(|(_, item)| item);
    let is_shared = |item: &ExportItem| match *item {
        ExportItem::Function(id) => matches!(
            &module.funcs.get(id).kind,
            FunctionKind::Import(function) if module.imports.get(function.import).module != "second"
        ),
        _ => true,
    };
    items.filter(is_shared).collect()
}

/// What the first module can offer to the second, by the name that both use.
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
    fn a_function_is_deferred_by_its_own_crate() {
        assert!(is_deferred("orrery_figure::cluster::draw::h01"));
        assert!(is_deferred(
            "<orrery_input::Text as core::clone::Clone>::clone"
        ));
        assert!(!is_deferred("core::ptr::drop_in_place<orrery_input::Text>"));
        assert!(!is_deferred("orrery_model::sim::Simulation::new"));
    }

    #[test]
    fn a_module_beyond_8_mib_fails_the_build() {
        let check = |first, second| {
            let (first, second) = (vec![0; first], vec![0; second]);
            Modules {
                whole: Vec::new(),
                first,
                second,
            }
            .check_sizes()
        };
        assert!(check(8_388_608, 8_388_608).is_ok());
        for (result, name) in [
            (check(8_388_609, 0), "first"),
            (check(0, 8_388_609), "second"),
        ] {
            assert!(
                result
                    .unwrap_err()
                    .to_string()
                    .starts_with(&format!("the {name} module"))
            );
        }
    }
}
