//! Without any caption, the cards show which groups have moved, and which broker has dropped what.

use orrery_figure::{Figure, Subject};
use orrery_session::PhaseKind;

use crate::drawing::{Drawing, assert_says, count, text};
use crate::figures::draw;
use crate::support::*;

fn at_sweep(session: &Session) -> Session {
    let (mut session, mut phases) = (session.clone(), session.phases().iter());
    session.seek_phase(phases.rposition(|phase| phase.kind == PhaseKind::Sweep).unwrap());
    session
}

/// The names of the rows on a broker's card that have a symbol of this class.
fn rows(figure: &Figure, broker: usize, class: &str) -> Vec<String> {
    let mut cards = figure.parts.iter();
    let card = cards.find(|part| part.subject == Subject::Broker(broker));
    let marked = card.unwrap().parts.iter().filter(|row| count(row, class) > 0);
    marked.map(|row| Drawing::of(row).texts.remove(0)).collect()
}

#[test]
fn a_sweep_keeps_or_drops_each_group_in_memory_and_leaves_a_count() {
    let returned = [kill("kaas-1"), Edit::Start("kaas-1".into())];
    let cases = [
        (vec![pin("billing", Some("kaas-0"))], 1, "checkout fraud-check search", "billing"),
        (vec![Edit::AddBroker(None)], 1, "checkout search", "billing fraud-check"),
        (returned.into(), 2, "inventory orders shipping", "billing checkout fraud-check search"),
    ];
    for (edits, broker, kept, dropped) in cases {
        let session = after(&example(), edits);
        let during = draw(&at_sweep(&session), "billing");
        let fates =
            ["sweep-kept", "sweep-dropped"].map(|class| rows(&during, broker, class).join(" "));
        assert_eq!(fates, [kept, dropped]);

        let at_rest = draw(&session, "billing");
        assert_eq!(count(&at_rest, "sweep-dropped"), 0);
        let card = at_rest.parts.iter().find(|part| part.subject == Subject::Broker(broker));
        let feet = Vec::from_iter(Drawing::of(card.unwrap()).of_class("foot").map(text));
        let start = format!("Swept {} former group", dropped.split(' ').count());
        assert!(
            matches!(&feet[..], [only] if only.starts_with(&start) && only.ends_with("offsets")),
            "{feet:?}"
        );
    }
}

#[test]
fn a_faulty_sweep_is_seen_to_leave_its_stale_groups() {
    for variant in ["none", "owned"] {
        let edits = [rule("sweep", variant), kill("kaas-1"), Edit::Start("kaas-1".into())];
        let session = after(&example(), edits);
        let during = at_sweep(&session);
        let phase = &during.phases()[during.phase_index().unwrap()];
        assert_eq!(during.phase_title(phase).unwrap().text(), "Stale groups stay");
        assert_eq!(
            rows(&draw(&during, "billing"), 2, "sweep-missed"),
            ["billing", "checkout", "fraud-check", "search"]
        );
        assert_says(&draw(&session, "billing"), &["4 stale groups in memory"]);
    }
}

#[test]
fn a_pin_to_a_dead_broker_is_not_said_to_agree_with_the_hash() {
    let session = after(&example(), [kill("kaas-1"), pin("billing", Some("kaas-1"))]);
    assert_says(&draw(&session, "billing"), &["Yes, to kaas-1, which is dead.", "cannot commit"]);
}
