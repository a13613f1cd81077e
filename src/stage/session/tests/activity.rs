//! Lanes, traffic, listings and impact of recorded runs.

use orrery_model::client::ImpactTotals;
use orrery_scenario::Playback;
use orrery_session::view::activity::{
    LaneOwner, Listing, Phase, SequenceRow, Traffic, is_error, lanes,
};
use serde_json::{Value, json};

/// Runs steps on three brokers with automatic elections.
pub fn play(flavor: &str, steps: &Value, end: u64) -> Playback {
    let mut file = json!({
        "scenario": 1, "name": "s", "title": "s", "flavor": flavor, "elections": "auto",
        "brokers": ["kaas-0", "kaas-1", "kaas-2"], "steps": steps,
    });
    if flavor == "kaas" {
        file["clock"] = json!("auto");
    }
    Playback::new(orrery_scenario::parse(&file.to_string()).unwrap(), end).unwrap()
}

/// The coordinator of billing crashes at 10 s.
fn failover(flavor: &str) -> Playback {
    let start = json!({"client": "start", "id": "c", "group": "billing"});
    let healthy = play(flavor, &json!([start]), 0).state_at(0);
    let broker = healthy.cluster().coordinator_of("billing");
    let other = json!({"client": "start", "id": "d", "group": "orders"});
    play(
        flavor,
        &json!([start, other, {"at": 10_000, "cluster": "kill", "broker": broker}]),
        30_000,
    )
}

fn sequence(playback: &Playback, now: u64) -> Vec<String> {
    let traffic = Traffic::of(playback);
    let rows = traffic.sequence(playback, Some("billing"), playback.frames_by(now), now);
    let describe = |(_, row): (u64, SequenceRow)| match (
        row,
        row.exchange().map(|index| &traffic.exchanges[index]),
    ) {
        (SequenceRow::Note(event), _) => playback.events()[event].what.name().to_owned(),
        (SequenceRow::Request(_), Some(exchange)) => {
            format!("{} to {}", exchange.api.unwrap(), exchange.broker)
        }
        (SequenceRow::Pending(_), Some(exchange)) => format!("{} pending", exchange.api.unwrap()),
        (_, Some(exchange)) => {
            format!("{} {:?}", exchange.api.unwrap(), exchange.reply.as_ref().unwrap().summary)
        }
        _ => format!("{row:?}"),
    };
    rows.into_iter().map(describe).collect()
}

#[test]
fn the_sequence_shows_one_group_and_folds_its_heartbeats() {
    let playback = failover("kaas");
    let joining =
        ["FindCoordinator Coordinator(\"kaas-1\")", "JoinGroup to kaas-1", "StateChanged"];
    assert_eq!(sequence(&playback, 1000), [&joining[..], &["JoinGroup pending"]].concat());
    assert_eq!(
        sequence(&playback, 12_000)[joining.len()..],
        [
            "StateChanged",
            "JoinGroup Joined(1, true)",
            "SyncGroup to kaas-1",
            "StateChanged",
            "SyncGroup Partitions(4)",
            "OffsetFetch Code(None)",
            "Routine { heartbeats: 2, commits: 0, retries: 0 }",
            "BrokerStopped",
            "Heartbeat Disconnected",
        ]
    );
}

#[test]
fn retries_during_a_kafka_failover_are_folded() {
    let rows = sequence(&failover("kafka"), 15_000);
    let crash = rows.iter().position(|row| row == "BrokerStopped").unwrap();
    let kinds: Vec<_> =
        rows[crash + 1..].iter().map(|row| row.split(' ').next().unwrap()).collect();
    assert_eq!(kinds, ["Heartbeat", "FindCoordinator", "Routine"]);
}

#[test]
fn unnamed_lost_and_delayed_steps_appear_in_the_sequence() {
    let steps = json!([
        {"request": "Heartbeat", "broker": "kaas-0", "body": {"groupId": "billing"}, "requestDelayMs": 500},
        {"request": "ListGroups", "as": "lost", "lose": "request"},
    ]);
    assert_eq!(
        sequence(&play("kaas", &steps, 1000), 1000),
        [
            "Heartbeat to kaas-0",
            "ListGroups to kaas-0",
            "Heartbeat Code(NotCoordinator)",
            "ListGroups pending"
        ]
    );
}

#[test]
fn a_consumer_rejoins_after_a_failover_in_kaas_but_not_in_kafka() {
    for (flavor, joins) in [("kaas", 2), ("kafka", 1)] {
        let lanes = lanes(&failover(flavor), &["billing".into()]);
        let states = |owner| {
            let phases = lanes[&owner].bands.iter().map(|band| match &band.phase {
                Phase::Consumer(state) => state.as_str(),
                Phase::Group(state, _) => state.as_str(),
                _ => "unloaded",
            });
            phases.collect::<Vec<_>>()
        };
        let consumer = states(LaneOwner::Consumer("c".into()));
        assert_eq!(consumer.iter().filter(|state| **state == "rebalancing").count(), joins);
        assert_eq!(consumer.last(), Some(&"stable"));
        assert_eq!(lanes[&LaneOwner::Consumer("c".into())].marks.len(), 1);
        let group = states(LaneOwner::Group("billing".into()));
        assert_eq!(group[..3], ["PreparingRebalance", "Stable", "unloaded"]);
        assert_eq!(group[3..], ["PreparingRebalance", "Stable"][2 - joins..]);
    }
}

#[test]
fn the_member_id_handshake_is_neither_an_error_nor_a_cost() {
    let playback =
        play("kafka", &json!([{"client": "start", "id": "c", "group": "billing"}]), 9000);
    assert!(sequence(&playback, 9000).contains(&"JoinGroup Code(MemberIdRequired)".to_owned()));
    assert!(!playback.events().iter().any(is_error));
    let totals = ImpactTotals::of(playback.impact(playback.len()).values());
    let only_the_handshake =
        ImpactTotals { errors: [("MEMBER_ID_REQUIRED", 1)].into(), ..ImpactTotals::default() };
    assert_eq!(totals, only_the_handshake);
    assert_eq!(totals.error_count(), 0);
}

#[test]
fn a_group_is_not_listed_between_a_crash_and_its_failover() {
    for flavor in ["kaas", "kafka"] {
        let playback = failover(flavor);
        let is_listed = |at| {
            Listing::of(&playback.state_at(playback.frames_by(at))).groups.contains_key("billing")
        };
        assert_eq!([9000, 10_000, 30_000].map(is_listed), [true, false, true]);
    }
}
