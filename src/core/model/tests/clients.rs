//! The simulated consumers, against golden traces and against `docs/RULES.md`.

use orrery_model::client;
use orrery_model::protocol::rules::RuleId;
use orrery_scenario::{self as scenario, Outcome};
use orrery_testing::{files, golden, parse, read, stem, tests};
use sha2::{Digest as _, Sha256};

/// One scenario for each thing that consumers do by themselves.
#[test]
fn clients_behave_like_java_consumers() {
    let mut failures = String::new();
    let mut traces = String::new();
    let mut reports = String::new();
    let mut noticed = String::new();
    for file in files("scenarios/clients") {
        let scenario = parse(&file);
        for seed in [Some(1), Some(9_007_199_254_740_991), None] {
            let report = scenario::run(&scenario, seed);
            failures += &report.to_text(stem(&file));
            if report.outcome() != Outcome::Passed {
                failures += &format!("{}: {:?}\n", file.display(), report.outcome());
            }
            if seed.is_none() {
                let trace = Sha256::digest(report.trace().trim_end());
                let hash: String = trace.iter().map(|byte| format!("{byte:02x}")).collect();
                traces += &format!("{hash}  {}\n", stem(&file));
                reports += &format!("{}\n", serde_json::to_string(&report.summary(None)).unwrap());
                let events = report.events.iter().filter(|event| event.client.is_some());
                noticed += &format!("== {}\n", stem(&file));
                noticed.extend(events.map(|event| format!("{event}\n")));
            }
        }
    }
    assert_eq!(failures, "");
    golden("scenarios/clients/traces.sha256", &traces);
    golden("scenarios/clients/reports.jsonl", &reports);
    golden("scenarios/clients/noticed.txt", &noticed);
}

#[test]
fn a_classic_consumer_needs_a_pattern_that_the_model_can_match() {
    let file = r#"{"scenario": 1, "name": "n", "title": "t", "flavor": "kaas", "steps": [
        {"client": "start", "id": "a", "group": "g", "regex": "(?!test-).*"}]}"#;
    let error = scenario::parse(file).unwrap_err().to_string();
    assert!(error.contains("steps[0].regex") && error.contains("lookaround"), "{error}");
}

#[test]
fn each_client_rule_is_documented_with_a_scenario() {
    let page = read(&tests().join("../docs/RULES.md"));
    let mut wrong = Vec::new();
    for rule in client::rules::ALL {
        let start = format!("| `{}` |", rule.id);
        let row = page.lines().find(|line| line.starts_with(&start));
        let cells: Vec<_> = row.unwrap_or("||||").split('|').map(str::trim).collect();
        let proof = format!("scenarios/clients/{}.json", cells[3].trim_matches('`'));
        let proof = tests().join(proof);
        let is_told = || {
            let events = scenario::run(&parse(&proof), None).events;
            let mut of_clients = events.iter().filter(|event| event.client.is_some());
            of_clients.any(|event| event.rule == RuleId::Coordinator(rule))
        };
        if cells[2] != rule.source || !proof.exists() || !is_told() {
            wrong.push(format!("{} of {}: {row:?}", rule.id, rule.source));
        }
    }
    assert_eq!(wrong, Vec::<String>::new());
}
