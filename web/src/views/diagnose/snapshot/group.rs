//! The selected group: its offsets, and the file that holds them.

use orrery::volume::report::OffsetReport;
use yew::prelude::*;

use super::findings::on_stage;
use crate::app::messages::{keys, say, t};
use crate::app::open::Opened;
use crate::app::state::Action;
use crate::app::{Shared, names};
use crate::widgets::ui;

/// Stands above the findings about this group.
pub fn group(shared: &Shared, volume: &Opened, at: usize) -> Html {
    let Some(group) = volume.report.groups.get(at) else {
        return Html::default();
    };
    let id = group.group_id.as_str();
    let path = format!("__consumer_offsets/{id}.json");
    let text = volume.text(&path);
    let more = group.offsets.len().saturating_sub(OFFSETS_MAX);
    html! {
        <section class="pick" aria-label={t(keys::SELECTED_GROUP)}>
            <div class="row">
                <h3 title={id.to_owned()}>{ ui::name(id) }</h3>
                <span class="grow"></span>
                <button class="btn sm" onclick={on_stage(shared, id)}>{ ui::icon("stage") }{ t(keys::SHOW_IN_STAGE) }</button>
                <button class="btn sm icon ghost" aria-label={t(keys::ALL_FINDINGS)} title={t(keys::ALL_FINDINGS)} onclick={shared.on(Action::Select(None))}>{ ui::icon("x") }</button>
            </div>
            if !group.offsets.is_empty() {
                <table class="tbl"><thead><tr><th scope="col">{ t(keys::COLUMN_PARTITION) }</th><th scope="col">{ t(keys::COLUMN_OFFSET) }</th></tr></thead>
                    <tbody>{ for group.offsets.iter().take(OFFSETS_MAX).enumerate().map(|(at, offset)| row(at, offset)) }</tbody>
                </table>
            }
            if more > 0 { <p class="hint">{ say(keys::MORE_OFFSETS).count("count", more as u64).text() }</p> }
            { match text {
                Some(text) => html! {
                    <figure class="where">
                        <figcaption>{ ui::icon("file") }<code>{ names::shown(&path) }</code></figcaption>
                        <pre tabindex="0">{ excerpt(text) }</pre>
                    </figure>
                },
                None => html! { <p class="hint">{ t(keys::NO_OFFSETS_FILE) }</p> },
            } }
        </section>
    }
}

fn row(at: usize, offset: &OffsetReport) -> Html {
    html! {
        <tr key={at}>
            <td><bdi>{ names::shown(&offset.topic) }</bdi>{ "/" }{ offset.partition }</td>
            <td class="mono">{ &offset.offset }if let Some(metadata) = &offset.metadata { <span class="dim">{ " " }{ names::shown(metadata) }</span> }</td>
        </tr>
    }
}

/// The start of a file, with nothing in it that disturbs.
fn excerpt(text: &str) -> String {
    let start: String = text.chars().take(TEXT_MAX).collect();
    let dots = if start.len() < text.len() { "…" } else { "" };
    format!("{}{dots}", names::visible(&start))
}

/// Offsets listed; the file has them all.
const OFFSETS_MAX: usize = 50;
/// Signs shown of the file.
const TEXT_MAX: usize = 2_000;
