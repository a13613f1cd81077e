//! Quoted log lines, the timeline and the list of files.

use orrery_diagnose::{FileKind, FileSummary, Line, Role, TimelineEntry};
use orrery_model::base::messages::grouped;
use yew::prelude::*;

use super::{ITEMS_MAX, omitted};
use crate::app::messages::{keys, say, t, tell};
use crate::app::names;
use crate::widgets::ui;

pub fn quote(line: &Line) -> Html {
    html! {
        <div class="diagnose-excerpt">
            <p class="hint">{ place(line) }</p>
            <pre>{ names::visible(&line.text).into_owned() }</pre>
        </div>
    }
}

pub fn repeats(count: u64) -> Html {
    html! { if count > 1 { <span class="hint">{ " " }{ say(keys::LOGS_REPEATS).count("count", count).text() }</span> } }
}

fn place(line: &Line) -> Html {
    html! { <>{ ui::name(&line.file) }{ ":" }{ line.line }if let Some(time) = &line.time { { " · " }{ time } }</> }
}

pub fn timeline(entries: &[TimelineEntry]) -> Html {
    if entries.is_empty() {
        return html! { <p class="dim">{ t(keys::LOGS_NO_EVENTS) }</p> };
    }
    html! {
        <>
            <ol class="card logs-timeline">{ for entries.iter().take(ITEMS_MAX).map(timeline_entry) }</ol>
            { omitted(entries.len()) }
        </>
    }
}

fn timeline_entry(entry: &TimelineEntry) -> Html {
    let class = match entry.role {
        Role::Cause => "err",
        Role::Unexplained | Role::Consequence => "warn",
        Role::Harmless => "ok",
        Role::Context => "",
    };
    html! {
        <li>
            <span class="hint">{ entry.line.time.clone() }</span>
            <span class={classes!("pill", class)}>{ tell(&entry.role.message()) }</span>
            <div>
                <pre>{ names::visible(&entry.line.text).into_owned() }</pre>
                <p class="hint">
                    if let Some(group) = &entry.group_id { { ui::name(group) }{ " · " } }
                    { ui::name(&entry.line.file) }{ ":" }{ entry.line.line }{ repeats(entry.count) }
                </p>
            </div>
        </li>
    }
}

pub fn files(files: &[FileSummary]) -> Html {
    html! {
        <div class="card">
            <table class="table">
                <thead><tr>
                    for label in [keys::LOGS_FILE, keys::LOGS_KIND] { <th scope="col">{ t(label) }</th> }
                    for label in [keys::LOGS_LINES, keys::LOGS_RECOGNIZED] { <th scope="col" class="number">{ t(label) }</th> }
                </tr></thead>
                <tbody>{ for files.iter().take(ITEMS_MAX).map(file_row) }</tbody>
            </table>
            { omitted(files.len()) }
        </div>
    }
}

fn file_row(file: &FileSummary) -> Html {
    let (kind, has_counts) = match file.kind {
        FileKind::Log => (keys::LOGS_KIND_LOG, true),
        FileKind::Settings => (keys::LOGS_KIND_SETTINGS, true),
        FileKind::Table => (keys::LOGS_KIND_TABLE, false),
        FileKind::Volume => (keys::LOGS_KIND_VOLUME, false),
        FileKind::Unknown => (keys::LOGS_KIND_UNKNOWN, file.lines > 0),
    };
    html! {
        <tr>
            <td>{ ui::name(&file.name) }if let Some(problem) = &file.problem { <p class="error-text">{ ui::prose(problem) }</p> }</td>
            <td>{ t(kind) }</td>
            for count in [file.lines, file.recognized] { <td class="number">{ has_counts.then(|| grouped(count)) }</td> }
        </tr>
    }
}
