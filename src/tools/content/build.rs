//! Checks and embeds the crate's messages, and packs the lessons and the example scenarios.
#![allow(clippy::disallowed_methods, reason = "a build script reads and writes files")]

use std::io::Write as _;
use std::path::Path;
use std::{env, fs};

use flate2::Compression;
use flate2::write::DeflateEncoder;
use orrery_codegen::Result;

fn main() -> Result<()> {
    orrery_codegen::messages()?;
    println!("cargo::rerun-if-changed=lessons");
    let mut lessons = Vec::new();
    for entry in fs::read_dir("lessons")? {
        let name = entry?.file_name().display().to_string();
        lessons.extend(name.strip_suffix(".json").map(str::to_owned));
    }
    lessons.sort_by_key(|name| format!("{name}.json"));
    pack("lessons", "lessons", lessons.iter().map(String::as_str))?;
    pack("examples", "../../../tests", include_str!("examples.txt").lines())
}

/// Compresses the named JSON files of a directory into one, which is a tenth of their size. Each has its name on a
/// line before it, and ends with NUL.
fn pack<'n>(archive: &str, directory: &str, names: impl Iterator<Item = &'n str>) -> Result<()> {
    let mut packed = DeflateEncoder::new(Vec::new(), Compression::best());
    for name in names {
        let path = format!("{directory}/{name}.json");
        println!("cargo::rerun-if-changed={path}");
        let text = fs::read_to_string(&path).map_err(|error| format!("{path}: {error}"))?;
        write!(packed, "{name}\n{text}\0")?;
    }
    let out = Path::new(&env::var("OUT_DIR")?).join(format!("{archive}.deflate"));
    Ok(fs::write(out, packed.finish()?)?)
}
