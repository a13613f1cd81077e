//! `Cluster.edit` beside the same edits in a session.

use std::collections::BTreeSet;

use orrery_scenario::Interpreter;
use orrery_session::scripted::{BrokerSet, ClusterEdit, Editor};
use orrery_testing::random::Random;
use serde_json::json;

use crate::support::*;

const GROUPS: &str = "a b c d e f g h i j k l";

/// One of the page's edits that the session accepts, and the same as a script says it.
fn any_edit(random: &mut Random, session: &Session, is_kaas: bool) -> (Edit, ClusterEdit) {
    let brokers = session.brokers();
    let mut alive = session.primary().simulation().cluster().live_brokers();
    let (broker, none) = (random.one_of(&Vec::from_iter(&brokers)).clone(), ClusterEdit::default());
    let is_alive = alive.contains(&broker);
    match random.below(if is_kaas { 4 } else { 2 }) {
        0 | 1 if !is_alive => {
            alive.push(broker.clone());
            (Edit::Start(broker), ClusterEdit { alive: Some(alive), ..none })
        }
        0 if alive.len() > 1 => {
            alive.retain(|id| *id != broker);
            (Edit::Kill(broker), ClusterEdit { alive: Some(alive), ..none })
        }
        0 | 1 => {
            let count = u32::try_from(brokers.len()).unwrap();
            let count = if count > 3 && alive.len() > 1 { count - 1 } else { count + 1 };
            (Edit::Scale(count), ClusterEdit { brokers: Some(BrokerSet::Count(count)), ..none })
        }
        2 => {
            let (group, to) =
                (random.one_of(&Vec::from_iter(&ids(GROUPS))).clone(), is_alive.then_some(broker));
            let pins = vec![(group.clone(), to.clone())];
            (Edit::Pin { groups: vec![group], broker: to }, ClusterEdit { pins, ..none })
        }
        _ => {
            let mut file: serde_json::Value = serde_json::from_str(&assignment(session)).unwrap();
            file["consumerGroups"] = json!([{"groupId": "a", "broker": broker, "epoch": 9}]);
            let text = file.to_string();
            (write(&text, true), ClusterEdit { assignment: Some(text), ..none })
        }
    }
}

#[test]
fn a_script_gets_the_moves_and_the_answer_of_the_page() {
    let (mut moves, mut sweeps) = (0, 0);
    for seed in 0..12 {
        let (mut random, is_kaas) = (Random::new(seed), seed % 4 > 0);
        let mut head = json!({
            "flavor": if is_kaas { "kaas" } else { "kafka" }, "brokers": ["kaas-0", "kaas-1", "kaas-2"], "topics": {"t": 2},
        });
        if is_kaas {
            head["version"] = json!(Version::default());
        }
        let setup = [
            json!({"cluster": "addGroups", "groups": ids(GROUPS)}),
            json!({"client": "start", "id": "c", "group": "a"}),
        ];
        let (mut script, mut editor) =
            (Interpreter::new(&head.to_string()).unwrap(), Editor::default());
        setup.iter().for_each(|step| script.apply(&step.to_string()).unwrap());
        script.advance_to(10_000).unwrap();
        let mut page = Session::of_steps(head.into(), setup.map(Into::into).into(), 10_000)
            .unwrap()
            .finish()
            .unwrap();
        for _ in 0..6 {
            let (own, scripted) = any_edit(&mut random, &page, is_kaas);
            // Without the session of the last edit, the editor replays the steps.
            if random.below(2) == 0 {
                editor = Editor::default();
            }
            let edited = editor.edit(&mut script, &scripted).unwrap();
            page = after(&page, [own.clone()]);
            let (scene, place) = (page.primary().scene(), format!("seed {seed}, {own:?}"));
            let shown = scene.groups.iter().filter(|group| group.moved);
            let shown = Vec::from_iter(
                shown.map(|group| (&group.id, &group.moved_from, &group.coordinator)),
            );
            let told = edited.moved.iter().filter(|one| one.to.is_some());
            assert_eq!(
                Vec::from_iter(told.map(|one| (&one.group_id, &one.from, &one.to))),
                shown,
                "{place}"
            );
            let swept = scene
                .groups
                .iter()
                .filter_map(|group| Some((group.swept_from.as_ref()?, &group.id)));
            let swept = BTreeSet::from_iter(swept);
            let told =
                edited.swept.iter().flat_map(|own| own.groups.iter().map(|id| (&own.broker, id)));
            assert_eq!(BTreeSet::from_iter(told), swept, "{place}");
            assert_eq!(
                edited.answer.conclusion,
                page.headline(None).unwrap().answer.conclusion,
                "{place}"
            );
            assert_eq!(script.simulation().now(), page.now(), "{place}");
            for group in &scene.groups {
                let own = script.simulation().cluster().coordinator(&group.id);
                assert_eq!(own, group.coordinator.as_deref(), "{place}");
            }
            (moves, sweeps) = (moves + shown.len(), sweeps + swept.len());
        }
    }
    assert!(moves > 100 && sweeps > 10, "{moves} {sweeps}");
}
