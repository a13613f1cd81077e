//! A run that forgets its traffic has the same results, and its memory does not grow with quiet time.

use orrery_model::sim::{Retention, Uninterrupted, complete};
use orrery_scenario::{RunOptions, RunReport, Scenario, parse, run_to_end, run_with};
use serde_json::{Value, json};

const BRIEF: RunOptions<'_> = RunOptions { drops_traffic: true, on_time: None };

/// Two consumers, one of which crashes. They commit every second.
fn scenario(flavor: &str, last: Value) -> Scenario {
    let file = json!({"scenario": 1, "name": "quiet", "title": "Quiet", "flavor": flavor, "topics": {"orders": 2}, "steps": [
        {"client": "start", "id": "c", "count": 2, "group": "g", "recordsPerSecond": 1, "autoCommitIntervalMs": 1_000},
        {"at": 20_000, "client": "crash", "id": "c-1"},
        last,
    ]});
    parse(&file.to_string()).unwrap()
}

#[test]
fn a_long_run_keeps_only_recent_traffic_and_reports_the_same() {
    for flavor in ["kaas", "kafka"] {
        let scenario = scenario(
            flavor,
            json!({"at": 30_000_000, "expectGroup": "g", "is": {"state": "Stable"}}),
        );
        let (whole, (brief, last)) =
            (run_to_end(&scenario, None).0, run_with(&scenario, None, BRIEF));
        assert!(brief.events.len() < 33_000 && whole.events.len() > 66_000);
        assert_eq!(last.unwrap().network().requests().count(), 0);
        assert_eq!(brief.events.len() + brief.omitted_events as usize, whole.events.len());
        assert_eq!((&brief.failures, &brief.bills), (&whole.failures, &whole.bills));
        let changes = |report: RunReport| {
            Vec::from_iter(report.events.into_iter().filter(|event| !event.what.is_traffic()))
        };
        assert_eq!(changes(brief), changes(whole));
    }
}

#[test]
fn a_late_failure_lists_the_old_traffic_of_its_subject() {
    let scenario = scenario(
        "kafka",
        json!({"at": 15_000_000, "expectClient": "c-1", "is": {"state": "stable"}}),
    );
    let report = run_with(&scenario, None, BRIEF).0;
    assert!(report.events.len() > 33_000 && report.failures.len() == 1);
    assert_eq!(report, run_to_end(&scenario, None).0);
}

#[test]
fn requests_are_kept_for_an_expectation_that_counts_them() {
    let count =
        json!({"at": 30_000, "expectCount": {"request": "Heartbeat"}, "is": {"$atLeast": 5}});
    assert_eq!(run_with(&scenario("kafka", count), None, BRIEF).0.failures, []);
}

#[test]
fn what_a_simulation_keeps_does_not_change_what_happens() {
    for flavor in ["kaas", "kafka"] {
        let scenario = scenario(flavor, json!({"at": 600_000, "client": "stop", "id": "c-0"}));
        let [(mut all, whole), (changes, brief)] =
            [Retention::Everything, Retention::Changes].map(|retention| {
                let [_, mut last] =
                    complete(scenario.play_across(0, retention, &Uninterrupted)).unwrap();
                (last.drain_events(), last.impact())
            });
        all.retain(|event| !event.what.is_traffic());
        assert_eq!((changes, brief), (all, whole));
    }
}
