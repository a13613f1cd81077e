//! Checks and embeds the page's message catalogues, and generates their keys.

use std::error::Error;
use std::path::PathBuf;
use std::{env, fs};

use orrery_codegen as codegen;

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=messages");
    let out = PathBuf::from(env::var("OUT_DIR")?);
    for locale in ["en", "zh"] {
        let mut source = String::new();
        for path in codegen::catalogues(&PathBuf::from("messages").join(locale))? {
            source.push_str(&fs::read_to_string(path)?);
            source.push('\n');
        }
        fs::write(out.join(format!("{locale}.ftl")), source)?;
    }
    let ids = codegen::read_ids(&out.join("en.ftl"))?;
    let keys = codegen::constants(&ids, |id| format!("Key {{ id: {id:?} }}"));
    fs::write(out.join("keys.rs"), keys)?;
    Ok(())
}
