//! Checks and embeds the crate's messages, and packs the lessons and the example scenarios.
#![allow(
    clippy::disallowed_methods,
    reason = "a build script reads and writes files"
)]

use std::io::Write as _;
use std::path::Path;
use std::{env, fs};

use flate2::Compression;
use flate2::write::DeflateEncoder;
use orrery_codegen::Result;

fn main() -> Result<()> {
    orrery_codegen::messages()?;
    pack("lessons")?;
    pack("examples")
}

/// Compresses the JSON files below a directory into one, which is a tenth of their size.
fn pack(directory: &str) -> Result<()> {
    println!("cargo::rerun-if-changed={directory}");
    let mut packed = DeflateEncoder::new(Vec::new(), Compression::best());
    append(Path::new(directory), "", &mut packed)?;
    let out = Path::new(&env::var("OUT_DIR")?).join(format!("{directory}.deflate"));
    Ok(fs::write(out, packed.finish()?)?)
}

/// Each file has its path without `.json` on a line before it, and ends with NUL.
fn append(directory: &Path, prefix: &str, packed: &mut DeflateEncoder<Vec<u8>>) -> Result<()> {
    let mut entries = fs::read_dir(directory)?.collect::<Result<Vec<_>, _>>()?;
    entries.sort_by_key(fs::DirEntry::file_name);
    for entry in entries {
        let (path, name) = (
            entry.path(),
            format!("{prefix}{}", entry.file_name().display()),
        );
        if path.is_dir() {
            append(&path, &format!("{name}/"), packed)?;
        } else if let Some(name) = name.strip_suffix(".json") {
            let text = fs::read_to_string(&path)
                .map_err(|error| format!("{}: {error}", path.display()))?;
            write!(packed, "{name}\n{text}\0")?;
        }
    }
    Ok(())
}
