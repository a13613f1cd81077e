//! Model-checks the invariants under every rule variant and cross-checks the search with
//! stateright.
//!
//! `cargo xtask bless` regenerates the table in docs/RULES.md and the counterexamples.

use checker::Checked;
use orrery_model::kaas::routing::Brokers;
use orrery_model::protocol::design::{OffsetsLoad, Rules, Sweep};
use orrery_scenario::{self as scenario, Outcome};
use orrery_testing as support;
use orrery_verify::explore::{self, Bounds, Explorer, Model, Report, TwoSearches};
use support::{files, golden, golden_table, parse, stem};

use crate::checker;

#[test]
fn violations_match_the_documented_table() {
    let rules: Vec<Rules> = variants().map(|(_, rules)| rules).collect();
    let both = |rules| [WIDE, EXHAUSTIVE].map(|bounds| search(bounds, rules));
    let columns = rules.chunks(2).flat_map(|pair| {
        std::thread::scope(|scope| {
            let searches = pair.iter().map(|rules| scope.spawn(|| both(*rules)));
            let searches: Vec<_> = searches.collect();
            let reports = searches.into_iter().map(|search| search.join().unwrap());
            reports.collect::<Vec<_>>()
        })
    });
    let columns: Vec<[Report; 2]> = columns.collect();
    let mut rows = String::new();
    let mut names = Vec::new();
    for (at, invariant) in columns[0][0].verdicts.iter().enumerate() {
        rows += &format!("\n| {} |", invariant.sentence.text());
        for [wide, whole] in &columns {
            let (verdict, mark) = match &wide.verdicts[at] {
                holds if holds.steps.is_empty() => (&whole.verdicts[at], "\\*"),
                broken => (broken, ""),
            };
            let steps = verdict.steps.len();
            rows += &match steps {
                0 => " |".to_owned(),
                _ => format!(" {steps}{mark} |"),
            };
            // If the default rules violate the invariant, keep only that counterexample.
            let real = format!("{}.json", verdict.invariant);
            if let Some(script) = verdict.scenario.as_ref().filter(|_| !names.contains(&real)) {
                let name = scenario::parse(script).unwrap().head.name;
                golden(&format!("scenarios/explored/{name}.json"), script);
                names.push(format!("{name}.json"));
            }
        }
    }
    rows += "\n| *states* |";
    for [wide, whole] in &columns {
        assert!(whole.is_complete);
        rows += &format!(" {} |", wide.states);
    }
    let heads = variants().map(|(name, _)| format!(" {name} |")).collect::<String>();
    let lines = "---|".repeat(columns.len() + 1);
    golden_table("RULES.md", &format!("| in every order of events |{heads}\n|{lines}"), &rows);
    names.sort();
    let files = files("scenarios/explored");
    let found = files.iter().map(|file| format!("{}.json", stem(file)));
    assert_eq!(found.collect::<Vec<_>>(), names);
}

#[test]
fn full_simulation_reproduces_counterexamples() {
    for file in files("scenarios/explored") {
        let script = parse(&file);
        let report = scenario::run(&script, None);
        let failed: Vec<_> = report.failures.iter().map(|failure| failure.step).collect();
        let last = u32::try_from(script.steps.len()).unwrap() - 1;
        let found = (report.outcome(), failed);
        assert_eq!(found, (Outcome::Failed, vec![last]), "{}", stem(&file));
    }
}

/// The rules depend only on a group's slot, so these pairs cover all pairs of groups.
#[test]
fn verdicts_do_not_depend_on_group_ids() {
    let ids = ["kaas-0", "kaas-1", "kaas-2"];
    let brokers = Brokers::from_ids(&ids, &ids);
    let ids: Vec<String> = (0..40).map(|number| format!("group-{number}")).collect();
    let at = |slot, nth| {
        let mut ids = ids.iter().filter(|id| brokers.route(id).coordinator == Some(slot));
        ids.nth(nth).unwrap().as_str()
    };
    let usual = broken(&search(WIDE, Rules::default()));
    for pairs in [[(0, 0), (0, 1)], [(0, 2), (1, 1)], [(1, 2), (2, 2)]] {
        std::thread::scope(|scope| {
            for (one, other) in pairs {
                let groups = [at(one, 0), at(other, 1)];
                let usual = &usual;
                scope.spawn(move || {
                    let explorer = Explorer::with_groups(WIDE, &groups, Rules::default());
                    assert_eq!(broken(&run_to_end(explorer.unwrap())), *usual, "{groups:?}");
                });
            }
        });
    }
}

/// Two groups that hash to the same broker are interchangeable.
#[test]
fn symmetry_reduction_preserves_verdicts() {
    let groups = ["group-0", "group-3"];
    let bounds = Bounds { depth: 6, ..WIDE };
    for (name, rules) in variants() {
        let report = run_to_end(Explorer::with_groups(bounds, &groups, rules).unwrap());
        assert_eq!(broken(&report), broken(&search(bounds, rules)), "{name}");
        let checked = Checked(Model::of(bounds.brokers, &groups, rules).unwrap());
        let (all, _) = checked.count(bounds.depth);
        // Some variants distinguish the two groups, so no reduction applies.
        let least = if ASYMMETRIC_VARIANTS.contains(&&*name) { all } else { all / 2 };
        let most = if least == all { all } else { all * 2 / 3 };
        assert!((least..=most).contains(&report.states), "{name}: {} of {all}", report.states);
    }
}

#[test]
fn state_counts_match_stateright() {
    for (brokers, groups, depth) in [(2, 1, 40), (2, 2, 7), (3, 2, 6)] {
        let bounds = Bounds { brokers, groups, depth, ..WIDE };
        let report = search(bounds, Rules::default());
        let checked = Checked(Model::new(brokers, groups, Rules::default()).unwrap());
        let found = (report.states, report.changes);
        assert_eq!(found, checked.count(depth), "{bounds:?}");
    }
}

fn search(bounds: Bounds, rules: Rules) -> Report {
    run_to_end(Explorer::new(bounds, rules).unwrap())
}

fn run_to_end(mut explorer: Explorer) -> Report {
    while explorer.search(10_000) {}
    explorer.report()
}

/// Per invariant: id, counterexample length, and whether a scenario reproduces it.
fn broken(report: &Report) -> Vec<(&'static str, usize, bool)> {
    let verdicts = report.verdicts.iter();
    let each = verdicts
        .map(|verdict| (verdict.invariant, verdict.steps.len(), verdict.scenario.is_some()));
    each.collect()
}

/// The default rules, then each incorrect variant.
fn variants() -> impl Iterator<Item = (String, Rules)> {
    let broken = explore::variants().map(|(rule, variant)| {
        let mut rules = Rules::default();
        rules.set(rule, variant).unwrap();
        (format!("`{rule}` `{variant}`"), rules)
    });
    std::iter::once(("the real rules".to_owned(), Rules::default())).chain(broken)
}

const WIDE: Bounds = Bounds { brokers: 3, groups: 2, depth: 8, states: 10_000_000 };
const EXHAUSTIVE: Bounds = Bounds { brokers: 2, groups: 1, depth: 100, states: 10_000_000 };
const ASYMMETRIC_VARIANTS: [&str; 4] = [
    "`divisor` `alive-count`",
    "`listedBrokers` `alive-only`",
    "`firstEntry` `rendezvous`",
    "`ownershipCheck` `explicit-everywhere`",
];

#[test]
fn a_shallow_search_takes_the_deeper_counterexamples_of_an_exhaustive_one() {
    let mut rules = Rules::default();
    rules.set("sweep", "owned").unwrap();
    let bounds = Bounds { brokers: 3, groups: 2, depth: 4, states: u32::MAX };
    let broken = |report: &Report| {
        report.verdicts.iter().filter(|verdict| !verdict.steps.is_empty()).count()
    };
    let (shallow, exhaustive) = (search(bounds, rules), search(bounds.exhaustive(), rules));
    assert!(exhaustive.is_complete && broken(&shallow) < broken(&exhaustive));
    let mut both = orrery_verify::explore::TwoSearches::new(bounds, rules).unwrap();
    while both.search(1_000) {}
    let noted = both.bounded_report();
    assert_eq!(broken(&noted), broken(&shallow));
    assert!(noted.verdicts.iter().any(|verdict| verdict.broken_after > Some(4)));
    assert!(broken(&both.combined_report()) >= broken(&exhaustive));
}

#[test]
fn a_search_serves_the_designs_that_it_cannot_tell_apart() {
    let bounds = Bounds { depth: 4, ..WIDE };
    let finished = |mut search: TwoSearches| {
        while search.search(u32::MAX) {}
        search
    };
    let of = |design| finished(TwoSearches::new(bounds, design).unwrap());
    let other = Rules {
        version: orrery_model::protocol::version::Version::UNNAMED,
        offsets_load: OffsetsLoad::Always,
        ..Rules::default()
    };
    let adopted = of(Rules::default()).under(other).unwrap();
    assert_eq!(adopted.combined_report(), of(other).combined_report());
    let unswept = Rules { sweep: Sweep::None, ..other };
    assert!(adopted.under(unswept).is_none());
}

#[test]
fn the_deletion_of_a_counterexample_succeeds_in_every_release() {
    use orrery_model::protocol::version::Version;
    for version in Version::ALL {
        let report = search(EXHAUSTIVE, Rules::of(version));
        let deleted = report.verdicts.iter().find(|own| own.invariant == "deleted-stays-deleted");
        let text = deleted.unwrap().scenario.as_ref().unwrap();
        let trace = scenario::run(&scenario::parse(text).unwrap(), None).trace();
        assert!(trace.contains("DeleteGroups") && !trace.contains("GROUP_ID_NOT_FOUND"), "{trace}");
    }
}
