//! The table of situations against the search, and its orders of events against what patched kaas brokers did.

use orrery_model::protocol::design::{Rules, faulty_variants, proposed_variants};
use orrery_model::protocol::version::Version;
use orrery_verify::offsets::situation::{Column, Situation, Table};

use crate::offsets::{DEPTH, search};

/// A repair of the release on whose brokers the repairs were tried.
fn patched(load: &str) -> Rules {
    Rules::of(Version::V0_3_7).with("offsetsLoad", load).unwrap()
}

fn assert_agrees_with_the_search(design: Rules) {
    let (report, column) = (search(design, DEPTH), Column::of(design).unwrap());
    for outcome in column.outcomes {
        let id = outcome.situation.guarantee().id();
        let verdict = report.verdicts.iter().find(|own| own.invariant == id).unwrap();
        assert_eq!(outcome.loss.is_some(), !verdict.steps.is_empty(), "{id}: {design:?}");
    }
}

#[test]
fn every_repair_and_combination_loses_offsets_where_the_search_finds_a_loss() {
    for version in Version::ALL {
        for load in ["on-join", "if-uncached", "after-move", "always"] {
            for check in ["none", "member"] {
                let mut design = Rules::of(version).with("offsetsLoad", load).unwrap();
                design.set("commitCheck", check).unwrap();
                assert_agrees_with_the_search(design);
            }
        }
    }
}

#[test]
fn every_other_rule_loses_offsets_where_the_search_finds_a_loss() {
    let designs = proposed_variants().chain(faulty_variants());
    let designs = designs.map(|(rule, variant)| Rules::only(rule, variant).unwrap());
    designs.filter(|design| !design.changes_offsets()).for_each(assert_agrees_with_the_search);
}

#[test]
fn the_table_has_the_losses_of_real_brokers() {
    let table = Table::of(patched("on-join")).unwrap();
    let row = |situation| {
        let cells = table
            .columns
            .iter()
            .map(|column| column.outcome(situation).unwrap().qualified().text());
        Vec::from_iter(cells).join(" | ")
    };
    assert_eq!(row(Situation::FirstCommit), "erased | kept | kept | kept | erased with assign()");
    assert_eq!(
        row(Situation::Return),
        "rewound | rewound | rewound if a broker lags | kept | rewound with assign() or lag"
    );
    assert_eq!(row(Situation::BothAccept), "rewound | rewound | rewound | kept | rewound");
    assert_eq!(row(Situation::Transaction), "erased | erased | erased | kept | erased");
    assert_eq!(row(Situation::MovedTransaction), "kept | kept | erased | kept | kept");
}

#[test]
fn the_main_outcome_is_a_loss_if_the_design_has_one() {
    for (variant, situation) in [
        ("on-join", Situation::FirstCommit),
        ("if-uncached", Situation::Return),
        ("after-move", Situation::MovedTransaction),
        ("always", Situation::FirstCommit),
    ] {
        let table = Table::of(patched(variant)).unwrap();
        assert_eq!((table.columns.len(), table.main_outcome().unwrap().situation), (5, situation));
    }
}

#[test]
fn a_combination_has_a_column_of_its_own_and_no_real_runs() {
    let mut design = patched("always");
    design.set("placement", "rendezvous").unwrap();
    let table = Table::of(design).unwrap();
    let real = Vec::from_iter(table.columns.iter().map(|column| column.real_runs().is_some()));
    assert_eq!((table.chosen, real), (5, vec![true, true, true, true, true, false]));
}

#[test]
fn a_stale_cache_is_shown_by_a_second_crash_and_not_by_a_pin() {
    let table = Table::of(patched("if-uncached")).unwrap();
    let sequence = table.main_outcome().unwrap().sequence().unwrap();
    assert_eq!((sequence.sentences.len(), sequence.lanes.len()), (3, 2));
    let sequence = sequence.whole.unwrap();
    let text = Vec::from_iter(sequence.sentences.iter().map(|sentence| sentence.text())).join("\n");
    assert_eq!((text.matches("crashes").count(), text.contains("pin")), (2, false), "{text}");
    assert_eq!(sequence.runs[1].result.text(), "Partition 0 is rewound from 40 to 10");
}

#[test]
fn later_releases_keep_offsets_in_a_first_failover_and_rewind_them_on_a_return() {
    for (version, transaction) in [(Version::V0_3_63, "kept"), (Version::V0_3_68, "rewound")] {
        let table = Table::of(Rules::of(version)).unwrap();
        let own = &table.columns[0];
        assert_eq!(
            Vec::from_iter(own.outcomes.iter().map(|own| own.qualified().text())),
            ["kept", "rewound", "rewound", transaction, "dropped if not yet stored"]
        );
        let repaired = Table::of(own.design.with("offsetsLoad", "always").unwrap()).unwrap();
        assert_eq!(repaired.main_outcome().unwrap().situation, Situation::Return);
        assert!(!table.has_real_runs());
    }
}
