//! Generates the keys of the page's message catalogue.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::{env, fs};

#[path = "../src/base/messages/codegen.rs"]
mod codegen;

fn main() -> Result<(), Box<dyn Error>> {
    let catalogue = "../src/base/messages/en/page.ftl";
    println!("cargo::rerun-if-changed={catalogue}");
    let ids = codegen::read_ids(Path::new(catalogue))?;
    let out = PathBuf::from(env::var("OUT_DIR")?);
    fs::write(out.join("keys.rs"), codegen::constants("Page", &ids))?;
    Ok(())
}
