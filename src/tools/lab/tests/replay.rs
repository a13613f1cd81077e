//! Saved scenarios, and the page's copy of the simulation.

use bytes::Buf;
use orrery_lab::{Lab, Options, SavedScenario, Source};
use orrery_scenario::{self as scenario, Flavor, ParseOptions};
use orrery_session::view::activity::{SequenceRow, Traffic};
use orrery_session::{Edit, Follower, Session};
use orrery_testing::{files, parse};
use serde_json::json;
use sha2::{Digest, Sha256};

use super::wire::{FLAVORS, Request, read_text, stable_member, start, start_from};

pub fn assert_replays(lab: &Lab) -> SavedScenario {
    let saved = lab.scenario("lab").unwrap();
    assert_eq!(failures(&saved.text), "");
    saved
}

fn failures(text: &str) -> String {
    scenario::run(&scenario::parse(text).unwrap(), None).to_text("lab")
}

pub fn follower(lab: &Lab) -> Follower {
    let mut follower = Follower::new(&lab.initial_state()).unwrap();
    if let Some(checkpoint) = lab.checkpoint() {
        follower.restore(&checkpoint).unwrap();
    }
    follower
}

/// Brings the follower up to date, and asserts that it has the lab's state.
pub fn follow(follower: &mut Follower, lab: &Lab) -> Session {
    loop {
        let updates = lab.updates(follower.received().try_into().unwrap());
        follower.receive(&updates.unwrap()).unwrap();
        while !follower.advance(1_000).unwrap() {}
        if follower.remaining() == 0 {
            let session = follower.session();
            assert_eq!(session.primary().simulation().snapshot(), lab.simulation().snapshot());
            return session;
        }
    }
}

#[test]
fn a_saved_scenario_checks_the_responses_and_starts_another_lab() {
    for flavor in FLAVORS {
        let mut lab = start(flavor);
        let heartbeat = stable_member(&mut lab);
        let text = assert_replays(&lab).text;
        assert!(
            failures(&text.replace("\"NONE\"", "\"NOT_COORDINATOR\"")).contains("NOT_COORDINATOR")
        );
        let mut second =
            start_from(Source::Scenario(Box::new(scenario::parse(&text).unwrap())), json!({}));
        assert_eq!(heartbeat.call(&mut second).get_i16(), 0);
        assert_replays(&second);
    }
}

#[test]
fn a_long_run_saves_its_beginning_and_the_page_keeps_its_end() {
    let mut lab = start("kafka");
    let heartbeat = stable_member(&mut lab);
    lab.apply(r#"{"cluster": "add", "broker": "kafka-1"}"#).unwrap();
    for round in 2..50_100 {
        lab.advance_to(round * 3_000);
        assert_eq!(heartbeat.call(&mut lab).get_i16(), 0);
    }
    let saved = assert_replays(&lab);
    assert!(!saved.complete && saved.ends_at == 49_997 * 3_000, "{}", saved.ends_at);
    let mut session = follow(&mut follower(&lab), &lab);
    assert!(session.primary().playback().len() < 4_000);
    assert_eq!(session.outcome(Flavor::Kafka), None);
    session.seek_time(0);
    assert!(session.primary().consumers("g")[0].reading);
}

#[test]
fn past_the_history_limit_only_the_newest_inputs_are_kept() {
    let mut lab = start("kafka");
    // Incompressible, so that each request takes 1 MB of the 2 MiB.
    let noise: Vec<_> =
        (0..31_250_u32).flat_map(|index| Sha256::digest(index.to_be_bytes())).collect();
    for generation in 0..17 {
        assert!(generation != 1 || lab.updates(0).is_some());
        let sync = Request::new(14, 0).text("g").i32(generation).text("m");
        sync.i32(1).text("m").bytes(&noise).call(&mut lab);
    }
    assert!(lab.updates(0).is_none() && lab.updates(16).is_some());
    follow(&mut follower(&lab), &lab);
    let saved = assert_replays(&lab);
    assert!(!saved.complete && saved.text.len() > 15 << 20);
}

#[test]
fn only_a_recording_has_the_larger_limits_and_any_file_name() {
    for (recording, steps, bytes, stem, expected) in [
        (false, 5_000, 1 << 20, "lab", None),
        (false, 5_001, 0, "lab", Some("scenario-count")),
        (false, 1, (1 << 20) + 1, "lab", Some("scenario-file-size")),
        (false, 1, 0, "故障", Some("scenario-file-name")),
        (true, 5_001, 16 << 20, "故障", None),
        (true, 50_001, 0, "lab", Some("scenario-count")),
        (true, 1, (16 << 20) + 1, "lab", Some("scenario-file-size")),
    ] {
        let steps = vec![json!({"cluster": "heal"}); steps];
        let mut file = json!({"scenario": 1, "name": "lab", "title": "recording", "flavor": "kaas", "steps": steps});
        if recording {
            file["recording"] = true.into();
        }
        let mut text = file.to_string();
        text += &" ".repeat(usize::saturating_sub(bytes, text.len()));
        let options = ParseOptions { file_stem: Some(stem), ..ParseOptions::default() };
        let error = scenario::parse_with(&text, options).err();
        assert_eq!(error.map(|error| error.problems[0].message.key.id), expected);
    }
}

#[test]
fn a_continued_recording_does_not_reuse_the_names_of_requests() {
    let mut lab = start("kafka");
    let list = Request::new(16, 0);
    list.call(&mut lab);
    let saved = scenario::parse(&assert_replays(&lab).text.replace("lab_1", "lab_2")).unwrap();
    let mut second = start_from(Source::Scenario(Box::new(saved)), json!({}));
    list.call(&mut second);
    list.call(&mut second);
    assert!(assert_replays(&second).text.contains("lab_4"));
}

#[test]
fn simulated_consumers_and_real_requests_have_different_names() {
    let mut lab = start("kafka");
    Request::new(16, 0).call(&mut lab);
    let consumer = |id| json!({"client": "start", "id": id, "group": "lab", "topics": ["events"]});
    lab.apply(&consumer("lab-1").to_string()).unwrap();
    let error = lab.apply(&consumer("lab_1").to_string()).unwrap_err();
    assert!(error.to_string().contains("lab_1 is reserved"), "{error}");
    let saved = assert_replays(&lab).text.replace("lab-1", "lab_2");
    let source = Source::Scenario(Box::new(scenario::parse(&saved).unwrap()));
    let mut second = start_from(source, json!({}));
    Request::new(16, 0).call(&mut second);
    assert_replays(&second);
}

#[test]
fn any_metadata_of_an_offset_replays() {
    for flavor in FLAVORS {
        let mut lab = start(flavor);
        for metadata in ["a\nb", "base64:YQ==", "$x", "?"] {
            let commit = Request::new(8, 2).text("g").i32(-1).text("").i64(-1);
            commit.partition().i64(1).text(metadata).call(&mut lab);
            let mut body = Request::new(9, 1).text("g").partition().call(&mut lab);
            assert_eq!(read_text(&mut body.split_off(28)), metadata, "{flavor}");
        }
        assert_replays(&lab);
    }
}

#[test]
fn a_long_recording_can_be_translated() {
    let mut lab = start("kafka");
    for _ in 0..5_001 {
        Request::new(16, 0).call(&mut lab);
    }
    let saved = scenario::parse(&lab.scenario("lab").unwrap().text).unwrap();
    assert!(scenario::translate(&saved).unwrap().scenario.steps.len() > 5_000);
}

#[test]
fn the_sequence_diagram_counts_successful_heartbeats_and_shows_failed_ones() {
    let mut lab = start("kafka");
    let heartbeat = stable_member(&mut lab);
    for _ in 0..3 {
        heartbeat.call(&mut lab);
    }
    Request::new(12, 0).text("g").i32(1).text("unknown").call(&mut lab);
    let saved = scenario::parse(&assert_replays(&lab).text).unwrap();
    let copy = Session::open(&saved, None).unwrap().finish().unwrap();
    for session in [follow(&mut follower(&lab), &lab), copy] {
        let playback = session.primary().playback();
        let rows = Traffic::of(playback).sequence(playback, Some("g"), playback.len(), 3_000);
        assert!(
            matches!(
                rows[..],
                [
                    ..,
                    (_, SequenceRow::Routine { heartbeats: 3, .. }),
                    (_, SequenceRow::RoundTrip(_))
                ]
            ),
            "{rows:?}"
        );
    }
}

#[test]
fn the_page_edits_the_lab_and_reports_the_effect_on_real_members() {
    let options = json!({"flavor": "kafka", "config": {"offsets.topic.num.partitions": 1}});
    let mut lab = start_from(Source::Empty, options);
    stable_member(&mut lab);
    let mut follower = follower(&lab);
    let (session, kill) = (follow(&mut follower, &lab), Edit::Kill("kafka-0".into()));
    assert!(session.edit(&kill).is_err() && session.lab_steps(&Edit::Wait(1)).is_err());
    lab.apply(&session.lab_steps(&kill).unwrap()).unwrap();
    for (time, expected) in [(10_000, (false, 0, 0)), (11_000, (true, 1, 1))] {
        lab.advance_to(time);
        let outcome = follow(&mut follower, &lab).outcome(Flavor::Kafka).unwrap();
        assert_eq!((outcome.finished, outcome.moved, outcome.consumers.carried_on), expected);
    }
}

#[test]
fn the_page_shows_members_of_the_consumer_protocol() {
    let mut lab = start("kafka");
    lab.receive(1, include_bytes!("../../../../fuzz/corpus/lab/19-ConsumerGroupHeartbeat.frames"));
    let session = follow(&mut follower(&lab), &lab);
    let members = session.primary().consumers("c").iter();
    assert_eq!(members.map(|member| &*member.id).collect::<Vec<_>>(), ["m0", "m1"]);
}

#[test]
fn members_stay_visible_during_an_outage_and_in_a_copy() {
    let mut lab = start("kafka");
    let heartbeat = stable_member(&mut lab);
    lab.apply(r#"{"cluster": "add", "broker": "kafka-1"}"#).unwrap();
    heartbeat.call(&mut lab);
    let saved = scenario::parse(&assert_replays(&lab).text).unwrap();
    let copy = Session::open(&saved, None).unwrap().finish().unwrap();
    assert_eq!(copy.outcome(Flavor::Kafka).unwrap().brokers_before, 1);
    assert!(copy.primary().consumers("g")[0].reading);
    lab.apply(r#"{"cluster": "kill", "broker": "kafka-0"}"#).unwrap();
    let live = follow(&mut follower(&lab), &lab);
    assert!(live.primary().consumers("g")[0].is_rejoining());
}

#[test]
fn a_member_that_leaves_is_no_effect_of_the_last_action() {
    let mut lab = start("kafka");
    stable_member(&mut lab);
    lab.apply(r#"{"cluster": "add", "broker": "kafka-1"}"#).unwrap();
    let mut follower = follower(&lab);
    let member = follow(&mut follower, &lab).primary().consumers("g")[0].id.clone();
    assert_eq!(Request::new(13, 0).text("g").text(&member).call(&mut lab).get_i16(), 0);
    let outcome = follow(&mut follower, &lab).outcome(Flavor::Kafka);
    assert_eq!(outcome.unwrap().consumers.removed, 0);
}

#[test]
fn a_rejected_step_changes_nothing() {
    let mut lab = start("kaas");
    let kill = json!({"cluster": "kill", "broker": "kaas-0"});
    for bad in [
        json!({"cluster": "kill", "broker": "x-9"}),
        json!({"at": 5, "cluster": "heal"}),
        json!({"expectList": "kaas-0", "is": []}),
        json!(7),
        json!({"cluster": "fail", "rpc": "Fetch", "error": "NONE"}),
        json!({"cluster": "createTopic", "topic": "large", "partitions": 10_000}),
    ] {
        assert!(lab.apply(&json!([kill, bad]).to_string()).is_err());
        assert!(lab.brokers()[0].up && !assert_replays(&lab).text.contains("kill"));
    }
}

#[test]
fn scenarios_with_simulated_consumers_continue_in_either_system() {
    let paths = files("scenarios/clients");
    assert!(paths.len() > 10);
    for path in paths.iter().step_by(3) {
        for flavor in [Flavor::Kaas, Flavor::Kafka] {
            println!("{} {flavor:?}", path.display());
            let options = Options { flavor: Some(flavor), ..Options::default() };
            let mut lab = Lab::new(Source::Scenario(Box::new(parse(path))), &options).unwrap();
            lab.advance_to(10_000);
            follow(&mut follower(&lab), &lab);
            assert_replays(&lab);
        }
    }
}

#[test]
fn a_page_that_starts_from_a_checkpoint_sees_what_the_lab_does() {
    let paths = files("scenarios/clients");
    for (path, flavor) in paths.iter().step_by(2).zip(FLAVORS.iter().cycle()) {
        println!("{} {flavor}", path.display());
        let mut lab =
            start_from(Source::Scenario(Box::new(parse(path))), json!({"flavor": flavor}));
        let broker = lab.brokers()[0].id.clone();
        if !lab.brokers()[0].up {
            lab.apply(&json!({"cluster": "restart", "broker": broker}).to_string()).unwrap();
        }
        lab.apply(r#"{"cluster": "heal"}"#).unwrap();
        lab.connect(3, &broker);
        for time in 1..=2 {
            lab.receive(
                3,
                &Request::new(12, 0).text("none").i32(1).text("m").frame().repeat(2_000),
            );
            lab.advance_to(time);
        }
        let mut page = follower(&lab);
        assert!(page.received() >= 2_000);
        lab.drain_events();
        lab.apply(&json!({"cluster": "kill", "broker": broker}).to_string()).unwrap();
        lab.advance_to(60_000);
        let (session, events) = (follow(&mut page, &lab), lab.drain_events());
        assert!(!events.is_empty() && session.primary().events().ends_with(&events));
    }
}
