//! The comparison of a design with kaas. The expected trends are those of kaas 44f5471 patched with each change.
//!
//! `cargo xtask bless` regenerates the golden file.

use orrery_verify::offsets::situation::Change;
use std::sync::LazyLock;

use orrery_model::base::messages::Locale;
use orrery_model::protocol::design::{faulty_variants, proposed_variants};
use orrery_review::{
    Comparison, Event, Metric, Picture, Population, Review, Row, Shares, Side, Trend,
};
use orrery_session::TimedDesign;
use orrery_testing::golden;
use orrery_verify::offsets::situation::Situation;

use crate::recorded::before;
use crate::support::*;

const BUNDLE: &str = "offsetsLoad=always failoverPin=fallback";

/// The example under each proposed change and under [`BUNDLE`]. One review serves all, so that kaas is tried once.
static COMPARISONS: LazyLock<Vec<(String, Comparison)>> = LazyLock::new(|| {
    let proposed = proposed_variants().map(|(rule, variant)| format!("{rule}={variant}"));
    let mut review = Review::new(&old_example());
    let cluster = old_example();
    let compared = proposed.chain([BUNDLE.to_owned()]).map(|rules| {
        let comparison = compare(&mut review, &cluster, &rules);
        (rules, comparison)
    });
    compared.collect()
});

fn redesigned(cluster: &Session, rules: &str) -> Session {
    let mut design = TimedDesign::default().in_version(cluster.design().version);
    for (rule, value) in rules.split(' ').filter_map(|pair| pair.split_once('=')) {
        design.set(rule, value).unwrap();
    }
    cluster.redesign(design).unwrap().finish().unwrap()
}

fn compare(review: &mut Review, cluster: &Session, rules: &str) -> Comparison {
    review.update(&redesigned(cluster, rules));
    while review.advance().unwrap() {}
    review.comparison(Population::Generated)
}

fn of(rules: &str) -> &'static Comparison {
    &COMPARISONS.iter().find(|(own, _)| own == rules).unwrap().1
}

fn row(comparison: &Comparison, event: Event, measure: Metric) -> &Row {
    let rows = comparison.events.iter().find(|own| own.event == event);
    let mut rows = rows.unwrap().rows.iter();
    rows.find(|row| row.measure == measure).unwrap()
}

/// The design's own value.
fn number(comparison: &Comparison, event: Event, measure: Metric) -> u64 {
    let [_, own] = &row(comparison, event, measure).values;
    own.amount.number.unwrap()
}

#[test]
fn comparisons_of_the_example_match_the_golden_file() {
    let all = COMPARISONS.iter().map(|(_, own)| {
        let events = Picture::of_outcome(own.table.main_outcome().unwrap()).unwrap();
        let pictures = [Picture::Repairs(own.table.clone()), events];
        let lines = own
            .lines
            .concat()
            .into_iter()
            .map(|line| format!("> {}\n", line.whole().unwrap().text()));
        own.markdown(1, if own.changes.len() > 1 { &pictures } else { &[] }, Locale::English)
            + "\n"
            + &String::from_iter(lines)
    });
    golden("snapshots/design-reviews.md", &Vec::from_iter(all).join("\n"));
}

#[test]
fn repairs_lose_offsets_where_they_did_on_real_kaas() {
    // After a first and a second crash, for consumers that subscribe and then for those with `assign()`.
    for (rules, expected) in [
        ("offsetsLoad=if-uncached", [[false, true], [false, true]]),
        ("offsetsLoad=after-move", [[false, false], [false, false]]),
        ("offsetsLoad=always", [[false, false], [false, false]]),
        ("commitCheck=member", [[false, false], [true, true]]),
        ("fallback=by-id", [[true, true], [true, true]]),
        ("placement=rendezvous", [[true, true], [true, true]]),
    ] {
        let measures = [Metric::OffsetsAtRisk, Metric::OffsetsAtRiskWithAssign];
        let events = [Event::Crash, Event::SecondCrash];
        let loses =
            measures.map(|measure| events.map(|event| number(of(rules), event, measure) > 0));
        assert_eq!(loses, expected, "{rules}");
    }
}

#[test]
fn the_headline_counts_the_rows_that_a_design_repairs() {
    let conclusion = |rules| of(rules).conclusion.as_ref().unwrap().text();
    for rules in [
        "offsetsLoad=if-uncached",
        "offsetsLoad=after-move",
        "commitCheck=member",
        "offsetsLoad=always",
    ] {
        let table = of(rules).table.compared();
        let count =
            |change| table.situations().filter(|own| table.change(*own) == Some(change)).count();
        let all = table.columns[0].outcomes.iter().filter(|own| own.code() != "kept").count();
        let expected = match count(Change::Repaired) {
            0 => format!("only partly repairs {} of {all} ways", count(Change::Narrowed)),
            repaired => format!("” repairs {repaired} of {all} ways"),
        };
        assert!(conclusion(rules).contains(&expected), "{}", conclusion(rules));
    }
    assert!(
        conclusion("offsetsLoad=after-move")
            .ends_with("that kaas keeps are lost if the group moves during a transaction")
    );
    assert!(of("offsetsLoad=always").reason().unwrap().text().contains("one more read"));
}

#[test]
fn a_repair_names_the_guarantees_that_it_leaves_broken() {
    let left = of("offsetsLoad=always").differences.iter().filter(|own| own.side == Side::Same);
    let ids = Vec::from_iter(left.filter_map(|own| own.subject));
    assert!(ids.len() == 4 && ids.contains(&"transaction-is-stored"), "{ids:?}");
}

#[test]
fn the_gate_fails_only_for_what_is_worse_than_in_kaas() {
    for (rules, first) in [
        ("offsetsLoad=if-uncached", None),
        ("offsetsLoad=always", None),
        ("offsetsLoad=after-move", Some("offsets")),
        ("placement=rendezvous", Some("upgrade")),
        (BUNDLE, Some("idle-brokers")),
    ] {
        let worse = of(rules).differences.iter().find(|own| own.side == Side::Worse);
        assert_eq!(
            (worse.map(|own| own.code), of(rules).gate().exit_code),
            (first, first.is_some().into()),
            "{rules}"
        );
    }
}

#[test]
fn a_change_that_another_overrides_causes_nothing() {
    let (cluster, rules) =
        (old_example(), "offsetsLoad=always fallback=by-id placement=rendezvous");
    let comparison = compare(&mut Review::new(&cluster), &cluster, rules);
    let rows = comparison.events.iter().flat_map(|event| &event.rows).flat_map(|row| &row.causes);
    let listed = comparison.differences.iter().flat_map(|own| &own.causes);
    let causes =
        std::collections::BTreeSet::from_iter(rows.chain(listed).map(|change| change.rule));
    assert_eq!(Vec::from_iter(causes), ["offsetsLoad", "placement"]);
}

#[test]
fn stale_cache_is_named_although_no_event_returns_a_group() {
    let cluster = old_example();
    let rules = "offsetsLoad=if-uncached failoverPin=fallback";
    let comparison = compare(&mut Review::new(&cluster), &cluster, rules);
    let stale = comparison.differences.iter().find(|own| own.subject == Some("return"));
    assert_eq!(stale.unwrap().side, orrery_review::Side::Same);
    assert!(comparison.conclusion.unwrap().text().contains("repairs 1 of 4"));
}

#[test]
fn events_that_did_not_happen_show_no_repair() {
    let cluster = open(
        r#"{"scenario": 1, "name": "empty", "title": "No groups", "flavor": "kaas", "clock": "auto", "steps": [{"cluster": "recompute"}]}"#,
    );
    let comparison = compare(&mut Review::new(&cluster), &cluster, "offsetsLoad=if-uncached");
    assert!(comparison.events[0].problem.is_some());
    assert_eq!(comparison.gate().exit_code, 2);
    let conclusion = comparison.conclusion.unwrap().text();
    assert!(conclusion.contains("repairs 1 of 4"), "{conclusion}");
}

#[test]
fn pinning_to_the_fallback_leaves_a_broker_empty_after_a_rolling_restart() {
    let idle = row(of("failoverPin=fallback"), Event::RollingRestart, Metric::IdleBrokers);
    assert_eq!(idle.values.each_ref().map(|value| value.amount.number), [Some(0), Some(1)]);
}

#[test]
fn rendezvous_moves_fewer_groups_but_its_upgrade_is_a_hazard() {
    let disputed = |rules| of(rules).upgrade.as_ref().unwrap().1.text().contains("disagree");
    assert!(disputed("placement=rendezvous"));
    assert!(!disputed("offsetsLoad=after-move"));
    let moves = row(of("placement=rendezvous"), Event::AddBroker, Metric::Moves);
    assert_eq!(moves.trend, Trend::Better);
}

#[test]
fn each_difference_of_a_bundle_names_its_change() {
    let causes = |event, measure| {
        let causes = &row(of(BUNDLE), event, measure).causes;
        Vec::from_iter(causes.iter().map(|change| change.rule))
    };
    assert_eq!(causes(Event::Crash, Metric::OffsetsAtRisk), ["offsetsLoad"]);
    assert_eq!(causes(Event::RollingRestart, Metric::IdleBrokers), ["failoverPin"]);
}

#[test]
fn first_event_is_known_before_the_others_and_before_any_search() {
    let mut review = Review::new(&redesigned(&old_example(), "offsetsLoad=always"));
    while review.comparison(Population::Generated).events.is_empty() {
        assert!(review.advance().unwrap());
    }
    let early = review.comparison(Population::Generated);
    assert_eq!((early.events.len(), early.guarantees.len()), (1, 0));
    assert_eq!(early.conclusion, None);
}

#[test]
fn on_a_snapshot_a_broker_may_have_had_the_group_before() {
    let cluster = before("runs/kaas-pod-deleted-1.tar.gz");
    let mut review = Review::new(&cluster);
    for (rules, loses) in [("offsetsLoad=if-uncached", true), ("offsetsLoad=after-move", false)] {
        let comparison = compare(&mut review, &cluster, rules);
        let at_risk = number(&comparison, Event::Crash, Metric::OffsetsAtRisk);
        assert_eq!((at_risk > 0, &comparison.legend), (loses, &None), "{rules}");
    }
}

#[test]
fn saved_session_keeps_its_design() {
    let session = redesigned(
        &old_example(),
        "offsetsLoad=always placement=rendezvous sweep=none statusMs=500",
    );
    let opened = open(&session.to_scenario("A design").unwrap());
    assert_eq!(opened.timed_design(), session.timed_design());
}

#[test]
fn no_known_bad_rule_is_an_unqualified_gain() {
    let cluster = old_example();
    let mut review = Review::new(&cluster);
    let mut conclusions = String::new();
    for (rule, variant) in faulty_variants() {
        let comparison = compare(&mut review, &cluster, &format!("{rule}={variant}"));
        let conclusion = comparison.conclusion.as_ref().unwrap().text();
        let has = |side| comparison.differences.iter().any(|own| own.side == side);
        let is_repair = conclusion.contains("keeps the");
        assert!(!is_repair && (has(Side::Worse) || !has(Side::Better)), "{variant}: {conclusion}");
        assert_ne!(comparison.gate().exit_code, 0, "{variant}");
        conclusions += &format!("{rule}={variant}: {conclusion}\n");
    }
    golden("snapshots/design-reviews-of-bad-rules.txt", &conclusions);
}

/// One line for each design, with its labels at each stage.
fn labels(shares: &Shares) -> Vec<String> {
    let stage = |own: &orrery_review::Distribution| {
        let bars = own
            .bars
            .iter()
            .map(|bar| bar.label.text().replace(" %", "") + if bar.is_extreme { "!" } else { "" });
        Vec::from_iter(bars).join("/")
    };
    let row = |(_, stages): &(_, Vec<_>)| Vec::from_iter(stages.iter().map(stage)).join(" ");
    shares.designs.iter().map(row).collect()
}

fn shares(rules: &str, population: Population) -> Shares {
    Shares::of(&redesigned(&old_example(), rules), population).unwrap().unwrap()
}

/// Real brokers had 24/14/22, 24/0/36 during and after the crash, and 0/22/38 after a rolling restart.
#[test]
fn groups_that_stay_on_their_fallback_leave_a_broker_empty() {
    let all = shares("failoverPin=fallback", Population::Generated);
    let [kaas, own] = &labels(&all)[..] else { panic!("{all:?}") };
    assert_eq!(kaas, "33/34/33 33/down/68! 33/34/33 33/34/33");
    assert_eq!(own, "33/34/33 33/down/68! 33/0!/68! 0!/33/68!");
    let notes = all.designs[1].1[3].notes.iter();
    assert_eq!(
        Vec::from_iter(notes.map(|(note, tone)| format!("{}: {tone:?}", note.text()))),
        ["1.3 moves per group: Ok", "kaas-0 stays empty: Error"]
    );
}

#[test]
fn a_design_that_changes_scaling_most_shows_scaling() {
    for (rules, last) in [
        ("placement=rendezvous", "If kaas-2 is removed"),
        ("fallback=by-id", "After a rolling restart"),
    ] {
        assert_eq!(shares(rules, Population::Generated).stages[3].text(), last);
    }
}

#[test]
fn the_bars_of_the_clusters_own_groups_agree_with_its_simulation() {
    for rules in ["placement=rendezvous", "fallback=by-id", "failoverPin=fallback"] {
        let all = shares(rules, Population::Own);
        let mut stages = vec![(1, Event::Crash)];
        if all.event == Event::AddBroker {
            stages.extend([(2, Event::AddBroker), (3, Event::RemoveBroker)]);
        }
        for ((index, event), side) in stages.into_iter().flat_map(|stage| [(stage, 0), (stage, 1)])
        {
            let bars = all.designs[side].1[index].bars.iter();
            let simulated = |measure| row(of(rules), event, measure).values[side].amount.number;
            assert_eq!(
                Some(bars.clone().map(|bar| bar.moved).sum()),
                simulated(Metric::Moves),
                "{rules} {event:?}"
            );
            assert_eq!(
                bars.filter_map(|bar| bar.groups).max(),
                simulated(Metric::BusiestAfterwards),
                "{rules} {event:?}"
            );
        }
    }
}

#[test]
fn a_situation_that_is_played_on_the_cluster_loses_offsets_where_its_cell_says() {
    let mut review = Review::new(&old_example());
    for rules in ["", "offsetsLoad=if-uncached", "offsetsLoad=always"] {
        let (table, cluster) =
            (compare(&mut review, &old_example(), rules).table, redesigned(&old_example(), rules));
        for situation in [Situation::FirstCommit, Situation::Return] {
            let mut played = review
                .script_of_loss(situation)
                .unwrap()
                .play_in(&cluster)
                .unwrap()
                .finish()
                .unwrap();
            played.seek_time(played.end());
            let conclusion = played.headline(None).unwrap().answer.conclusion.text();
            let has_loss = conclusion.contains("committed offsets");
            let cell = table.columns[table.chosen].outcome(situation).unwrap();
            assert_eq!(has_loss, cell.loss.is_some(), "{rules} {situation:?}: {conclusion}");
        }
    }
}

#[test]
fn the_review_of_the_newest_release_says_what_is_left_and_what_prevents_that() {
    let mut review = Review::new(&example());
    while review.advance().unwrap() {}
    let comparison = review.comparison(Population::Generated);
    let conclusion = comparison.conclusion.as_ref().unwrap().text();
    assert!(conclusion.starts_with("kaas 0.3.68 has 4 ways"), "{conclusion}");
    assert_eq!(comparison.table.main_outcome().unwrap().situation, Situation::Return);
    assert!(comparison.lead()[0].text().starts_with("“Read at every request” would keep"));
    assert!(!comparison.table.has_real_runs());
}

#[test]
fn a_cost_that_only_some_events_lower_is_not_the_gain_of_the_headline() {
    let groups = add_groups("a b c d e f", orrery_session::NewGroups::Empty);
    let cluster = after(&Session::empty().unwrap(), [groups]);
    let mut review = Review::new(&cluster);
    compare(&mut review, &cluster, "fallback=by-id");
    let own = review.comparison(Population::Own);
    let sides = own.differences.iter().filter(|one| one.code == <&str>::from(Metric::Busiest));
    assert_eq!(sides.count(), 2);
    let conclusion = own.conclusion.unwrap().text();
    assert!(!conclusion.contains("fewer groups on the busiest"), "{conclusion}");
}
