//! A judge fails if one of its rules never applied.

use orrery_testing::Tally;
use orrery_testing::random::{every_seed, property};
use proptest::test_runner::TestRunner;

use crate::seeds::{FAIL, failure};

const RULES: [&str; 4] = ["even", "small", "huge", "unreached"];

#[test]
fn every_rule_that_applied_too_rarely_is_named() {
    if std::env::var_os(FAIL).is_some() {
        let tally = Tally::new(&RULES).at_least(4, "small");
        return every_seed(10, |seed, _| {
            tally.count_if("even", seed % 2 == 0);
            tally.count_if("small", seed < 3);
            tally.count_if("huge", seed > 100);
        });
    }
    let test = "tally::every_rule_that_applied_too_rarely_is_named --exact --nocapture";
    let message = failure("", test);
    assert_eq!(
        Vec::from_iter(message.lines().filter(|line| line.starts_with("  \""))),
        [
            "  \"small\" applied 3 times, and needs 4",
            "  \"huge\" applied 0 times, and needs 1",
            "  \"unreached\" applied 0 times, and needs 1",
        ]
    );
    for variables in ["SEED=7", "RUNS=2", "FROM=5"] {
        assert_eq!(failure(variables, test), "", "{variables}");
    }
}

#[test]
fn a_property_counts_its_cases() {
    let tally = Tally::new(&["case"]).at_least(20, "case");
    let result = TestRunner::new(property(20)).run(&(0..u64::MAX), |_| {
        tally.count("case");
        Ok(())
    });
    result.unwrap();
}

#[test]
#[should_panic = "the rule \"odd\" is not declared"]
fn a_rule_must_be_declared() {
    Tally::new(&RULES).count("odd");
}
