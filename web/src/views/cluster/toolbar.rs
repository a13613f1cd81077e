//! The controls above the brokers.

use std::sync::Arc;

use orrery_model::protocol::design::RULES;
use orrery_scenario::Flavor;
use orrery_session::DesignChange;
use orrery_session::{Edit, Scene, Systems};
use yew::prelude::*;

use super::compare_menu::CompareMenu;
use super::drawer::DrawerTab;
use super::group_toolbar::group_controls;
use super::state::{Density, Editor, Setting, Shown, ViewOptions};
use super::version;
use crate::app::document::{Document, DocumentAction};
use crate::app::drafts::{self, Draft};
use crate::app::messages::{Key, keys, say, t, tell};
use crate::widgets::menu::{Menu, MenuGroup, MenuItem};
use crate::widgets::tabs::Segmented;
use crate::widgets::ui;

#[derive(Clone, PartialEq, Properties)]
pub struct ToolbarProps {
    pub document: Document,
    pub options: ViewOptions,
    /// The group whose figure is shown.
    pub group: Option<Arc<str>>,
    /// The group whose consumers a comparison would vary.
    pub compared_group: Option<Arc<str>>,
    /// What the stage shows, if it has no room for both.
    pub switch: Option<Shown>,
    pub on_action: Callback<DocumentAction>,
    pub on_setting: Callback<Setting>,
    pub on_find: Callback<()>,
}

#[component]
pub fn Toolbar(props: &ToolbarProps) -> Html {
    let ToolbarProps { document, on_action, .. } = props;
    let kaas = document.run(Flavor::Kaas);
    let names = vec![
        version::name(document.design().version),
        Flavor::Kafka.name().to_owned(),
        t(keys::CLUSTER_BOTH),
    ];
    let selected =
        SYSTEMS.iter().position(|systems| *systems == document.systems()).unwrap_or_default();
    let needs_groups = document.primary().scene().groups.is_empty()
        && props.options.editor.is_none()
        && !document.is_live();
    let state =
        if props.group.is_some() { keys::CLUSTER_COLUMN_CONSUMERS } else { keys::EDITOR_BROKERS };
    let on_setting = props.on_setting.clone();
    let restart = on_action.reform(move |_| {
        on_setting.emit(Setting::Shown(None));
        Edit::RollingRestart.into()
    });
    html! {
        <>
            <div class="row cluster-toolbar">
                if document.is_live() {
                    <b>{ document.primary().flavor().name() }</b>
                } else {
                    <Segmented label={t(keys::CLUSTER_SYSTEM)} options={names} {selected}
                        on_select={on_action.reform(|index: usize| DocumentAction::Show(SYSTEMS[index]))} />
                }
                if let Some(shown) = props.switch {
                    <Segmented label={t(keys::STORY_FIGURE)} options={vec![t(state), t(keys::STORY_OVER_TIME)]} selected={shown as usize}
                        on_select={props.on_setting.reform(|index: usize| Setting::Shown(Some([Shown::State, Shown::Time][index])))} />
                }
                <div class="row cluster-actions">
                    if let Some(group) = &props.group {
                        { group_controls(props, group) }
                    } else {
                        <button type="button" class="btn" onclick={on_action.reform(|_| Edit::AddBroker(None).into())}>{ t(keys::CLUSTER_ADD_BROKER) }</button>
                        { editor_button(props, Editor::Groups, t(keys::CLUSTER_ADD_GROUPS), needs_groups) }
                        if !document.is_live() {
                            <button type="button" class="btn" disabled={document.is_manual()} onclick={restart}>{ t(keys::CLUSTER_ROLLING_RESTART) }</button>
                        }
                    }
                    if !document.is_live() {
                        <Menu class="ghost" label={t(keys::CLUSTER_COMPARE)}><CompareMenu ..props.clone() /></Menu>
                    }
                    if props.group.is_none() {
                        <Menu class="ghost" label={t(keys::CLUSTER_VIEW)}><ViewMenu ..props.clone() /></Menu>
                    }
                </div>
            </div>
            if let Some(run) = kaas {
                <div class="row cluster-modes">
                    if document.is_manual() { { manual_steps(run.scene(), on_action) } }
                    { design_changes(document, &props.on_setting) }
                    { closed_draft(props) }
                </div>
            }
        </>
    }
}

fn editor_button(props: &ToolbarProps, editor: Editor, label: String, is_primary: bool) -> Html {
    let is_open = props.options.editor == Some(editor);
    let onclick = props.on_setting.reform(move |_| Setting::Editor((!is_open).then_some(editor)));
    html! { <button type="button" class={classes!("btn", is_primary.then_some("primary"))} aria-pressed={is_open.to_string()} {onclick}>{ label }</button> }
}

#[component]
fn ViewMenu(props: &ToolbarProps) -> Html {
    let ToolbarProps { document, options, on_setting, .. } = props;
    let set = |setting: Setting| on_setting.reform(move |()| setting);
    let open = |editor| set(Setting::Editor(Some(editor)));
    let lacks_kaas = document.run(Flavor::Kaas).is_none();
    let is_manual = document.is_manual();
    let density_item = |(density, label): (Density, Key)| {
        let hint = density_limit(document, density).map(AttrValue::from);
        html! {
            <MenuItem label={t(label)} radio=true checked={!options.table && options.density == density} disabled={hint.is_some()} hint={hint.clone()}
                on_select={show_density(on_setting, density)} />
        }
    };
    html! {
        <>
            <MenuItem label={t(keys::CLUSTER_SHOW_MEMORY)} checked={options.memory} on_select={set(Setting::Memory(!options.memory))} />
            <MenuItem label={t(keys::CLUSTER_MANUAL)} checked={is_manual} disabled={lacks_kaas} on_select={props.on_action.reform(move |()| Edit::SetManual(!is_manual).into())} />
            <MenuItem label={t(keys::CLUSTER_EDIT_RULES)} disabled={lacks_kaas} on_select={open(Editor::Rules)} />
            if !lacks_kaas && !document.is_live() { <hr />{ version::menu_items(document, &props.on_action) } }
            <hr />
            <MenuGroup label={t(keys::CLUSTER_DENSITY)}>
                { for DENSITIES.map(density_item) }
                <MenuItem label={t(keys::CLUSTER_TABLE)} radio=true checked={options.table} on_select={set(Setting::Table(true))} />
            </MenuGroup>
            <hr />
            <MenuItem label={t(keys::DRAWER_TITLE)} on_select={set(Setting::Drawer(Some(DrawerTab::Events)))} />
            <MenuItem label={t(keys::CLUSTER_FIND)} on_select={&props.on_find} />
            <MenuItem label={t(keys::CLUSTER_EDIT_BROKERS)} on_select={open(Editor::Brokers)} />
            <MenuItem label="assignment.json…" disabled={lacks_kaas} on_select={open(Editor::Assignment)} />
            <MenuItem label={t(keys::CLUSTER_EDIT_TOPICS)} on_select={open(Editor::Topics)} />
        </>
    }
}

/// Why the density is unavailable, if the document has too many groups for it.
pub fn density_limit(document: &Document, density: Density) -> Option<String> {
    let (count, limit) = (document.primary().scene().groups.len(), density.max_groups());
    (count > limit).then(|| {
        say(keys::CLUSTER_DENSITY_LIMIT).count("limit", limit).count("count", count).text()
    })
}

pub fn show_density(on_setting: &Callback<Setting>, density: Density) -> Callback<()> {
    let on_setting = on_setting.clone();
    Callback::from(move |()| {
        on_setting.emit(Setting::Density(density));
        on_setting.emit(Setting::Table(false));
    })
}

/// The buttons of manual mode, with the next useful one highlighted.
fn manual_steps(scene: &Scene, on_action: &Callback<DocumentAction>) -> Html {
    let next = if scene.brokers.iter().any(|broker| super::stage::is_behind(scene, broker)) {
        Some(Edit::Read(None))
    } else if scene.brokers.iter().any(|broker| broker.listed != Some(broker.health)) {
        Some(Edit::Recompute)
    } else {
        (scene.stale_copies > 0).then_some(Edit::Sweep)
    };
    let button = |(edit, label, hint): (Edit, Key, Key)| {
        let class = classes!("btn", "small", (next.as_ref() == Some(&edit)).then_some("primary"));
        html! { <button type="button" {class} title={t(hint)} onclick={on_action.reform(move |_| edit.clone().into())}>{ t(label) }</button> }
    };
    html! {
        <div class="row" role="group" aria-label={t(keys::CLUSTER_MANUAL)}>
            <b>{ t(keys::CLUSTER_MANUAL_STEPS) }</b>
            { for MANUAL_STEPS.map(button) }
            if let Some(version) = scene.file_version { <span class="dim">{ format!("assignment.json v{version}") }</span> }
        </div>
    }
}

/// A reminder of changes to `assignment.json` that wait in the closed editor.
fn closed_draft(props: &ToolbarProps) -> Option<Html> {
    let editor = Some(Editor::Assignment);
    (props.options.editor != editor && drafts::has(Draft::Assignment)).then(|| {
        let onclick = props.on_setting.reform(move |_| Setting::Editor(editor));
        html! { <button type="button" class="pill accent" {onclick}>{ t(keys::CLUSTER_DRAFT) }</button> }
    })
}

/// A reminder of each way in which the design differs from kaas.
fn design_changes(document: &Document, on_setting: &Callback<Setting>) -> Html {
    let pill = |change: &DesignChange| {
        let key = match RULES.iter().any(|faulty| faulty.id == change.rule) {
            true => keys::CLUSTER_VARIANT,
            false => keys::CLUSTER_PROPOSAL,
        };
        html! {
            <button type="button" class="pill warn" onclick={on_setting.reform(|_| Setting::Editor(Some(Editor::Rules)))}>
                { ui::icon("warn") }
                { say(key).arg("variant", tell(&change.name())).text() }
            </button>
        }
    };
    document.timed_design().changes().iter().map(pill).collect()
}

const SYSTEMS: [Systems; 3] = [Systems::Kaas, Systems::Kafka, Systems::Both];

pub const DENSITIES: [(Density, Key); 3] = [
    (Density::Chips, keys::CLUSTER_DENSITY_CHIPS),
    (Density::Dots, keys::CLUSTER_DENSITY_DOTS),
    (Density::Field, keys::CLUSTER_DENSITY_FIELD),
];

/// Each step's edit, label and description.
pub const MANUAL_STEPS: [(Edit, Key, Key); 3] = [
    (Edit::Recompute, keys::CLUSTER_RECOMPUTE, keys::CLUSTER_RECOMPUTE_HINT),
    (Edit::Read(None), keys::CLUSTER_READ, keys::CLUSTER_READ_HINT),
    (Edit::Sweep, keys::CLUSTER_SWEEP, keys::CLUSTER_SWEEP_HINT),
];
