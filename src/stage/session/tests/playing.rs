//! Pacing, and the caches that make playing incremental.

use std::collections::BTreeMap;

use orrery_model::client::Pause;
use orrery_scenario::Stride;
use orrery_session::Progress;

use crate::support::*;

const FRAME_MS: u32 = 16;

#[test]
fn a_replay_takes_few_scenes() {
    let stall = consumer("search-1", Command::Pause(Pause::Poll));
    for (edit, expected_scenes) in [(kill("kaas-1"), 2), (stall, 1)] {
        let start = begin(&example(), edit);
        let mut session = after(&start, []);
        session.replay_from(&start);
        let mut scenes = Vec::new();
        while session.is_playing() {
            let before = session.now();
            scenes.push(session.primary().scene().clone());
            session.tick(FRAME_MS);
            assert!(session.now() >= before);
        }
        scenes.dedup_by(|one, other| Arc::ptr_eq(one, other));
        assert_eq!(scenes.len(), expected_scenes);
        assert!(session.is_at_end());
    }
}

#[test]
fn each_phase_lasts_as_long_as_its_caption_takes_at_240_words_per_minute() {
    let edits = [
        kill("kaas-0"),
        kill("kaas-1"),
        Edit::AddBroker(None),
        consumer("billing-2", Command::Crash),
        add_consumers("billing", 1),
    ];
    for systems in [Systems::Kaas, Systems::Kafka] {
        for edit in edits.clone() {
            let mut session = after(&shown(&example(), systems), [edit]);
            session.play();
            // The time for which each caption stands.
            let mut shown_ms = BTreeMap::<_, usize>::new();
            while session.is_playing() {
                let story = session.story();
                if let Some(line) = story.current.map(|index| &story.lines[index])
                    && let Some(caption) = &line.caption
                {
                    *shown_ms.entry((line.start, caption.text())).or_default() += 50;
                }
                session.tick(50);
            }
            assert!(shown_ms.len() + 2 >= session.phases().len());
            // The last caption stays.
            shown_ms.pop_last();
            for ((_, caption), ms) in shown_ms {
                let words = caption.split_whitespace().count();
                assert!(ms >= 250 * words, "{ms} ms for {caption}");
            }
        }
    }
}

#[test]
fn stepping_forward_shows_the_same_as_stepping_back() {
    let edits = [
        add_groups("search email", NewGroups::Consumers(2)),
        add_groups("billing", NewGroups::Inactive),
        Edit::Drain("kaas-1".into()),
        consumer("email-1", Command::Pause(Pause::Process)),
        consumer("email-1", Command::Resume),
        consumer("search-1", Command::Crash),
        Edit::Scale(5),
        pin("email", Some("kaas-4")),
        Edit::Stop("kaas-0".into()),
        Edit::Drain("kaas-0".into()),
        Edit::RemoveGroups(ids("search")),
        Edit::Scale(3),
    ];
    let mut session = after(&shown(&Session::empty().unwrap(), Systems::Both), edits);
    let view = |session: &Session| {
        [0, 1].map(|run| &session.runs()[run]).map(|run| {
            (
                run.scene().clone(),
                run.simulation().snapshot(),
                run.all_consumers().clone(),
                session.outcome(run.flavor()),
            )
        })
    };
    let mut views = Vec::new();
    while session.actions_started() > 0 {
        session.step_back(Stride::Frame);
        views.push(view(&session));
    }
    while let Some(expected) = views.pop() {
        assert!(view(&session) == expected, "at {} ms", session.now());
        session.step(Stride::Frame);
    }
}

#[test]
fn a_stride_stops_at_each_rebalance_in_both_directions() {
    let mut session = after(&example(), [kill("kaas-1")]);
    let mut stops = Vec::new();
    while session.primary().position() > 0 {
        session.step_back(Stride::Rebalance);
        stops.push(session.primary().position());
    }
    assert_eq!(stops.len(), 4 + 10 + 1, "moved groups, initial groups, the start");
    while let Some(stop) = stops.pop() {
        assert_eq!(session.primary().position(), stop);
        session.step(Stride::Rebalance);
    }
    assert!(session.is_at_end());
}

#[test]
fn slices_give_the_same_run() {
    let mut job = example().edit(&kill("kaas-0")).unwrap();
    let mut slices = 0;
    let sliced = loop {
        slices += 1;
        match job.advance(50).unwrap() {
            Progress::Pending(rest) => job = rest,
            Progress::Done(session) => break session,
        }
    };
    assert!(slices > 10);
    assert_eq!(
        sliced.primary().playback().events(),
        after(&example(), [kill("kaas-0")]).primary().events()
    );
}

#[test]
fn nothing_waits_for_the_controller_once_it_has_reacted() {
    use orrery_session::Reason;

    let mut session = open(
        r#"{"scenario": 1, "name": "t", "title": "t", "flavor": "kaas", "clock": "auto", "elections": "auto",
            "brokers": ["b0", "b1", "b2"], "topics": {"t": 2}, "steps": [
            {"client": "start", "id": "c", "group": "g", "count": 2},
            {"at": 10000, "cluster": "kill", "broker": "b1"},
            {"at": 50000, "client": "crash", "id": "c-0"},
            {"at": 60000, "cluster": "restart", "broker": "b1"}]}"#,
    );
    let mut reason_at = |time| {
        session.seek_time(time);
        let outcome = outcome(&session);
        assert!(!outcome.finished, "{outcome:?}");
        outcome.no_move
    };
    assert_eq!(reason_at(60_000), Some(Reason::Pending));
    assert_ne!(reason_at(70_000), Some(Reason::Pending));
}
