//! The import direction between the modules of `orrery-model`. Cargo enforces that between crates.

use orrery_testing::{read, rust_files, tests};

/// A layer may import from earlier rows only.
const LAYERS: &[&[&str]] =
    &[&["base"], &["protocol"], &["assignor"], &["kaas", "kafka", "client"], &["sim"]];

fn rank(layer: &str) -> Option<usize> {
    LAYERS.iter().position(|row| row.contains(&layer))
}

/// The first segment of every `crate::` path outside comments.
fn imported_modules(source: &str) -> Vec<String> {
    let code: String = source.lines().filter(|line| !line.trim_start().starts_with("//")).collect();
    code.split("crate::")
        .skip(1)
        .flat_map(|rest| match rest.strip_prefix('{') {
            Some(list) => list[..list.find('}').unwrap()].split(',').collect(),
            None => vec![rest],
        })
        .map(|path| path.trim().chars().take_while(|c| c.is_alphanumeric() || *c == '_').collect())
        .filter(|module: &String| !module.is_empty())
        .collect()
}

#[test]
fn a_layer_imports_only_from_lower_layers() {
    assert_eq!(
        imported_modules("use crate::{a, b::C};\n// crate::d\ncrate::e::f();"),
        ["a", "b", "e"]
    );
    let mut violations = Vec::new();
    for (own, layer) in
        LAYERS.iter().enumerate().flat_map(|(own, row)| row.iter().map(move |layer| (own, *layer)))
    {
        let files = rust_files(&tests().join("../src/core/model").join(layer));
        assert!(!files.is_empty(), "{layer} has no files");
        for file in files {
            for module in imported_modules(&read(&file)) {
                if module != layer && rank(&module).is_some_and(|other| other >= own) {
                    violations.push(format!("{} imports crate::{module}", file.display()));
                }
            }
        }
    }
    assert!(violations.is_empty(), "{}", violations.join("\n"));
}
