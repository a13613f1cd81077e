//! The selection, and the panel for several selected groups. The route holds a single selection only.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::base::sort::Sort;
use orrery_scenario::Flavor;
use orrery_session::{Edit, Scene};
use yew::prelude::*;

use super::inspector::PinMenu;
use super::stage::coordinator_name;
use super::state::{Editor, Selection, Setting};
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, say, t};
use crate::app::route::Navigation;
use crate::widgets::panel::Panel;
use crate::widgets::rows::{Column, Rows};
use crate::widgets::same::{Same, SameArc};
use crate::widgets::ui;

/// One broker, or any number of groups.
#[derive(Clone, PartialEq)]
pub struct Selected {
    pub broker: Option<Arc<str>>,
    /// Sorted by id.
    pub groups: Same<Vec<Arc<str>>>,
    /// The system in which the user last selected something.
    pub flavor: Option<Flavor>,
}

impl Selected {
    pub fn has_group(&self, id: &Arc<str>) -> bool {
        self.groups.binary_search(id).is_ok()
    }
}

pub enum SelectionChange {
    Clear,
    Broker(Arc<str>),
    Groups(Vec<Arc<str>>),
    /// Adds a group to the selection or removes it.
    Toggle(Arc<str>),
    /// Selects a group and shows its inspector, even in place of an editor.
    Explain(Arc<str>),
}

impl SelectionChange {
    pub fn group(id: &Arc<str>) -> Self {
        Self::Groups(vec![id.clone()])
    }

    /// Selecting the selected group again also asks for its inspector.
    fn needs_inspector(&self, current: &[Arc<str>]) -> bool {
        match self {
            Self::Explain(_) => true,
            Self::Groups(groups) => groups.as_slice() == current,
            _ => false,
        }
    }

    /// Returns the new selection: a single item, or else no or several groups.
    fn apply(self, current: &[Arc<str>]) -> (Option<Selection>, Vec<Arc<str>>) {
        let mut groups = match self {
            Self::Broker(id) => return (Some(Selection::Broker(id)), Vec::new()),
            Self::Clear => Vec::new(),
            Self::Groups(groups) => groups,
            Self::Explain(id) => vec![id],
            Self::Toggle(id) if current.contains(&id) => {
                current.iter().filter(|other| **other != id).cloned().collect()
            }
            Self::Toggle(id) => [current, &[id]].concat(),
        };
        groups.order();
        match groups.as_slice() {
            [id] => (Some(Selection::Group(id.clone())), Vec::new()),
            _ => (None, groups),
        }
    }
}

/// Combines the route's selection with the view's selection of several groups.
#[hook]
pub fn use_selection(
    single: Option<Selection>,
    editor: Option<Editor>,
    on_navigate: Callback<Navigation>,
) -> (Selected, Callback<(Flavor, SelectionChange)>) {
    let several = use_state(|| Same::new(Vec::new()));
    let flavor = use_state_eq(|| None);
    use_effect_with((single.is_some(), several.setter()), |(is_single, several)| {
        if *is_single {
            several.set(Same::new(Vec::new()));
        }
    });
    let groups =
        Same(use_memo((single.clone(), (*several).clone()), |(single, several)| match single {
            Some(Selection::Group(id)) => vec![id.clone()],
            Some(Selection::Broker(_)) => Vec::new(),
            None => several.to_vec(),
        }));
    let on_select = use_callback((groups.clone(), editor), {
        let flavor = flavor.setter();
        move |(system, change): (Flavor, SelectionChange), (current, editor)| {
            let needs_inspector = change.needs_inspector(current);
            let (single, groups) = change.apply(current);
            flavor.set(Some(system));
            several.set(Same::new(groups));
            // The editor of assignment.json follows the selection. Other editors would hide it.
            if editor.is_some_and(|editor| needs_inspector || editor != Editor::Assignment) {
                on_navigate.emit(Setting::Editor(None).into());
            }
            on_navigate.emit(Navigation::Select(single));
        }
    });
    let broker = match single {
        Some(Selection::Broker(id)) => Some(id),
        _ => None,
    };
    (Selected { broker, groups, flavor: *flavor }, on_select)
}

#[derive(PartialEq, Properties)]
pub struct SelectedGroupsProps {
    pub document: Document,
    pub flavor: Flavor,
    pub groups: Same<Vec<Arc<str>>>,
    pub on_action: Callback<DocumentAction>,
    pub on_select: Callback<SelectionChange>,
}

/// Lists the selected groups and offers the actions that apply to all of them.
#[component]
pub fn SelectedGroups(props: &SelectedGroupsProps) -> Html {
    let SelectedGroupsProps { document, groups, on_action, on_select, .. } = props;
    let run = document.run(props.flavor).unwrap_or(document.primary());
    let (scene, flavor) = (SameArc(run.scene().clone()), run.flavor());
    let shown = (scene, groups.clone());
    let counts =
        use_memo(shown.clone(), |(scene, groups)| count_by_coordinator(flavor, scene, groups));
    let cells = use_callback(shown, move |row: usize, (scene, groups)| {
        let id = &groups[row];
        html! { <><td>{ ui::name(id) }</td><td>{ coordinator_name(flavor, coordinator(scene, id)) }</td></> }
    });
    let onselect =
        use_callback((groups.clone(), on_select.clone()), |row: usize, (groups, on_select)| {
            on_select.emit(SelectionChange::group(&groups[row]));
        });
    let delete = {
        let (groups, on_action, on_select) = (groups.clone(), on_action.clone(), on_select.clone());
        move |_| {
            on_action.emit(Edit::RemoveGroups(groups.to_vec()).into());
            on_select.emit(SelectionChange::Clear);
        }
    };
    let title = say(keys::CLUSTER_GROUP_COUNT).count("count", groups.len()).text();
    html! {
        <Panel title={title.clone()} class="cluster-selected" on_close={on_select.reform(|()| SelectionChange::Clear)}>
            <div class="row">
                for text in counts.iter() { <span class="pill">{ text }</span> }
            </div>
            <div class="row">
                if props.flavor == Flavor::Kaas {
                    <PinMenu document={document.clone()} {on_action} groups={groups.to_vec()} />
                }
                <button type="button" class="btn" onclick={delete}>{ t(keys::CLUSTER_DELETE_GROUPS) }</button>
            </div>
            <Rows label={title} columns={COLUMNS} count={groups.len()} {cells} selected={None::<usize>} {onselect} />
        </Panel>
    }
}

fn coordinator<'a>(scene: &'a Scene, group: &str) -> Option<&'a str> {
    scene.group(group)?.coordinator.as_deref()
}

fn count_by_coordinator(flavor: Flavor, scene: &Scene, groups: &[Arc<str>]) -> Vec<String> {
    let mut counts = BTreeMap::<_, usize>::new();
    for id in groups {
        *counts.entry(coordinator(scene, id)).or_default() += 1;
    }
    let text = |(broker, count)| {
        say(keys::CLUSTER_BROKER_SHARE)
            .arg("broker", coordinator_name(flavor, broker))
            .count("count", count)
            .text()
    };
    counts.into_iter().map(text).collect()
}

const COLUMNS: &[Column] = &[
    Column { name: keys::CLUSTER_COLUMN_GROUP, class: "" },
    Column { name: keys::CLUSTER_COLUMN_COORDINATOR, class: "cluster-column-narrow" },
];
