//! The files of the top-level `tests/`, and golden files.

use std::path::{Path, PathBuf};

use orrery_scenario::{self as scenario, ParseOptions, Scenario, ScenarioError};

/// Compares with a file of `tests/`, or rewrites it when ORRERY_BLESS is set.
pub fn golden(path: &str, text: &str) {
    let path = tests().join(path);
    if std::env::var("ORRERY_BLESS").is_ok() {
        std::fs::write(&path, text).unwrap();
    }
    let expected = std::fs::read_to_string(&path).unwrap_or_default();
    let difference =
        expected.lines().zip(text.lines()).enumerate().find(|(_, (old, new))| old != new);
    assert!(
        expected == text,
        "{} differs, first at {difference:?}; ORRERY_BLESS=1 rewrites it",
        path.display()
    );
}

/// The same for a table of a page in `docs/`: its head, then its rows, each after a line break.
pub fn golden_table(page: &str, head: &str, rows: &str) {
    let path = format!("../docs/{page}");
    let text = read(&tests().join(&path));
    let (before, rest) = text.split_once(head).unwrap();
    let (_, after) = rest.split_once("\n\n").unwrap();
    golden(&path, &format!("{before}{head}{rows}\n\n{after}"));
}

/// The JSON files in a directory of `tests/`, in name order.
pub fn files(directory: &str) -> Vec<PathBuf> {
    let mut files: Vec<_> = std::fs::read_dir(tests().join(directory))
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .filter(|path| path.extension().is_some_and(|end| end == "json"))
        .collect();
    files.sort();
    files.into_iter().map(|file| superseding(&file).unwrap_or(file)).collect()
}

/// The Rust files below a directory.
pub fn rust_files(path: &Path) -> Vec<PathBuf> {
    match std::fs::read_dir(path) {
        Ok(entries) => entries.flat_map(|entry| rust_files(&entry.unwrap().path())).collect(),
        Err(_) if path.extension().is_some_and(|extension| extension == "rs") => {
            vec![path.to_owned()]
        }
        Err(_) => Vec::new(),
    }
}

/// Returns the recording that replaces a vector to which Kafka 4.4.0 answers differently.
fn superseding(file: &Path) -> Option<PathBuf> {
    let newer = tests().join("superseding").join(file.strip_prefix(tests()).ok()?);
    newer.exists().then_some(newer)
}

pub fn stem(file: &Path) -> &str {
    file.file_stem().unwrap().to_str().unwrap()
}

pub fn read(file: &Path) -> String {
    std::fs::read_to_string(file).unwrap()
}

/// The top-level directory `tests`.
pub fn tests() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name("")
}

/// A scenario of `tests/`.
pub fn parse(file: &Path) -> Scenario {
    try_parse(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()))
}

pub fn try_parse(file: &Path) -> Result<Scenario, ScenarioError> {
    let options = ParseOptions { file_stem: Some(stem(file)), ..ParseOptions::default() };
    scenario::parse_with(&read(file), options)
}
