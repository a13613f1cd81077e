//! Short inputs for each rule and its nearest healthy cases, from `tests/cases/logs/rules`.

use orrery_diagnose::incident::Cause;
use orrery_diagnose::{Options, Role, rule_names};
use orrery_testing::{read, stem, tests};

use super::recorded::children;
use super::{assert_none, diagnose, inputs, outline};

#[test]
fn each_rule_takes_a_line_of_its_cases_and_they_give_the_expected_result() {
    let mut wrong = Vec::new();
    for rule in rule_names().chain(["vocabulary"]) {
        let text = read(&tests().join(format!("cases/logs/rules/{rule}.txt")));
        let mut has_applied = rule == "vocabulary";
        for case in format!("\n{text}").split("\n== ").skip(1) {
            let (name, rest) = case.split_once("\n=> ").unwrap();
            let (expected, files) = rest.split_once('\n').unwrap();
            let inputs = inputs(&Vec::from_iter(files.split("\n--\n")));
            has_applied |= inputs.trace().iter().any(|line| line.rule == Some(rule));
            let found = outline(&inputs.report(Options::default()));
            if found != expected {
                wrong.push(format!("{rule}: {name}: {found} instead of {expected}"));
            }
        }
        wrong.extend((!has_applied).then(|| format!("{rule} takes no line of its cases")));
    }
    assert_none(&wrong);
}

#[test]
fn each_file_of_cases_has_a_rule() {
    let known = Vec::from_iter(rule_names().chain(["vocabulary", "README"]));
    for path in children(&tests().join("cases/logs/rules")) {
        assert!(known.contains(&stem(&path)), "{}", path.display());
    }
}

#[test]
fn sessions_that_expire_together_get_a_note() {
    let line = |time: &str, group: &str| {
        format!("{time} Member m in group {group} has failed, removing it from the group")
    };
    let notes = ["09:00:01", "09:00:30"]
        .map(|time| diagnose(&[line("09:00:00", "a"), line(time, "b")]).notes.len());
    assert_eq!(notes, [1, 0]);
}

#[test]
fn the_trace_has_the_cause_of_each_line_that_shows_it_or_follows_from_it() {
    let trace = inputs(&[super::sample("01")]).trace();
    for line in &trace {
        let is_explained = matches!(line.role, Role::Cause | Role::Consequence);
        assert_eq!(line.cause, is_explained.then_some(Cause::PollTimeout), "{line:?}");
    }
    assert!(trace.iter().any(|line| line.role == Role::Consequence));
}
