//! Chooses the panel that opens in the story's column.

use orrery_scenario::Flavor;
use yew::prelude::*;

use super::ClusterViewProps;
use super::drawer::DrawerTab;
use super::editors::EditorPanel;
use super::inspector::Inspector;
use super::selection::{Selected, SelectedGroups, SelectionChange};
use super::state::{Selection, Setting, ViewOptions};
use crate::app::route::{Navigation, View};

/// The open editor, or else the details of the selection in the system `flavor`.
pub fn side_panel(
    props: &ClusterViewProps,
    options: ViewOptions,
    selected: &Selected,
    flavor: Flavor,
    on_change: &Callback<SelectionChange>,
) -> Option<Html> {
    let ClusterViewProps { on_action, on_navigate, .. } = props;
    let document = props.document.clone();
    let on_select = on_navigate.reform(move |selection: Option<Selection>| match selection {
        None if options.group_figure => Setting::Details(false).into(),
        selection => Navigation::Select(selection),
    });
    if let Some(editor) = options.editor {
        let closed = props.options.clone().without("panel").without("version");
        let on_close =
            on_navigate.reform(move |()| Navigation::Options(View::Cluster, closed.clone()));
        return Some(
            html! { <EditorPanel {document} {on_action} {editor} version={options.version} selection={props.selection.clone()} {on_select} {on_close} {on_navigate} /> },
        );
    }
    if selected.groups.len() > 1 {
        return Some(
            html! { <SelectedGroups {document} {flavor} groups={selected.groups.clone()} {on_action} on_select={on_change} /> },
        );
    }
    let selection = props.selection.clone()?;
    let on_sequence = on_navigate.reform(|()| Setting::Drawer(Some(DrawerTab::Requests)).into());
    Some(
        html! { <Inspector {document} {on_action} {selection} {flavor} {on_select} {on_sequence} /> },
    )
}
