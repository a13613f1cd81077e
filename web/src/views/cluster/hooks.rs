//! The hooks that keep the options of the Cluster view consistent with each other and with the document.

use std::sync::Arc;

use orrery_session::Edit;
use yew::prelude::*;

use super::drawer::DrawerTab;
use super::state::{Comparison, Editor, Selection, Setting, ViewOptions};
use crate::app::document::{Document, DocumentAction};
use crate::app::route::Navigation;
use crate::platform::clicks;

/// A state, and a callback that sets it and stays the same between renders.
#[hook]
pub fn use_value<T>(initial: T) -> (UseStateHandle<T>, Callback<T>)
where
    T: PartialEq + 'static,
{
    let state = use_state_eq(|| initial);
    let set = use_callback(state.setter(), |next, state| state.set(next));
    (state, set)
}

/// Makes a double click one edit. Most edits put another control under the pointer, such as Start in place of Kill.
#[hook]
pub fn use_single_edits(on_action: &Callback<DocumentAction>) -> Callback<DocumentAction> {
    use_callback(on_action.clone(), |action: DocumentAction, on_action| {
        if matches!(&action, DocumentAction::Edit(edit) if !is_repeatable(edit)) {
            clicks::ignore_repeats();
        }
        on_action.emit(action)
    })
}

/// Whether a user may click the control of this edit several times in a row, to get more of the same.
fn is_repeatable(edit: &Edit) -> bool {
    matches!(
        edit,
        Edit::AddBroker(None)
            | Edit::AddConsumers { .. }
            | Edit::AddPartitions { .. }
            | Edit::SetWorkload(_)
            | Edit::Wait(_)
    )
}

/// Applies a setting, with the changes that it implies. `ranked` is the comparison of consumers on screen, with their group.
#[hook]
pub fn use_settings(
    on_navigate: &Callback<Navigation>,
    ranked: Option<(Comparison, Arc<str>)>,
) -> Callback<Setting> {
    let inputs = (on_navigate.clone(), ranked);
    use_callback(inputs, |setting: Setting, (on_navigate, ranked)| {
        // Compared consumers are shown as their group, whether or not it is selected.
        match (setting, ranked) {
            (Setting::GroupFigure(false), Some(_)) => {
                on_navigate.emit(Setting::Comparison(None).into())
            }
            (Setting::Details(true), Some((_, id))) => {
                on_navigate.emit(Navigation::Select(Some(Selection::Group(id.clone()))))
            }
            _ => {}
        }
        // The choice between a figure and its chart ends when either is replaced.
        if matches!(setting, Setting::GroupFigure(_) | Setting::Records(_) | Setting::Table(true)) {
            on_navigate.emit(Setting::Shown(None).into());
        }
        on_navigate.emit(setting.into())
    })
}

/// A callback that chooses the drawer's tab, and one that closes the drawer or opens it on its last tab.
#[hook]
pub fn use_drawer(
    open: Option<DrawerTab>,
    on_setting: &Callback<Setting>,
) -> (Callback<Option<DrawerTab>>, Callback<()>) {
    let on_tab =
        use_callback(on_setting.clone(), |tab, on_setting| on_setting.emit(Setting::Drawer(tab)));
    let last_tab = use_mut_ref(|| DrawerTab::Events);
    if let Some(tab) = open {
        last_tab.replace(tab);
    }
    let toggle = on_tab.reform(move |()| open.is_none().then(|| *last_tab.borrow()));
    (on_tab, toggle)
}

/// Closes a group's figure when no group is selected. Otherwise the next group that is selected would open its figure.
#[hook]
pub fn use_closing_group_figure(
    options: ViewOptions,
    selection: Option<&Selection>,
    on_setting: &Callback<Setting>,
) {
    let lacks_group = options.group_figure && !matches!(selection, Some(Selection::Group(_)));
    use_effect_with((lacks_group, on_setting.clone()), |(lacks_group, on_setting)| {
        if *lacks_group {
            on_setting.emit(Setting::GroupFigure(false));
        }
    });
}

/// If the document's consumers commit, rates of records in the address become an edit of the document.
#[hook]
pub fn use_rates_as_edit(
    document: &Document,
    options: ViewOptions,
    on_action: &Callback<DocumentAction>,
    on_setting: &Callback<Setting>,
) {
    let rates =
        document.workload().filter(|own| *own != options.workload).map(|_| options.workload);
    use_effect_with(
        (rates, on_action.clone(), on_setting.clone()),
        |(rates, on_action, on_setting)| {
            if let Some(rates) = rates {
                on_setting.emit(Setting::Produced(None));
                on_setting.emit(Setting::Processed(None));
                on_action.emit(Edit::SetWorkload(*rates).into());
            }
        },
    );
}

/// The form that adds groups stays open for more, until an action on the brokers needs the column for its result.
#[hook]
pub fn use_closing_form(
    document: &Document,
    editor: Option<Editor>,
    on_setting: &Callback<Setting>,
) {
    let (count, on_setting) = (document.actions().len(), on_setting.clone());
    let earlier = use_mut_ref(|| count);
    let changes_brokers = document.actions().last().is_some_and(|last| last.kind.changes_brokers());
    use_effect_with(count, move |count| {
        if earlier.replace(*count) < *count && changes_brokers && editor == Some(Editor::Groups) {
            on_setting.emit(Setting::Editor(None));
        }
    });
}
