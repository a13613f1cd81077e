//! The inspector's questions about a group, in both systems.

use std::sync::Arc;

use orrery_model::assignor::Why;
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health::{self, Alive, Dead, Draining};
use orrery_model::protocol::Timer;
use orrery_model::protocol::api::ApiKey;
use orrery_model::protocol::api::consumer_group::GroupType;
use orrery_model::protocol::group::GroupState;
use orrery_model::sim::Simulation;
use orrery_scenario::{self as scenario, Playback};
use orrery_session::view::inspect::{
    self, Activity, FileStatus, Hypothesis, NewGroupIds, OwnerReason, Pending,
};
use serde_json::{Value, json};

const FLAVORS: [&str; 2] = ["kaas", "kafka"];

fn play(mut scenario: Value, end: u64) -> Playback {
    let head = json!({"scenario": 1, "name": "inspect", "title": "Inspect", "flavor": "kaas", "topics": {"t": 3}});
    for (key, value) in head.as_object().unwrap() {
        scenario.as_object_mut().unwrap().entry(key).or_insert(value.clone());
    }
    let playback = Playback::new(scenario::parse(&scenario.to_string()).unwrap(), end).unwrap();
    assert_eq!(playback.rejected_steps(), []);
    playback
}

/// The consumers `a` and `b` of `search`, then `steps`.
fn two_consumers(flavor: &str, steps: &[Value], end: u64) -> Playback {
    let starts = ["a", "b"].map(|id| json!({"client": "start", "id": id, "group": "search"}));
    let steps = [&starts, steps].concat();
    play(
        json!({"flavor": flavor, "brokers": ["kaas-0", "kaas-1", "kaas-2"], "elections": "auto", "steps": steps}),
        end,
    )
}

fn assignment(epoch: i64, version: i64, broker: &str) -> String {
    let brokers = [0, 1, 2, 3, 4].map(|slot| {
        json!({"id": format!("kaas-{slot}"), "health": if slot == 3 { "dead" } else { "alive" }, "lastSeen": ""})
    });
    json!({
        "controllerEpoch": epoch, "assignmentVersion": version, "generatedAt": "", "controller": "kaas-0", "brokers": brokers,
        "partitions": [], "consumerGroups": [{"groupId": "risk.limits", "broker": broker, "epoch": 1}],
    })
    .to_string()
}

/// Five brokers with kaas-3 dead. `risk.limits` is pinned to kaas-1; `audit.trail` has only offsets.
fn five_brokers(steps: &[Value]) -> Playback {
    let offsets = r#"{"offsets":{"t/0":5}}"#;
    let volume = json!({
        "assignment.json": assignment(3, 41, "kaas-1"),
        "__consumer_offsets/risk.limits.json": offsets,
        "__consumer_offsets/audit.trail.json": offsets,
    });
    play(json!({"volume": volume, "steps": steps}), 0)
}

/// kaas-1 is draining and has not loaded version 42, which moves `risk.limits` away from it.
fn rolling_restart(later: &[Value]) -> Playback {
    let steps = [
        json!({"cluster": "addGroups", "groups": ["risk.limits"]}),
        json!({"cluster": "drain", "broker": "kaas-1"}),
        json!({"cluster": "recompute", "apply": ["kaas-0", "kaas-2", "kaas-4"]}),
    ];
    five_brokers(&[&steps, later].concat())
}

fn last(playback: &Playback) -> Simulation {
    playback.state_at(playback.len())
}

fn texts(messages: &[Message]) -> Vec<String> {
    messages.iter().map(Message::text).collect()
}

#[test]
fn a_fallback_is_explained_with_the_broker_that_disagrees() {
    let placement = inspect::placement(last(&rolling_restart(&[])).system(), "audit.trail");
    assert_eq!(
        texts(&placement.steps),
        [
            "Not pinned in assignment.json.",
            "FNV-1a 3255480166 mod 5 brokers = slot 1, kaas-1.",
            "kaas-1 is draining. 3 brokers are alive; slot 1 mod 3 picks the second of [kaas-0, kaas-2, kaas-4], so the fallback is kaas-2.",
        ]
    );
    assert_eq!(
        texts(&placement.warnings),
        ["FindCoordinator on kaas-1 returns kaas-1 (version 41)."]
    );
}

#[test]
fn a_file_that_is_not_loaded_is_told_apart_from_the_loaded_one() {
    for (text, status) in [
        (assignment(3, 42, "kaas-4"), FileStatus::Pending(42)),
        (assignment(3, 41, "kaas-4"), FileStatus::NotNewer(41)),
        (assignment(2, 50, "kaas-4"), FileStatus::StaleEpoch(3)),
        ("{".to_owned(), FileStatus::Unreadable),
    ] {
        let simulation = last(&five_brokers(&[
            json!({"cluster": "putFile", "path": "assignment.json", "text": text}),
        ]));
        let placement = inspect::placement(simulation.system(), "risk.limits");
        assert_eq!(placement.coordinator.as_deref(), Some("kaas-1"));
        assert_eq!(
            placement.steps[1].text(),
            "Pinned to kaas-1 in the assignment that brokers have loaded (version 41)."
        );
        let file = if status == FileStatus::Unreadable {
            ""
        } else {
            "The file on the volume places it on kaas-4. "
        };
        assert_eq!(texts(&placement.warnings), [format!("{file}{}", status.message().text())]);
    }
}

#[test]
fn kafka_is_explained_by_hash_code_partition_and_leader() {
    let placement = inspect::placement(last(&two_consumers("kafka", &[], 0)).system(), "search");
    assert_eq!(
        texts(&placement.steps),
        [
            "The group id's hashCode is -906336856.",
            "abs(hashCode) mod 50 = partition 6 of __consumer_offsets.",
            "The leader of partition 6 is broker-0.",
        ]
    );
}

#[test]
fn a_kafka_failover_is_predicted_awaited_and_recorded() {
    let at = |end| {
        two_consumers("kafka", &[json!({"at": 10_000, "cluster": "kill", "broker": "kaas-0"})], end)
    };
    let predicted = inspect::what_if(last(&at(9_000)).system(), "search", "kaas-3");
    assert_eq!(
        predicted.moves,
        [(Hypothesis::Health("kaas-0".to_owned(), vec![Dead]), Some("kaas-1".to_owned()))]
    );
    assert_eq!(predicted.stays.len(), 3);
    let waiting = inspect::waiting_for(&last(&at(12_000)), "search", 12_000);
    assert_eq!(waiting.text(), "Waiting 7 s more for the election of a new partition leader.");
    let terms = inspect::terms(&at(30_000), &"search".into());
    let terms: Vec<_> = terms.iter().map(|term| (term.at, term.broker.as_deref())).collect();
    assert_eq!(terms, [(0, Some("kaas-0")), (19_000, Some("kaas-1"))]);
}

#[test]
fn changes_with_the_same_outcome_are_merged() {
    let health = |id: &str, healths: &[Health]| Hypothesis::Health(id.to_owned(), healths.to_vec());
    let removed = |id: &str| Hypothesis::Remove(id.to_owned());
    let to = |change, broker: &str| (change, Some(broker.to_owned()));
    let found = inspect::what_if(last(&rolling_restart(&[])).system(), "audit.trail", "kaas-5");
    assert_eq!(
        found.moves,
        [
            to(health("kaas-0", &[Draining, Dead]), "kaas-4"),
            to(health("kaas-2", &[Draining, Dead]), "kaas-4"),
            to(removed("kaas-1"), "kaas-4"),
            to(Hypothesis::Add("kaas-5".to_owned()), "kaas-4"),
            to(health("kaas-1", &[Alive]), "kaas-1"),
            to(removed("kaas-2"), "kaas-0"),
            (Hypothesis::Entry { replaces: false }, None),
        ]
    );
    assert_eq!(
        found.stays,
        [
            health("kaas-1", &[Dead]),
            health("kaas-3", &[Alive, Draining]),
            health("kaas-4", &[Draining, Dead]),
            removed("kaas-0"),
            removed("kaas-3"),
            removed("kaas-4"),
        ]
    );
}

#[test]
fn a_stale_copy_is_removed_when_its_broker_reloads() {
    let pending =
        |playback: &Playback| inspect::pending_for_group(last(playback).system(), "risk.limits");
    let [Pending::Reload(reload)] = &pending(&rolling_restart(&[]))[..] else {
        panic!("expected one reload")
    };
    assert_eq!((&*reload.broker, reload.version, reload.at), ("kaas-1", Some(42), None));

    let reloaded = rolling_restart(&[json!({"cluster": "apply"})]);
    assert_eq!(pending(&reloaded), []);
    let transitions = inspect::state_transitions(&reloaded, "risk.limits");
    let transitions: Vec<_> =
        transitions.iter().map(|transition| (transition.to, transition.rule)).collect();
    assert_eq!(transitions, [(Some(GroupState::Empty), "lazy-creation"), (None, "sweep")]);
    let terms = inspect::terms(&reloaded, &"risk.limits".into());
    let terms: Vec<_> = terms
        .iter()
        .map(|term| (term.version, term.broker.as_deref(), term.reason.is_some()))
        .collect();
    assert_eq!(terms, [(Some(41), Some("kaas-1"), false), (Some(42), Some("kaas-2"), true)]);
}

#[test]
fn offsets_come_from_the_file_until_the_coordinator_loads_them() {
    let offsets =
        |later: &[Value]| inspect::offsets(last(&rolling_restart(later)).system(), "risk.limits");
    let cold = offsets(&[]);
    assert_eq!(cold.rows[&("t".into(), 0)].committed, Some(5));
    assert_eq!(cold.warnings[0].key.id, "inspect-offsets-not-loaded");
    let warm = offsets(&[json!({"client": "start", "id": "a", "group": "risk.limits"})]);
    let warnings = Vec::from_iter(warm.warnings.iter().map(|warning| warning.key.id));
    // A former coordinator still has the offsets.
    assert_eq!((warm.rows, warnings), (cold.rows, vec!["inspect-offsets-stale-cache"]));
}

#[test]
fn each_state_of_a_rebalance_says_what_it_waits_for() {
    for flavor in FLAVORS {
        let playback = two_consumers(
            flavor,
            &[json!({"at": 10_000, "client": "start", "id": "c", "group": "search"})],
            20_000,
        );
        let transitions = inspect::state_transitions(&playback, "search");
        let waits: Vec<_> = transitions
            .iter()
            .filter(|transition| transition.at >= 10_000)
            .map(|transition| {
                inspect::waiting_for(
                    &playback.state_at(transition.position),
                    "search",
                    transition.at,
                )
                .text()
            })
            .collect();
        // kaas elects the first member to join in each generation; Kafka keeps its leader.
        let leader = if flavor == "kaas" { "c" } else { "a" };
        assert_eq!(
            waits,
            [
                "Waiting up to 300 s for a, b to rejoin.",
                &format!("Waiting for the leader, {leader}, to send the assignment in SyncGroup."),
                "Generation 2, 3 members.",
            ]
        );
    }
}

#[test]
fn a_stable_group_names_the_member_that_will_time_out() {
    for flavor in FLAVORS {
        for (what, activity, expected) in [
            (
                "poll",
                Activity::Stalled,
                "b is not polling. It exceeds max.poll.interval.ms in 300 s.",
            ),
            ("process", Activity::Frozen, "b sends no heartbeats. Its session expires in 44 s."),
        ] {
            let simulation = last(&two_consumers(
                flavor,
                &[json!({"at": 10_000, "client": "pause", "id": "b", "what": what})],
                10_000,
            ));
            assert_eq!(inspect::waiting_for(&simulation, "search", 10_000).text(), expected);
            let activities: Vec<_> = inspect::consumers(&simulation, "search")
                .iter()
                .map(|consumer| consumer.activity)
                .collect();
            assert_eq!(activities, [Activity::Reading, activity]);
        }
    }
}

#[test]
fn a_rebalancing_group_shows_its_deferred_requests_and_timers() {
    for (flavor, join_timer) in [("kaas", Timer::Round), ("kafka", Timer::JoinPhase)] {
        let start = json!({"at": 10_000, "client": "start", "id": "c", "group": "search"});
        let simulation = last(&two_consumers(flavor, &[start], 10_000));
        let group = simulation.cluster().resident_group("search").unwrap();
        assert_eq!(
            (group.state(), group.generation(), group.member_count()),
            (GroupState::PreparingRebalance, 1, 3)
        );
        let members = group.members().into_iter();
        let deferred: Vec<_> = members
            .filter_map(|member| Some((&**member.client_id, member.pending_request?)))
            .collect();
        assert_eq!(deferred, [("c", ApiKey::JoinGroup)]);
        assert!(group.assigned_partitions().is_empty());
        let mut timers = simulation.cluster().group_timers("search");
        timers.retain(|timer| timer.what != Timer::Session);
        let timers: Vec<_> = timers.iter().map(|timer| (timer.what, timer.at)).collect();
        assert_eq!(timers, [(join_timer, 310_000)]);
    }
}

#[test]
fn a_consumer_protocol_group_lists_its_members_like_a_classic_one() {
    let start = json!({"client": "start", "id": "a", "group": "g", "groupProtocol": "consumer"});
    let simulation = last(&play(json!({"flavor": "kafka", "steps": [start]}), 10_000));
    let group = simulation.cluster().resident_group("g").unwrap();
    assert_eq!(
        (group.group_type(), group.state(), group.leader()),
        (GroupType::Consumer, GroupState::Stable, None)
    );
    let [member] = group.members()[..] else { panic!("expected one member") };
    let described = group.consumer_group().unwrap();
    assert_eq!((member.id, &**member.client_id), (&described.members[0].member_id, "a"));
    assert!(inspect::session_ends(simulation.system(), "g").contains_key(member.id));
}

#[test]
fn a_kaas_group_stays_with_its_coordinator_until_a_broker_loads_the_move() {
    let simulation = last(&five_brokers(&[
        json!({"cluster": "addGroups", "groups": ["risk.limits"]}),
        json!({"cluster": "drain", "broker": "kaas-1"}),
        json!({"cluster": "recompute", "apply": []}),
    ]));
    let cluster = simulation.cluster();
    assert_ne!(cluster.coordinator_of("risk.limits").unwrap(), "kaas-1".into());
    assert_eq!(cluster.coordinator("risk.limits"), Some("kaas-1"));
    assert_eq!(cluster.group_state("risk.limits"), Some(GroupState::Empty));
    assert!(cluster.resident_group_on("risk.limits", "kaas-0").is_none());
}

fn owner_reasons(playback: &Playback) -> Vec<OwnerReason> {
    let simulation = last(playback);
    let group = simulation.cluster().resident_group("search").unwrap();
    let members = group.members();
    assert_eq!(inspect::protocol_support(&members), [("range", 2)]);
    assert_eq!(members[0].subscribed_topics("range").unwrap(), ["t"]);
    let owners = inspect::partition_owners(simulation.cluster().partition_counts(), &*group);
    owners.into_values().map(|owner| owner.reason).collect()
}

#[test]
fn partitions_have_the_reason_of_their_assignor() {
    for flavor in FLAVORS {
        assert_eq!(
            owner_reasons(&two_consumers(flavor, &[], 10_000)),
            [Why::Share, Why::Extra, Why::Share].map(OwnerReason::Assignor)
        );
    }
}

#[test]
fn an_assignment_that_differs_from_the_assignor_is_reported() {
    let join = |name: &str| {
        json!({
            "as": name, "broker": "kaas-1", "clientId": name, "request": "JoinGroup", "apiVersion": 5,
            "body": {"groupId": "search", "memberId": name, "protocols": [{"name": "range", "subscription": {"topics": ["t"]}}]},
        })
    };
    let sync = json!({
        "at": 3_000, "broker": "kaas-1", "request": "SyncGroup", "member": "a",
        "body": {"assignments": [{"memberId": "b", "assignedPartitions": {"t": [0, 2]}}]},
    });
    let playback = play(json!({"steps": [join("a"), join("b"), sync]}), 3_000);
    assert_eq!(
        owner_reasons(&playback),
        [OwnerReason::Overridden("a".into()), OwnerReason::Assignor(Why::Share)]
    );
}

#[test]
fn a_later_group_and_a_removed_broker_are_found() {
    let playback = five_brokers(&[
        json!({"cluster": "addGroups", "groups": ["new"]}),
        json!({"cluster": "remove", "broker": "kaas-3"}),
    ]);
    assert_eq!(inspect::position_with_group(&playback, "new"), Some(1));
    assert_eq!(inspect::position_with_group(&playback, "never"), None);
    assert_eq!(inspect::position_with_broker(&playback, "kaas-3"), Some(0));
}

#[test]
fn pasted_ids_are_split_as_people_write_them() {
    let ids = |ids: &[&str]| ids.iter().copied().map(Arc::from).collect::<Vec<Arc<str>>>();
    for text in ["a\r\n\r\n b \n", "a, b", "a b", "a,\nb", r#"["a", "b"]"#, r#""a", "b""#] {
        assert_eq!(inspect::parse_group_ids(text), ids(&["a", "b"]), "{text}");
    }
    assert_eq!(
        inspect::parse_group_ids("my group\n\" a,b \"\n7"),
        ids(&["my group", " a,b ", "7"])
    );
    for text in
        ["a b\nc d\n", "a, b,\nc, d", "a;b\r\nc\td", "a，b\nc、d", "\"a\", \"b\",\n\"c\", d"]
    {
        assert_eq!(inspect::parse_group_ids(text), ids(&["a", "b", "c", "d"]), "{text}");
    }
    let awkward = ids(&["x/y", "a, b/c", "my group/1", "\"q\"", "two\nlines", ""]);
    for count in 1..=awkward.len() {
        let written = inspect::write_group_ids(&awkward[..count]);
        assert_eq!(inspect::parse_group_ids(&written), awkward[..count]);
    }
    let split = NewGroupIds::of(
        &ids(&["a", "a", "old", "x/y"]),
        |id| id == "old",
        Some(orrery_model::protocol::version::Version::V0_3_7),
    );
    assert_eq!((split.new, split.duplicates, split.unstorable), (ids(&["a"]), 2, ids(&["x/y"])));
    assert_eq!(inspect::ranges(&[0, 1, 2, 5]), "0–2, 5");
}
