//! Gives each view its part of the state.

use yew::prelude::*;

use super::Callbacks;
use crate::app::route::View;
use crate::app::state::State;
use crate::views::cluster::ClusterView;
use crate::views::diagnose::DiagnoseView;
use crate::views::learn::LearnView;
use crate::views::plan::PlanView;
use crate::views::verify::VerifyView;

/// The view that the route names. The key resets a view's own state when another document opens.
pub fn current(state: &State, callbacks: &Callbacks) -> Html {
    let Callbacks {
        on_action,
        on_navigate,
        on_open,
        ..
    } = callbacks;
    let (document, route) = (state.document.clone(), &state.route);
    let key = document.id();
    let options = route.options(route.view);
    let cluster = html! {
        <ClusterView {key} document={document.clone()} selection={route.selection.clone()} options={route.options(View::Cluster)}
            theme={state.preferences.theme()} {on_action} {on_navigate} {on_open} />
    };
    match route.view {
        View::Cluster => cluster,
        View::Diagnose => html! {
            <DiagnoseView {key} volume={document.volume().cloned()} selection={route.selection.clone()} {options} {on_navigate} {on_open} />
        },
        View::Plan => html! {
            <PlanView {key} {document} {options} {on_action} {on_navigate} />
        },
        View::Learn => html! {
            <LearnView {document} lesson={route.lesson.clone()} {cluster} {on_action} {on_navigate} {on_open} />
        },
        View::Verify => html! {
            <VerifyView {options} {on_navigate} {on_open} />
        },
    }
}
