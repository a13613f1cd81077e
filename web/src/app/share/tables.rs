//! Moves as CSV. Column names are the same in every language.

use super::csv::Table;
use super::journal::JournalEntry;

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
