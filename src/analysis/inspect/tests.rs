use std::sync::Arc;

use serde_json::json;

use super::*;
use crate::analysis::explain;
use crate::assignor::Why;
use crate::kaas::assignment::Health;
use crate::kaas::command::{Apply, ApplyWord, Command, Setup};
use crate::protocol::rules::Rules;
use crate::scenario;
use crate::scenario::editing::{Edit, EditHistory};

/// Five brokers. kaas-3 is dead; kaas-1 is draining and has not loaded version 42, which moves the active
/// group `risk.limits` away from it. `audit.trail` has only an offsets file.
fn rolling_restart() -> EditHistory {
    let brokers = [0, 1, 2, 3, 4].map(|slot| {
        let health = if slot == 3 { "dead" } else { "alive" };
        json!({"id": format!("kaas-{slot}"), "health": health, "lastSeen": ""})
    });
    let assignment = json!({
        "controllerEpoch": 3,
        "assignmentVersion": 41,
        "generatedAt": "",
        "controller": "kaas-0",
        "brokers": brokers,
        "partitions": [],
        "consumerGroups": [{"groupId": "risk.limits", "broker": "kaas-1", "epoch": 1}],
    });
    let offsets = json!({"offsets": {"orders/0": 5}});
    let files = [
        ("assignment.json", &assignment),
        ("__consumer_offsets/risk.limits.json", &offsets),
        ("__consumer_offsets/audit.trail.json", &offsets),
    ];
    let volume = files
        .map(|(path, json)| (path.to_owned(), json.to_string()))
        .into();
    let mut session = EditHistory::new(Setup {
        volume,
        ..Setup::default()
    })
    .unwrap();
    let groups = vec!["risk.limits".to_owned()];
    session.push(Edit::Touch { groups }).unwrap();
    for command in [
        Command::Drain {
            broker: "kaas-1".to_owned(),
        },
        Command::Recompute {
            apply: Some(Apply::Word(ApplyWord::None)),
        },
        Command::Apply {
            broker: Some(["kaas-0", "kaas-2", "kaas-4"].map(str::to_owned).to_vec()),
        },
    ] {
        session.push(Edit::Command { command }).unwrap();
    }
    session
}

fn reload(session: &mut EditHistory) {
    let command = Command::Apply { broker: None };
    session.push(Edit::Command { command }).unwrap();
}

fn outcomes_for(group: &str) -> Outcomes {
    let session = rolling_restart();
    let view = session.cluster().reference().unwrap();
    let trials = explain::trials(view, group, &Rules::default(), "kaas-5");
    outcomes(trials, view.owner(group).broker)
}

#[test]
fn brokers_on_an_older_version_name_another_coordinator() {
    let mut session = rolling_restart();
    let answers = |session: &EditHistory| -> Vec<_> {
        coordinator_answers(session.cluster(), "risk.limits")
            .into_iter()
            .map(|answer| {
                (
                    answer.coordinator.unwrap().to_string(),
                    answer.version,
                    answer.brokers.len(),
                )
            })
            .collect()
    };
    let late = ("kaas-1".to_owned(), Some(41), 1);
    assert_eq!(
        answers(&session),
        [("kaas-2".to_owned(), Some(42), 3), late]
    );
    reload(&mut session);
    assert_eq!(answers(&session), [("kaas-2".to_owned(), Some(42), 4)]);
}

#[test]
fn changes_with_the_same_outcome_are_merged() {
    use Health::{Alive, Dead, Draining};
    let health = |id: &str, healths: &[Health]| Hypothesis::Health(id.to_owned(), healths.to_vec());
    let removed = |id: &str| Hypothesis::Remove(id.to_owned());
    let to = |act, broker: &str| (act, Some(broker.to_owned()));
    let found = outcomes_for("audit.trail");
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
    let mut session = rolling_restart();
    let next = |session: &EditHistory| {
        let cluster = session.cluster();
        pending_for_group(
            cluster,
            "risk.limits",
            &stale_copies(cluster, "risk.limits"),
        )
    };
    let summary: Vec<_> = next(&session)
        .iter()
        .map(|next| match next {
            Pending::Reload(reload) => (reload.broker.to_string(), reload.version, reload.at),
            Pending::Timer(due) => (due.broker.to_string(), None, Some(due.at)),
        })
        .collect();
    assert_eq!(summary, [("kaas-1".to_owned(), Some(42), None)]);
    reload(&mut session);
    assert_eq!(next(&session), []);
    let transitions: Vec<_> = state_transitions(session.events(), "risk.limits", "kaas-1")
        .into_iter()
        .map(|transition| (transition.from, transition.to, transition.rule))
        .collect();
    assert_eq!(
        transitions,
        [
            (ResidentState::Absent, ResidentState::Empty, "lazy-creation"),
            (ResidentState::Empty, ResidentState::Absent, "sweep")
        ]
    );
}

#[test]
fn offsets_of_a_cold_coordinator_come_from_the_file() {
    let mut session = rolling_restart();
    let offsets = |session: &EditHistory| {
        let offsets = session
            .cluster()
            .group_offsets("risk.limits", Some("kaas-2"));
        (offsets.memory.is_some(), offset_rows(&offsets))
    };
    let cold = offsets(&session);
    assert_eq!((cold.0, cold.1.len()), (false, 1));
    reload(&mut session);
    session
        .push(Edit::Touch {
            groups: vec!["risk.limits".to_owned()],
        })
        .unwrap();
    assert_eq!(offsets(&session), (true, cold.1));
}

fn synced_group(sync: &str) -> EditHistory {
    let join = |name: &str| {
        format!(
            r#"{{"as":"{name}","broker":"kaas-1","clientId":"{name}","request":"JoinGroup","apiVersion":5,
                "body":{{"groupId":"search","memberId":"{name}","protocols":[{{"name":"range","subscription":{{"topics":["t"]}}}}]}}}}"#
        )
    };
    let text = format!(
        r#"{{"scenario":1,"name":"n","title":"T","flavor":"kaas","topics":{{"t":3}},"steps":[{},{},
            {{"at":3000,"broker":"kaas-1","request":"SyncGroup","member":"a",{sync}}}]}}"#,
        join("a"),
        join("b")
    );
    let scenario = scenario::parse(&text).unwrap();
    let mut session = EditHistory::new(scenario.head.setup.clone()).unwrap();
    for step in &scenario.steps {
        let ms = step.at - session.cluster().now();
        session.push(Edit::Advance { ms }).unwrap();
        session.push(scenario::request_edit(step).unwrap()).unwrap();
    }
    session
}

fn summary(session: &EditHistory) -> Vec<(i32, String, OwnerReason)> {
    let cluster = session.cluster();
    let group = cluster.group("search", None).unwrap();
    let all = partition_owners(cluster, &group);
    all.iter()
        .map(|((_, partition), own)| {
            let member = own.member.as_deref().unwrap_or_default();
            (*partition, member.to_owned(), own.reason.clone())
        })
        .collect()
}

#[test]
fn partitions_have_the_reason_of_their_assignor() {
    let session = synced_group(r#""assignor":"range""#);
    let steps = [("a", Why::Share), ("a", Why::Extra), ("b", Why::Share)];
    let expected = (0..)
        .zip(steps)
        .map(|(at, (member, why))| (at, member.to_owned(), OwnerReason::Assignor(why)));
    assert_eq!(summary(&session), expected.collect::<Vec<_>>());
    let cluster = session.cluster();
    let group = cluster.group("search", None).unwrap();
    let reads: Vec<_> = group
        .member_views()
        .iter()
        .map(|member| subscribed_topics(member, "range"))
        .collect();
    assert_eq!(
        reads,
        [Some(vec!["t".to_owned()]), Some(vec!["t".to_owned()])]
    );
}

#[test]
fn an_assignment_that_differs_from_the_assignor_is_reported() {
    let session = synced_group(
        r#""body":{"assignments":[{"memberId":"b","assignedPartitions":{"t":[0,2]}}]}"#,
    );
    let own = |at, reason| (at, "b".to_owned(), reason);
    let expected = [
        own(0, OwnerReason::Overridden(Arc::from("a"))),
        own(2, OwnerReason::Assignor(Why::Share)),
    ];
    assert_eq!(summary(&session), expected);
}

#[test]
fn a_replay_counts_the_groups_that_left_the_draining_broker() {
    let session = rolling_restart();
    let moves = |variant| rule_cost(&session, "divisor", variant, CostMetric::Moves);
    assert_eq!(moves("full-broker-set"), Ok(2));
    assert_eq!(moves("unknown"), Err(CostError::ReplayFailed));
}
