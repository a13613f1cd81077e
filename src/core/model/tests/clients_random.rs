//! Groups of both protocols recover from any sequence of restarts, pauses and failovers.

use orrery_model::client::ownership_log::Entry;
use orrery_scenario::{self as scenario, Playback, Scenario};
use orrery_testing::random::{Random, every_seed};
use serde_json::{Value, json};

const IDS: [&str; 3] = ["a", "b", "c"];

#[test]
fn mixed_groups_end_with_one_owner_per_partition() {
    every_seed(40, play);
}

/// The log is updated only when a consumer reports a change, so this looks for a change that goes unreported.
#[test]
fn the_ownership_log_has_what_each_consumer_owns() {
    every_seed(40, |seed, _| check_ownership_log(disturbed_group(seed)));
}

#[test]
fn the_ownership_log_notices_a_listener_that_returns_during_a_pause() {
    let file = json!({
        "scenario": 1, "name": "n", "title": "t", "flavor": "kafka",
        "config": {"groupInitialRebalanceDelayMs": 0}, "topics": {"t": 4},
        "steps": [
            {"client": "start", "id": "a", "group": "g", "assignMs": 1_000},
            {"at": 2_000, "client": "pause", "id": "a", "what": "poll"},
            {"at": 10_000, "client": "resume", "id": "a"},
        ],
    });
    check_ownership_log(scenario::parse(&file.to_string()).unwrap());
}

fn check_ownership_log(scenario: Scenario) {
    let end = scenario.steps.last().unwrap().at;
    let mut playback = Playback::start(scenario).unwrap();
    while !playback.advance(end, 1).unwrap() {
        let clients = playback.last_state().clients();
        for (id, consumer) in clients.iter() {
            let entries = clients.ownership_log().entries();
            let logged = entries.filter_map(|(_, entry)| match entry {
                Entry::Owned(owner, owned) if owner == id => Some(&owned.partitions),
                _ => None,
            });
            let owned = Vec::from_iter(consumer.consumed().cloned());
            assert_eq!(logged.last(), Some(&owned), "{id} at {}", playback.end());
        }
    }
}

fn play(seed: u64, is_verbose: bool) {
    let scenario = disturbed_group(seed);
    let report = scenario::run(&scenario, Some(seed));
    if is_verbose {
        println!("{}{}", scenario.to_text(), report.trace());
    }
    assert_eq!(report.to_text("random"), "");
}

fn disturbed_group(seed: u64) -> Scenario {
    let mut random = Random::new(seed);
    let mut steps = IDS.map(|id| start(&mut random, id)).to_vec();
    let mut now = 0;
    for _ in 0..8 {
        for mut step in disturbance(&mut random) {
            now += random.one_of(&[0, 100, 1_700, 6_000, 50_000]);
            step["at"] = now.into();
            steps.push(step);
        }
    }
    steps.push(
        json!({"at": now + 150_000, "expectReaders": "g", "is": {"unread": 0, "maxReaders": 1}}),
    );
    // Kafka ends a consumer that joins a classic group before it has selected a protocol, or that
    // returns after its group has been downgraded.
    let fatal = json!({"memberState": "FATAL", "lastError": {"$oneOf": ["UNKNOWN_SERVER_ERROR", "GROUP_ID_NOT_FOUND"]}});
    steps.extend(
        IDS.map(|id| json!({"expectClient": id, "is": {"$oneOf": [{"state": "stable"}, fatal]}})),
    );
    let file = json!({
        "scenario": 1, "name": "n", "title": "t", "flavor": "kafka", "elections": "auto",
        "config": {"groupInitialRebalanceDelayMs": 0},
        "brokers": ["b0", "b1"], "topics": {"t": 4, "u": 2}, "steps": steps,
    });
    scenario::parse(&file.to_string()).unwrap()
}

fn start(random: &mut Random, id: &str) -> Value {
    let (setting, value) =
        random.one_of(&[("groupProtocol", "consumer"), ("assignor", "cooperative-sticky")]);
    json!({
        "client": "start", "id": id, "group": "g", setting: value, "maxPollIntervalMs": 20_000,
        "pollMs": random.one_of(&[0, 700, 6_000]), "autoCommitIntervalMs": random.one_of(&[None, Some(5_000)]),
        "pollsWhenIdle": random.one_of(&[false, true]), "assignMs": random.one_of(&[0, 0, 300]), "revokeMs": random.one_of(&[0, 0, 300]),
    })
}

/// A step and the one that ends its effect.
fn disturbance(random: &mut Random) -> [Value; 2] {
    let (id, broker) = (random.one_of(&IDS), random.one_of(&["b0", "b1"]));
    let heal = json!({"cluster": "heal"});
    match random.below(6) {
        0 => [json!({"client": random.one_of(&["stop", "crash"]), "id": id}), start(random, id)],
        1 => [
            json!({"client": "pause", "id": id, "what": random.one_of(&["poll", "process"])}),
            json!({"client": "resume", "id": id}),
        ],
        2 => [
            json!({"cluster": "kill", "broker": broker}),
            json!({"cluster": "restart", "broker": broker, "loadMs": 300}),
        ],
        3 => [
            json!({"cluster": "lose", "id": id, "what": random.one_of(&["request", "answer"])}),
            heal,
        ],
        4 => [json!({"cluster": "delay", "id": id, "what": "answer", "byMs": 900}), heal],
        _ => [&["u"][..], &["t", "u"]]
            .map(|topics| json!({"client": "subscribe", "id": id, "topics": topics})),
    }
}
