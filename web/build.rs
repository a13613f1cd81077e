//! Compiles the page's message catalogue, packs the scenarios and claims that it comes with, and keeps what xtask cuts
//! the Wasm by.

use std::io::Read as _;
use std::path::Path;

use serde_json::{Value, json};

#[path = "../build/messages.rs"]
mod messages;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    // Relocations tell which function needs which: see src/later.rs.
    if std::env::var("CARGO_CFG_TARGET_FAMILY").as_deref() == Ok("wasm") {
        println!("cargo::rustc-link-arg-bins=--emit-relocs");
    }
    let catalogue = "locales/en.ftl";
    println!("cargo::rerun-if-changed={catalogue}");
    println!("cargo::rerun-if-changed=../build/messages.rs");
    let out = std::path::PathBuf::from(std::env::var("OUT_DIR")?);
    let catalogue = std::fs::read_to_string(catalogue)?;
    std::fs::write(out.join("keys.rs"), messages::keys(&catalogue)?)?;
    for name in ["zh", "zh-core"] {
        let catalogue = format!("locales/{name}.ftl");
        println!("cargo::rerun-if-changed={catalogue}");
        let table = messages::table(&std::fs::read_to_string(catalogue)?)?;
        std::fs::write(out.join(name).with_extension("rs"), table)?;
    }
    let sample = "../tests/snapshots/messy.tar";
    println!("cargo::rerun-if-changed={sample}");
    std::fs::write(out.join("sample"), unpacked(sample)?)?;
    claims(&out)
}

/// Writes the claims of `claims/`, and the scenarios that come with the page: those of the menu, and what claims rest on.
///
/// `claims.en` and `claims.zh` have a line for the title of each document, and two for each of its claims: what it says,
/// and why it holds or not. `claims` has the rest, which is the same in all languages. There a scenario is the number of
/// its line in `scenarios`.
fn claims(out: &Path) -> Result<(), Box<dyn std::error::Error>> {
    let mut scenarios = EXAMPLES.map(|name| format!("scenarios/{name}")).to_vec();
    let mut texts = Vec::new();
    let mut documents = Vec::new();
    println!("cargo::rerun-if-changed=../src/content/claims");
    let files = std::fs::read_dir("../src/content/claims")?.map(|file| Ok(file?.path()));
    let mut files = files.collect::<std::io::Result<Vec<_>>>()?;
    files.sort();
    for file in files {
        let mut document: Value = serde_json::from_str(&std::fs::read_to_string(file)?)?;
        texts.push(document["title"].take());
        let claims = document["claims"].as_array_mut().into_iter().flatten();
        let claims = claims.map(|claim| {
            texts.extend([claim["says"].take(), claim["why"].take()]);
            compact(claim, &mut scenarios)
        });
        documents.push(claims.collect::<Value>());
    }
    for language in ["en", "zh"] {
        let lines = texts.iter().filter_map(|text| text[language].as_str());
        let lines: Vec<&str> = lines.collect();
        std::fs::write(out.join(format!("claims.{language}")), lines.join("\n"))?;
    }
    std::fs::write(out.join("claims"), Value::from(documents).to_string())?;
    let mut lines = Vec::new();
    for path in scenarios {
        let file = format!("../tests/{path}.json");
        println!("cargo::rerun-if-changed={file}");
        lines.push(played(&std::fs::read_to_string(file)?));
    }
    std::fs::write(out.join("scenarios"), lines.join("\n"))?;
    Ok(())
}

/// A claim without its texts: its paragraphs, and the evidence for it and against it.
fn compact(claim: &Value, scenarios: &mut Vec<String>) -> Value {
    let [supporting, opposing] = ["for", "against"].map(|side| {
        let evidence = claim[side].as_array().into_iter().flatten();
        let evidence = evidence.map(|evidence| match evidence.as_str() {
            Some(path) => {
                let known = scenarios.iter().position(|known| known == path);
                let number = known.unwrap_or_else(|| {
                    scenarios.push(path.to_owned());
                    scenarios.len() - 1
                });
                number.to_string().into()
            }
            None => evidence.clone(),
        });
        evidence.collect::<Value>()
    });
    let sentences = claim["sentences"].as_array().into_iter().flatten();
    let mut paragraphs: Vec<String> = sentences.map(|place| place[0].to_string()).collect();
    paragraphs.dedup();
    json!([paragraphs.join(", "), supporting, opposing])
}

/// A scenario without blanks, and without what only its readers need. All have one name: the files are told apart by
/// their titles here.
fn played(file: &str) -> String {
    let is_needed = |line: &&str| {
        !TOLD
            .iter()
            .any(|name| line.starts_with(&format!(" \"{name}\"")))
    };
    let text: String = file.lines().filter(is_needed).collect();
    let mut text = text.replacen('{', r#"{"name":"scenario","#, 1);
    let (mut is_quoted, mut is_escaped) = (false, false);
    text.retain(|letter| {
        is_quoted ^= letter == '"' && !is_escaped;
        is_escaped = letter == '\\' && !is_escaped;
        is_quoted || !letter.is_whitespace()
    });
    text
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

/// Files of `tests/scenarios`, in the order of the menu. Before them comes one that is made of edits.
const EXAMPLES: [&str; 11] = [
    "crash-drops-the-entry",
    "drain-repicks-once",
    "add-broker-shields-entries",
    "first-entry-same-hash",
    "lost-entry-falls-through",
    "divisor-full-broker-set",
    "divisor-alive-count",
    "sweep-resident",
    "late-reader-still-lists",
    "auto-crash-window",
    "hostile-group-ids",
];
/// Fields of a scenario that change nothing about how it plays. Each has its line in the files.
const TOLD: [&str; 6] = ["name", "about", "evidence", "verified", "tags", "notes"];
