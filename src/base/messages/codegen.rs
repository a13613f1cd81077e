//! Generates message keys. Included by the build scripts of the core and the page; not part of the
//! library.

use std::collections::BTreeSet;
use std::error::Error;
use std::path::{Path, PathBuf};

use fluent_syntax::ast::Entry;

/// Lists the Fluent files of a directory in name order, and checks each with [`read_ids`].
pub fn catalogues(directory: &Path) -> Result<Vec<PathBuf>, Box<dyn Error>> {
    let mut paths = Vec::new();
    for entry in std::fs::read_dir(directory)? {
        let path = entry?.path();
        if path.extension().is_some_and(|extension| extension == "ftl") {
            read_ids(&path)?;
            paths.push(path);
        }
    }
    paths.sort();
    Ok(paths)
}

/// Reads the message ids of a Fluent file.
///
/// Fails on a syntax error, a duplicate id, or a message that has attributes or no value.
pub fn read_ids(path: &Path) -> Result<BTreeSet<String>, String> {
    std::fs::read_to_string(path)
        .map_err(|error| error.to_string())
        .and_then(|source| parse_ids(&source))
        .map_err(|error| format!("{}: {error}", path.display()))
}

/// Like [`read_ids`], for the text of a file.
pub fn parse_ids(source: &str) -> Result<BTreeSet<String>, String> {
    let resource = fluent_syntax::parser::parse(source).map_err(|(_, errors)| {
        let errors = errors.iter().map(|error| {
            let before = source.bytes().take(error.pos.start);
            let line = before.filter(|byte| *byte == b'\n').count() + 1;
            format!("line {line}: {error}")
        });
        errors.collect::<Vec<_>>().join("; ")
    })?;
    let mut ids = BTreeSet::new();
    for entry in resource.body {
        let Entry::Message(message) = entry else {
            continue;
        };
        let id = message.id.name;
        if message.value.is_none() || !message.attributes.is_empty() {
            return Err(format!("message {id} must have a value and no attributes"));
        }
        if !ids.insert(id.to_owned()) {
            return Err(format!("duplicate message {id}"));
        }
    }
    Ok(ids)
}

/// Returns Rust source with one `Key` constant per id. `key` returns its expression.
///
/// A missing message is then a compile error, and an unused one is reported as dead code.
pub fn constants(ids: &BTreeSet<String>, key: impl Fn(&str) -> String) -> String {
    let constants = ids.iter().map(|id| {
        let name = id.to_uppercase().replace('-', "_");
        format!("pub(crate) const {name}: Key = {};\n", key(id))
    });
    constants.collect()
}
