//! The route and the numbers of the cluster's figure, in the phases of every kind of action.

use orrery_figure::Figure;
use orrery_model::kaas::assignment::Health;
use orrery_session::{PhaseKind, SceneGroup};
use orrery_testing::Tally;
use strum::VariantArray;

use crate::actions::{each_case, kinds};
use crate::drawing::{Drawing, assert_says, count};
use crate::figures::draw;
use crate::frames::route::broker_at;
use crate::phrases::{Phrase, Reader, number};
use crate::support::*;

const HASH: Phrase = "{text}hash{text} mod {n} = {n}";
const DEPARTURES: [Phrase; 3] =
    ["Swept {n} {text}", "Its {n} groups moved {text}", "{n} stale groups in {text}"];
const MOVED: Phrase = "{text}: {n} moved";
const NONE_MOVED: Phrase = "{text}: none moved";

#[derive(Clone, Copy, Debug, PartialEq, VariantArray)]
enum RouteRule {
    ArrowEndsAtTheCoordinator,
    HashArrowEndsAtTheSlot,
    FallbackArrowEndsAtTheIndex,
}

fn at_phase(session: &Session, kind: PhaseKind) -> Session {
    let mut session = session.clone();
    session.seek_phase(kinds(&session).iter().position(|other| *other == kind).unwrap());
    session
}

#[test]
fn a_scale_out_writes_before_it_moves_and_names_the_divisor() {
    let session = begin(&example(), Edit::AddBroker(None));
    let written = at_phase(&session, PhaseKind::Write);
    assert_eq!(written.primary().scene().moved, 0);
    let file = "Brokers have not loaded version 2 yet.";
    assert_says(&draw(&written, "analytics"), &["writes", file]);
    let loaded = draw(&at_phase(&session, PhaseKind::Load), "analytics");
    assert_says(
        &loaded,
        &[
            "It had no pin when it moved. The controller has added one since.",
            "hash mod 4 = 3",
            "before: mod 3 = 0",
            "loads",
            "2 stale groups in memory",
        ],
    );
    assert_eq!(["route-hash", "route-pin"].map(|class| count(&loaded, class)), [1, 0]);
    let swept = draw(&at_phase(&session, PhaseKind::Sweep), "analytics");
    assert_says(&swept, &["Swept 2 former groups, but still has their offsets"]);
    let pinned = after(&example(), [pin("email", Some("kaas-1")), Edit::AddBroker(None)]);
    assert_says(&draw(&pinned, "email"), &["Yes, to kaas-1.", "pinned here"]);
}

/// The broker above whose card the arrow with this class ends.
fn target(figure: &Figure, drawing: &Drawing, session: &Session, class: &str) -> Option<Arc<str>> {
    let arrow = drawing.of_class(class).next()?;
    Some(broker_at(figure, session.primary().scene(), arrow)?.id.clone())
}

/// FNV-1a in kaas, and the absolute value of Java's `hashCode` in Apache Kafka. The ids are ASCII.
fn hash_of(session: &Session, id: &str) -> u32 {
    match session.primary().flavor() {
        scenario::Flavor::Kaas => id
            .bytes()
            .fold(0x811c_9dc5, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193)),
        scenario::Flavor::Kafka => (id.bytes())
            .fold(0_i32, |hash, byte| hash.wrapping_mul(31).wrapping_add(byte.into()))
            .unsigned_abs(),
    }
}

/// The result of "a mod b = c", after checking it.
fn remainder(values: [&str; 3]) -> usize {
    let [dividend, divisor, result] = values.map(number);
    assert_eq!(dividend % divisor, result, "{values:?}");
    result
}

#[test]
fn the_arithmetic_of_a_route_leads_to_its_arrow_in_every_phase() {
    let (tally, reader) = (Tally::new(RouteRule::VARIANTS), Reader::new(&[HASH]));
    each_case(|name, _, mut session| {
        for index in 0..session.phases().len() {
            session.seek_phase(index);
            let scene = session.primary().scene();
            let is_placed = |group: &&SceneGroup| {
                let coordinator = group.coordinator.as_ref();
                coordinator.is_some_and(|id| scene.broker(id).is_some())
            };
            for group in scene.groups.iter().filter(is_placed) {
                let place = format!("{name}, phase {index}, {}", group.id);
                check_route(&tally, &reader, &session, group, &place);
            }
        }
    });
}

fn check_route(
    tally: &Tally<RouteRule>,
    reader: &Reader,
    session: &Session,
    group: &SceneGroup,
    place: &str,
) {
    let (scene, figure) = (session.primary().scene(), draw(session, &group.id));
    let drawing = Drawing::of(&figure);
    let arrows = ["route-pin", "route-fallback", "route-hash"]
        .map(|class| target(&figure, &drawing, session, class));
    tally.count(RouteRule::ArrowEndsAtTheCoordinator);
    assert_eq!(arrows.iter().flatten().next(), group.coordinator.as_ref(), "{place}");
    let [None, fallback, Some(hashed)] = arrows else {
        return;
    };
    let (hash, slot) = (hash_of(session, &group.id).to_string(), group.slot.unwrap());
    let slots = reader.all(HASH, &drawing.texts).into_iter();
    let slots = slots.map(|[_, _, divisor, result]| remainder([&hash, divisor, result]));
    assert_eq!(Vec::from_iter(slots), [slot as usize], "{place}");
    let hashed = scene.broker(&hashed).unwrap();
    tally.count(RouteRule::HashArrowEndsAtTheSlot);
    assert!(hashed.slot == Some(slot) || hashed.offsets_partitions.contains(&slot), "{place}");
    let is_named = drawing.texts.iter().any(|text| text == "fallback");
    assert_eq!(is_named, fallback.is_some(), "{place}");
    if tally.count_if(RouteRule::FallbackArrowEndsAtTheIndex, fallback.is_some()) {
        let brokers = scene.brokers.iter();
        let mut alive = brokers.filter(|broker| broker.listed == Some(Health::Alive));
        let computed = alive.nth(slot as usize % alive.clone().count());
        assert_eq!(
            computed.map(|broker| &broker.id),
            fallback.as_ref(),
            "{place}: {:?}",
            drawing.texts
        );
    }
}

#[test]
fn the_headline_the_strip_and_the_figure_count_the_same_moves() {
    const SCENE: &str = "the moved groups are those whose coordinator differs";
    let tally = Tally::new(&[SCENE]);
    let reader = Reader::new(&[&DEPARTURES[..], &[MOVED, NONE_MOVED]].concat());
    each_case(|name, before, mut session| {
        session.finish_playing();
        let (scene, outcome) = (session.primary().scene(), outcome(&session));
        if tally.count_if(SCENE, outcome.earlier.is_empty()) {
            let differs = |group: &&SceneGroup| {
                before
                    .primary()
                    .scene()
                    .group(&group.id)
                    .is_some_and(|old| old.coordinator != group.coordinator)
                    && group.coordinator.as_ref().is_some_and(|id| scene.broker(id).is_some())
            };
            assert_eq!(scene.groups.iter().filter(differs).count(), outcome.moved, "{name}");
        }
        let drawing = Drawing::of(&draw(&session, "search"));
        let notes = &drawing.texts;
        let departures = DEPARTURES.iter().flat_map(|phrase| reader.all(phrase, notes));
        let departures = departures.map(|[count, _]| number(count)).sum();
        let both = (drawing.count("moved"), departures);
        // A manual sweep drops the copies of groups that an earlier action has moved.
        let gone = match outcome.action {
            orrery_session::ActionKind::Sweep => before.primary().scene().stale_copies,
            // At rest, a card counts the groups that it has swept, or else, if it has become empty, those that have left it.
            _ => {
                let is_counted = |group: &&SceneGroup| {
                    group.moved_from.as_ref().is_some_and(|from| {
                        group.stale_on.contains(from)
                            || scene.broker(from).is_none_or(|broker| {
                                broker.groups.is_empty() && broker.swept.is_empty()
                            })
                    })
                };
                let swept = scene.brokers.iter().map(|broker| broker.swept.len());
                scene.groups.iter().filter(is_counted).count() + swept.sum::<usize>()
            }
        };
        assert_eq!(both, (outcome.moved, gone), "{name} {notes:?}");
        let titles = session.phases().iter();
        for title in titles.filter_map(|phase| Some(session.phase_title(phase)?.text())) {
            let said = reader.read(MOVED, &title).map(|[_, count]| number(count));
            if let Some(said) = said.or(reader.is(NONE_MOVED, &title).then_some(0)) {
                assert_eq!(said, outcome.moved, "{name}: {title}");
            }
        }
    });
}
