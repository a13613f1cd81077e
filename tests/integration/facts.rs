//! Decisions follow from typed facts. See "Facts and answers" in docs/ARCHITECTURE.md.
//!
//! Clippy rejects every use of a message's key or arguments. These tests limit the exceptions to
//! that lint, and find what it cannot see: a formatted text, and a key that serves as a tag.

use orrery_testing::{read, rust_files, tests};
use regex::Regex;

const CRATES: [&str; 3] = ["tools/analysis", "tools/diagnose", "stage/session"];

/// The lines of the product below these paths of `src` that match, each with its file.
/// Comments and tests are left out.
fn matches(roots: &[&str], pattern: &str) -> Vec<(String, String)> {
    let (src, pattern) = (tests().join("../src"), Regex::new(pattern).unwrap());
    let skipped = Regex::new(r"/(tests|examples)\b").unwrap();
    let unit_tests = Regex::new(r"(?ms)^#\[cfg\(test\)\]\nmod \w+ \{.*?^\}").unwrap();
    let mut found = Vec::new();
    for root in roots {
        let files = rust_files(&src.join(root));
        assert!(!files.is_empty(), "{root} has no files");
        for file in files {
            let name = file.strip_prefix(&src).unwrap().to_str().unwrap();
            if skipped.is_match(name) {
                continue;
            }
            for line in unit_tests.replace_all(&read(&file), "").lines().map(str::trim) {
                if !line.starts_with("//") && pattern.is_match(line) {
                    found.push((name.to_owned(), line.to_owned()));
                }
            }
        }
    }
    found.sort();
    found
}

/// The file of each match.
fn files(pattern: &str) -> Vec<String> {
    matches(&CRATES, pattern).into_iter().map(|(file, _)| file).collect()
}

#[test]
fn only_codes_and_redaction_read_a_key_or_an_argument() {
    let denying = CRATES.map(|name| format!("{name}/lib.rs"));
    assert_eq!(files(r"deny\(clippy::disallowed_fields"), denying);
    let mut exempt = files("clippy::disallowed_fields");
    exempt.retain(|file| !denying.contains(file));
    assert_eq!(
        exempt,
        [
            "tools/analysis/detectors/kaas/offsets.rs",
            "core/measure/plan/causes.rs",
            "core/measure/explain/lookup.rs",
            "tools/analysis/problem/advice.rs",
            "tools/analysis/redact/explained.rs",
            "tools/analysis/redact/text.rs",
            "tools/diagnose/remarks.rs",
            "stage/session/projection.rs"
        ]
    );
}

#[test]
fn a_message_is_formatted_only_for_output() {
    let expected = [
        "core/measure/answer/blocks.rs",
        "core/measure/answer/layout.rs",
        "core/measure/arguments/error.rs",
        "core/measure/deployment/script.rs",
        "core/measure/explain/lookup.rs",
        "tools/analysis/problem/advice.rs",
        "tools/analysis/problem/finding.rs",
        "tools/diagnose/answer/blocks.rs",
        "tools/diagnose/incident/expectation.rs",
        "stage/session/error.rs",
        "tools/review/blocks.rs",
        "tools/review/entries.rs",
        "stage/session/walkthrough.rs",
    ];
    let mut formatting = files(r"\.text\(\)|\.text_in\(|Message::text|\.format\(Locale");
    formatting.dedup();
    assert_eq!(formatting, expected);
}

#[test]
fn nothing_is_compared_with_a_key() {
    let pattern = r"([=!]= |contains\()&?(Some\()?&?(keys::|Message::)|keys::\w+(\.id\b|\)? (==|!=|=>)|\]\.contains)|ptr::eq";
    for fault in [
        "key == keys::A",
        "Some(keys::A) => 1,",
        "[keys::A].contains(&key)",
        "notes.contains(&Message::new(key))",
        "keys::A.id",
    ] {
        assert!(Regex::new(pattern).unwrap().is_match(fault), "{fault}");
    }
    // The key of a scenario's error is its public code.
    let found = matches(&[&CRATES[..], &["stage/figure"]].concat(), pattern);
    let found = Vec::from_iter(found.iter().map(|(file, _)| file));
    assert_eq!(found, ["stage/session/projection.rs"]);
}

#[test]
fn the_modules_of_an_answer_import_none_of_their_users() {
    for (module, users) in [
        ("answer", "ignore|detectors|plan|difference|guard|tables|volume|verdict"),
        ("ignore", "detectors|judge|plan|difference|guard|tables|volume|verdict"),
        (
            "registry",
            "evidence|problem|detectors|judge|plan|difference|guard|tables|volume|verdict",
        ),
        ("evidence", "problem|detectors|judge|plan|difference|guard|verdict"),
        ("problem", "detectors|judge|plan|difference|guard|verdict"),
        ("detectors", "judge|plan|difference|guard|verdict"),
        ("judge", "detectors|plan|difference|guard|tables|volume|verdict"),
        ("redact", "plan|difference"),
        ("plan", "difference"),
    ] {
        let import = format!(r"\b(crate|super|difference)::(\{{(.*, )?)?({users})\b");
        assert_eq!(matches(&[&format!("tools/analysis/{module}")], &import), []);
    }
}
