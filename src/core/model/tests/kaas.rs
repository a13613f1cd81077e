//! Checks the kaas coordinators against golden traces and against `docs/MODEL.md` and `docs/RULES.md`.

use orrery_model::kaas::rules;
use orrery_model::protocol::rules::Verdict;
use orrery_scenario as scenario;
use orrery_testing as support;
use support::{files, golden, parse, read, stem, tests};

#[test]
fn scenarios_pass_and_match_golden_traces() {
    for file in files("scenarios/kaas") {
        let report = scenario::run(&parse(&file), None);
        assert_eq!(report.to_text(stem(&file)), "");
        let trace = format!("scenarios/kaas/{}.trace", stem(&file));
        golden(&trace, &report.trace());
    }
}

/// `docs/MODEL.md` must give each rule's verdict, and `docs/RULES.md` its source and a scenario
/// whose trace cites the rule.
#[test]
fn every_rule_is_documented_and_exercised() {
    let model = read(&tests().join("../docs/MODEL.md"));
    let page = read(&tests().join("../docs/RULES.md"));
    let mut wrong = Vec::new();
    for rule in rules::ALL {
        let start = format!("| `{}` |", rule.id);
        let Some(row) = page.lines().find(|line| line.starts_with(&start)) else {
            wrong.push(format!("{}: no row", rule.id));
            continue;
        };
        let cells: Vec<_> = row.split('|').map(str::trim).collect();
        let verdict = rule.verdict.map_or("", Verdict::as_str);
        let described = model.lines().find(|line| line.starts_with(&start));
        let stated = described.and_then(|line| line.split('|').nth(3));
        let stated = stated.map(|cell| cell.trim().replace(' ', "-"));
        if stated.as_deref() != Some(verdict) || cells[2] != rule.source {
            wrong.push(format!("{}: verdict {verdict:?}, source {}", rule.id, rule.source));
        }
        let proof = tests().join(format!("{}.json", cells[3].trim_matches('`')));
        let decides = format!(" rule={}", rule.id);
        let is_decided = |line: &str| {
            let end = line.split_once(&decides).map(|(_, end)| end);
            end.is_some_and(|end| end.is_empty() || end.starts_with(' '))
        };
        if !proof.exists() || !scenario::run(&parse(&proof), None).trace().lines().any(is_decided) {
            wrong.push(format!("{}: not exercised by {}", rule.id, cells[3]));
        }
    }
    assert_eq!(wrong, Vec::<String>::new());
}
