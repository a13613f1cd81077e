//! Runs JavaScript tests with Node's test runner.

use std::{fs, process::Command, thread};

use anyhow::{Context as _, Result, ensure};

use crate::{command::Run as _, workspace::root};

/// Runs the `*.test.mjs` files below a directory.
///
/// A filter selects the files whose name contains it or, if there are none, the tests whose name does.
pub fn tests(node: &mut Command, directory: &str, filter: Option<&str>) -> Result<()> {
    let mut files = test_files(directory)?;
    if let Some(filter) = filter {
        let is_named = |file: &String| file[directory.len()..].contains(filter);
        if files.iter().any(is_named) {
            files.retain(is_named);
        } else {
            files.retain(|file| {
                fs::read_to_string(root().join(file)).is_ok_and(|source| source.contains(filter))
            });
            node.arg(format!("--test-name-pattern={}", escape_regex(filter)));
        }
    }
    let no_match = format!(
        "no test in {directory} matches {:?}",
        filter.unwrap_or("*.test.mjs")
    );
    ensure!(!files.is_empty(), no_match);

    // Node's default leaves one core unused, which on two cores runs the files one by one.
    let cores = thread::available_parallelism()?;
    node.args(["--test", &format!("--test-concurrency={cores}")])
        .args(["--test-reporter=spec", "--test-reporter-destination=stdout"])
        .args(["--test-reporter=tap", "--test-reporter-destination", TAP])
        .args(files)
        .run()?;
    let tap = fs::read_to_string(root().join(TAP)).context(TAP)?;
    ensure!(!tap.lines().any(|line| line == "# pass 0"), no_match);
    Ok(())
}

fn test_files(directory: &str) -> Result<Vec<String>> {
    let mut files = Vec::new();
    let entries = fs::read_dir(root().join(directory));
    for entry in entries.with_context(|| format!("cannot list {directory}"))? {
        let entry = entry?;
        let path = format!("{directory}/{}", entry.file_name().display());
        if entry.file_type()?.is_dir() {
            files.extend(test_files(&path)?);
        } else if path.ends_with(".test.mjs") {
            files.push(path);
        }
    }
    files.sort();
    Ok(files)
}

fn escape_regex(text: &str) -> String {
    let mut pattern = String::new();
    for character in text.chars() {
        if character.is_ascii_punctuation() {
            pattern.push('\\');
        }
        pattern.push(character);
    }
    pattern
}

/// The machine-readable results of the latest run.
const TAP: &str = "target/node-tests.tap";
