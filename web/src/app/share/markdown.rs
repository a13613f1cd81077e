//! A Markdown summary for a ticket or a chat.

pub use orrery::base::markdown::escape;

use super::journal::{GroupMove, JournalEntry};
use crate::app::document::Document;
use crate::app::messages::{keys, locale, say, t, tell};
use crate::app::names;
use crate::widgets::ticket;

/// The answers for the volume and for the run or its comparison, the latest actions, and the moves of the last one.
pub(super) fn report(document: &Document, journal: &[JournalEntry]) -> String {
    let mut out = format!("## {}\n\n", escape(&document.title()));
    // An answer names the rules only once there is an action, and never the timers.
    let changes = document.timed_design().changes();
    let changes = changes
        .iter()
        .map(|change| code(&format!("{}={}", change.rule, change.value)));
    if let Some(changes) = changes.reduce(|list, change| list + ", " + &change) {
        out.push_str(&format!("{} {changes}\n\n", t(keys::SHARE_DESIGN)));
    }
    if let Some(volume) = document.volume() {
        out.push_str(&(volume.diagnosis.answer.answer.markdown(3, locale()) + "\n"));
    }
    // A volume's answer already names the groups that it has without a coordinator.
    let is_told = document.volume().is_some() && !document.can_undo();
    let own = || {
        Some(
            document
                .headline(None)
                .filter(|_| !is_told)?
                .answer
                .markdown(3, locale()),
        )
    };
    out.extend(ticket::markdown().or_else(own).map(|text| text + "\n"));
    let actions: Vec<_> = journal
        .iter()
        .filter(|entry| {
            !entry.action.is_setup()
                && (entry.action.is_edit
                    || entry.action.kind.appears_in_summary()
                    || !entry.moves.is_empty())
        })
        .collect();
    for (number, entry) in (1..)
        .zip(&actions)
        .skip(actions.len().saturating_sub(ACTIONS_MAX))
    {
        out.push_str(&format!(
            "{number}. {}",
            escape(&tell(&document.label(&entry.action.kind)))
        ));
        if !entry.moves.is_empty() {
            out.push_str(&format!(
                " ({})",
                say(keys::SHARE_MOVES_COUNT)
                    .count("count", entry.moves.len())
                    .text()
            ));
        }
        out.push('\n');
    }
    let last_moves = journal
        .last()
        .map(|entry| entry.moves.as_slice())
        .unwrap_or_default();
    out.extend(
        last_moves
            .chunk_by(|a, b| a.system == b.system)
            .map(moves_table),
    );
    out
}

/// The last line of a report.
pub(super) fn link(url: String) -> String {
    format!("\n[{}](<{url}>)\n", t(keys::SHARE_OPEN_LINK))
}

/// The moves in one system.
fn moves_table(moves: &[GroupMove]) -> String {
    let headings = [
        keys::SHARE_GROUP,
        keys::SHARE_FROM,
        keys::SHARE_TO,
        keys::PLAN_REASON,
    ];
    let mut out = format!("\n### {}\n\n", moves[0].system.name());
    out += &table_head(headings.map(t));
    for moved in moves.iter().take(MOVES_MAX) {
        let [from, to] = [&moved.from, &moved.to]
            .map(|id| moved.system.broker_name(id.as_deref().unwrap_or("–")));
        out += &table_row([&names::shown(&moved.group), &from, &to, &moved.reason]);
    }
    if moves.len() > MOVES_MAX {
        out += &table_row([say(keys::COMMON_AND_MORE)
            .count("count", moves.len() - MOVES_MAX)
            .text()]);
    }
    out
}

/// The header row of a table and the delimiter row below it.
pub fn table_head(headings: impl IntoIterator<Item = String>) -> String {
    let headings: Vec<_> = headings.into_iter().collect();
    format!(
        "{}{}|\n",
        table_row(&headings),
        "|---".repeat(headings.len())
    )
}

/// A row of escaped cells. It may be shorter than the header.
pub fn table_row(cells: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    let cells: Vec<_> = cells
        .into_iter()
        .map(|cell| escape(cell.as_ref()))
        .collect();
    format!("| {} |\n", cells.join(" | "))
}

/// Inline code, with as many backticks as its text requires.
pub fn code(text: &str) -> String {
    let mut ticks = "`".to_owned();
    while text.contains(&ticks) {
        ticks.push('`');
    }
    let padding = if text.contains('`') { " " } else { "" };
    format!("{ticks}{padding}{}{padding}{ticks}", names::visible(text))
}

const ACTIONS_MAX: usize = 30;
const MOVES_MAX: usize = 50;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_not_markup() {
        assert_eq!(
            escape("<b>@all</b>|`x`\n[a](b)"),
            "&lt;b>&#64;all&lt;/b>\\|\\`x\\`⟨U+000A⟩\\[a\\](b)"
        );
        assert_eq!(code("`a`\n"), "`` `a`⟨U+000A⟩ ``");
    }
}
