//! One finding: its summary line and its details.

use orrery_analysis::ignore::Subject;
use orrery_analysis::volume::{Problem, Severity};
use orrery_input::tables::Tables;
use orrery_model::base::messages::{Catalogue, Message};
use yew::prelude::*;

use super::accepted;
use super::examined::{Examined, Source};
use super::excerpt::Excerpt;
use crate::app::messages::{keys, locale, say, t, tell};
use crate::app::names;
use crate::app::route::{Navigation, Selection};
use crate::platform::browser;
use crate::widgets::{answer, ui};

/// A message of the core, with the control characters of its names made visible.
pub fn sentence(message: &Message) -> String {
    names::visible(&tell(message)).into_owned()
}

pub fn severity_icon(severity: Severity) -> Html {
    match severity {
        Severity::Error => ui::icon_as("err", "answer-error"),
        Severity::Warning => ui::icon_as("warn", "answer-warning"),
        Severity::Info => ui::icon_as("info", "dim"),
    }
}

/// `file:line:column $.path`, as far as they are known.
pub fn location(finding: &Problem) -> String {
    let position = finding.at.map(|at| format!(":{}:{}", at.line, at.column));
    let path = finding.path.as_ref().map(|path| format!(" {path}"));
    [finding.file.clone(), position.unwrap_or_default(), path.unwrap_or_default()].concat()
}

pub fn summary(finding: &Problem) -> Html {
    html! {
        <>
            { ui::icon_as("chevr", "fold-arrow") }{ severity_icon(finding.kind.severity) }
            <span class="grow">{ sentence(&finding.message) }</span>
            <small class="dim">{ ui::name(finding.file.strip_prefix("__consumer_offsets/").unwrap_or(&finding.file)) }</small>
        </>
    }
}

pub fn details(
    finding: &Problem,
    examined: &Examined,
    on_accept: &Callback<Vec<Subject>>,
    on_navigate: &Callback<Navigation>,
) -> Html {
    let (text, row) = match &examined.source {
        Source::Volume(volume, _) => (volume.text(&finding.file), None),
        Source::Tables(opened) => (None, Some(table_row(&opened.tables, finding))),
    };
    let target = &examined.answer().target;
    let copied = finding.answer().at(target.clone()).markdown(3, locale());
    html! {
        <div class="diagnose-details">
            <div class="stack">
                { answer::steps(&examined.source.steps(finding), target, false) }
                if let Some(repaired) = text.and_then(|text| finding.repair(text)) {
                    <b>{ t(keys::DIAGNOSE_REPAIRED) }</b>
                    { ui::command(&repaired) }
                }
            </div>
            <div class="stack">
                if let Some(why) = orrery::messages::format(Catalogue::Findings, finding.kind.name, locale(), &[]) {
                    <p><b>{ t(keys::DIAGNOSE_WHY) }</b>{ " " }{ ui::with_code(&why) }</p>
                }
                if let Some(text) = text { { Excerpt::new(text, finding.excerpt_start(), finding.at).figure(&location(finding)) } }
                if let Some(row) = row { { Excerpt::new(&row, None, None).figure(&location(finding)) } }
            </div>
            <div class="row">
                { group_buttons(&finding.groups, on_navigate) }
                <button type="button" class="btn ghost" onclick={move |_| browser::copy(copied.clone())}>{ t(keys::DIAGNOSE_COPY_FINDING) }</button>
                { accepted::button(finding, examined.list.has(finding), on_accept) }
                <code class="dim">{ finding.kind.name }</code>
            </div>
        </div>
    }
}

fn table_row(tables: &Tables, finding: &Problem) -> String {
    let at = finding.location();
    match tables.cells(&at) {
        Some(cells) => {
            Vec::from_iter(cells.iter().map(|(name, cell)| format!("{name}={cell}"))).join(" ")
        }
        None => Vec::from_iter(tables.line(&at).split_whitespace()).join(" "),
    }
}

fn show_group(id: &str, on_navigate: &Callback<Navigation>) -> Html {
    let navigation = Navigation::Inspect(Selection::Group(id.into()));
    html! {
        <button type="button" class="btn" onclick={on_navigate.reform(move |_| navigation.clone())}>
            { say(keys::DIAGNOSE_SHOW_GROUP).arg("group", names::clipped(id, 24)).text() }
        </button>
    }
}

fn group_buttons(groups: &[String], on_navigate: &Callback<Navigation>) -> Html {
    let go = |navigation: Navigation| on_navigate.reform(move |_: MouseEvent| navigation.clone());
    let selection = |group: &str| Selection::Group(group.into());
    html! {
        <>
            { for groups.iter().take(GROUP_BUTTONS_MAX).map(|id| show_group(id, on_navigate)) }
            if let [group] = groups {
                <button type="button" class="btn ghost" onclick={go(Navigation::Select(Some(selection(group))))}>{ t(keys::DIAGNOSE_SHOW_OFFSETS) }</button>
            } else if groups.len() > GROUP_BUTTONS_MAX {
                { say(keys::COMMON_AND_MORE).count("count", groups.len() - GROUP_BUTTONS_MAX).text() }
            }
        </>
    }
}

const GROUP_BUTTONS_MAX: usize = 3;
