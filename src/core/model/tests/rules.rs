//! Every faulty variant of a design rule must fail a scenario that kaas' rule passes.
//!
//! `cargo xtask bless` regenerates the table in `docs/RULES.md`.

use orrery_model::protocol::design::RULES;
use orrery_scenario::{self as scenario, Outcome, Scenario};
use orrery_testing as support;
use support::{files, golden_table, parse, read, stem, tests};

#[test]
fn each_faulty_variant_fails_its_scenario() {
    let mut rows = String::new();
    let mut wrong = Vec::new();
    let mut names = Vec::new();
    for rule in RULES {
        for variant in &rule.variants[1..] {
            let name = format!("{}-{variant}", kebab(rule.id));
            let scenario = parse(&tests().join(format!("scenarios/rules/{name}.json")));
            let real = scenario::run(&scenario, None);
            if real.outcome() != Outcome::Passed {
                wrong.push(format!("{name}, real rule: {}", real.to_text(&name)));
            }
            let mut head = scenario.head.clone();
            head.setup.rules.set(rule.id, variant).unwrap();
            let broken = Scenario::compose(&head, &scenario.steps).unwrap();
            let report = scenario::run(&broken, None);
            let Some(failure) = report.failures.first() else {
                wrong.push(format!("{name} passes with the faulty variant"));
                continue;
            };
            let difference = &failure.differences[0];
            rows += &format!(
                "\n| `{}` | `{variant}` | {} | {} {}: {} instead of {} |",
                rule.id,
                scenario.head.title,
                failure.kind,
                difference.path.trim_start_matches("$."),
                difference.got.to_text(),
                difference.expected.to_text(),
            );
            names.push(name);
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    let mut all: Vec<String> =
        files("scenarios/rules").iter().map(|file| stem(file).to_owned()).collect();
    all.sort();
    names.sort();
    assert_eq!(all, names, "a scenario for each variant, and no other");
    golden_table("RULES.md", START, &rows);
}

#[test]
fn documented_paths_exist() {
    let root = tests().join("..");
    for page in ["docs/EVIDENCE.md", "docs/MODEL.md", "docs/RULES.md", "docs/VECTORS.md"] {
        let text = read(&root.join(page));
        let missing: Vec<_> = text
            .split([' ', '\n', '`', '(', ')', ',', ';'])
            .map(|word| word.trim_end_matches('.'))
            .filter(|path| match path.split_once('/') {
                Some(("src" | "tests", _)) => !root.join(path).exists(),
                Some(("vectors" | "scenarios", _)) => {
                    !tests().join(format!("{path}.json")).exists()
                }
                _ => false,
            })
            .collect();
        assert!(missing.is_empty(), "{page} cites missing files: {missing:?}");
    }
}

/// Converts camelCase to kebab-case.
fn kebab(id: &str) -> String {
    let parts = id.chars().map(|c| match c.is_ascii_uppercase() {
        true => format!("-{}", c.to_ascii_lowercase()),
        false => c.to_string(),
    });
    parts.collect()
}

const START: &str =
    "| Rule | Faulty variant | Symptom | First failed assertion |\n|---|---|---|---|";
