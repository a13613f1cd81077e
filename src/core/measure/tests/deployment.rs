//! The rolling deployment under three protocols.

use orrery_measure::deployment::{
    DeploymentComparison, Outcome, compare, compare_options, parse_deployment, parse_options,
};
use orrery_model::base::messages::{Locale, Message};
use orrery_model::sim::{Uninterrupted, complete};
use orrery_scenario as scenario;
use orrery_testing::Tally;

pub fn compared(options: &str) -> DeploymentComparison {
    let options = parse_options(options).unwrap();
    let comparison = complete(compare_options(&options, &Uninterrupted, &|_, _| {})).unwrap();
    let messages = comparison.warnings.iter().chain(&comparison.assumptions);
    for message in messages.chain([&comparison.headline]) {
        let (english, chinese) = (message.text(), message.text_in(Locale::Chinese));
        assert!(english != chinese && !(english + &chinese).contains('{'), "{message:?}");
    }
    comparison
}

/// The protocols of the best runs. It is empty if none is clearly best.
pub fn winners(comparison: &DeploymentComparison) -> Vec<&'static str> {
    comparison.best_outcomes().iter().map(|outcome| outcome.protocol.as_str()).collect()
}

#[test]
fn only_the_eager_protocol_revokes_partitions_that_stay() {
    let outcomes = compared(r#"{"consumers": 3, "partitions": 6}"#).outcomes;
    let counts: Vec<_> =
        outcomes.iter().map(|outcome| (outcome.rebalances, outcome.revoked)).collect();
    // Per restart, eager revokes the survivors' 4 partitions and then all 6. The others revoke the
    // 2 that the restarted consumer gets, for which cooperative needs one more rebalance.
    assert_eq!(counts, [(6, 30), (9, 6), (6, 6)]);
    for outcome in outcomes {
        assert!(outcome.recovered && outcome.unconsumed_ms > outcome.worst_partition_ms);
        let report = scenario::run(&scenario::parse(&outcome.scenario).unwrap(), None);
        assert_eq!(report.to_text("deployment"), "");
    }
}

/// Under the consumer protocol, a new assignment waits in `poll` for `retry.backoff.ms`: once for the
/// auto-commit, and once for the listener.
fn assignment_wait_ms(outcome: &Outcome) -> u64 {
    if outcome.protocol.as_str() == "consumer" { 200 } else { 0 }
}

#[test]
fn static_members_cost_exactly_their_downtime() {
    let comparison = compared(r#"{"staticMembers": true, "downtimeMs": 7000}"#);
    for outcome in &comparison.outcomes {
        let gap_ms = 7000 + assignment_wait_ms(outcome);
        assert_eq!((outcome.unconsumed_ms, outcome.worst_partition_ms), (24 * gap_ms, gap_ms));
        assert_eq!((outcome.rebalances, outcome.revoked, outcome.moved), (0, 0, 0));
    }
    assert_eq!(comparison.best_outcomes().len(), 0);
}

#[test]
fn a_protocol_that_fails_is_reported_and_never_recommended() {
    for (options, error) in [
        (r#"{"staticMembers": true, "kill": true}"#, "UNRELEASED_INSTANCE_ID"),
        (r#"{"flavor": "kaas"}"#, "UNSUPPORTED_VERSION"),
    ] {
        let comparison = compared(options);
        let results: Vec<_> =
            comparison.outcomes.iter().map(|outcome| (outcome.recovered, outcome.error)).collect();
        assert_eq!(results, [(true, None), (true, None), (false, Some(error))]);
        assert!(comparison.warnings[0].text().contains(error));
        assert!(!winners(&comparison).contains(&"consumer"));
    }
}

#[test]
fn groups_recover_at_the_ends_of_the_ranges() {
    for options in [
        r#"{"consumers": 1, "partitions": 1}"#,
        r#"{"consumers": 4, "partitions": 2, "downtimeMs": 0, "pauseMs": 0, "pollMs": 0}"#,
        r#"{"consumers": 3, "pollMs": 120000, "maxPollIntervalMs": 3600000, "kill": true}"#,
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
        (r#"{"sessionTimeoutMs": 6000, "heartbeatIntervalMs": 6000}"#, "$.heartbeatIntervalMs"),
        (r#"{"pods": 1}"#, "$.pods"),
    ] {
        assert_eq!(parse_deployment(options).unwrap_err().problems[0].path.as_deref(), Some(path));
    }
    let long = parse_deployment(r#"{"consumers": 100, "pauseMs": 600000}"#).unwrap();
    assert!(compare(&long).unwrap_err().to_string().contains("heartbeats"));
}

/// Two real Java 4.4.0 consumers with 8 s of work per poll and a session timeout of 6 s took
/// all partitions from each other every 30 s, and never shared them.
#[test]
fn cooperative_members_that_poll_less_often_than_their_session_timeout_evict_each_other() {
    let comparison = compared(
        r#"{"consumers": 2, "partitions": 6, "pollMs": 8000, "sessionTimeoutMs": 6000, "heartbeatIntervalMs": 1000}"#,
    );
    let warnings = Vec::from_iter(comparison.warnings.iter().map(|warning| warning.key.id));
    assert_eq!(warnings, ["deployment-session-timeout"]);
}

#[test]
fn a_killed_member_costs_its_session_timeout_under_every_protocol() {
    for seconds in [10, 90] {
        let options = format!(
            r#"{{"consumers": 2, "partitions": 2, "kill": true, "pollMs": 0, "downtimeMs": 200000, "pauseMs": 60000,
            "sessionTimeoutMs": {seconds}000, "heartbeatIntervalMs": 500}}"#
        );
        for outcome in compared(&options).outcomes {
            let [low, high] = outcome.unconsumed_range();
            assert!(
                2 * seconds - 2 <= low && high <= 2 * seconds + 8,
                "{seconds} s: {low} to {high}"
            );
        }
    }
}

#[test]
fn a_batch_restarts_together_and_a_surge_starts_first() {
    let times = |options: &str| {
        let outcome = compared(options).outcomes.remove(1);
        assert!(outcome.recovered, "{options}");
        let first = outcome.restarts()[0].start.min(outcome.restarts()[0].stop);
        let restarts = outcome.restarts().iter().take(2);
        restarts
            .map(|restart| (restart.new.clone(), restart.stop - first, restart.start - first))
            .collect::<Vec<_>>()
    };
    assert_eq!(
        times(r#"{"batch": 2}"#),
        [("app-0".into(), 0, 10_000), ("app-1".into(), 0, 10_000)]
    );
    assert_eq!(
        times(r#"{"batch": 2, "surge": true}"#),
        [("app-6".into(), 10_000, 0), ("app-7".into(), 10_000, 0)]
    );
}

#[test]
fn the_better_membership_depends_on_how_consumers_restart() {
    for (options, is_static_best) in [
        (r#""downtimeMs": 1000, "kill": true"#, Some(true)),
        (r#""downtimeMs": 3500"#, None),
        (r#""downtimeMs": 30000"#, Some(false)),
    ] {
        let comparison =
            compared(&format!(r#"{{"compareStatic": true, "consumers": 3, {options}}}"#));
        let memberships: Vec<_> =
            comparison.outcomes.iter().map(|outcome| outcome.static_members).collect();
        assert_eq!(memberships, [false, false, false, true, true, true]);
        let best = comparison.best_outcomes();
        let has = |is_static| best.iter().any(|outcome| outcome.static_members == is_static);
        assert_eq!((has(true) != has(false)).then(|| has(true)), is_static_best, "{options}");
    }
}

#[test]
fn a_listener_adds_its_time_to_the_downtime_of_static_members() {
    for outcome in compared(r#"{"staticMembers": true, "assignMs": 250}"#).outcomes {
        let gap_ms = 10_000 + 1_000 + assignment_wait_ms(&outcome);
        assert_eq!([outcome.min_unconsumed_ms, outcome.max_unconsumed_ms], [24 * gap_ms; 2]);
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
fn the_best_protocol_lies_wholly_below_those_that_are_not_named() {
    const RULE: &str = "a named protocol lies below the others";
    let tally = Tally::new(&[RULE]);
    for options in ["{}", r#"{"assignMs": 50}"#, r#"{"assignMs": 100}"#, r#"{"assignMs": 500}"#] {
        let comparison = compared(options);
        let (winners, headline) = (winners(&comparison), comparison.headline.text());
        let (named, others): (Vec<_>, Vec<_>) = comparison
            .outcomes
            .iter()
            .partition(|outcome| winners.contains(&outcome.protocol.as_str()));
        for outcome in &named {
            assert!(
                headline
                    .replace("KIP-848", "consumer")
                    .to_lowercase()
                    .contains(outcome.protocol.as_str()),
                "{headline}"
            );
        }
        assert_eq!(named.len() != 1, !headline.contains(" is best"));
        if let Some(best) = named.iter().min_by_key(|outcome| outcome.unconsumed_ms) {
            tally.count_if(RULE, !others.is_empty());
            let is_below = |other: &&Outcome| best.max_unconsumed_ms < other.min_unconsumed_ms;
            assert!(others.iter().all(is_below), "{headline}");
        }
    }
}

#[test]
fn a_listener_that_outlasts_the_poll_interval_never_recovers() {
    let comparison = compared(r#"{"consumers": 1, "assignMs": 1000, "maxPollIntervalMs": 10000}"#);
    assert_eq!(comparison.warnings.len(), 3);
    assert!(
        comparison.warnings.iter().all(|warning| warning.text().contains("max.poll.interval.ms"))
    );
}

#[test]
fn the_ranking_really_turns_around_the_named_time() {
    for options in [r#""consumers": 6"#, r#""consumers": 3, "partitions": 60"#] {
        let comparison = compared(&format!("{{{options}}}"));
        let turn = comparison.turn.unwrap();
        assert_eq!(turn.below.as_str(), "eager");
        assert!(comparison.headline.text().contains(&format!("about {} ms", turn.assign_ms)));
        let lead = |assign_ms: u32| {
            let other = compared(&format!(r#"{{{options}, "assignMs": {assign_ms}}}"#));
            assert_eq!(other.turn, Some(turn));
            let median = |protocol| {
                other.outcomes.iter().find(|own| own.protocol == protocol).unwrap().unconsumed_ms
            };
            median(turn.below) < median(turn.above)
        };
        assert_eq!([lead(turn.assign_ms / 2), lead(turn.assign_ms * 2)], [true, false], "{turn:?}");
    }
}

fn row(comparison: &DeploymentComparison, label: &str) -> Option<Vec<String>> {
    let mut rows = comparison.answer().costs.rows.into_iter();
    let row = rows.find(|row| row.label.key.id == label)?;
    Some(row.texts().map(|value| value.text()).collect())
}

#[test]
fn the_answer_names_the_worst_and_the_best_protocol_and_why() {
    for (options, conclusion, reason, limits) in [
        (
            r#""kill": false"#,
            "Rolling deployment: Eager is best, with the average partition paused for 3.2 s against 8.7 s for KIP-848",
            "Under KIP-848, a free partition waits for",
            &["narrator-takeover"][..],
        ),
        (
            r#""kill": true"#,
            "Rolling deployment: KIP-848 is best, with the average partition paused for 46 s against 111 s for Eager",
            "until the stopped member's session expires",
            &[],
        ),
        (
            r#""flavor": "kaas""#,
            "Rolling deployment: Eager is best, with the average partition paused for 4.0 s against 7.8 s for Cooperative",
            "The cooperative protocol revokes a partition in",
            &["narrator-takeover", "fatal"],
        ),
        (
            r#""assignMs": 500"#,
            "Rolling deployment: the choices do not clearly differ",
            "The timing of heartbeats and polls changes",
            &["narrator-takeover"],
        ),
        (
            r#""staticMembers": true"#,
            "Rolling deployment: the choices do not clearly differ",
            "A static member does not leave, so",
            &[],
        ),
        (
            r#""staticMembers": true, "kill": true"#,
            "No protocol is clearly best: Cooperative (static) is close to Eager (static); consumers do not recover under KIP-848 (static), but do under Eager (static), with the average partition paused for 10 s",
            "stop with UNRELEASED_INSTANCE_ID",
            &[],
        ),
    ] {
        let answer =
            compared(&format!(r#"{{"consumers": 3, "partitions": 6, {options}}}"#)).answer();
        let id = |message: &Message| message.key.id.trim_start_matches("deployment-");
        assert_eq!(answer.conclusion.text(), conclusion);
        let why = answer.reason.as_ref().unwrap().text();
        assert!(why.contains(reason), "{options}: {why}");
        assert_eq!(answer.costs.rows.len(), 3);
        assert_eq!(Vec::from_iter(answer.limits.iter().map(id)), limits);
        assert!(!answer.markdown(1, Locale::Chinese).contains('{'));
    }
}

#[test]
fn a_static_member_that_restarts_in_kaas_waits_for_its_old_session() {
    let answer = compared(
        r#"{"flavor": "kaas", "staticMembers": true, "consumers": 3, "partitions": 6, "pollVariationPercent": 0, "manualCommits": true}"#,
    )
    .answer();
    assert!(answer.reason.unwrap().text().contains("stopped member"));
}

#[test]
fn only_cooperative_members_repeat_records_unless_they_are_killed() {
    let repeats = |options: &str| {
        let outcomes =
            compared(&format!(r#"{{"consumers": 3, "partitions": 6, {options}}}"#)).outcomes;
        Vec::from_iter(outcomes.iter().map(|own| own.repeated_records().unwrap() > 0))
    };
    assert_eq!(repeats(r#""kill": false"#), [false, true, false]);
    assert_eq!(repeats(r#""kill": true"#), [true; 3]);
}

#[test]
fn repeats_that_were_not_simulated_are_not_zero() {
    let repeats = |options| row(&compared(options), "cost-repeated");
    assert_eq!(repeats(r#"{"consumers": 1, "producedPerSecond": 0}"#), None);
    assert_eq!(repeats(r#"{"consumers": 1, "flavor": "kaas"}"#).unwrap(), ["0", "0", "failed"]);
    let large = r#"{"consumers": 1, "partitions": 700, "sessionTimeoutMs": 1800000, "heartbeatIntervalMs": 60000, "pollMs": 0}"#;
    assert_eq!(repeats(large).unwrap(), ["unknown"; 3]);
}

#[test]
fn the_longest_pause_of_static_members_is_their_downtime() {
    let comparison = compared(r#"{"consumers": 2, "staticMembers": true, "downtimeMs": 7000}"#);
    assert_eq!(row(&comparison, "cost-longest-pause").unwrap(), ["7.0 s", "7.0 s", "7.2 s"]);
}

#[test]
fn manual_commits_fail_only_if_a_cooperative_group_rebalances() {
    for (options, is_named) in [
        (r#""manualCommits": true"#, true),
        (r#""manualCommits": true, "staticMembers": true"#, false),
        (r#""manualCommits": false"#, false),
    ] {
        let answer =
            compared(&format!(r#"{{"consumers": 2, "partitions": 2, {options}}}"#)).answer();
        let mut limits = answer.limits.iter();
        assert_eq!(
            limits.any(|limit| limit.text().contains("manual commits fail")),
            is_named,
            "{options}"
        );
    }
}

#[test]
fn a_winner_that_loses_with_the_opposite_batches_is_named_with_that_condition() {
    let answer = |more: &str| {
        compared(&format!(r#"{{"pollMs": 2500, "manualCommits": true, {more}}}"#)).answer()
    };
    let varying = answer(r#""assignMs": 50"#);
    assert_eq!(
        varying.conclusion.text(),
        "Rolling deployment: KIP-848 is best, with the average partition paused for 9.7 s against 17 s for Eager; Eager would be best if all batches took the same time"
    );
    assert!(varying.reason.unwrap().text().ends_with("poll in step."));
    let equal = answer(r#""assignMs": 0, "pollVariationPercent": 0"#).conclusion.text();
    assert!(equal.ends_with("KIP-848 would be best if batches varied by 30 %"), "{equal}");
    assert!(!answer(r#""assignMs": 150"#).conclusion.text().contains("would be best"));
}

#[test]
fn the_conclusion_names_each_protocol_whose_range_overlaps_the_best() {
    let conclusion = |options| compared(options).answer().conclusion.text();
    assert_eq!(
        conclusion(r#"{"pollMs": 2500, "assignMs": 50}"#),
        "No protocol is clearly best: Eager is close to KIP-848; Cooperative is worse than KIP-848, with the average partition paused for 19 s instead of 15 s"
    );
    assert_eq!(
        conclusion(r#"{"pollMs": 700, "assignMs": 300, "manualCommits": true, "consumers": 4}"#),
        "No protocol is clearly best: Cooperative is close to KIP-848; Eager is worse than KIP-848, with the average partition paused for 21 s instead of 7.5 s"
    );
}

#[test]
fn a_membership_that_wins_only_with_the_assumed_batches_is_named_with_that_condition() {
    let options =
        r#"{"compareStatic": true, "pollMs": 2500, "downtimeMs": 7000, "manualCommits": true}"#;
    let comparison = compared(options);
    assert_eq!(
        comparison.answer().conclusion.text(),
        "Rolling deployment: Eager is worse than Eager (static), with the average partition paused for 14 s instead of 7.0 s; Eager would be best if all batches took the same time"
    );
}

#[test]
fn ending_a_quiet_run_early_leaves_out_no_unconsumed_time() {
    use orrery_model::sim::{Uninterrupted, complete};
    let options = r#"{"consumers": 2, "partitions": 2, "assignMs": 30000, "kill": true, "compareStatic": true, "pollMs": 0, "manualCommits": true}"#;
    for outcome in compared(options).outcomes {
        let whole = scenario::parse(&outcome.scenario).unwrap();
        let [before, after] = complete(whole.play_across(
            outcome.restarts()[0].stop,
            orrery_model::sim::Retention::Everything,
            &Uninterrupted,
        ))
        .unwrap();
        assert_eq!(after.impact_since(&before).unconsumed_ms, outcome.unconsumed_ms);
    }
}
