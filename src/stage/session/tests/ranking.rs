//! The comparison of one group's protocols over several timer phases.

use orrery_measure::answer::Answer;
use orrery_model::client::Settings;
use orrery_model::sim::complete;
use orrery_session::{Job, default_settings};

use crate::support::*;

fn ranking(systems: Systems, edit: Edit) -> Answer {
    let session = after(&shown(&example(), systems), [edit]);
    let variations = session.protocol_variations(Some("billing"));
    complete(session.ranking("billing", &variations, async |job| job.and_then(Job::finish)))
        .unwrap()
        .answer
}

fn details(ranking: &Answer) -> String {
    let all = ranking.reason.iter().chain(&ranking.limits).chain(&ranking.notes);
    all.map(|detail| detail.text()).collect()
}

/// The number of variations whose unconsumed time is known.
fn measured(ranking: &Answer) -> usize {
    let mut rows = ranking.costs.hidden_rows.iter().chain(&ranking.costs.rows);
    rows.next().unwrap().values.iter().filter(|value| value.number.is_some()).count()
}

#[test]
fn the_headline_states_the_difference_and_the_reason_says_where_it_turns() {
    for (systems, count) in [(Systems::Kaas, 2), (Systems::Kafka, 3)] {
        let ranking = ranking(systems, add_consumers("billing", 1));
        let headline = ranking.conclusion.text();
        // In Apache Kafka, the range of KIP-848 reaches down to that of the eager protocol.
        let expected = match systems {
            Systems::Kaas => {
                "billing: Eager is better than Cooperative, with 0 partition-seconds without a consumer instead of 6"
            }
            _ => "No protocol is clearly best",
        };
        assert!(headline.starts_with(expected), "{headline}");
        assert!(ranking.limits[0].text().ends_with(" is better than Eager."));
        assert_eq!(measured(&ranking), count);
        assert!(details(&ranking).contains("takes over a partition in 0 ms."));
        let explains_kaas = details(&ranking).contains("ConsumerGroupHeartbeat");
        assert_eq!(explains_kaas, systems == Systems::Kaas);
    }
}

#[test]
fn the_details_name_the_range_of_consumers_that_take_different_times() {
    let slower = Edit::AddConsumers {
        group: "billing".into(),
        count: 1,
        settings: Some(Box::new(Settings {
            assign_ms: 1_500,
            ..default_settings(&"billing".into())
        })),
    };
    let slower = ranking(Systems::Kafka, slower);
    assert_eq!(measured(&slower), 3);
    assert!(details(&slower).contains("takes over a partition in 0–1,500 ms"));
    // The turn is that of consumers that all take the same time, so it does not depend on their own.
    let turn = |ranking: &Answer| {
        let text = ranking.conclusion.text() + &details(ranking);
        let (_, rest) = text.split_once(" about ").unwrap();
        rest.split_once(" ms").unwrap().0.to_owned()
    };
    let uniform = ranking(Systems::Kafka, add_consumers("billing", 1));
    assert_eq!(turn(&slower), turn(&uniform));
}

#[test]
fn a_winner_that_loses_with_varying_batches_is_named_with_that_condition() {
    let start = |at: u32, id: u32| {
        serde_json::json!({
            "at": at, "client": "start", "id": format!("c-{id}"), "group": "g", "pollMs": 4_000,
        })
    };
    let steps = Vec::from_iter((0..6).map(|id| start(0, id)).chain([start(40_000, 6)]));
    let file = serde_json::json!({
        "scenario": 1, "name": "n", "title": "t", "flavor": "kafka", "topics": {"t": 12}, "steps": steps,
    });
    let scenario = orrery_scenario::parse(&file.to_string()).unwrap();
    let session = Session::open(&scenario, None).unwrap().finish().unwrap();
    let variations = session.protocol_variations(Some("g"));
    let finish = async |job: Result<Job, _>| job.and_then(Job::finish);
    let ranking = complete(session.ranking("g", &variations, finish)).unwrap().answer;
    assert_eq!(
        ranking.conclusion.text(),
        "g: Eager is best, with 0 partition-seconds without a consumer against 4 to 8 for Cooperative; Cooperative would be best if batches varied by 30 %"
    );
}

#[test]
fn the_offered_edit_tells_level_variations_apart_and_a_slow_takeover_reverses_the_winner() {
    let start = after(&Session::empty().unwrap(), [add_groups("g", NewGroups::Consumers(2))]);
    let headline = |session: &Session, variations: &[_]| {
        let ranking = session.ranking("g", variations, async |job| job.and_then(Job::finish));
        complete(ranking).unwrap().answer.conclusion.text()
    };
    let protocols = start.protocol_variations(None);
    let level = " do not differ";
    assert!(headline(&start, &protocols).ends_with(level));
    let [joined, _] = [&protocols, &start.membership_variations(None)].map(|variations| {
        let edited = after(&start, start.revealing_edit("g", variations[0]));
        assert!(!headline(&edited, variations).ends_with(level));
        edited
    });
    let slow = joined.with_takeover("g", 2_000).unwrap().finish().unwrap();
    let again = slow.with_takeover("g", 2_000).unwrap().finish().unwrap();
    assert_eq!(again.end(), slow.end());
    let undone = slow.undo().unwrap().finish().unwrap();
    assert_eq!(undone.actions(), joined.actions());
    let redone = undone.redo().unwrap().finish().unwrap();
    assert_eq!(redone.actions(), slow.actions());
    let once = after(&undone, [add_consumers("g", 1)]);
    let twice = after(&once, [add_consumers("g", 1)]);
    assert_eq!(twice.undo().unwrap().finish().unwrap().actions(), once.actions());
    let winner = headline(&slow, &protocols);
    assert!(winner.starts_with("g: Eager is worse than Cooperative"), "{winner}");
}

#[test]
fn a_turn_between_runs_that_do_not_differ_clearly_names_no_winner() {
    for systems in [Systems::Kaas, Systems::Kafka] {
        let text = details(&ranking(systems, consumer("billing-1", Command::Crash)));
        assert!(text.contains("takes over a partition"), "{text}");
        assert!(!text.contains("Below about"), "{text}");
    }
}
