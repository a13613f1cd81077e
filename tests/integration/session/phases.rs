//! Every kind of action in both systems: its phases, its route and its numbers.

use orrery::client::{Fault, NetworkFault, Pause, TrafficFilter};
use orrery::figure::{Figure, Subject};
use orrery::scenario::Flavor;
use orrery::session::{Phase, PhaseKind};

use super::*;
use crate::figures::{assert_says, count, draw, elements, texts};

fn consumer(command: Command) -> Edit {
    Edit::Consumer {
        id: "billing-1".into(),
        command: command.into(),
    }
}

fn pin(broker: Option<&str>) -> Edit {
    Edit::Pin {
        groups: ids("search"),
        broker: broker.map(Arc::from),
    }
}

/// Applies a changed `assignment.json` of the example.
fn write(change: impl Fn(&mut serde_json::Value)) -> Edit {
    let session = example();
    let file = session
        .primary()
        .simulation()
        .system()
        .kaas()
        .unwrap()
        .file_view()
        .unwrap();
    let mut file = serde_json::from_str(&file.assignment().to_text()).unwrap();
    change(&mut file);
    Edit::WriteAssignment {
        text: file.to_string(),
        raise_version: true,
    }
}

fn list_a_fourth_broker() -> Edit {
    write(|file| {
        let row = serde_json::json!({"id": "kaas-3", "health": "alive", "lastSeen": ""});
        file["brokers"].as_array_mut().unwrap().push(row);
    })
}

/// The last edit of each is the action.
fn cases(flavor: Flavor) -> Vec<Vec<Edit>> {
    let lost = Fault {
        kind: NetworkFault::Cut,
        times: None,
        between: TrafficFilter {
            client: Some("billing-1".into()),
            ..TrafficFilter::default()
        },
    };
    let mut cases = vec![
        vec![kill("kaas-1")],
        vec![kill("kaas-0")],
        vec![kill("kaas-1"), kill("kaas-2")],
        vec![Edit::Stop("kaas-1".into())],
        vec![Edit::Drain("kaas-1".into())],
        vec![kill("kaas-1"), Edit::Start("kaas-1".into())],
        vec![Edit::AddBroker(None)],
        vec![Edit::Scale(6)],
        vec![Edit::RemoveBroker("kaas-2".into())],
        vec![add_groups("new", NewGroups::Consumers(2))],
        vec![add_groups("new", NewGroups::ConsumerProtocol(2))],
        vec![
            add_groups("new", NewGroups::Empty),
            Edit::RemoveGroups(ids("new")),
        ],
        vec![Edit::CreateTopic {
            topic: "t".into(),
            partitions: 1,
        }],
        vec![Edit::AddPartitions {
            topic: "events".into(),
            partitions: 8,
        }],
        vec![Edit::DeleteTopic("events".into())],
        vec![add_consumers("billing", 1)],
        vec![consumer(Command::Crash)],
        vec![consumer(Command::Stop { leaves: None })],
        vec![consumer(Command::Pause(Pause::Poll))],
        vec![consumer(Command::Pause(Pause::Process))],
        vec![
            consumer(Command::Pause(Pause::Process)),
            consumer(Command::Resume),
        ],
        vec![consumer(Command::Commit(None))],
        vec![consumer(Command::Subscribe(ids("other")))],
        vec![Edit::RestartConsumer {
            id: "billing-1".into(),
            settings: None,
        }],
        vec![Edit::NetworkFault(lost.clone())],
        vec![
            Edit::NetworkFault(lost),
            Edit::Heal(TrafficFilter::default()),
        ],
    ];
    if flavor == Flavor::Kaas {
        let manual = [
            Edit::SetManual(true),
            Edit::Drain("kaas-1".into()),
            Edit::Recompute,
            Edit::Read(None),
            Edit::Sweep,
        ];
        cases.extend((1..=manual.len()).map(|count| manual[..count].to_vec()));
        cases.extend([
            vec![Edit::MoveController("kaas-2".into())],
            vec![pin(Some("kaas-2"))],
            vec![pin(Some("kaas-2")), pin(None)],
            vec![pin(Some("kaas-2")), kill("kaas-2")],
            vec![list_a_fourth_broker()],
        ]);
    }
    cases
}

fn each_case(check: impl Fn(&str, Session, Session)) {
    for flavor in [Flavor::Kaas, Flavor::Kafka] {
        let start = shown(&example(), flavor.into());
        for mut edits in cases(flavor) {
            let name = format!("{flavor:?} {edits:?}");
            let action = edits.pop().unwrap();
            let before = after(&start, edits);
            let playing = begin(&before, action);
            check(&name, before, playing);
        }
    }
}

fn kinds(session: &Session) -> Vec<PhaseKind> {
    session.phases().iter().map(|phase| phase.kind).collect()
}

fn at_phase(session: &Session, kind: PhaseKind) -> Session {
    let mut session = session.clone();
    session.seek_phase(kinds(&session).iter().position(|own| *own == kind).unwrap());
    session
}

#[test]
fn phases_are_in_causal_order_and_can_be_walked_in_both_directions() {
    use PhaseKind::*;
    let causes = [
        (Election, Write),
        (Notice, Leaders),
        (Write, Load),
        (Load, Sweep),
        (Load, Rejoin),
        (Leaders, Restore),
        (Leaders, Reconnect),
        (Rejoin, Offsets),
        (Request, State),
        (Timer, State),
        (State, Heartbeat),
    ];
    each_case(|name, _, mut session| {
        let (phases, kinds) = (session.phases().to_vec(), kinds(&session));
        assert!(kinds[0] == Action && kinds.len() <= 12, "{name}: {kinds:?}");
        for (cause, effect) in causes {
            let [cause, effect] =
                [cause, effect].map(|kind| kinds.iter().position(|own| *own == kind));
            assert!(
                cause
                    .zip(effect)
                    .is_none_or(|(cause, effect)| cause < effect),
                "{name}: {kinds:?}"
            );
        }
        let events = session.primary().playback().events();
        let index = |phase: &Phase| {
            events
                .iter()
                .position(|event| Some(event) == phase.event.as_ref())
                .unwrap()
        };
        assert!(
            phases[1..].iter().map(index).is_sorted(),
            "{name}: {kinds:?}"
        );
        for (index, phase) in phases.iter().enumerate() {
            assert_eq!(
                (session.phase_index(), session.now()),
                (Some(index), phase.at),
                "{name}"
            );
            assert_eq!(session.phase_title(phase).is_some(), index > 0, "{name}");
            session.next_phase();
        }
        assert!(session.is_at_end(), "{name}");
        session.seek_phase(phases.len() - 1);
        for index in (0..phases.len() - 1).rev() {
            session.previous_phase();
            assert_eq!(session.phase_index(), Some(index), "{name}");
        }
    });
}

#[test]
fn playing_holds_every_phase_for_a_second() {
    each_case(|name, _, mut session| {
        let mut held = vec![0; session.phases().len()];
        while session.is_playing() {
            held[session.phase_index().unwrap()] += 20;
            session.tick(20);
        }
        assert!(
            held.len() == 1 || held.iter().all(|ms| *ms >= 1_000),
            "{name}: {held:?}"
        );
    });
}

#[test]
fn the_usual_actions_have_their_chains() {
    use PhaseKind::*;
    let chain = |systems, edit| kinds(&begin(&shown(&example(), systems), edit));
    assert_eq!(
        chain(Systems::Kaas, Edit::AddBroker(None)),
        [Action, Notice, Write, Load, Sweep, Rejoin, Offsets]
    );
    assert_eq!(
        chain(Systems::Kafka, kill("kaas-1")),
        [Action, Notice, Leaders, Restore, Reconnect]
    );
    for systems in [Systems::Kaas, Systems::Kafka] {
        assert_eq!(
            chain(systems, add_consumers("billing", 1)),
            [Action, Request, State, Heartbeat, State, State]
        );
        assert_eq!(
            chain(systems, consumer(Command::Crash)),
            [Action, Timer, State, Heartbeat, State, State]
        );
    }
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
        &["swept, to kaas-3"],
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
                let alive = Vec::from_iter(
                    scene
                        .brokers
                        .iter()
                        .filter(|broker| broker.listed == Some(orrery::assignment::Health::Alive)),
                );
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
            let differs = |group: &&orrery::session::SceneGroup| {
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
            .max(starting(["to kaas-", "in memory, to"]));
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

#[test]
fn unknown_names_in_the_file_are_reported_and_move_nothing() {
    let edit = write(|file| {
        file["consumerGroups"] = serde_json::json!([{"groupId": "serch", "broker": "kaas-0", "epoch": 1}, {"groupId": "serch", "broker": "kaas-1", "epoch": 1}]);
        file["consumerGroup"] = serde_json::json!([]);
    });
    let Edit::WriteAssignment { text, .. } = &edit else {
        unreachable!()
    };
    let check = example().check_assignment(text).unwrap();
    assert_eq!(
        check.unknown_fields,
        [("$.consumerGroup".to_owned(), Some("consumerGroups"))]
    );
    assert_eq!(
        check.unknown_groups[0],
        ("serch".into(), Some("search".into()))
    );
    for broker in ["kaas-0", "kaas-1", "kaas-2"] {
        let edit = write(|file| {
            file["consumerGroups"] =
                serde_json::json!([{"groupId": "serch", "broker": broker, "epoch": 1}])
        });
        assert_eq!(outcome(&after(&example(), [edit])).moved, 0);
    }
}

#[test]
fn each_suggested_step_returns_to_its_phase_and_shows_an_affected_group() {
    let session = after(
        &example(),
        [Edit::AddBroker(None), add_consumers("search", 1)],
    );
    let steps = Vec::from_iter(session.suggested_phases().skip(1));
    assert_eq!(steps.len(), 7 + 6);
    for (index, (step, shown)) in steps.iter().enumerate() {
        let mut returned = session.clone();
        returned.seek_step(step);
        assert_eq!(
            (returned.phase_index(), returned.now()),
            (shown.phase_index(), shown.now()),
            "{step:?}"
        );
        assert_eq!(
            step.group.as_deref(),
            Some(if index < 7 { "analytics" } else { "search" })
        );
    }
}
