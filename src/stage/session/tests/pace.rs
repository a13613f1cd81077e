//! How long an edit and a slide play.

use orrery_session::PhaseKind;
use orrery_testing::Tally;

use crate::actions::each_case;
use crate::support::*;

const TICK_MS: u64 = 10;
/// What the page may take on top of the schedule, to simulate an edit and to draw it.
const PAGE_MS: u64 = 500;

/// What a viewer sees of one edit.
#[derive(Debug, Default)]
struct Seen {
    first_move_ms: Option<u64>,
    /// The time at which the last groups have arrived, if they travel for as long as they may.
    last_arrival_ms: u64,
    rest_ms: u64,
    /// How long each phase is shown.
    phases: Vec<(PhaseKind, u64)>,
}

fn watch(session: &mut Session) -> Seen {
    let coordinators = |session: &Session| {
        let groups = session.runs().iter().flat_map(|run| &run.scene().groups);
        let moved = groups.filter(|group| group.moved);
        Vec::from_iter(moved.map(|group| (group.id.clone(), group.coordinator.clone())))
    };
    let (mut seen, mut moved, mut phase) = (Seen::default(), Vec::new(), None);
    while session.is_playing() {
        let before = std::mem::replace(&mut moved, coordinators(session));
        if moved.iter().any(|group| !before.contains(group)) {
            seen.first_move_ms.get_or_insert(seen.rest_ms);
            seen.last_arrival_ms = seen.rest_ms + session.motion_ms().unwrap_or_default();
        }
        if let Some(now) = session.phase_index().map(|index| &session.phases()[index]) {
            if phase.replace(now.position()) != Some(now.position()) {
                seen.phases.push((now.kind, 0));
            }
            seen.phases.last_mut().unwrap().1 += TICK_MS;
        }
        session.tick(TICK_MS as u32);
        seen.rest_ms += TICK_MS;
    }
    seen
}

#[test]
fn every_kind_of_edit_moves_within_2_s_and_rests_within_5_s() {
    let tally = Tally::new(&["groups move", "nothing moves", "a sweep"]);
    each_case(|name, _, mut session| {
        let phases = session.phases().len();
        let seen = watch(&mut session);
        assert!(seen.rest_ms + PAGE_MS <= 5_000, "{name}: {seen:?}");
        assert!(seen.last_arrival_ms + PAGE_MS <= 5_000, "{name}: {seen:?}");
        let has = |kind| seen.phases.iter().find(|(own, _)| *own == kind);
        if let Some(ms) = seen.first_move_ms {
            tally.count("groups move");
            assert!(ms + PAGE_MS <= 2_000, "{name}: {seen:?}");
        } else if has(PhaseKind::State).or(has(PhaseKind::Sweep)).is_none() {
            tally.count("nothing moves");
            assert!(seen.rest_ms + PAGE_MS <= 2_000, "{name}: {seen:?}");
        }
        if let Some((_, ms)) = has(PhaseKind::Sweep) {
            tally.count("a sweep");
            assert!(*ms >= 450, "{name}: {seen:?}");
        }
        // The last phase stays.
        assert!(seen.phases.len() + 1 >= phases, "{name}: {seen:?}");
        let mut earlier = seen.phases.iter().rev().skip(1);
        assert!(earlier.all(|(_, ms)| *ms >= 200), "{name}: {seen:?}");
    });
}

#[test]
fn ten_edits_of_a_review_play_for_at_most_50_s() {
    let round = |broker: &str, to| {
        [
            kill(broker),
            Edit::Start(broker.into()),
            pin("billing", Some(to)),
            Edit::AddBroker(None),
            Edit::RemoveBroker("kaas-3".into()),
        ]
    };
    for systems in [Systems::Kaas, Systems::Kafka, Systems::Both] {
        let (mut session, mut total) = (example(), 0);
        session = shown(&session, systems);
        for edit in [round("kaas-1", "kaas-0"), round("kaas-0", "kaas-2")].concat() {
            if systems == Systems::Kafka && matches!(edit, Edit::Pin { .. }) {
                continue;
            }
            let must_move = matches!(edit, Edit::Kill { .. } | Edit::Pin { .. });
            session = begin(&session, edit);
            let seen = watch(&mut session);
            let is_prompt = seen.first_move_ms.map(|ms| ms < 2_000 - PAGE_MS);
            assert!(is_prompt.unwrap_or(!must_move), "{systems:?}: {seen:?}");
            total += seen.rest_ms + PAGE_MS;
        }
        assert!(total <= 50_000, "{systems:?}: {total} ms");
    }
}

#[test]
fn a_rolling_restart_is_one_edit_with_any_number_of_brokers() {
    for brokers in [2, 7, 16] {
        let scaled = after(&example(), [Edit::Scale(brokers)]);
        let seen = watch(&mut begin(&shown(&scaled, Systems::Both), Edit::RollingRestart));
        assert!((3_000..=5_000 - PAGE_MS).contains(&seen.rest_ms), "{brokers}: {seen:?}");
    }
}

#[test]
fn a_slide_reaches_its_frame_within_2_s_from_any_distance() {
    let start = example();
    let edits = [kill("kaas-0"), Edit::Start("kaas-0".into()), Edit::Scale(5)];
    for count in 1..=edits.len() {
        let mut session = after(&start, edits[..count].to_vec());
        session.replay_from(&start);
        // An edit in the middle of it applies to the slide's frame.
        let edited = begin(&session, kill("kaas-2"));
        assert_eq!(edited.actions().len(), session.actions().len() + 1);
        let seen = watch(&mut session);
        assert!((1_000..=2_000 - 400).contains(&seen.rest_ms), "{seen:?}");
        assert!(session.is_at_end());
    }
}

#[test]
fn an_edit_has_captions_only_on_request() {
    let captions = |session: &Session| {
        let lines = session.story().lines.into_iter();
        lines.filter(|line| line.caption.is_some()).count()
    };
    let mut session = begin(&example(), kill("kaas-1"));
    session.tick(1_000);
    assert_eq!(captions(&session), 0);
    session.pause();
    assert_eq!(captions(&session), 5);
    session.play();
    assert_eq!(captions(&session), 5);
    assert!(watch(&mut session).rest_ms > 10_000);
}
