//! The group's committed and pending offsets.

use std::sync::Arc;

use orrery_model::base::messages::grouped;
use orrery_session::view::inspect::{self, OffsetRow};
use yew::prelude::*;

use super::{Subject, remainder};
use crate::app::messages::{keys, say, t, tell};
use crate::widgets::ui;

const ROWS_MAX: usize = 100;

/// Offsets by partition, and where they are stored.
#[component]
pub fn Offsets(subject: &Subject) -> Html {
    let offsets = inspect::offsets(subject.system(), &subject.id);
    html! {
        <>
            for warning in &offsets.warnings { <p class="callout warn">{ tell(warning) }</p> }
            if !offsets.rows.is_empty() {
                <table class="table" aria-label={t(keys::INSPECTOR_OFFSETS)}>
                    <thead><tr>
                        <th scope="col">{ t(keys::PAIR_PARTITION) }</th>
                        <th scope="col" class="number">{ t(keys::INSPECTOR_COMMITTED) }</th>
                    </tr></thead>
                    <tbody>for (key, offset) in offsets.rows.iter().take(ROWS_MAX) { { row(key, offset, offsets.cached.get(key).map_or(&[], Vec::as_slice)) } }</tbody>
                </table>
            }
            { remainder(offsets.rows.len(), ROWS_MAX) }
            if offsets.rows.values().any(|row| !row.pending.is_empty()) { <p class="hint">{ t(keys::INSPECTOR_PENDING_HINT) }</p> }
            if let Some(note) = &offsets.note { <p class="hint">{ tell(note) }</p> }
            if offsets.rows.is_empty() && !subject.run.consumers(&subject.id).is_empty() { <p class="hint">{ t(keys::INSPECTOR_COMMIT_HINT) }</p> }
        </>
    }
}

fn row((topic, partition): &(Arc<str>, i32), row: &OffsetRow, cached: &[(Arc<str>, i64)]) -> Html {
    html! {
        <tr>
            <td>{ ui::name(topic) }if *partition >= 0 { { format!("/{partition}") } }</td>
            <td class="number">
                { row.committed.map_or_else(|| "–".to_owned(), number) }
                for (producer, offset) in &row.pending {
                    <p class="hint">{ say(keys::INSPECTOR_PENDING).name("offset", &number(*offset)).name("producer", &producer.to_string()).text() }</p>
                }
                for (broker, offset) in cached {
                    <p class="hint">{ say(keys::INSPECTOR_CACHED).name("offset", &number(*offset)).name("broker", broker).text() }</p>
                }
            </td>
        </tr>
    }
}

fn number(offset: i64) -> String {
    let sign = if offset < 0 { "−" } else { "" };
    format!("{sign}{}", grouped(offset.unsigned_abs()))
}
