//! Moves and tables as CSV. Column names are the same in every language.

use super::csv::Table;
use super::journal::Journal;
use crate::tools::Entry;

pub fn moves(journals: &[Journal]) -> String {
    let mut table =
        Table::new(&["step", "ms", "group", "from", "to", "reason", "rule", "system", "variant"]);
    for journal in journals {
        for (step, entry) in (1..).zip(&journal.entries) {
            for moved in &entry.moves {
                let [from, to] = [&moved.from, &moved.to].map(|id| {
                    journal.system.broker_name(id.as_deref().unwrap_or_default()).to_string()
                });
                table.row(&[
                    &step.to_string(),
                    &entry.action.at.to_string(),
                    &moved.group,
                    &from,
                    &to,
                    &moved.reason,
                    moved.rule,
                    journal.system.name(),
                    &journal.variant,
                ]);
            }
        }
    }
    table.finish()
}

pub fn entries(entries: &[Entry]) -> String {
    let mut table = Table::new(&["table", "row", "item", "variant", "value"]);
    for own in entries {
        table.row(&[&own.table, &own.row, &own.item, &own.variant, &own.value]);
    }
    table.finish()
}
