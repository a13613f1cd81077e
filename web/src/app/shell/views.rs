//! Gives each view its part of the state.

use yew::prelude::*;

use super::Callbacks;
use crate::app::document::{DocumentAction, Stopped};
use crate::app::messages::{Key, keys, t};
use crate::app::route::{GUARANTEES, Navigation, View};
use crate::app::state::State;
use crate::platform::dom;
use crate::tools::{
    DiagnoseView, LOGS_OPTION, LearnView, LogReport, Logs, PairView, PlanView, PresentBuiltIn,
    PresentGuarantees, PresentReview, Presenter, VerifyView, chosen_design,
};
use crate::views::cluster::ClusterView;
use crate::widgets::fields::OpenInput;

/// The view that the route names. The key resets a view's own state when another document opens.
pub fn current(state: &State, callbacks: &Callbacks) -> Html {
    let Callbacks { on_action, on_navigate, on_open, .. } = callbacks;
    let (document, route) = (state.document.clone(), &state.route);
    let key = document.id();
    if let Some(built_in) = route.built_in() {
        return html! { <PresentBuiltIn key={built_in.name()} {built_in} route={route.clone()} {on_navigate} {on_open} /> };
    }
    if route.presents_review() && route.lesson.as_deref() == Some(GUARANTEES) {
        return html! { <PresentGuarantees {key} {document} route={route.clone()} {on_navigate} {on_open} /> };
    }
    if route.presents_review() {
        return html! { <PresentReview {key} {document} route={route.clone()} {on_navigate} {on_open} /> };
    }
    if is_presenting(state) {
        return html! { <Presenter {key} {document} route={route.clone()} on_action={on_action.clone()} {on_navigate} {on_open} /> };
    }
    let options = route.options(route.view);
    let is_real = document.is_real_cluster();
    let cluster = match document.stopped() {
        Some(stopped) => no_cluster(&stopped, is_real, callbacks),
        None if is_real && document.is_opening() => html! {
            <div class="page"><h1>{ t(keys::SHELL_OPENING) }</h1></div>
        },
        None => html! {
            <ClusterView {key} document={document.clone()} selection={route.selection.clone()} options={route.options(View::Cluster)} {on_action} {on_navigate} {on_open} />
        },
    };
    // Logs are not stored. The snapshot behind them may be older, so its diagnosis never takes their place.
    let copy = document.copy().filter(|_| !options.has(LOGS_OPTION));
    match route.view {
        View::Cluster => cluster,
        View::Plan if document.stopped().is_some() && !is_real => cluster,
        View::Diagnose if let Some(logs) = Logs::selected(&options) => html! {
            <LogReport {logs} {options} opener={callbacks.opener.clone()} {on_navigate} />
        },
        View::Diagnose if let Some((before, after)) = document.before().zip(copy.clone()) => {
            html! {
                <PairView {key} copies={[before.clone(), after]} {options} opener={callbacks.opener.clone()} {on_navigate} />
            }
        }
        View::Diagnose => html! {
            <DiagnoseView {key} opener={callbacks.opener.clone()} {copy} selection={route.selection.clone()} {options} {on_navigate} {on_open} />
        },
        View::Plan => html! {
            <PlanView {key} {document} {options} {on_action} {on_navigate} {on_open} />
        },
        View::Learn => html! {
            <LearnView lesson={route.lesson.clone()} {options} {on_navigate} {on_open} />
        },
        View::Verify => html! {
            <VerifyView design={chosen_design(document.design(), &options)} {options} {on_navigate} {on_open} />
        },
    }
}

/// The document, and the logs that are shown in its place.
pub fn open_input(State { document, route, .. }: &State) -> OpenInput {
    let logs =
        Logs::selected(&route.options(View::Diagnose)).filter(|_| route.view == View::Diagnose);
    OpenInput {
        document: document.id(),
        snapshots: document.before().cloned().into_iter().chain(document.copy()).collect(),
        incident: logs.map(|logs| logs.incident),
    }
}

/// Whether a walkthrough has the whole window.
pub fn is_presenting(State { document, route, .. }: &State) -> bool {
    let is_own =
        route.step.is_some() && route.lesson.is_none() && !document.walkthrough().is_empty();
    route.built_in().is_some()
        || route.presents_review()
        || (is_own && document.stopped().is_none())
}

fn no_cluster(stopped: &Stopped, is_real: bool, callbacks: &Callbacks) -> Html {
    let button = |label: Key, action: DocumentAction| {
        let onclick = callbacks.on_action.reform(move |_: MouseEvent| {
            dom::focus("main");
            action.clone()
        });
        html! { <button type="button" class="btn" {onclick}>{ t(label) }</button> }
    };
    let diagnose = callbacks.on_navigate.reform(|_: MouseEvent| Navigation::Show(View::Diagnose));
    html! {
        <div class="page">
            <h1>{ t(keys::SHELL_NOT_SIMULATED) }</h1>
            <p class="lead" role="alert">{ stopped.reason.clone() }</p>
            <div class="row">
                if stopped.can_resume { { button(keys::SHELL_RESUME, DocumentAction::Resume) } }
                if stopped.can_undo { { button(keys::SHELL_UNDO_LAST, DocumentAction::Undo) } }
                if is_real { <button type="button" class="btn" onclick={diagnose}>{ t(keys::SHELL_SHOW_FINDINGS) }</button> }
            </div>
        </div>
    }
}
