//! Runs JavaScript tests with Node's test runner.

use std::{fs, process::Command, thread, time::Duration};

use anyhow::{Context as _, Result, ensure};

use super::{report::Durations, suites::file_name};
use crate::{command::Run as _, workspace::root};

/// Runs files of tests.
///
/// A filter selects the files whose name contains it or, if there are none, the tests whose name does.
pub fn tests(
    node: &mut Command,
    mut files: Vec<String>,
    filter: Option<&str>,
    durations: &mut Durations,
) -> Result<()> {
    if let Some(filter) = filter {
        let is_named = |file: &String| file_name(file).contains(filter);
        if files.iter().any(is_named) {
            files.retain(is_named);
        } else {
            files.retain(|file| {
                fs::read_to_string(root().join(file)).is_ok_and(|source| source.contains(filter))
            });
            node.arg(format!("--test-name-pattern={}", escape_regex(filter)));
        }
    }
    let no_match = format!("no test matches {:?}", filter.unwrap_or("*.test.mjs"));
    ensure!(!files.is_empty(), no_match);

    // Node's default leaves one core unused, which on two cores runs the files one by one.
    let cores = thread::available_parallelism()?;
    let tap_path = root().join(TAP);
    fs::write(&tap_path, "").context(TAP)?;
    let result = node
        .args(["--test", &format!("--test-concurrency={cores}")])
        .args(["--test-reporter=spec", "--test-reporter-destination=stdout"])
        .args(["--test-reporter=tap", "--test-reporter-destination", TAP])
        .args(files)
        .run();
    let tap = fs::read_to_string(tap_path).context(TAP)?;
    durations.extend(test_durations(&tap));
    result?;
    ensure!(!tap.lines().any(|line| line == "# pass 0"), no_match);
    Ok(())
}

/// The top-level tests of a TAP report. Each result is followed by an indented block that has its duration.
fn test_durations(tap: &str) -> Durations {
    let mut durations = Durations::new();
    let mut test = "";
    for line in tap.lines() {
        if line.starts_with("ok ") || line.starts_with("not ok ") {
            test = line.split_once(" - ").map_or(line, |(_, name)| name);
        } else if let Some(Ok(ms)) = line.strip_prefix("  duration_ms: ").map(str::parse::<f64>) {
            durations.push((Duration::from_secs_f64(ms / 1000.0), test.to_owned()));
        }
    }
    durations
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_report_gives_the_duration_of_each_top_level_test() {
        let tap = "\
# Subtest: a - b
    ok 1 - inner
      ---
      duration_ms: 10
      ...
ok 1 - a - b
  ---
  duration_ms: 1500
  ...
not ok 2 - c
  ---
  duration_ms: 250
  ...
# duration_ms 2000
";
        let expected = [(1500, "a - b"), (250, "c")];
        assert_eq!(
            test_durations(tap),
            expected.map(|(ms, name)| (Duration::from_millis(ms), name.to_owned()))
        );
    }
}
