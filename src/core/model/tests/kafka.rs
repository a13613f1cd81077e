//! Checks Kafka's coordinator against golden traces and against `docs/RULES.md`.

use orrery_model::kafka::rules;
use orrery_scenario::{self as scenario, ParseOptions};
use orrery_testing as support;
use support::{files, golden, parse, read, stem, tests};

#[test]
fn scenarios_pass_and_match_golden_traces() {
    for file in files("scenarios/kafka") {
        let report = scenario::run(&parse(&file), None);
        assert_eq!(report.to_text(stem(&file)), "");
        let trace = format!("scenarios/kafka/{}.trace", stem(&file));
        golden(&trace, &report.trace());
    }
}

/// Recorded expectations, including filled `"?"` placeholders, must not depend on the seed.
#[test]
fn recorded_expectations_do_not_depend_on_the_seed() {
    let mut written = 0;
    for file in files("vectors/kafka").iter().chain(&files("scenarios/kafka")) {
        let text = read(file);
        let recorded = scenario::record(&text, true, ParseOptions::default()).unwrap();
        let again = scenario::parse(&recorded)
            .unwrap_or_else(|error| panic!("{}: {error}\n{recorded}", stem(file)));
        for seed in [None, Some(7)] {
            let report = scenario::run(&again, seed);
            assert_eq!(report.to_text(stem(file)), "", "{recorded}");
        }
        written += again.steps.len();
    }
    assert!(written > 1_000, "{written} steps");
    let holes = r#"{"scenario": 1, "name": "holes", "title": "Holes", "flavor": "kafka", "steps": [
  {"as": "j", "request": "JoinGroup", "body": {"groupId": "g"}, "response": "?"},
  {"as": "k", "request": "JoinGroup", "member": "j", "response": "?"},
  {"at": 3000, "expect": "k", "response": {"members": "?"}, "answeredAt": "?"},
  {"expectGroup": "g", "is": {"state": "?", "leader": "?"}}
]}"#;
    let filled = scenario::record(holes, false, ParseOptions::default()).unwrap();
    let steps: Vec<_> = filled.lines().filter(|line| line.starts_with("  {")).collect();
    golden("scenarios/kafka/recorded.txt", &(steps.join("\n") + "\n"));
}

/// `docs/RULES.md` must give each rule's source and a scenario whose trace cites the rule.
#[test]
fn every_rule_is_documented_and_exercised() {
    let page = read(&tests().join("../docs/RULES.md"));
    let mut wrong = Vec::new();
    for rule in rules::ALL {
        let start = format!("| `{}` |", rule.id);
        let Some(row) = page.lines().find(|line| line.starts_with(&start)) else {
            wrong.push(format!("{}: no row", rule.id));
            continue;
        };
        let cells: Vec<_> = row.split('|').map(str::trim).collect();
        if cells[2] != rule.source {
            wrong.push(format!("{}: the source is {}", rule.id, rule.source));
        }
        let proof = tests().join(format!("{}.json", cells[3].trim_matches('`')));
        let decides = format!(" rule={}", rule.id);
        if !proof.exists()
            || !scenario::run(&parse(&proof), None)
                .trace()
                .lines()
                .any(|line| line.ends_with(&decides))
        {
            wrong.push(format!("{}: not exercised by {}", rule.id, cells[3]));
        }
    }
    assert_eq!(wrong, Vec::<String>::new());
}
