//! A comparison states its difference.

use orrery_measure::answer::{Answer, Worse, value};
use orrery_model::base::messages::Locale;
use orrery_model::protocol::design::faulty_variants;
use orrery_session::Variation;

use crate::support::*;

fn contrast(session: &Session, baseline: &Session) -> Answer {
    session.contrast(baseline, ["This run", "Other"].map(value::name)).answer
}

fn against_real_rules(session: &Session) -> Answer {
    let real = session.vary(Variation::RealRules).unwrap();
    contrast(session, &real.finish().unwrap())
}

#[test]
fn the_demonstration_of_every_variant_shows_its_fault() {
    let mut reasons = std::collections::BTreeSet::new();
    let conclusions = faulty_variants().map(|(rule, variant)| {
        let session = after(&Session::demonstration(rule, variant).unwrap(), []);
        let answer = against_real_rules(&session);
        for locale in [Locale::English, Locale::Chinese] {
            assert!(reasons.insert(answer.reason.as_ref().unwrap().text_in(locale)));
            assert!(!answer.markdown(1, locale).contains(['{', '=']));
        }
        answer.conclusion.text()
    });
    assert_eq!(
        Vec::from_iter(conclusions),
        [
            "“Hash over alive brokers” is worse than kaas, with 7 coordinator moves instead of 4",
            "“Only alive brokers listed” is worse than kaas, with 7 coordinator moves instead of 4",
            "“First pin by another hash” is worse than kaas, with 7 coordinator moves instead of 0",
            "“Inactive groups unpinned” is worse than kaas, with 2 coordinator moves instead of 1",
            "“Sweep ignores the hash” is worse than kaas, with 9 groups wrongly swept instead of 0",
            "“Only pinned groups served” is worse than kaas, with 9 groups unable to commit instead of 0",
            "“Sweep of owned groups only” is worse than kaas, with 4 stale groups instead of 0",
            "“No sweep” is worse than kaas, with 4 stale groups instead of 0",
            "“Unfiltered ListGroups” is worse than kaas, with 1 listed stale group instead of 0",
            "“No groups accepted at startup” is worse than kaas, with 60 partitions still not read instead of 0"
        ]
    );
}

#[test]
fn a_variant_that_the_actions_do_not_reach_makes_no_difference() {
    let answer = against_real_rules(&after(&example(), [rule("sweep", "none"), kill("kaas-1")]));
    assert_eq!(answer.conclusion.text(), "“No sweep” and kaas do not differ");
    assert_eq!(answer.worse, Some(Worse::Neither));
    assert!(answer.costs.rows.iter().all(|row| row.values[0] == row.values[1]));
}

#[test]
fn a_branch_with_other_actions_is_not_explained_by_its_rule() {
    let killed = after(&example(), [rule("divisor", "alive-count"), kill("kaas-1")]);
    let answer = contrast(&killed, &example());
    assert_eq!(
        answer.conclusion.text(),
        "This run is worse than Other, with 126 partition-seconds without a consumer instead of 0"
    );
    let reason = answer.reason.unwrap().text();
    assert!(reason.contains("must rebalance") && !reason.contains("divisor"), "{reason}");
    let crashed = after(&example(), [consumer("billing-2", Command::Crash)]);
    let conclusion = contrast(&crashed, &example()).conclusion.text();
    assert!(conclusion.starts_with("This run is worse than Other, with 1"), "{conclusion}");
}

#[test]
fn replication_is_credited_only_if_the_broker_was_a_coordinator_in_kafka() {
    let mut seen = std::collections::BTreeSet::new();
    for group in ["a", "b", "c", "d", "e", "f", "billing"] {
        let start = after(&Session::empty().unwrap(), [add_groups(group, NewGroups::Consumers(1))]);
        let both = shown(&start, Systems::Both);
        let broker = coordinator(&both, group);
        let is_shared = both.runs()[1].simulation().cluster().coordinator(group) == Some(broker);
        let answer = after(&both, [kill(broker)]).headline(None).unwrap().answer;
        let reason = answer.reason.unwrap().text();
        assert_eq!(reason.contains("Kafka replicates"), is_shared, "{reason}");
        assert_eq!(reason.contains("no coordinator was affected in Apache Kafka"), !is_shared);
        seen.insert(is_shared);
    }
    assert_eq!(seen.len(), 2);
}

#[test]
fn the_answer_for_a_pin_says_what_the_sweep_dropped_where() {
    let pinned = after(&example(), [pin("billing", Some("kaas-0"))]);
    let reason = pinned.headline(None).unwrap().answer.reason.unwrap().text();
    assert!(reason.ends_with("kaas-1 swept billing from memory."), "{reason}");
}

#[test]
fn an_unknown_cost_is_not_called_equal() {
    let start = serde_json::json!({"client": "start", "id": "c", "group": "g"});
    let without_rates = after(&Session::empty().unwrap(), [Edit::Steps(vec![start.into()])]);
    for (own, other) in [(&without_rates, &without_rates), (&Session::empty().unwrap(), &example())]
    {
        assert_eq!(
            contrast(own, other).conclusion.text(),
            "This run and Other do not clearly differ, but some costs are unknown"
        );
        assert_eq!(contrast(own, other).worse, Some(Worse::Unknown));
    }
    let costs = contrast(&without_rates, &example()).costs;
    let mut rows = costs.rows.iter().chain(&costs.hidden_rows);
    assert!(rows.any(|row| row.values[0].number.is_none() && row.values[1].number.is_some()));
}

#[test]
fn a_limit_names_its_run_unless_both_have_it() {
    let empty =
        after(&Session::empty().unwrap(), [add_groups("a b c", NewGroups::Empty), kill("kaas-1")]);
    let limits =
        |own| Vec::from_iter(contrast(own, &empty).limits.iter().map(|limit| limit.text()));
    let (limit, example) =
        ("No consumers are simulated, so only coordinators are compared.", example());
    assert_eq!(limits(&example), [format!("Other: {limit}")]);
    assert_eq!(limits(&empty), [limit]);
}
