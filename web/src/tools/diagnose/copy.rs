//! One copy of a cluster: the answer with its brokers, and then its findings, groups and files.

use std::cell::Cell;

use orrery_figure::Subject;
use orrery_measure::answer::Command;
use yew::prelude::*;

use super::examined::{Examined, Source, use_examined};
use super::findings::Findings;
use super::group_panel::GroupPanel;
use super::groups::Groups;
use super::mechanism::mechanism;
use super::snapshot::Snapshot;
use super::tables::group::DescribedGroup;
use super::tables::input::InputTab;
use super::{DiagnoseProps, export, pair, set_option, use_source};
use crate::app::messages::{keys, t};
use crate::app::route::{Navigation, Selection, View};
use crate::app::shell::pickers::{compare_menu, pick_files};
use crate::tools::evidence::copy::OpenedCopy;
use crate::widgets::answer::{Additions, answer};
use crate::widgets::figure::{Placed, content, use_drawing};
use crate::widgets::report::{report, use_visible_tab};
use crate::widgets::same::Same;
use crate::widgets::tabs::Tabs;

#[derive(PartialEq, Properties)]
pub struct CopyProps {
    pub copy: OpenedCopy,
    pub view: DiagnoseProps,
}

#[component]
pub fn OneCopy(CopyProps { copy, view }: &CopyProps) -> Html {
    let source = &use_source(copy, &view.options);
    let (examined, options, on_navigate) = (use_examined(source), &view.options, &view.on_navigate);
    let selected = match &view.selection {
        Some(Selection::Group(id)) => source.group_index(id),
        _ => None,
    };
    let (files, label, link, is_backup) = match source {
        Source::Volume(opened, diagnosis) => {
            let link =
                (diagnosis.report.snapshot_time.is_none()).then_some(keys::DIAGNOSE_SET_TIME);
            let is_backup = orrery_analysis::volume::is_backup(&opened.volume, examined.answer());
            ("snapshot", keys::DIAGNOSE_SNAPSHOT, link, is_backup)
        }
        Source::Tables(_) => ("input", keys::TABLES_INPUT, Some(keys::TABLES_ADD_LINK), false),
    };
    let tabs = [None, Some("groups"), Some(files)];
    let tab = tabs.iter().position(|name| *name == options.get("tab"));
    use_visible_tab(tab.unwrap_or_default());
    let brokers = html! { <Brokers examined={examined.clone()} {selected} {on_navigate} /> };
    let findings =
        html! { <Findings examined={examined.clone()} options={options.clone()} {on_navigate} /> };
    let (figure, described) = match source.clone() {
        Source::Volume(..) => (brokers, None),
        Source::Tables(opened) => {
            let has_brokers = !opened.report.brokers.is_empty();
            let group = html! { <DescribedGroup {opened} selected={selected.or(examined.overview.worst_group()).map(|at| source.group_id(at).to_owned())} /> };
            if has_brokers { (brokers, Some(group)) } else { (group, None) }
        }
    };
    let panel = match (tab, source.clone()) {
        (Some(1), source) => html! { <Groups {source} {selected} {on_navigate} /> },
        (Some(2), Source::Volume(volume, diagnosis)) => {
            html! { <Snapshot {volume} {diagnosis} options={options.clone()} opener={view.opener.clone()} {on_navigate} /> }
        }
        (Some(2), Source::Tables(opened)) => {
            html! { <InputTab {opened} on_open={&view.on_open} /> }
        }
        _ => html! { <>{ findings }{ described }</> },
    };
    let link = html! {
        if let Some(link) = link { <button type="button" class="link" onclick={on_navigate.reform(move |_| set_option("tab", Some(files)))}>{ t(link) }</button> }
    };
    // Only the first copy in the steps is the backup.
    let is_backup = Cell::new(is_backup);
    let backup = |command: &Command| {
        (matches!(command, Command::Copy(_)) && is_backup.take())
            .then(|| html! { <span>{ t(keys::DIAGNOSE_IS_BACKUP) }</span> })
    };
    let show = |view| on_navigate.reform(move |_| Navigation::Show(view));
    let found = examined.answer();
    let actions = html! {
        <>
            <button type="button" class="btn ghost" onclick={show(View::Cluster)}>{ t(keys::DIAGNOSE_SIMULATE) }</button>
            if !found.harms.iter().any(|harm| harm.urgency.holds_restart()) {
                <button type="button" class="btn ghost" onclick={show(View::Plan)}>{ t(keys::DIAGNOSE_PLAN) }</button>
            }
            <button type="button" class="btn ghost" onclick={|_| pick_files()}>{ t(keys::LOGS_ADD) }</button>
            { compare_menu() }{ export::actions(&examined, copy.name().as_deref()) }
        </>
    };
    let details = html! {
        <Tabs label={t(keys::DIAGNOSE_TABS)} tabs={[keys::DIAGNOSE_FINDINGS, keys::DIAGNOSE_GROUPS, label].map(t).to_vec()} selected={tab.unwrap_or_default()}
            on_select={on_navigate.reform(move |index: usize| set_option("tab", tabs[index]))}>
            { panel }
        </Tabs>
    };
    let figure = html! { <>{ pair::offer(copy, &view.opener) }{ mechanism(&examined.overview.blockages) }{ figure }</> };
    let additions = Additions { figure, link, controls: Some(&backup) };
    html! {
        <div class="report diagnose">
            { report(actions, answer(found, "h1", additions), details) }
            if let Some(group) = selected { <GroupPanel examined={examined.clone()} {group} {on_navigate} /> }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct BrokersProps {
    examined: Same<Examined>,
    selected: Option<usize>,
    on_navigate: Callback<Navigation>,
}

#[component]
fn Brokers(props: &BrokersProps) -> Html {
    use_drawing(
        props.examined.overview.clone(),
        |frame, overview| orrery_pictures::overview::draw(frame, overview),
        &|part, area| {
            let Subject::Group(index) = part.subject else {
                return None;
            };
            let group = Selection::Group(props.examined.source.group_id(index).into());
            Some(html! {
                <Placed key={format!("group {index}")} {area}>
                    <button type="button" class="diagnose-chip" aria-pressed={(props.selected == Some(index)).to_string()} onclick={props.on_navigate.reform(move |_| Navigation::Select(Some(group.clone())))}>
                        <span role="img" aria-label={part.description.clone()}>{ content(part, &|_, _| None) }</span>
                    </button>
                </Placed>
            })
        },
    )
}
