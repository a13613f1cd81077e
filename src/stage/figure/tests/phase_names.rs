//! Each phase of an edit is named where it happens.

use orrery_figure::cluster::{self, ClusterOptions, ClusterState};
use orrery_figure::{Figure, Frame, Subject};
use orrery_model::base::messages::Locale;

use crate::drawing::Drawing;
use crate::lettering::collisions;
use crate::support::*;

const DESKTOP: (i32, i32) = (1024, 560);
const PHONE: (i32, i32) = (366, 0);

fn draw(session: &Session, (width, height): (i32, i32), locale: Locale) -> Figure {
    let run = session.primary();
    let (name, frame) = (session.phase_name(run), Frame { width, height, locale });
    let options = ClusterOptions { has_controls: true, ..ClusterOptions::new(frame, run.scene()) };
    cluster::draw(&ClusterState::of_run(run).naming(name.as_ref()), options)
}

/// The name of the phase, and the broker whose card it touches.
fn label(session: &Session, figure: &Figure) -> Option<String> {
    let label = figure.parts.last().filter(|part| Drawing::of(part).count("phase-name") == 1)?;
    let (x, y) = (label.area.x + label.area.width / 2, label.area.bottom());
    let broker = figure.parts.iter().find_map(|card| match (&card.subject, card.area) {
        (Subject::Broker(index), area)
            if (area.x..area.right()).contains(&x) && (area.y..area.bottom()).contains(&y) =>
        {
            Some(&*session.primary().scene().brokers[*index].id)
        }
        _ => None,
    });
    Some(format!("{} at {}", Drawing::of(label).texts[0], broker.unwrap_or("the file")))
}

/// Each figure that differs from the one before, from the start of an edit until it rests.
fn played(mut session: Session, room: (i32, i32), locale: Locale) -> Vec<(Session, Figure)> {
    let mut figures = vec![(session.clone(), draw(&session, room, locale))];
    while session.is_playing() {
        session.tick(50);
        figures.push((session.clone(), draw(&session, room, locale)));
    }
    figures.dedup_by(|one, other| one.1 == other.1);
    figures
}

#[test]
fn an_edit_names_each_phase_at_its_card_and_none_at_rest() {
    let cases = [
        (
            kill("kaas-1"),
            &[
                "Kill kaas-1 at kaas-1",
                "Controller notices at kaas-0",
                "Controller writes v2 at kaas-0",
                "Brokers load v2 at kaas-2",
                "Consumers rejoin at kaas-2",
                "Consumers resume at kaas-2",
            ][..],
        ),
        (
            pin("billing", Some("kaas-0")),
            &[
                "Pin billing to kaas-0 at kaas-0",
                "Brokers load v2 at kaas-0",
                "Stale groups are swept at kaas-1",
                "Consumers rejoin at kaas-0",
                "Consumers resume at kaas-0",
            ],
        ),
    ];
    for (edit, expected) in cases {
        for room in [DESKTOP, PHONE] {
            let figures = played(begin(&example(), edit.clone()), room, Locale::English);
            let mut labels =
                Vec::from_iter(figures.iter().map(|(session, one)| label(session, one)));
            assert_eq!(labels.pop(), Some(None));
            labels.dedup();
            assert_eq!(Vec::from_iter(labels.into_iter().flatten()), expected);
        }
    }
}

#[test]
fn the_name_covers_no_text_and_the_cards_keep_their_order() {
    let edits = [kill("kaas-0"), kill("kaas-2"), Edit::AddBroker(None), Edit::RollingRestart];
    for (edit, locale) in
        edits.into_iter().zip([Locale::English, Locale::Chinese].into_iter().cycle())
    {
        for room in [DESKTOP, (900, 620), PHONE] {
            for (session, figure) in played(begin(&example(), edit.clone()), room, locale) {
                let place = (label(&session, &figure), room);
                assert_eq!(collisions(&Drawing::of(&figure)), [""; 0], "{place:?}");
                let brokers = figure.parts.iter().filter_map(|part| match part.subject {
                    Subject::Broker(index) => Some(index),
                    _ => None,
                });
                assert!(brokers.is_sorted(), "{place:?}");
            }
        }
    }
}

#[test]
fn the_exchanges_of_a_phase_have_their_words_only_on_request() {
    let says = |session: &Session| {
        let texts = Drawing::of(&draw(session, DESKTOP, Locale::English)).texts;
        texts.contains(&"Consumers send FindCoordinator".to_owned())
    };
    let figures = played(begin(&example(), kill("kaas-1")), DESKTOP, Locale::English);
    assert!(!figures.iter().any(|(session, _)| says(session)));
    let mut paused = figures.into_iter().map(|(mut session, _)| {
        session.pause();
        session
    });
    assert!(paused.any(|session| says(&session)));
}

#[test]
fn a_load_that_moves_nothing_says_so() {
    let edits = [kill("kaas-1"), Edit::Start("kaas-1".into()), Edit::AddBroker(None)];
    let mut session = after(&example(), edits);
    let last = session.story().lines.pop().unwrap();
    assert_eq!(
        (last.title.text().as_str(), last.caption),
        ("Brokers load the file, and no group moves", None)
    );
    session.seek_position(last.target);
    assert!(
        session
            .story()
            .lines
            .pop()
            .unwrap()
            .caption
            .unwrap()
            .text()
            .ends_with("Every group keeps its coordinator.")
    );
}
