//! The simulator names every group that can lose offsets on real kaas.

use std::collections::BTreeSet;

use orrery_measure::answer::Metric;
use orrery_testing::{read, tests};
use serde_json::{Value, json};

use crate::recorded::before;
use crate::support::*;

fn exposed(session: &Session) -> Vec<Arc<str>> {
    Vec::from_iter(session.headline(None).unwrap().exposed.iter().cloned())
}

#[test]
fn every_group_that_lost_offsets_in_a_real_restart_is_named() {
    let runs: Vec<Value> =
        serde_json::from_str(&read(&tests().join("cases/guard/runs.json"))).unwrap();
    let stop = |broker: &str| Edit::Stop(broker.into());
    for (name, edit) in [
        ("helm-running", Edit::RollingRestart),
        ("pod-deleted-1", stop("kaas-2")),
        ("pod-deleted-2", stop("kaas-1")),
        ("pod-deleted-3", stop("kaas-2")),
        ("pod-deleted-4", stop("kaas-1")),
        ("rollout-paused", stop("kaas-2")),
    ] {
        let archive = format!("runs/kaas-{name}.tar.gz");
        let run = runs.iter().find(|run| run["archive"] == archive).unwrap();
        let named = exposed(&after(&before(&archive), [edit]));
        let harmed = run["harmed"].as_array().unwrap();
        assert!(!harmed.is_empty(), "{name}");
        for group in harmed {
            assert!(
                named.contains(&group.as_str().unwrap().into()),
                "{name}: {group} is not in {named:?}"
            );
        }
    }
}

#[test]
fn a_move_names_its_groups_and_does_not_show_that_nothing_was_skipped() {
    for edit in [kill("kaas-1"), Edit::AddBroker(None), pin("billing", Some("kaas-0"))] {
        let session = after(&old_example(), [edit]);
        let moved = session.primary().scene().groups.iter().filter(|group| group.moved);
        assert_eq!(exposed(&session), Vec::from_iter(moved.map(|group| group.id.clone())));
        let costs = session.headline(None).unwrap().answer.costs;
        assert!(costs.rows.iter().all(|row| row.metric != Metric::Skipped));
        assert!(costs.hidden_rows.iter().any(|row| row.metric == Metric::Skipped));
        assert_eq!(exposed(&shown(&session, Systems::Kafka)), []);
    }
}

#[test]
fn a_group_whose_consumers_are_stopped_is_not_at_risk() {
    let close = |id| steps(json!([{"client": "stop", "id": id}]));
    let session = after(&old_example(), [close("billing-1"), close("billing-2"), kill("kaas-1")]);
    assert_eq!(exposed(&session), ids("checkout fraud-check search"));
}

#[test]
fn a_shutdown_also_names_the_groups_that_move_if_the_pod_leaves_the_broker_list() {
    let [killed, stopped] = [kill("kaas-1"), Edit::Stop("kaas-1".into())]
        .map(|edit| BTreeSet::from_iter(exposed(&after(&old_example(), [edit]))));
    assert!(killed.is_subset(&stopped) && killed != stopped, "{killed:?} {stopped:?}");
}

#[test]
fn a_write_fault_of_one_group_hides_no_risk() {
    let fault = json!([{"cluster": "writeFails", "path": "__consumer_offsets/billing.json"}]);
    let session = after(&old_example(), [steps(fault), kill("kaas-1")]);
    assert_eq!(exposed(&session), ids("billing checkout fraud-check search"));
}

#[test]
fn a_proposal_is_not_said_to_act_on_real_kaas() {
    let session = after(&old_example(), [rule("placement", "rendezvous"), kill("kaas-1")]);
    let warning = session.headline(None).unwrap().offsets_risk().unwrap();
    assert_eq!(warning.text(), "1 group can have offsets erased with this design: inventory.");
}

#[test]
fn a_repair_says_which_order_of_events_was_tried() {
    let session = after(&old_example(), [rule("offsetsLoad", "after-move"), kill("kaas-1")]);
    assert_eq!(exposed(&session), []);
    let limits = session.headline(None).unwrap().answer.limits;
    assert!(
        limits
            .iter()
            .any(|limit| limit.text().contains("only a commit before the first join was tried")),
        "{limits:?}"
    );
}

#[test]
fn the_offered_commit_loses_the_offsets_of_the_followed_group() {
    let edits =
        [kill("kaas-1"), pin("search", Some("kaas-0")), Edit::RemoveBroker("kaas-1".into())];
    for edit in edits {
        let mut session = after(&old_example(), [edit.clone()]);
        let headline = session.headline(None).unwrap();
        let (at, commit) = session.early_commit(&headline, Some("search")).unwrap();
        session.seek_time(at);
        let mut session = begin(&session, commit);
        session.play();
        session.finish_playing();
        let conclusion = session.headline(None).unwrap().answer.conclusion.text();
        assert!(conclusion.contains("search lost committed offsets"), "{edit:?}: {conclusion}");
    }
    // The consumers' own commits precede their joins here, and would store every offset again.
    let drained = after(&old_example(), [Edit::Drain("kaas-1".into())]);
    let headline = drained.headline(None).unwrap();
    assert_eq!(drained.early_commit(&headline, Some("search")), None);
    let repaired = after(&old_example(), [rule("offsetsLoad", "always"), kill("kaas-1")]);
    assert_eq!(repaired.early_commit(&repaired.headline(None).unwrap(), None), None);
}
