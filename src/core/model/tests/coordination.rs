//! The scenarios in `tests/scenarios`: the two tiers, the controller, loading and the sweep, each with a golden trace.

use orrery_scenario::{self as scenario, Outcome};
use orrery_testing::{files, golden, parse, stem, tests};

#[test]
fn own_scenarios_pass_and_leave_the_same_trace() {
    for file in files("scenarios") {
        let scenario = parse(&file);
        let report = scenario::run(&scenario, None);
        assert_eq!(report.to_text(stem(&file)), "");
        assert_eq!(report.outcome(), Outcome::Passed, "{}", file.display());
        let trace = format!("scenarios/{}.trace", stem(&file));
        golden(&trace, &report.trace());
    }
    for file in std::fs::read_dir(tests().join("scenarios")).unwrap() {
        let file = file.unwrap().path();
        assert!(
            file.is_dir() || file.with_extension("json").exists(),
            "a trace without its scenario: {}",
            file.display()
        );
    }
}
