use orrery_session::NewGroups;
use serde_json::json;

use super::*;

fn kill() -> DocumentAction {
    Edit::Kill("kaas-1".into()).into()
}

fn coordinator(document: &Document, group: &str) -> String {
    let group = document.primary().scene().group(group).unwrap();
    group.coordinator.as_deref().unwrap().to_owned()
}

#[test]
fn a_record_keeps_the_title_and_the_redo_steps() {
    let actions = [kill(), DocumentAction::Undo, DocumentAction::Rename("Mine".into())];
    let edited = actions
        .into_iter()
        .fold(Document::example(), |document, action| document.apply(action).unwrap());
    let reopened = Document::of_record(&edited.record(None), None).unwrap();
    assert_eq!(reopened.title(), "Mine");
    assert_eq!(reopened.undo_label(), None);
    assert_eq!(reopened.redo_label().unwrap(), "Kill kaas-1");
}

#[test]
fn a_tick_after_the_end_leaves_nothing_to_render() {
    let playing = Document::example().apply(kill()).unwrap();
    let tick = |document: &Document| document.apply(DocumentAction::Tick(16)).unwrap();
    assert!(tick(&playing) != playing);
    let rested = playing.apply(DocumentAction::Finish).unwrap();
    assert!(tick(&rested) == rested);
}

#[test]
fn actions_wait_for_a_long_computation() {
    let groups = (0..600).map(|number| format!("g{number}").into()).collect();
    let add = Edit::AddGroups { groups, kind: NewGroups::Consumers(2) };
    let mut document = Document::empty().apply(add.into()).unwrap();
    assert!(document.progress().is_some());
    let earlier = document.clone();
    document = document.apply(kill()).unwrap();
    while document.progress().is_some() {
        document = document.apply(DocumentAction::Continue).unwrap();
    }
    let labels: Vec<_> =
        document.actions().iter().map(|action| document.label(&action.kind).text()).collect();
    assert_eq!(labels, ["Add 600 groups", "Kill kaas-1"]);
    let caught_up = earlier.apply(DocumentAction::Continue).unwrap();
    assert_eq!((caught_up.progress(), caught_up.actions().len()), (None, 1));
}

fn stored(undo: &str) -> Result<Document, String> {
    let scenario = json!({"scenario": 1, "name": "n", "title": "Old", "flavor": "kaas", "steps": [
        {"at": 1500, "cluster": "drain", "broker": "kaas-1"},
        {"at": 1500, "cluster": "recompute", "apply": "none"},
        {"at": 1500, "cluster": "apply"},
    ]});
    Document::of_record(
        &format!(r#"{{"scenario":{scenario},"undo":{undo},"at":7,"look":{{}}}}"#),
        None,
    )
}

#[test]
fn every_stored_undo_unit_opens() {
    let document =
        stored(r#"[{"join":["search"]},{"quiet":["email"]},0,-0,-1500,2,"read","sweep"]"#).unwrap();
    assert_eq!((document.now(), document.actions().len()), (1500, 7));
    assert_eq!(coordinator(&document, "search"), "kaas-2");
    assert_eq!(coordinator(&document, "email"), "kaas-0");
    assert_eq!(document.primary().scene().stale_copies, 1);
    let swept = document.apply(DocumentAction::Redo).unwrap();
    assert_eq!(swept.primary().scene().stale_copies, 0);
}

#[test]
fn a_damaged_stored_record_is_refused() {
    for undo in ["[4]", "[-1.5]", r#"[3,"read"]"#, r#"["other"]"#] {
        assert_eq!(stored(undo), Err(t(keys::DOCUMENT_DAMAGED)), "{undo}");
    }
}
