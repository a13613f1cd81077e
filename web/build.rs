//! Generates the keys of the page's message catalogue.

use std::error::Error;
use std::io::Read as _;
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
    let sample = "../tests/snapshots/messy.tar";
    println!("cargo::rerun-if-changed={sample}");
    std::fs::write(out.join("sample"), unpacked(sample)?)?;
    Ok(())
}

/// The files and directories of an archive: path and text, a zero behind each. The headers of a tar weigh as much as a
/// third of what is in it.
fn unpacked(archive: &str) -> Result<String, Box<dyn std::error::Error>> {
    let mut all = String::new();
    for entry in tar::Archive::new(std::fs::File::open(archive)?).entries()? {
        let mut entry = entry?;
        all.push_str(entry.path()?.to_str().ok_or("a name that is no text")?);
        if entry.header().entry_type().is_dir() && !all.ends_with('/') {
            all.push('/');
        }
        all.push('\0');
        entry.read_to_string(&mut all)?;
        all.push('\0');
    }
    Ok(all)
}
