use super::*;
use crate::kaas::assignment::Health;
use crate::kaas::cluster::offsets_path;
use crate::kaas::command::{Apply, ApplyWord};

#[test]
fn a_health_click_is_one_step_and_undo_gives_back_the_same_state_and_trace() {
    let mut history = EditHistory::new(Setup::default()).unwrap();
    history
        .push(Edit::Touch {
            groups: vec!["search".to_owned()],
        })
        .unwrap();
    let before = history.trace();
    let edit = Edit::SetHealth {
        broker: "kaas-1".to_owned(),
        health: Health::Dead,
    };
    history.push(edit.clone()).unwrap();
    assert_eq!(
        history.trace(),
        [
            "t=0 kaas-1 GroupCreated search because=join rule=lazy-creation",
            "t=0 kaas-1 BrokerStopped because=command rule=outside",
            "t=0 kaas-0 Recomputed v2 because=command rule=report",
            "t=0 FileWritten assignment.json because=recompute:v2 rule=outside",
            "t=0 kaas-0 AssignmentApplied v2 epoch=1 because=file-read rule=acceptance",
            "t=0 kaas-2 AssignmentApplied v2 epoch=1 because=file-read rule=acceptance",
        ]
    );
    let moved: Vec<_> = history
        .moved()
        .into_iter()
        .map(|m| {
            (
                m.group_id.to_string(),
                m.from.clone(),
                m.to.clone(),
                m.reason.text(),
            )
        })
        .collect();
    assert_eq!(
        moved,
        [(
            "search".to_owned(),
            Some("kaas-1".into()),
            Some("kaas-2".into()),
            "kaas-1 in slot 1 is dead: the hash falls to alive[1 mod 2].".to_owned()
        )]
    );
    let turnover = history.turnover();
    assert_eq!(turnover.moved, 1);
    let brokers: Vec<_> = turnover
        .brokers
        .into_iter()
        .map(|own| (own.broker.to_string(), own.gained, own.lost))
        .collect();
    let balance = [("kaas-2", 1, 0), ("kaas-1", 0, 1)];
    assert_eq!(
        brokers,
        balance.map(|(id, gained, lost)| (id.to_owned(), gained, lost))
    );
    assert!(history.undo());
    assert_eq!(history.trace(), before);
    assert!(history.redo());
    assert!(!history.redo());
}

#[test]
fn groups_move_when_brokers_load_the_assignment() {
    let mut history = EditHistory::new(Setup::default()).unwrap();
    let mut moved = |command: Command| {
        history.push(Edit::Command { command }).unwrap();
        let moves = history.moved().into_iter();
        let moves = moves.map(|own| format!("{:?} {:?}", own.from, own.to));
        let moves: Vec<String> = moves.collect();
        assert_eq!(usize_of(history.turnover().moved), moves.len());
        moves
    };
    let broker = || "kaas-1".to_owned();
    let unread = || Command::Recompute {
        apply: Some(Apply::Word(ApplyWord::None)),
    };
    let none: [&str; 0] = [];
    // "search" is at home in slot 1.
    assert_eq!(
        moved(Command::Touch {
            group: "search".to_owned(),
            broker: None
        }),
        none
    );
    assert_eq!(moved(Command::Drain { broker: broker() }), none);
    assert_eq!(moved(unread()), none);
    // A second version that nobody has read either.
    let second = Command::Drain {
        broker: "kaas-2".to_owned(),
    };
    assert_eq!(moved(second), none);
    assert_eq!(moved(unread()), none);
    assert_eq!(moved(Command::Read), [r#"Some("kaas-1") Some("kaas-0")"#]);
    assert_eq!(moved(Command::Sweep), none);
}

#[test]
fn a_group_stays_listed_until_it_is_deleted() {
    let mut history = EditHistory::new(Setup::default()).unwrap();
    let touch = |group: &str| Edit::Touch {
        groups: vec![group.to_owned()],
    };
    let health = |health| Edit::SetHealth {
        broker: "kaas-1".to_owned(),
        health,
    };
    history.push(touch("search")).unwrap();
    history.push(health(Health::Dead)).unwrap();
    let known = |history: &EditHistory| {
        let groups = history.groups(history.cursor());
        groups.map(ToString::to_string).collect::<Vec<_>>()
    };
    assert!(!history.cluster().has_group("search"));
    assert_eq!(known(&history), ["search"]);
    assert_eq!(history.turnover().moved, 1);
    history.push(health(Health::Alive)).unwrap();
    assert_eq!((known(&history).len(), history.turnover().moved), (1, 1));
    let path = offsets_path("search").unwrap();
    let command = Command::RemoveFile { path };
    history.push(Edit::Command { command }).unwrap();
    assert!(known(&history).is_empty());
}

#[test]
fn killing_the_controller_moves_the_lease() {
    let mut history = EditHistory::new(Setup::default()).unwrap();
    let edit = Edit::SetHealth {
        broker: "kaas-0".to_owned(),
        health: Health::Dead,
    };
    history.push(edit).unwrap();
    assert_eq!(history.cluster().lease(), (Some("kaas-1".into()), 2));
    let view = history.cluster().file_view().cloned().unwrap();
    assert_eq!(view.health("kaas-0"), Some(Health::Dead));
}

#[test]
fn all_brokers_can_be_killed_and_restarted() {
    let mut history = EditHistory::new(Setup::default()).unwrap();
    for health in [Health::Dead, Health::Draining, Health::Alive] {
        for broker in ["kaas-0", "kaas-1", "kaas-2"] {
            history
                .push(Edit::SetHealth {
                    broker: broker.to_owned(),
                    health,
                })
                .unwrap();
        }
    }
    let view = history.cluster().file_view().cloned().unwrap();
    let health: Vec<_> = view
        .assignment()
        .brokers
        .iter()
        .map(|row| row.health)
        .collect();
    assert_eq!(health, [Health::Alive; 3]);
}

#[test]
fn a_draining_controller_keeps_the_lease() {
    let mut history = EditHistory::new(Setup::default()).unwrap();
    let edit = Edit::SetHealth {
        broker: "kaas-0".to_owned(),
        health: Health::Draining,
    };
    history.push(edit).unwrap();
    assert_eq!(history.cluster().lease(), (Some("kaas-0".into()), 1));
    let view = history.cluster().file_view().cloned().unwrap();
    assert_eq!(view.health("kaas-0"), Some(Health::Draining));
}

#[test]
fn the_health_of_a_broker_that_is_not_there_cannot_be_set() {
    for health in [Health::Alive, Health::Draining, Health::Dead] {
        let mut history = EditHistory::new(Setup::default()).unwrap();
        let broker = "nope".to_owned();
        let refused = history.push(Edit::SetHealth { broker, health });
        assert_eq!(
            refused.map_err(|error| error.to_string()),
            Err("Broker \"nope\" is not in the cluster (kaas-0, kaas-1, kaas-2).".to_owned())
        );
        assert_eq!(history.cursor(), 0);
    }
}

#[test]
fn a_refused_edit_changes_nothing() {
    let mut history = EditHistory::new(Setup::default()).unwrap();
    let edit = Edit::AddQuiet {
        groups: vec!["fine".to_owned(), "../x".to_owned()],
    };
    let refused = history.push(edit);
    assert_eq!(
        refused,
        Err(ModelError::InvalidFileName {
            group: "../x".to_owned()
        })
    );
    assert_eq!(
        (history.cursor(), history.cluster().file_paths().len()),
        (0, 1)
    );
}

fn history(steps: &str) -> Result<EditHistory, ModelError> {
    let head = r#""scenario":1,"name":"n","title":"t","flavor":"kaas","topics":{"t":2}"#;
    let text = format!("{{{head},\"steps\":[{steps}]}}");
    let scenario = crate::scenario::parse(&text).unwrap();
    let mut history = EditHistory::new(Setup {
        topics: scenario.head.setup.topics.clone(),
        ..Setup::default()
    })?;
    for step in &scenario.steps {
        let ms = step.at.saturating_sub(history.cluster().now());
        if ms > 0 {
            history.push(Edit::Advance { ms })?;
        }
        history.push(request_edit(step).unwrap())?;
    }
    Ok(history)
}

const JOIN: &str = r#"{"as":"j","broker":"kaas-1","request":"JoinGroup","apiVersion":5,"body":{"groupId":"search"}}"#;
const SYNC: &str = r#"{"at":5000,"as":"s","broker":"kaas-1","request":"SyncGroup","assignor":"range","member":"j"}"#;

#[test]
fn a_request_takes_what_an_earlier_step_was_answered() {
    let played = history(&format!("{JOIN},{SYNC}")).unwrap();
    let answers: Vec<_> = played
        .steps()
        .iter()
        .flat_map(|step| step.answers.iter())
        .map(|answer| (answer.at, answer.response.error().as_str()))
        .collect();
    assert_eq!(answers, [(3000, "NONE"), (5000, "NONE")]);
    let group = played.cluster().group("search", None).unwrap();
    assert_eq!(
        (group.state().as_str(), group.members().len()),
        ("Stable", 1)
    );
    // Member ids are those of the other run, and the same steps lead there again.
    let again = played.with_rules(Rules::default()).unwrap();
    assert_eq!(again.trace(), played.trace());
}

#[test]
fn a_request_whose_value_is_missing_changes_nothing() {
    let refused = history(&format!("{JOIN},{}", SYNC.replace("5000", "1"))).unwrap_err();
    assert!(
        matches!(refused, ModelError::InvalidRequestStep { .. }),
        "{refused}"
    );
}
