//! The route and the numbers of the cluster's figure, in the phases of every kind of action.

use orrery_figure::{Figure, Subject};
use orrery_session::PhaseKind;

use crate::actions::{each_case, kinds};
use crate::figures::{assert_says, count, draw, elements, texts};
use crate::support::*;

fn at_phase(session: &Session, kind: PhaseKind) -> Session {
    let mut session = session.clone();
    session.seek_phase(kinds(&session).iter().position(|own| *own == kind).unwrap());
    session
}

#[test]
fn a_scale_out_writes_before_it_moves_and_names_the_divisor() {
    let session = begin(&example(), Edit::AddBroker(None));
    let written = at_phase(&session, PhaseKind::Write);
    assert_eq!(written.primary().scene().moved, 0);
    assert_says(
        &draw(&written, "analytics"),
        &["writes v2", "assignment.json v2, 10 pins"],
    );
    let loaded = draw(&at_phase(&session, PhaseKind::Load), "analytics");
    assert_says(
        &loaded,
        &[
            "The divisor changed",
            "1,544,569,995 mod 3 = 0",
            "1,544,569,995 mod 4 = 3",
            "loads v2",
            "in memory, to kaas-3",
        ],
    );
    assert_eq!(
        ["route-before", "route-hash", "route-result", "route-pin"]
            .map(|class| count(&loaded, class)),
        [1, 1, 1, 0]
    );
    assert_says(
        &draw(&at_phase(&session, PhaseKind::Sweep), "analytics"),
        &["swept, now on kaas-3"],
    );
}

/// The broker above whose card the arrow with this class ends.
fn target(figure: &Figure, session: &Session, class: &str) -> Option<Arc<str>> {
    let arrow = elements(figure)
        .into_iter()
        .find(|element| element.attributes.contains(&("class", class.to_owned())))?;
    let (_, path) = arrow
        .attributes
        .iter()
        .find(|(name, _)| *name == "d")
        .unwrap();
    let x: i32 = path
        .rsplit_once('H')
        .unwrap()
        .1
        .split('V')
        .next()
        .unwrap()
        .parse()
        .unwrap();
    figure.parts.iter().find_map(|card| match card.subject {
        Subject::Broker(index) if (card.area.x..card.area.right()).contains(&x) => {
            Some(session.primary().scene().brokers[index].id.clone())
        }
        _ => None,
    })
}

/// The result of "a mod b = c", after checking it.
fn remainder(text: &str) -> Option<usize> {
    let (left, right) = text.trim_start_matches("Fallback: ").split_once(" mod ")?;
    let number = |text: &str| {
        text.replace(',', "")
            .split(' ')
            .next()
            .unwrap()
            .parse::<usize>()
            .ok()
    };
    let (divisor, result) = right.split_once(" = ")?;
    assert_eq!(number(left)? % number(divisor)?, number(result)?, "{text}");
    number(result)
}

#[test]
fn the_arithmetic_of_a_route_leads_to_its_arrow_in_every_phase() {
    each_case(|name, _, mut session| {
        for index in 0..session.phases().len() {
            session.seek_phase(index);
            let scene = session.primary().scene();
            for group in scene.groups.iter().filter(|group| {
                group
                    .coordinator
                    .as_ref()
                    .is_some_and(|id| scene.broker(id).is_some())
            }) {
                let (figure, place) = (
                    draw(&session, &group.id),
                    format!("{name}, phase {index}, {}", group.id),
                );
                let arrows = ["route-pin", "route-fallback", "route-hash"]
                    .map(|class| target(&figure, &session, class));
                assert_eq!(
                    arrows.iter().flatten().next(),
                    group.coordinator.as_ref(),
                    "{place}"
                );
                let (fallbacks, hashes): (Vec<_>, Vec<_>) = texts(&figure)
                    .into_iter()
                    .partition(|text| text.starts_with("Fallback: "));
                let slot = hashes
                    .iter()
                    .filter_map(|text| remainder(text))
                    .next_back()
                    .unwrap();
                assert_eq!(Some(slot), group.slot.map(|slot| slot as usize), "{place}");
                let [None, fallback, Some(hashed)] = arrows else {
                    continue;
                };
                let hashed = scene.broker(&hashed).unwrap();
                assert!(
                    hashed.slot == group.slot
                        || hashed.offsets_partitions.contains(&group.slot.unwrap()),
                    "{place}"
                );
                let alive = Vec::from_iter(scene.brokers.iter().filter(|broker| {
                    broker.listed == Some(orrery_model::kaas::assignment::Health::Alive)
                }));
                let computed = fallbacks
                    .iter()
                    .filter_map(|text| remainder(text))
                    .next_back()
                    .map(|index| alive[index].id.clone());
                assert!(
                    fallback.is_none() || computed == fallback,
                    "{place}: {fallbacks:?}"
                );
            }
        }
    });
}

#[test]
fn the_headline_the_strip_and_the_figure_count_the_same_moves() {
    each_case(|name, before, mut session| {
        session.finish_playing();
        let (scene, outcome) = (session.primary().scene(), outcome(&session));
        if outcome.earlier.is_empty() {
            let differs = |group: &&orrery_session::SceneGroup| {
                before
                    .primary()
                    .scene()
                    .group(&group.id)
                    .is_some_and(|old| old.coordinator != group.coordinator)
                    && group
                        .coordinator
                        .as_ref()
                        .is_some_and(|id| scene.broker(id).is_some())
            };
            assert_eq!(
                scene.groups.iter().filter(differs).count(),
                outcome.moved,
                "{name}"
            );
        }
        // A narrow card has room for "to" on the old row, but not for "from" on the new one.
        let notes = texts(&draw(&session, "search"));
        let starting = |starts: [&str; 2]| {
            notes
                .iter()
                .filter(|text| starts.iter().any(|start| text.starts_with(start)))
                .count()
        };
        let arrivals = starting(["from kaas-", "lost its pin to"])
            .max(starting(["to kaas-", "in memory, to"]) + starting(["swept, now on", "→ "]));
        assert_eq!(
            arrivals,
            outcome.moved,
            "{name} {:?}",
            texts(&draw(&session, "search"))
        );
        let titles = session
            .phases()
            .iter()
            .filter_map(|phase| session.phase_title(phase))
            .map(|title| title.text());
        for title in titles.filter(|title| title.ends_with(" moved")) {
            assert!(
                title
                    .replace("none", "0")
                    .ends_with(&format!(": {} moved", outcome.moved)),
                "{name}: {title}"
            );
        }
    });
}
