//! Decisions follow from typed facts. See "From evidence to a verdict" in docs/ARCHITECTURE.md.
//!
//! Clippy rejects every use of a message's key or arguments. These tests limit the exceptions to
//! that lint, and find what it cannot see: a formatted text, and a key that serves as a tag.

use orrery_testing::{read, rust_files, tests};
use regex::Regex;

const CRATES: [&str; 5] =
    ["core/measure", "stage/session", "tools/analysis", "tools/diagnose", "tools/review"];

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
    let exempt = Vec::from_iter(exempt.iter().map(String::as_str));
    let reads = matches(&exempt, r"\b(message|reason|text|advice)\.(key|args)\b");
    let unused = exempt.iter().find(|file| reads.iter().all(|(own, _)| own != *file));
    assert_eq!(unused, None);
    assert_eq!(
        Vec::from_iter(reads.iter().map(|(_, line)| line)),
        [
            r#"out.serialize_field("code", self.message.key.id)?;"#,
            "let (key, repeated) = cause(reason.key);",
            "let args = reason.args.iter();",
            "message.args.extend(args.iter().cloned());",
            "problems.any(|problem| problem.message.key == keys::SCENARIO_FLAVOR_ONLY)",
            r#"error.message.key.id == "json-byte-order-mark""#,
            ".filter(|(name, _)| self.message.args.iter().all(|(own, _)| own != name));",
            "advice.args.clone_from(&self.message.args);",
            "for (name, value) in &mut step.message.args {",
            "for (name, value) in &mut message.args {",
            "for (name, value) in &mut message.args {",
            "text.key.id",
        ]
    );
}

/// The files that only lay an answer out may format anything.
#[test]
fn a_message_is_formatted_only_for_output() {
    let mut formatting = matches(&CRATES, r"\.text\(\)|\.text_in\(|Message::text|\.format\(Locale");
    let layouts = ["/blocks.rs", "/answer/layout.rs", "/review/entries.rs"];
    formatting.retain(|(file, _)| !layouts.iter().any(|layout| file.ends_with(layout)));
    assert_eq!(
        Vec::from_iter(formatting.iter().map(|(_, line)| line)),
        [
            "out.write_str(&problem.message.text())?;",
            r#""title": Message::new(keys::DEPLOYMENT_TITLE).with("protocol", name).text(),"#,
            r#"out.serialize_field("text", &self.message.text())?;"#,
            "out.write_str(&self.0.text())",
            "part.is_some_and(|part| text.get(Locale::English).contains(&part.text()))",
            "self.advice_message().text()",
            "message: problem.message.text(),",
            "(self.symptom.message().text(), incident.group(), incident.member());",
        ]
    );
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
    let found = matches(&[&CRATES[..], &["stage/figure", "tools/pictures"]].concat(), pattern);
    let found = Vec::from_iter(found.iter().map(|(file, _)| file));
    assert_eq!(found, ["stage/session/projection.rs"]);
}

#[test]
fn the_modules_of_an_answer_import_none_of_their_users() {
    for (module, users) in [
        ("remedy", "ignore|detectors|plan|difference|guard|tables|volume|assessment|compose"),
        ("ignore", "detectors|judge|plan|difference|guard|tables|volume|assessment|compose"),
        (
            "registry",
            "evidence|problem|detectors|judge|plan|difference|guard|tables|volume|assessment|compose",
        ),
        ("evidence", "problem|detectors|judge|plan|difference|guard|assessment|compose"),
        ("problem", "detectors|judge|plan|difference|guard|assessment|compose"),
        ("detectors", "judge|plan|difference|guard|assessment|compose"),
        ("judge", "detectors|plan|difference|guard|tables|volume|assessment|compose"),
        ("redact", "plan|difference"),
        ("plan", "difference"),
    ] {
        let import = format!(r"\b(crate|super|difference)::(\{{(.*, )?)?({users})\b");
        assert_eq!(matches(&[&format!("tools/analysis/{module}")], &import), []);
    }
}
