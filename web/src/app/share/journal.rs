//! The actions of each run on screen up to the playback position, each with the groups that it moved.

use std::sync::Arc;

use orrery_model::kaas::movement;
use orrery_scenario::Flavor;
use orrery_session::{Action, Run, Session};

use super::screen::Screen;
use crate::app::messages::{keys, say, tell};
use crate::app::progress::{Task, TaskResult};

pub struct Journal {
    /// The name of its system, design, protocol or branch.
    pub variant: String,
    pub system: Flavor,
    pub entries: Vec<JournalEntry>,
}

pub struct JournalEntry {
    pub action: Arc<Action>,
    pub label: String,
    pub moves: Vec<GroupMove>,
}

pub struct GroupMove {
    pub group: Arc<str>,
    pub from: Option<Arc<str>>,
    pub to: Option<Arc<str>>,
    pub reason: String,
    /// The id of the kaas rule that caused it.
    pub rule: &'static str,
}

pub async fn of(document: &Session, screen: &Screen, task: &Task) -> TaskResult<Vec<Journal>> {
    let mut journals = Vec::new();
    if let Screen::Compared(runs) = screen {
        for (name, session) in runs {
            let session = session.as_ref().unwrap_or(document);
            journals.push(of_run(name.clone(), session, 0, task).await?);
        }
        return Ok(journals);
    }
    let design = document.timed_design();
    for (index, run) in document.runs().iter().enumerate() {
        let name = match run.flavor() {
            Flavor::Kaas if !design.is_kaas() => tell(&design.title()),
            flavor => flavor.name().to_owned(),
        };
        journals.push(of_run(name, document, index, task).await?);
    }
    Ok(journals)
}

/// `index` is that of the run in its session.
async fn of_run(
    variant: String,
    session: &Session,
    index: usize,
    task: &Task,
) -> TaskResult<Journal> {
    let (started, mut before) = (session.actions_started(), session.clone());
    before.seek_action(0);
    let mut entries = Vec::new();
    for (count, action) in (1..=started).zip(session.actions()) {
        task.advance(count, started).await?;
        let mut after = before.clone();
        match count == started {
            true => after.clone_from(session),
            false => after.seek_action(count),
        }
        entries.push(JournalEntry {
            action: action.clone(),
            label: tell(&session.label(&action.kind)),
            moves: moves(&before.runs()[index], &after.runs()[index]),
        });
        before = after;
    }
    Ok(Journal { variant, system: session.runs()[index].flavor(), entries })
}

fn moves(before: &Run, after: &Run) -> Vec<GroupMove> {
    let [old_view, new_view] =
        [before, after].map(|run| run.assignments().last()?.in_force.as_deref());
    let moves = after.scene().groups.iter().filter_map(|group| {
        let old =
            before.scene().group(&group.id).filter(|old| old.coordinator != group.coordinator)?;
        let (reason, rule) = match after.flavor() {
            Flavor::Kaas => {
                let explained = movement::moves(old_view, new_view, [&group.id]).pop();
                explained
                    .map(|moved| (tell(&moved.reason), moved.rule.as_str()))
                    .unwrap_or_default()
            }
            Flavor::Kafka => {
                (say(keys::SHARE_NEW_LEADER).count("partition", group.slot?).text(), "")
            }
        };
        Some(GroupMove {
            group: group.id.clone(),
            from: old.coordinator.clone(),
            to: group.coordinator.clone(),
            reason,
            rule,
        })
    });
    moves.collect()
}
