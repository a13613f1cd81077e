//! A Markdown summary for a ticket or a chat.

use orrery_model::base::doc::Block;
use orrery_model::base::markdown::text;

use super::journal::Journal;
use crate::app::document::Document;
use crate::app::messages::{keys, locale, say, t};
use crate::app::names;
use crate::widgets::ticket;

/// For a report that names its own designs.
pub(super) fn title(document: &Document) -> String {
    text([Block::title(document.title().to_string(), None)], 2)
}

/// The document's title and design.
fn heading(document: &Document) -> String {
    let mut start = vec![Block::title(document.title().to_string(), None)];
    // An answer names the rules only once there is an action, and never the timers.
    let changes = document.timed_design().changes();
    let changes = changes.iter().map(|change| format!("`{}={}`", change.rule, change.value));
    let version = document.release();
    let version =
        version.map(|version| format!("`{}={}`", orrery_session::VERSION, version.as_str()));
    let changes = version.into_iter().chain(changes).reduce(|list, change| list + ", " + &change);
    start.extend(changes.map(|changes| Block::Prose {
        text: format!("{} {changes}", t(keys::SHARE_DESIGN)),
        tone: None,
    }));
    text(start, 2)
}

/// The answers for the volume and for the run or its comparison, and then what happened in each run.
pub(super) fn report(document: &Document, journals: &[Journal]) -> String {
    let mut parts = vec![heading(document)];
    parts.extend(
        document.volume().map(|volume| {
            volume.diagnosis.result.assessment().answer.source().markdown(3, locale())
        }),
    );
    // A volume's answer already names the groups that it has without a coordinator.
    let is_told = document.volume().is_some() && !document.can_undo();
    let own = || Some(document.headline(None).filter(|_| !is_told)?.answer.markdown(3, locale()));
    parts.extend(ticket::markdown().or_else(own));
    parts.push(text(journals.iter().flat_map(history), 2));
    parts.join("\n")
}

/// The name of a run, its latest actions, and the moves of the last one.
fn history(journal: &Journal) -> Vec<Block> {
    let actions = Vec::from_iter(journal.entries.iter().filter(|entry| {
        !entry.action.is_setup()
            && (entry.action.is_edit
                || entry.action.kind.appears_in_summary()
                || !entry.moves.is_empty())
    }));
    let numbered = (1..).zip(&actions).skip(actions.len().saturating_sub(ACTIONS_MAX));
    let steps = numbered.map(|(number, entry)| {
        let mut text = entry.label.clone();
        if !entry.moves.is_empty() {
            text += &format!(
                " ({})",
                say(keys::SHARE_MOVES_COUNT).count("count", entry.moves.len()).text()
            );
        }
        Block::Step {
            number: Some(number),
            text,
            note: None,
            groups: Vec::new(),
            command: None,
            marks_code: false,
        }
    });
    let name = (!actions.is_empty()).then(|| Block::heading(journal.variant.clone(), None));
    let blocks = name.into_iter().chain(steps);
    blocks.chain(moves_table(journal)).collect()
}

/// The last line of a report.
pub(super) fn link(url: String) -> String {
    "\n".to_owned() + &text([Block::Link { text: t(keys::SHARE_OPEN_LINK), url }], 2)
}

fn moves_table(journal: &Journal) -> Option<Block> {
    let moves = &journal.entries.last()?.moves;
    let headings = [keys::SHARE_GROUP, keys::SHARE_FROM, keys::SHARE_TO, keys::PLAN_REASON];
    let rows = moves.iter().take(MOVES_MAX).map(|moved| {
        let [from, to] = [&moved.from, &moved.to]
            .map(|id| journal.system.broker_name(id.as_deref().unwrap_or("–")).to_string());
        vec![names::shown(&moved.group), from, to, moved.reason.to_string()]
    });
    let more = (moves.len() > MOVES_MAX)
        .then(|| vec![say(keys::COMMON_AND_MORE).count("count", moves.len() - MOVES_MAX).text()]);
    (!moves.is_empty()).then(|| Block::table(headings.map(t), rows.chain(more)))
}

const ACTIONS_MAX: usize = 30;
const MOVES_MAX: usize = 50;
