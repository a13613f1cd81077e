//! The header: links to the views, and the menus that act on the document.

use yew::prelude::*;

use super::Callbacks;
use super::document_menu::DocumentMenu;
use super::pickers::{pick_files, pick_folder};
use super::settings::SettingsMenu;
use super::share_menu::ShareMenu;
use crate::app::commands::{Command, use_commands};
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, say, t};
use crate::app::route::{Navigation, Route, View};
use crate::app::state::State;
use crate::app::{Open, history};
use crate::platform::dom;
use crate::tools::start_presenting;
use crate::widgets::menu::{Menu, MenuItem};

#[derive(PartialEq, Properties)]
pub(super) struct HeaderProps {
    pub state: State,
    pub callbacks: Callbacks,
}

#[component]
pub(super) fn Header(HeaderProps { state, callbacks }: &HeaderProps) -> Html {
    let State { document, route, preferences, .. } = state;
    use_commands(keys::SHELL_SECTION_DOCUMENT, {
        let callbacks = callbacks.clone();
        let is_presenting = super::views::is_presenting(state);
        // The document is hidden, so nothing may change it.
        move || {
            if is_presenting { Vec::new() } else { commands(&callbacks) }
        }
    });
    use_effect_with((document.title(), view_name(route.view)), |(title, view)| {
        gloo::utils::document().set_title(&format!("{title} · {view} · kaas-orrery"));
    });
    let links = use_memo((route.clone(), preferences.locale), |(route, _)| {
        View::ALL
            .into_iter()
            .map(|view| view_link(view, route, &callbacks.on_navigate))
            .collect::<Html>()
    });
    let on_present = use_callback(
        (document.clone(), route.clone(), callbacks.clone()),
        |(), (document, route, callbacks)| {
            start_presenting(
                document.clone(),
                route.clone(),
                callbacks.on_action.clone(),
                callbacks.on_navigate.clone(),
                callbacks.on_open.clone(),
            );
        },
    );
    html! {
        <header class="header">
            <button type="button" class="btn skip-link" onclick={|_| dom::focus("main")}>{ t(keys::SHELL_SKIP) }</button>
            if state.route.view == View::Cluster {
                <button type="button" class="btn skip-link" onclick={|_| [".cluster-figures", ".cluster-card button"].into_iter().for_each(dom::focus)}>{ t(keys::SHELL_SKIP_BROKERS) }</button>
            }
            <span class="header-brand">{ "kaas-orrery" }</span>
            <nav aria-label={t(keys::SHELL_VIEWS)}>{ (*links).clone() }</nav>
            <div class="header-actions">
                <DocumentMenu state={state.clone()} on_action={&callbacks.on_action} opener={callbacks.opener.clone()} />
                <button type="button" class="btn ghost" onclick={callbacks.on_open.reform(|_| new_document())}>{ t(keys::SHELL_NEW) }</button>
                <Menu label={t(keys::SHELL_OPEN)} class="ghost">
                    <MenuItem label={t(keys::SHELL_OPEN_FILE)} hint={t(keys::SHELL_OPEN_FILE_HINT)} on_select={|()| pick_files()} />
                    <MenuItem label={t(keys::SHELL_OPEN_FOLDER)} hint={t(keys::SHELL_OPEN_FOLDER_HINT)} on_select={|()| pick_folder()} />
                </Menu>
                if !document.is_live() {
                    <button type="button" class="btn ghost header-present" onclick={on_present.reform(|_| ())}>{ t(keys::PRESENT_START) }</button>
                    <ShareMenu document={document.clone()} route={route.clone()} locale={preferences.locale} on_present={&on_present} />
                }
                <SettingsMenu preferences={*preferences} on_change={&callbacks.on_preferences} on_navigate={&callbacks.on_navigate} />
            </div>
        </header>
    }
}

fn view_link(view: View, route: &Route, on_navigate: &Callback<Navigation>) -> Html {
    let href = match history::fragment(&route.after(Navigation::Show(view)), None).as_str() {
        // Without a route, a new tab would restore the stored one.
        "" => format!("#view={}", view.name()),
        fragment => format!("#{fragment}"),
    };
    let on_navigate = on_navigate.clone();
    let onclick = move |event: MouseEvent| {
        // With a modifier, the browser opens the link in a new tab or window.
        if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
            event.prevent_default();
            on_navigate.emit(Navigation::Show(view));
        }
    };
    html! { <a {href} aria-current={(route.view == view).then_some("page")} {onclick}>{ view_name(view) }</a> }
}

fn view_name(view: View) -> String {
    t(match view {
        View::Cluster => keys::SHELL_CLUSTER,
        View::Diagnose => keys::SHELL_DIAGNOSE,
        View::Plan => keys::SHELL_PLAN,
        View::Learn => keys::SHELL_LEARN,
        View::Verify => keys::SHELL_VERIFY,
    })
}

/// An empty cluster, with the editor for its first groups.
fn new_document() -> Open {
    let editor = Navigation::SetOption(View::Cluster, "panel", Some("groups".to_owned()));
    Open { document: Document::empty(), route: Route::default().after(editor) }
}

fn commands(Callbacks { on_action, on_navigate, on_open, .. }: &Callbacks) -> Vec<Command> {
    let views = View::ALL.map(|view| {
        let label = say(keys::SHELL_GO_TO).arg("view", view_name(view)).text();
        Command::new(label, on_navigate.reform(move |()| Navigation::Show(view)))
    });
    let document = [
        Command::new(t(keys::SHELL_UNDO), on_action.reform(|()| DocumentAction::Undo))
            .keys(&["Ctrl Z"]),
        Command::new(t(keys::SHELL_REDO), on_action.reform(|()| DocumentAction::Redo))
            .keys(&["Ctrl Shift Z", "Ctrl Y"]),
        Command::new(t(keys::SHELL_NEW_CLUSTER), on_open.reform(|()| new_document())),
        Command::new(t(keys::SHELL_OPEN_FILE), Callback::from(|()| pick_files()))
            .keys(&["Ctrl O"])
            .in_fields(),
        Command::new(t(keys::SHELL_OPEN_FOLDER), Callback::from(|()| pick_folder())),
        Command::hint(t(keys::SHELL_PASTE), &["Ctrl V"]),
    ];
    views.into_iter().chain(document).collect()
}
