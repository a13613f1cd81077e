//! The figures of one group are whole and agree with the simulation, in every phase and in replays.

mod rules;

use orrery_diagnose::incident::{Cause, FAULT_AT, Facts, replay};
use orrery_figure::group::{self, GroupOptions, GroupState};
use orrery_figure::records::{self, RecordOptions};
use orrery_figure::{Figure, Frame, offsets};
use orrery_measure::ownership::{Ownership, Workload};
use orrery_model::base::messages::Locale;
use orrery_model::client::Pause;
use orrery_scenario::walkthrough::Step;
use orrery_testing::random::{Random, every_seed};
use serde_json::json;

use self::rules::Judge;
use crate::sequences::frames;
use crate::support::*;

const GROUP: &str = "billing";
/// The stage in three windows, then beside the drawer, an editor and a chart, on a tablet and on a phone.
const STAGES: [(i32, i32); 9] = [
    (900, 620),
    (1024, 776),
    (1504, 956),
    (900, 290),
    (790, 620),
    (1024, 420),
    (440, 620),
    (440, 320),
    (366, 0),
];
/// Slides, of which the last has two runs side by side.
const SLIDES: [(i32, i32); 3] = [(1200, 480), (1800, 850), (584, 450)];

#[test]
fn no_figure_of_a_group_is_cut_or_contradicts_the_simulation() {
    let (mut judge, mut turn) = (Judge::new(&[]), 0);
    every_seed(12, |seed, _| {
        for (name, session) in sessions(seed) {
            let ownership = Ownership::with_recovery(session.primary().playback(), GROUP);
            for (phase, paused) in frames(&session) {
                let place = format!("SEED={seed} {name}, {phase}");
                let sizes = [[&STAGES[..], &SLIDES].concat()[turn / 2 % 12]];
                check(&mut judge, &place, &paused, &ownership, &sizes, turn);
                check_step(&judge, &session, &paused, &ownership);
                turn += 1;
            }
        }
    });
    let facts = Facts {
        group: Some(GROUP.into()),
        member: Some("consumer-invoice-mailer-1".into()),
        ..Facts::default()
    };
    for (turn, cause) in Cause::ALL.iter().enumerate() {
        let Ok(replay) = replay(*cause, &facts) else {
            continue;
        };
        let mut session = open(&replay.scenario.to_string());
        let ownership = Ownership::of(session.primary().playback(), GROUP);
        session.seek_time(ownership.worst_time(FAULT_AT).unwrap_or(FAULT_AT));
        let place = format!("replay of {cause:?}");
        check(&mut judge, &place, &session, &ownership, &SLIDES[..2], turn);
    }
    judge.assert_no_fault();
}

#[test]
fn consumers_stand_in_the_order_of_their_partitions() {
    let session = after(&example(), [add_consumers(GROUP, 1)]);
    let ownership = Ownership::of(session.primary().playback(), GROUP);
    let figure = drawn(&session, &ownership, frame(STAGES[0], Locale::English), false);
    let all = figure.parts.iter().map(|part| &part.description);
    let mut owners =
        Vec::from_iter(all.clone().filter_map(|description| Some(description.split_once(": ")?.1)));
    owners.retain(|owner| owner.starts_with(GROUP));
    owners.dedup();
    let cards = all.filter_map(|description| Some(description.split_once(", reading")?.0));
    assert_eq!(Vec::from_iter(cards), owners);
    assert!(!owners.is_sorted());
}

#[test]
fn a_generation_that_drops_is_explained() {
    for (systems, coordinator) in [(Systems::Kaas, "kaas-1"), (Systems::Kafka, "kaas-0")] {
        let session =
            after(&shown(&example(), systems), [add_consumers(GROUP, 1), kill(coordinator)]);
        let ownership = Ownership::of(session.primary().playback(), GROUP);
        for size in [STAGES[0], STAGES[5], SLIDES[0]] {
            let figure = drawn(&session, &ownership, frame(size, Locale::English), false);
            let texts = crate::drawing::Drawing::of(&figure).texts.join(" ");
            assert_eq!(
                texts.contains("restarted the count, which was at 2"),
                systems == Systems::Kaas,
                "{size:?} {texts}"
            );
        }
    }
}

#[test]
fn only_a_consumer_that_has_crashed_is_called_so() {
    let close = Command::Stop { leaves: None };
    let edits = [consumer("billing-1", Command::Crash), consumer("billing-2", close)];
    let session = after(&example(), edits);
    let ownership = Ownership::of(session.primary().playback(), GROUP);
    let figure = drawn(&session, &ownership, frame(STAGES[0], Locale::English), false);
    for card in ["billing-1, crashed", "billing-2, not running"] {
        assert!(
            figure.parts.iter().any(|part| part.description.starts_with(card)),
            "{card}: {:?}",
            Vec::from_iter(figure.parts.iter().map(|part| &part.description))
        );
    }
}

#[test]
fn an_expiring_session_brings_out_the_transition_that_it_causes() {
    let mut session = after(&example(), [consumer("billing-1", Command::Crash)]);
    let mut phases = session.phases().iter();
    let timer = phases.find(|phase| phase.kind == orrery_session::PhaseKind::Timer);
    session.seek_position(timer.unwrap().position());
    let ownership = Ownership::of(session.primary().playback(), GROUP);
    let figure = drawn(&session, &ownership, frame(STAGES[1], Locale::English), false);
    let texts = crate::drawing::Drawing::of(&figure).texts.join(" ");
    assert!(texts.contains("session timeout") && !texts.contains("0.0 s"), "{texts}");
}

/// The session at the start of each action of a seed, with the actions so far.
pub fn sessions(seed: u64) -> Vec<(String, Session)> {
    let mut random = Random::new(seed);
    let (flavor, protocol) = [
        ("kaas", json!({})),
        ("kafka", json!({})),
        ("kafka", json!({"groupProtocol": "consumer"})),
        ("kaas", json!({"assignor": "cooperative-sticky"})),
        ("kafka", json!({"assignor": "cooperative-sticky"})),
    ][seed as usize % 5]
        .clone();
    let (count, partitions) = random.one_of(&[(1, 1), (2, 6), (3, 6), (3, 2), (4, 12), (10, 30)]);
    let start = |number: u64| {
        let mut step = protocol.clone();
        let common = json!({"at": if number == count { 10_000 } else { 0 }, "client": "start",
            "id": format!("{GROUP}-{number}"), "group": GROUP, "producedPerSecond": 10,
            "recordsPerSecond": 30, "autoCommitIntervalMs": 5000});
        let fields = step.as_object_mut().unwrap();
        fields.extend(common.as_object().unwrap().clone());
        step
    };
    let mut file = json!({"scenario": 1, "name": "s", "title": "t", "flavor": flavor, "elections": "auto",
        "brokers": ["kaas-0", "kaas-1", "kaas-2"], "topics": {"orders": partitions},
        "steps": Vec::from_iter((1..=count).map(start))});
    if flavor == "kaas" {
        file["clock"] = "auto".into();
    }
    let (mut session, actions) = match seed {
        0 => (example(), vec![0, 1, 4]),
        _ => (after(&open(&file.to_string()), []), Vec::from_iter((0..3).map(|_| random.below(6)))),
    };
    let (mut name, mut all) = (format!("{flavor} {protocol}"), Vec::new());
    for action in actions {
        let id = format!("{GROUP}-{}", 1 + random.below(count.min(2)));
        let edit = match action {
            0 => add_consumers(GROUP, 1),
            1 => consumer(&id, Command::Crash),
            2 => consumer(&id, Command::Pause(Pause::Poll)),
            3 => consumer(&id, Command::Stop { leaves: None }),
            4 => kill(coordinator(&session, GROUP)),
            _ => consumer(&id, Command::Pause(Pause::Process)),
        };
        // A consumer that has stopped cannot crash, for example.
        let Ok(job) = session.edit(&edit) else {
            continue;
        };
        name += &format!(", {edit:?}");
        session = job.finish().unwrap();
        all.push((name.clone(), session.clone()));
        session.finish_playing();
    }
    all
}

fn frame((width, height): (i32, i32), locale: Locale) -> Frame {
    Frame { width, height, locale }
}

pub fn drawn(session: &Session, ownership: &Ownership, frame: Frame, is_slide: bool) -> Figure {
    let run = session.primary();
    let state = GroupState::new(run.simulation().clone(), run.events(), GROUP).in_phase_of(run);
    let options = GroupOptions {
        frame,
        now: session.now(),
        ownership,
        workload: Workload::default(),
        has_controls: !is_slide,
    };
    match is_slide {
        true => group::draw_with_legend(&state, options),
        false => group::draw(&state, options),
    }
}

fn check(
    judge: &mut Judge,
    place: &str,
    session: &Session,
    ownership: &Ownership,
    sizes: &[(i32, i32)],
    turn: usize,
) {
    let locale = [Locale::English, Locale::Chinese][turn % 2];
    for size in sizes {
        let frame = frame(*size, locale);
        let options = RecordOptions { frame, now: session.now(), title: None, parts: None };
        let figure = drawn(session, ownership, frame, SLIDES.contains(size));
        for (kind, figure) in [
            ("group", figure),
            ("records", records::draw(ownership, options)),
            ("offsets", offsets::draw(frame, session.primary(), GROUP, None)),
        ] {
            judge.place = format!("{place}, {kind} in {frame:?}");
            rules::check_layout(judge, &figure, frame);
        }
    }
    judge.place = place.to_owned();
    let figure = drawn(session, ownership, frame((1800, 850), Locale::English), true);
    rules::check_partitions(judge, session, ownership, &figure);
    rules::check_requests(judge, session, &figure);
    rules::check_state(judge, session, &figure);
}

/// A stored step has only a time, the kind of its phase and its caption.
fn check_step(judge: &Judge, session: &Session, paused: &Session, ownership: &Ownership) {
    let phase = paused.primary().phase();
    let Some((phase, title)) = phase.and_then(|phase| Some((phase, paused.phase_title(phase)?)))
    else {
        return;
    };
    let mut sought = session.clone();
    sought.seek_step(&Step {
        phase: Some(phase.kind),
        title: serde_json::from_value(title.text().into()).unwrap(),
        ..paused.step_here()
    });
    let figure = drawn(&sought, ownership, frame(SLIDES[0], Locale::English), true);
    rules::check_step(judge, &title.text(), &figure);
}
