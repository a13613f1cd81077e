//! Moves and events as CSV. Column names are the same in every language.

use super::csv::Table;
use super::journal::JournalEntry;
use crate::app::document::Document;
use crate::app::progress::{Task, TaskResult};

pub fn moves(journal: &[JournalEntry]) -> String {
    let mut table = Table::new(&[
        "step", "ms", "group", "from", "to", "reason", "rule", "system",
    ]);
    for (step, entry) in (1..).zip(journal) {
        for moved in &entry.moves {
            table.row(&[
                &step.to_string(),
                &entry.action.at.to_string(),
                &moved.group,
                moved.from.as_deref().unwrap_or_default(),
                moved.to.as_deref().unwrap_or_default(),
                &moved.reason,
                moved.rule,
                moved.system.name(),
            ]);
        }
    }
    table.finish()
}

/// The events up to the position. `trace` is the line that `run --trace` prints.
pub async fn events(document: &Document, task: &Task) -> TaskResult<String> {
    let mut table = Table::new(&[
        "step", "ms", "broker", "group", "event", "rule", "trace", "system",
    ]);
    for run in document.runs() {
        let mut step = 0;
        for (index, frame) in (0..run.position()).zip(run.playback().frames()) {
            step = frame
                .step
                .and_then(|step| run.action_of_step(step))
                .map_or(step, |action| action + 1);
            for event in run.playback().events_of(index) {
                task.advance(index as usize, run.position() as usize)
                    .await?;
                table.row(&[
                    &step.to_string(),
                    &event.at.to_string(),
                    event.broker.as_deref().unwrap_or_default(),
                    event.group.as_deref().unwrap_or_default(),
                    event.what.name(),
                    event.rule.as_str(),
                    &event.to_string(),
                    run.flavor().name(),
                ]);
            }
        }
    }
    Ok(table.finish())
}
