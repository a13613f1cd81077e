//! Sessions reopen from records and scenario files, and the files run to the same state.

use orrery_model::client::Pause;
use orrery_model::protocol::api::{ApiKey, ErrorCode};
use orrery_model::protocol::design::RULES;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_scenario::{Playback, Stride};
use orrery_testing::random::{Random, every_seed};
use orrery_testing::{Tally, files, parse};
use serde_json::json;
use strum::VariantArray;

use crate::support::*;

#[test]
fn every_scenario_opens_whole_and_saves_with_its_expectations() {
    let folders = [
        "vectors/kaas",
        "vectors/kaas-edges",
        "vectors/kafka",
        "vectors/incidents",
        "scenarios",
        "scenarios/clients",
    ];
    for file in folders.into_iter().flat_map(files) {
        let (scenario, name) = (parse(&file), file.display());
        let session = Session::open(&scenario, None).unwrap().finish().unwrap();
        let saved = scenario::parse(&session.to_scenario(&scenario.head.title).unwrap()).unwrap();
        assert_eq!(
            (&saved.head, saved.steps.len()),
            (&scenario.head, scenario.steps.len() + 1),
            "{name}"
        );
        let playback = Playback::new(scenario, session.end()).unwrap();
        assert!(session.primary().events() == playback.events(), "{name}");
        assert!(restored(&session).primary().events() == playback.events(), "{name}");
    }
}

#[test]
fn an_edit_that_is_stored_before_it_is_simulated_still_settles() {
    let job = example().edit(&add_consumers("orders", 1)).unwrap();
    let text = serde_json::to_string(&job.to_record()).unwrap();
    let session = job.finish().unwrap();
    let copy = Session::restore(serde_json::from_str(&text).unwrap(), session.files().clone());
    assert!(session.end() > example().end());
    assert_eq!(copy.unwrap().finish().unwrap().now(), session.end());
}

#[test]
fn a_position_from_a_model_with_other_frames_opens_after_everything_at_its_time() {
    let session = after(&example(), [kill("kaas-1")]);
    let killed_at = session.actions().last().unwrap().at;
    for stop in [0, 1_000_000] {
        let mut record = serde_json::to_value(session.to_record()).unwrap();
        (record["now"], record["stop"]) = (killed_at.into(), stop.into());
        let record = serde_json::from_str(&record.to_string()).unwrap();
        let copy = Session::restore(record, session.files().clone()).unwrap().finish().unwrap();
        assert_eq!(copy.now(), killed_at);
        assert_eq!(copy.primary().simulation().cluster().live_brokers().len(), 2);
    }
}

#[test]
fn a_saved_file_reopens_with_its_undo_steps() {
    let edits = [kill("kaas-1"), Edit::Wait(700), add_consumers("search", 2), Edit::Scale(5)];
    let mut session = after(&example(), edits);
    let mut reopened = open(&session.to_scenario("Mine").unwrap());
    while session.can_undo() {
        assert_eq!(reopened.undoable(), session.undoable());
        // A file has the time of each action, and not the end before it.
        let at = session.actions().last().unwrap().at;
        (session, reopened) = (undone(&session), undone(&reopened));
        assert_eq!((reopened.actions(), reopened.end()), (session.actions(), at));
    }
    assert!(!reopened.can_undo());
}

#[test]
fn a_saved_file_translates_with_its_elections() {
    let session = after(&example(), [kill("kaas-1"), Edit::Drain("kaas-2".into()), Edit::Scale(4)]);
    let saved = scenario::parse(&session.to_scenario("Mine").unwrap()).unwrap();
    let kafka = shown(&session, Systems::Kafka);
    let twin = Playback::new(scenario::translate(&saved).unwrap().scenario, kafka.end()).unwrap();
    assert!(twin.events() == kafka.primary().events());
}

#[derive(Clone, Copy, Debug, PartialEq, VariantArray)]
enum Rule {
    ActionsAreRestored,
    BothSystemsAreRestored,
    FirstDifferenceIsRestored,
    UndoneEditsCanBeRedone,
}

#[test]
fn random_sessions_reopen() {
    let tally = Tally::new(Rule::VARIANTS);
    every_seed(100, |seed, verbose| {
        let mut random = Random::new(seed);
        let mut session = after(&Session::empty().unwrap(), [add_consumers("search", 2)]);
        for _ in 0..=random.below(14) {
            session = act(session, &mut random);
        }
        session.pause();
        let text = session.to_scenario("Random").unwrap();
        if verbose {
            println!("{text}");
        }
        assert_same_run(&session, &text);
        let mut copy = restored(&session);
        loop {
            // The first action is the one with which every session starts.
            tally.count_if(Rule::ActionsAreRestored, session.actions().len() > 1);
            tally.count_if(Rule::BothSystemsAreRestored, session.runs().len() > 1);
            assert_eq!((copy.now(), copy.actions()), (session.now(), session.actions()));
            for (copy, run) in copy.runs().iter().zip(session.runs()) {
                assert!(copy.events() == run.events());
                assert_eq!(copy.scene(), run.scene());
            }
            let difference = session.first_difference();
            tally.count_if(Rule::FirstDifferenceIsRestored, difference.is_some());
            assert_eq!(copy.first_difference(), difference);
            if !tally.count_if(Rule::UndoneEditsCanBeRedone, session.can_redo()) {
                break;
            }
            [copy, session] =
                [copy, session].map(|session| session.redo().unwrap().finish().unwrap());
        }
    });
}

fn assert_same_run(session: &Session, text: &str) {
    let events = session.primary().playback().events();
    let report = scenario::run(&scenario::parse(text).unwrap(), None);
    assert_eq!(report.outcome(), scenario::Outcome::Passed);
    let is_kept = |event: &&Event| {
        !matches!(
            event.what,
            EventKind::Answered { api: Some(ApiKey::Heartbeat), error: ErrorCode::None, .. }
        )
    };
    assert!(report.events.iter().filter(is_kept).eq(events));
    assert!(open(text).primary().events() == events);
}

fn restored(session: &Session) -> Session {
    let text = serde_json::to_string(&session.to_record()).unwrap();
    let job = Session::restore(serde_json::from_str(&text).unwrap(), session.files().clone());
    job.unwrap().finish().unwrap()
}

fn act(mut session: Session, random: &mut Random) -> Session {
    match random.below(16) {
        0 => return undone(&session),
        1 => {
            return shown(&session, random.one_of(&[Systems::Kaas, Systems::Kafka, Systems::Both]));
        }
        2 => session.seek_time(random.below(session.end() + 1)),
        3 => session.step_back(Stride::State),
        4 => {
            session.play();
            session.tick(700);
        }
        // A refused edit changes nothing.
        _ => {
            if let Ok(job) = session.edit(&random_edit(&session, random)) {
                return job.finish().unwrap();
            }
        }
    }
    session
}

fn random_edit(session: &Session, random: &mut Random) -> Edit {
    let broker = random.one_of(&["kaas-0", "kaas-1", "kaas-2", "kaas-3"]);
    let group =
        random.one_of(&["search", "orders", "__proto__", "", "?", "$any", "a/b", "👩‍🚀", "q\"\\\n"]);
    let client = random.one_of(&["search-1", "search-2", "orders-1"]);
    let index = random.below(5) as usize;
    match random.below(24) {
        0 | 1 => kill(broker),
        2 => Edit::Stop(broker.into()),
        3 => Edit::Start(broker.into()),
        4 => Edit::Drain(broker.into()),
        5 => Edit::Scale(random.one_of(&[2, 4, 5])),
        6 => Edit::MoveController(broker.into()),
        7 | 8 => add_groups(
            group,
            random.one_of(&[NewGroups::Consumers(1), NewGroups::Empty, NewGroups::Inactive]),
        ),
        9 => Edit::RemoveGroups(ids(group)),
        10 => Edit::CreateTopic { topic: "t".into(), partitions: 2 },
        11 => Edit::DeleteTopic("events".into()),
        12 => consumer(client, Command::Crash),
        13 => consumer(client, Command::Pause(Pause::Process)),
        14 => Edit::RestartConsumer { id: client.into(), settings: None },
        15 => pin(group, random.one_of(&[None, Some(broker)])),
        16 => write(random.one_of(&[&assignment(session), "torn"]), index > 2),
        17 => Edit::SetManual(!session.is_manual()),
        18 => random.one_of(&[&Edit::Recompute, &Edit::Read(None), &Edit::Sweep]).clone(),
        19 => {
            let chosen = random.one_of(RULES);
            rule(chosen.id, random.one_of(chosen.variants))
        }
        20 => steps(
            json!([{"request": "JoinGroup", "broker": broker, "body": {"groupId": "search"}}]),
        ),
        21 => Edit::Wait(random.below(9_000)),
        22 => Edit::RemoveAction(index),
        _ => Edit::MoveAction { index, at: random.below(40_000) },
    }
}
