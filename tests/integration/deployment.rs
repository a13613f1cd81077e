//! The rolling deployment under three protocols.

use orrery::analysis::deployment::{DeploymentComparison, Outcome, compare, parse_deployment};
use orrery::base::messages::Locale;
use orrery::scenario;

fn compared(options: &str) -> DeploymentComparison {
    let comparison = compare(&parse_deployment(options).unwrap()).unwrap();
    let messages = comparison.warnings.iter().chain(&comparison.assumptions);
    for message in messages.chain([&comparison.headline]) {
        let (english, chinese) = (message.text(), message.text_in(Locale::Chinese));
        assert!(
            english != chinese && !(english + &chinese).contains('{'),
            "{message:?}"
        );
    }
    comparison
}

#[test]
fn only_the_eager_protocol_revokes_partitions_that_stay() {
    let outcomes = compared(r#"{"consumers": 3, "partitions": 6}"#).outcomes;
    let counts: Vec<_> = outcomes
        .iter()
        .map(|outcome| (outcome.rebalances, outcome.revoked))
        .collect();
    // Per restart, eager revokes the survivors' 4 partitions and then all 6. The others revoke the
    // 2 that the restarted consumer gets, for which cooperative needs one more rebalance.
    assert_eq!(counts, [(6, 30), (9, 6), (6, 6)]);
    for outcome in outcomes {
        assert!(outcome.recovered && outcome.unconsumed_ms > outcome.worst_partition_ms);
        let report = scenario::run(&scenario::parse(&outcome.scenario).unwrap(), None);
        assert_eq!(report.to_text("deployment"), "");
    }
}

#[test]
fn static_members_cost_exactly_their_downtime() {
    let comparison = compared(r#"{"staticMembers": true, "downtimeMs": 7000}"#);
    for outcome in &comparison.outcomes {
        assert_eq!(
            (outcome.unconsumed_ms, outcome.worst_partition_ms),
            (24 * 7000, 7000)
        );
        assert_eq!(
            (outcome.rebalances, outcome.revoked, outcome.moved),
            (0, 0, 0)
        );
    }
    assert_eq!(
        comparison.headline.text(),
        "All three protocols leave 168 partition-seconds unconsumed."
    );
}

#[test]
fn a_protocol_that_fails_is_reported_and_never_recommended() {
    for (options, error) in [
        (
            r#"{"staticMembers": true, "kill": true}"#,
            "UNRELEASED_INSTANCE_ID",
        ),
        (r#"{"flavor": "kaas"}"#, "UNSUPPORTED_VERSION"),
    ] {
        let comparison = compared(options);
        let results: Vec<_> = comparison
            .outcomes
            .iter()
            .map(|outcome| (outcome.recovered, outcome.error))
            .collect();
        assert_eq!(results, [(true, None), (true, None), (false, Some(error))]);
        assert!(comparison.warnings[0].text().contains(error));
        assert!(!comparison.headline.text().contains("consumer"));
    }
}

#[test]
fn groups_recover_at_the_ends_of_the_ranges() {
    for options in [
        r#"{"consumers": 1, "partitions": 1}"#,
        r#"{"consumers": 4, "partitions": 2, "downtimeMs": 0, "pauseMs": 0, "pollMs": 0}"#,
        r#"{"consumers": 3, "pollMs": 120000, "kill": true}"#,
        r#"{"consumers": 2, "downtimeMs": 600000, "staticMembers": true, "kill": true}"#,
    ] {
        assert_eq!(compared(options).warnings, [], "{options}");
    }
}

#[test]
fn invalid_and_oversized_deployments_are_refused() {
    for (options, path) in [
        (r#"{"consumers": 0}"#, "$.consumers"),
        (r#"{"kill": 1}"#, "$.kill"),
        (r#"{"pods": 1}"#, "$.pods"),
    ] {
        assert_eq!(
            parse_deployment(options).unwrap_err().problems[0]
                .path
                .as_deref(),
            Some(path)
        );
    }
    let long = parse_deployment(r#"{"consumers": 100, "pauseMs": 600000}"#).unwrap();
    assert!(
        compare(&long)
            .unwrap_err()
            .to_string()
            .contains("heartbeats")
    );
}

/// Partition-seconds of one run each with Java 4.4.0 consumers on Apache Kafka 4.4.0.
#[test]
fn real_deployments_lie_within_a_quarter_of_the_ranges() {
    for (options, real) in [
        (r#"{"pollMs": 0}"#, [40, 101, 124]),
        ("{}", [65, 122, 124]),
        (r#"{"assignMs": 500}"#, [707, 210, 197]),
    ] {
        let comparison = compared(options);
        let expected = real.into_iter().zip([(264, 108), (24, 48), (24, 48)]);
        for (outcome, (real, counts)) in comparison.outcomes.iter().zip(expected) {
            let [low, high] = outcome.unconsumed_range();
            assert!(
                low * 3 <= real * 4 && real * 4 <= high * 5,
                "{options}: {low} to {high}, really {real}"
            );
            assert_eq!((outcome.revoked, outcome.moved), counts);
        }
        let names_eager = comparison.headline.text().contains("eager");
        assert_eq!(names_eager, real[0] < real[1], "{options}");
    }
}

#[test]
fn a_listener_adds_its_time_to_the_downtime_of_static_members() {
    for outcome in compared(r#"{"staticMembers": true, "assignMs": 250}"#).outcomes {
        assert_eq!(outcome.unconsumed_range(), [24 * (10 + 1); 2]);
    }
}

#[test]
fn slow_revocation_delays_the_next_owner_under_every_protocol() {
    let slow = compared(r#"{"revokeMs": 6000, "pauseMs": 90000}"#).outcomes;
    for (quick, slow) in compared(r#"{"pauseMs": 90000}"#).outcomes.iter().zip(slow) {
        assert!(slow.recovered && slow.unconsumed_ms > quick.unconsumed_ms);
    }
}

#[test]
fn the_named_protocols_lie_wholly_below_the_others() {
    for options in [
        "{}",
        r#"{"assignMs": 50}"#,
        r#"{"assignMs": 100}"#,
        r#"{"assignMs": 500}"#,
    ] {
        let comparison = compared(options);
        let headline = comparison.headline.text();
        let (named, others): (Vec<_>, Vec<_>) = comparison
            .outcomes
            .iter()
            .partition(|outcome| headline.contains(outcome.protocol.as_str()));
        assert_eq!(named.is_empty(), headline.starts_with("No protocol"));
        for best in named {
            let is_below = |other: &&Outcome| best.max_unconsumed_ms < other.min_unconsumed_ms;
            assert!(others.iter().all(is_below), "{headline}");
        }
    }
}

#[test]
fn a_listener_that_outlasts_the_poll_interval_never_recovers() {
    let outcomes = compared(r#"{"consumers": 1, "assignMs": 20000}"#).outcomes;
    assert!(outcomes.iter().all(|outcome| !outcome.recovered));
}
