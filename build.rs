//! Checks and embeds the message catalogues, and generates the keys of the core catalogue.
#![allow(
    clippy::disallowed_methods,
    reason = "a build script reads and writes files"
)]

use std::error::Error;
use std::fmt::Write as _;
use std::path::PathBuf;
use std::{env, fs};

#[path = "src/base/messages/codegen.rs"]
mod codegen;

fn main() -> Result<(), Box<dyn Error>> {
    let root = PathBuf::from(env::var("CARGO_MANIFEST_DIR")?);
    let out = PathBuf::from(env::var("OUT_DIR")?);
    let mut sources = String::new();
    for locale in ["en", "zh"] {
        let directory = format!("src/base/messages/{locale}");
        println!("cargo::rerun-if-changed={directory}");
        let mut paths = fs::read_dir(root.join(directory))?
            .map(|entry| entry.map(|entry| entry.path()))
            .collect::<Result<Vec<_>, _>>()?;
        paths.retain(|path| path.extension().is_some_and(|extension| extension == "ftl"));
        paths.sort();
        for path in paths {
            codegen::read_ids(&path)?;
            let name = path.file_stem().unwrap_or_default();
            writeln!(sources, "({locale:?}, {name:?}, include_str!({path:?})),")?;
        }
    }
    fs::write(out.join("catalogues.rs"), format!("&[{sources}]"))?;

    let ids = codegen::read_ids(&root.join("src/base/messages/en/core.ftl"))?;
    fs::write(out.join("keys.rs"), codegen::constants("Core", &ids))?;
    Ok(())
}
