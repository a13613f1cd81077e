//! The search for lost offsets, under kaas' rules and under each repair.
//!
//! `cargo xtask bless` regenerates the table in docs/RULES.md and the counterexamples.

use std::sync::LazyLock;

use orrery_model::protocol::design::Rules;
use orrery_model::protocol::version::Version;
use orrery_scenario as scenario;
use orrery_scenario::Outcome;
use orrery_testing::{golden, golden_table};
use orrery_verify::explore::{Report, Verdict};
use orrery_verify::offsets::{Guarantee, OffsetsSearch};

/// The repairs were proposed for 0.3.7, and tried on its brokers.
const DESIGNS: [(Version, &str, &str); 7] = [
    (Version::V0_3_7, "offsetsLoad", "on-join"),
    (Version::V0_3_7, "offsetsLoad", "if-uncached"),
    (Version::V0_3_7, "offsetsLoad", "after-move"),
    (Version::V0_3_7, "offsetsLoad", "always"),
    (Version::V0_3_7, "commitCheck", "member"),
    (Version::V0_3_68, "offsetsLoad", "on-join"),
    (Version::V0_3_68, "offsetsLoad", "always"),
];
/// The default of Verify and `explore`.
pub const DEPTH: u32 = 6;

static REPORTS: LazyLock<[Report; 7]> = LazyLock::new(|| {
    DESIGNS.map(|(version, rule, variant)| {
        search(Rules::of(version).with(rule, variant).unwrap(), DEPTH)
    })
});

pub fn search(design: Rules, depth: u32) -> Report {
    let mut search = OffsetsSearch::new(design, depth).unwrap();
    while search.search(100).unwrap() {}
    search.report()
}

fn verdict(variant: &str, guarantee: Guarantee) -> &'static Verdict {
    let index = DESIGNS.iter().position(|(.., own)| *own == variant).unwrap();
    verdict_in(&REPORTS[index], guarantee)
}

fn verdict_in(report: &Report, guarantee: Guarantee) -> &Verdict {
    report.verdicts.iter().find(|verdict| verdict.invariant == guarantee.id()).unwrap()
}

fn broken(variant: &str) -> Vec<Guarantee> {
    let is_broken = |guarantee: &Guarantee| !verdict(variant, *guarantee).steps.is_empty();
    Guarantee::ALL.into_iter().filter(is_broken).collect()
}

#[test]
fn table_of_the_rules_has_the_shortest_counterexamples() {
    let mut rows = String::new();
    for guarantee in Guarantee::ALL {
        rows += &format!("\n| `{}` | {} |", guarantee.id(), guarantee.sentence().text());
        let (old, newest) = REPORTS.split_at(5);
        for report in newest.iter().chain(old) {
            rows += &match verdict_in(report, guarantee).steps.len() {
                0 => " holds |".to_owned(),
                events => format!(" {events} |"),
            };
        }
    }
    let head = "| Id | Guarantee | kaas 0.3.68 | With `always` | kaas 0.3.7 | With `if-uncached` | With `after-move` | With `always` | With `member` |\n|---|---|---|---|---|---|---|---|---|";
    golden_table("RULES.md", head, &rows);
}

#[test]
fn counterexamples_match_the_golden_file() {
    let mut text = String::new();
    for ((version, rule, variant), report) in DESIGNS.iter().zip(&*REPORTS) {
        text += &format!("# {} {rule}={variant}: {} states\n", version.as_str(), report.states);
        for verdict in report.verdicts.iter().filter(|verdict| !verdict.steps.is_empty()) {
            let steps = verdict.steps.iter().map(|step| format!("  {}\n", step.text()));
            text += &format!("{}\n{}", verdict.invariant, String::from_iter(steps));
        }
    }
    golden("snapshots/offsets-counterexamples.txt", &text);
}

#[test]
fn each_counterexample_fails_on_its_last_step_and_on_no_other() {
    let verdicts = REPORTS.iter().flat_map(|report| &report.verdicts);
    for verdict in verdicts.filter(|verdict| !verdict.steps.is_empty()) {
        let parsed = scenario::parse(verdict.scenario.as_ref().unwrap()).unwrap();
        let report = scenario::run(&parsed, None);
        let failed: Vec<_> = report.failures.iter().map(|failure| failure.step).collect();
        let last = u32::try_from(parsed.steps.len() - 1).unwrap();
        assert_eq!(
            (report.outcome(), failed),
            (Outcome::Failed, vec![last]),
            "{}",
            parsed.to_text()
        );
    }
}

#[test]
fn loading_an_uncached_group_leaves_the_stale_cache() {
    assert!(broken("on-join").contains(&Guarantee::ColdCommit));
    assert!(!broken("if-uncached").contains(&Guarantee::ColdCommit));
    assert!(broken("if-uncached").contains(&Guarantee::StaleCommit));
}

#[test]
fn after_move_has_holes_with_and_without_a_transaction() {
    let holes = broken("after-move");
    for hole in [Guarantee::StaleCommit, Guarantee::LateCommit, Guarantee::EndTxn] {
        assert!(holes.contains(&hole), "{hole:?}");
    }
    let scenario = verdict("after-move", Guarantee::StaleCommit).scenario.as_ref();
    assert!(!scenario.unwrap().contains("EndTxn"));
}

#[test]
fn after_move_erases_offsets_that_kaas_keeps() {
    assert!(broken("after-move").contains(&Guarantee::MovedTransaction));
    assert!(!broken("on-join").contains(&Guarantee::MovedTransaction));
}

#[test]
fn always_closes_the_holes_but_accepts_a_former_member() {
    let holes = broken("always");
    let closed = [
        Guarantee::StaleCommit,
        Guarantee::LateCommit,
        Guarantee::EndTxn,
        Guarantee::MovedTransaction,
    ];
    assert!(closed.iter().all(|guarantee| !holes.contains(guarantee)), "{holes:?}");
    assert!(holes.contains(&Guarantee::FormerMember));
}

#[test]
fn member_check_misses_assign_and_a_reused_member_id() {
    let cold = verdict("member", Guarantee::ColdCommit).steps.last().unwrap().text();
    assert!(cold.contains("assign()"), "{cold}");
    assert!(broken("member").contains(&Guarantee::FormerMember));
}

#[test]
fn search_that_ends_at_its_depth_says_that_it_is_not_complete() {
    let report = search(Rules::default(), 1);
    assert_eq!((report.is_complete, report.levels.len()), (false, 2));
}
