//! What the build scripts share: checks of the Fluent catalogues, and a Rust constant for each message.
//!
//! It runs only at build time, and is the only crate in `src/` that reads or writes files.
#![allow(clippy::disallowed_methods, reason = "a build script reads and writes files")]

use std::collections::BTreeMap;
use std::error::Error;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs};

use fluent_syntax::ast::Entry;

/// The result of a build script.
pub type Result<T, E = Box<dyn Error>> = std::result::Result<T, E>;

/// Catalogues whose ids are composed at run time. They have no constants.
const COMPOSED: [&str; 4] = ["alerts", "errors", "findings", "rules"];

/// The attributes of a message that is a step. `Part` in the crate `model` describes them.
const PARTS: [&str; 6] = ["either", "or", "condition", "warning", "action", "note"];

/// Writes `keys.rs` for a crate in `src/`, from `messages/LOCALE/CATALOGUE.ftl` in its directory.
///
/// The file defines `translations`, `key` and the [`constants`]. It expects `Catalogue`, `Key` and
/// `Translations` in scope.
pub fn messages() -> Result<()> {
    println!("cargo::rerun-if-changed=messages");
    let root = PathBuf::from(env::var("CARGO_MANIFEST_DIR")?).join("messages");
    catalogues(&root.join("zh"))?;
    let (mut parts, mut keys) = (String::new(), String::new());
    for english in catalogues(&root.join("en"))? {
        let name = english.file_stem().unwrap_or_default().to_string_lossy();
        let variant = name[..1].to_uppercase() + &name[1..];
        let chinese = root.join(format!("zh/{name}.ftl"));
        writeln!(
            parts,
            "if catalogue == Catalogue::{variant} {{
                static PART: Translations =
                    Translations::new(include_str!({english:?}), include_str!({chinese:?}));
                return Some(&PART);
            }}"
        )?;
        if !COMPOSED.contains(&&*name) {
            let key = |id: &str| format!("key(Catalogue::{variant}, {id:?})");
            keys += &constants(&read_ids(&english)?, key);
        }
    }
    let source = format!(
        "/// This crate's part of a catalogue.
        pub fn translations(catalogue: Catalogue) -> Option<&'static Translations> {{ {parts} None }}

        /// The key of one of this crate's messages.
        pub(crate) const fn key(catalogue: Catalogue, id: &'static str) -> Key {{
            Key::within(translations, catalogue, id)
        }}
        {keys}"
    );
    Ok(fs::write(Path::new(&env::var("OUT_DIR")?).join("keys.rs"), source)?)
}

/// The message ids of a Fluent file. Those with the comment `# shared` are also for other crates.
pub type Ids = BTreeMap<String, bool>;

/// Lists the Fluent files of a directory in name order, and checks each with [`read_ids`].
pub fn catalogues(directory: &Path) -> Result<Vec<PathBuf>> {
    let mut paths = Vec::new();
    for entry in fs::read_dir(directory)? {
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
/// Fails on a syntax error, a duplicate id, or a message that has neither only a value nor only the parts of a step.
pub fn read_ids(path: &Path) -> Result<Ids, String> {
    fs::read_to_string(path)
        .map_err(|error| error.to_string())
        .and_then(|source| parse_ids(&source))
        .map_err(|error| format!("{}: {error}", path.display()))
}

/// Like [`read_ids`], for the text of a file.
pub fn parse_ids(source: &str) -> Result<Ids, String> {
    let resource = fluent_syntax::parser::parse(source).map_err(|(_, errors)| {
        let errors = errors.iter().map(|error| {
            let before = source.bytes().take(error.pos.start);
            let line = before.filter(|byte| *byte == b'\n').count() + 1;
            format!("line {line}: {error}")
        });
        errors.collect::<Vec<_>>().join("; ")
    })?;
    let mut ids = Ids::new();
    for entry in resource.body {
        let Entry::Message(message) = entry else {
            continue;
        };
        let id = message.id.name;
        let parts = Vec::from_iter(message.attributes.iter().map(|part| part.id.name));
        let in_order = Vec::from_iter(PARTS.into_iter().filter(|part| parts.contains(part)));
        let is_valid = match message.value {
            Some(_) => parts.is_empty(),
            None => parts == in_order && parts.contains(&"action"),
        };
        if !is_valid {
            return Err(format!(
                "message {id} must have a value and no attributes, or an action and other parts of {PARTS:?} in that order"
            ));
        }
        let is_shared = message.comment.is_some_and(|comment| comment.content == ["shared"]);
        if ids.insert(id.to_owned(), is_shared).is_some() {
            return Err(format!("duplicate message {id}"));
        }
    }
    Ok(ids)
}

/// Returns Rust source with one `Key` constant per id. `key` returns its expression.
///
/// A missing message is then a compile error, and an unused one is reported as dead code.
pub fn constants(ids: &Ids, key: impl Fn(&str) -> String) -> String {
    let constants = ids.iter().map(|(id, is_shared)| {
        let name = id.to_uppercase().replace('-', "_");
        let visibility = if *is_shared { "pub" } else { "pub(crate)" };
        format!("/// `{id}`\n{visibility} const {name}: Key = {};\n", key(id))
    });
    constants.collect()
}
