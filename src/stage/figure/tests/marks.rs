//! A group has one mark at a time, on the card that the mark is about.

use orrery_figure::cluster::{self, ClusterOptions, ClusterState, Density};
use orrery_figure::{Figure, Frame, Subject};
use orrery_measure::answer::{Diagnosed, Tone, value};
use orrery_model::base::messages::Locale;
use orrery_session::PhaseKind;
use orrery_testing::Tally;

use crate::actions::each_case;
use crate::drawing::{Drawing, assert_says, count};
use crate::support::*;

const FRAME: Frame = Frame { width: 1024, height: 700, locale: Locale::English };

fn draw(session: &Session, diagnosed: Option<&Diagnosed>, density: Density) -> Figure {
    let run = session.primary();
    let (name, at_risk) = (session.phase_name(run), session.answered().groups_at_risk());
    let state = ClusterState::of_run(run).naming(name.as_ref());
    let options = ClusterOptions {
        density,
        group: Some("no such group"),
        ..ClusterOptions::new(FRAME, run.scene())
    };
    cluster::draw(&state.marking(diagnosed).marking_risk(Some(&at_risk)), options)
}

/// Each row with the index of its card, and whether that broker coordinates the group.
fn rows(figure: &Figure) -> impl Iterator<Item = (usize, bool, &Figure)> {
    let cards = figure.parts.iter().filter_map(|card| match card.subject {
        Subject::Broker(index) => Some((index, card)),
        _ => None,
    });
    cards.flat_map(|(index, card)| {
        let rows = card.parts.iter().filter(|row| count(row, "name") == 1);
        rows.map(move |row| (index, matches!(row.subject, Subject::Group(_)), row))
    })
}

/// All shapes of a row but its ground, its name, its origin and the word beside the sweep's symbol.
fn marks(row: &Figure) -> usize {
    row.shapes.len() - 2 - count(row, "origin") - count(row, "sweep-word")
}

#[test]
fn no_row_has_two_marks_in_any_phase() {
    let tally = Tally::new(&["a mark"]);
    each_case(|name, _, mut session| {
        for index in 0..session.phases().len() {
            session.seek_phase(index);
            for (.., row) in rows(&draw(&session, None, Density::Chips)) {
                assert!(marks(row) <= 1, "{name}, phase {index}: {row:?}");
                tally.count_if("a mark", marks(row) == 1);
            }
        }
    });
}

#[test]
fn consumers_that_use_the_former_coordinator_are_marked_on_its_card() {
    let mut session = after(&old_example(), [pin("billing", Some("kaas-0"))]);
    let load = session.phases().iter().position(|phase| phase.kind == PhaseKind::Load);
    session.seek_phase(load.unwrap());
    let figure = draw(&session, None, Density::Chips);
    let rings = rows(&figure).filter(|(.., row)| marks(row) > count(row, "at-risk"));
    assert_eq!(Vec::from_iter(rings.map(|(card, is_own, _)| (card, is_own))), [(1, false)]);
}

#[test]
fn the_risk_is_marked_once_the_groups_have_moved() {
    let mut session = begin(&old_example(), kill("kaas-1"));
    let corners = |session: &Session| {
        let figure = draw(session, None, Density::Chips);
        rows(&figure).map(|(.., row)| count(row, "at-risk")).sum::<usize>()
    };
    assert_eq!(corners(&session), 0);
    session.finish_playing();
    assert_eq!(corners(&session), 4);
}

#[test]
fn a_group_that_has_lost_offsets_stays_harmed() {
    let mut killed = after(&old_example(), [kill("kaas-1")]);
    let headline = killed.headline(None).unwrap();
    let (at, commit) = killed.early_commit(&headline, Some("billing")).unwrap();
    killed.seek_time(at);
    let lost = after(&killed, [commit]);
    for session in [after(&lost, [Edit::Start("kaas-1".into())]), lost] {
        let figure = draw(&session, None, Density::Chips);
        let harmed = rows(&figure).filter(|(.., row)| count(row, "harmed") == 1);
        let texts = Vec::from_iter(harmed.map(|(.., row)| Drawing::of(row).texts.join(" ")));
        assert_eq!(Vec::from_iter(texts.iter().map(|text| text.trim())), ["billing offsets lost"]);
    }
}

#[test]
fn every_group_and_broker_that_a_diagnosis_finds_is_marked() {
    let found = |id: &str, tone| (id.to_owned(), (tone, value::name("Lag")));
    let diagnosed = Diagnosed {
        named: None,
        groups: [
            found("email", Tone::Error),
            found("orders", Tone::Error),
            found("search", Tone::Warning),
        ]
        .into(),
        brokers: [found("kaas-0", Tone::Error)].into(),
    };
    let figure = draw(&example(), Some(&diagnosed), Density::Chips);
    let label = value::name("Lag").text();
    let labels = Drawing::of(&figure).texts.into_iter().filter(|text| *text == label);
    assert_eq!((count(&figure, "harmed"), labels.count()), (3, 4));
    assert_says(&draw(&example(), Some(&diagnosed), Density::Dots), &["harmed", "needs a check"]);
}
