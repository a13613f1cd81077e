//! The actions up to the playback position, each with the groups that it moved.

use std::sync::Arc;

use orrery_model::kaas::movement;
use orrery_scenario::Flavor;
use orrery_session::{Action, Run};

use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, say, tell};
use crate::app::progress::{Task, TaskResult};

pub struct JournalEntry {
    pub action: Arc<Action>,
    /// In all systems that are shown.
    pub moves: Vec<GroupMove>,
}

pub struct GroupMove {
    pub system: Flavor,
    pub group: Arc<str>,
    pub from: Option<Arc<str>>,
    pub to: Option<Arc<str>>,
    pub reason: String,
    /// The id of the kaas rule that caused it.
    pub rule: &'static str,
}

pub async fn of(document: &Document, task: &Task) -> TaskResult<Vec<JournalEntry>> {
    let started = document.actions_started();
    let mut before = document.apply(DocumentAction::SeekAction(0))?;
    let mut entries = Vec::new();
    for (count, action) in (1..=started).zip(document.actions()) {
        task.advance(count, started).await?;
        let after = match count == started {
            true => document.clone(),
            false => before.apply(DocumentAction::SeekAction(count))?,
        };
        let runs = before.runs().iter().zip(after.runs());
        entries.push(JournalEntry {
            action: action.clone(),
            moves: runs.flat_map(|(old, new)| moves(old, new)).collect(),
        });
        before = after;
    }
    Ok(entries)
}

fn moves(before: &Run, after: &Run) -> Vec<GroupMove> {
    let [old_view, new_view] =
        [before, after].map(|run| run.assignments().last()?.in_force.as_deref());
    let moves = after.scene().groups.iter().filter_map(|group| {
        let old = before
            .scene()
            .group(&group.id)
            .filter(|old| old.coordinator != group.coordinator)?;
        let (reason, rule) = match after.flavor() {
            Flavor::Kaas => {
                let explained = movement::moves(old_view, new_view, [&group.id]).pop();
                explained
                    .map(|moved| (tell(&moved.reason), moved.rule.as_str()))
                    .unwrap_or_default()
            }
            Flavor::Kafka => (
                say(keys::SHARE_NEW_LEADER)
                    .count("partition", group.slot?)
                    .text(),
                "",
            ),
        };
        Some(GroupMove {
            system: after.flavor(),
            group: group.id.clone(),
            from: old.coordinator.clone(),
            to: group.coordinator.clone(),
            reason,
            rule,
        })
    });
    moves.collect()
}
