//! The top bar: name, scenario, views and tools.

use orrery::base::messages::Locale;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::scenarios::Scenarios;
use super::{more, share};
use crate::app::messages::{keys, say, t};
use crate::app::model::Model;
use crate::app::state::{Action, Menu, Theme, View};
use crate::app::{Shared, open};
use crate::platform::browser;
use crate::widgets::ui;

/// The top bar.
pub fn header(shared: &Shared) -> Html {
    let state = &shared.state;
    html! {
        <header class="top">
            <a class="brand" href="#main" aria-label={t(keys::BRAND)}>{ logo() }<b>{ "kaas-orrery" }</b></a>
            { scenario(shared) }
            if state.view.has_steps() { <span class="badge" title={t(keys::FLAVOR)}>{ "kaas" }</span> }
            <nav class="nav" aria-label={t(keys::VIEWS)}>
                { tab(shared, View::Stage, "stage", t(keys::STAGE), None) }
                { tab(shared, View::Run, "clock", t(keys::RUN), None) }
                { tab(shared, View::Snapshot, "db", t(keys::SNAPSHOT), state.volume.as_ref().map(|volume| volume.report.findings.len())) }
                { tab(shared, View::Compare, "swap", t(keys::COMPARE), None) }
                { tab(shared, View::Lessons, "help", t(keys::LESSONS), None) }
                { tab(shared, View::Prove, "check", t(keys::PROVE), None) }
            </nav>
            <span class="grow"></span>
            { tools(shared) }
        </header>
    }
}

fn tab(
    shared: &Shared,
    view: View,
    icon: &'static str,
    label: String,
    count: Option<usize>,
) -> Html {
    let current = (shared.state.view == view).then_some("page");
    html! {
        <button type="button" aria-current={current} onclick={shared.on(Action::Show(view))}>
            { ui::icon(icon) }<span>{ label }</span>
            if let Some(count) = count {
                <span class="n">{ say(keys::FINDING_COUNT).count("count", count as u64).text() }</span>
            }
        </button>
    }
}

/// The present scenario, which opens the menu with the others.
fn scenario(shared: &Shared) -> Html {
    let content = if shared.state.view.has_steps() {
        let title = ui::name(&shared.state.model.title);
        html! { <><span class="k">{ t(keys::SCENARIO) }</span>{ " " }<span class="v">{ title }</span>{ ui::icon("chev") }</> }
    } else {
        html! { <><span class="v">{ t(keys::SCENARIO) }</span>{ ui::icon("chev") }</> }
    };
    html! {
        <span class="menu scm">
            { opens(shared, Menu::Scenarios, "scen", None, content) }
            <input id="scenario" type="file" accept=".json,application/json" hidden=true aria-label={t(keys::OPEN_SCENARIO)} onchange={picked(shared)} />
        </span>
    }
}

fn tools(shared: &Shared) -> Html {
    let state = &shared.state;
    let model = Some(&state.model).filter(|_| state.view.has_steps());
    let undoable = model.and_then(Model::undoable);
    let redoable = model.and_then(Model::redoable);
    let undo = undoable.as_ref().map_or_else(
        || t(keys::UNDO),
        |command| say(keys::UNDO_DEED).name("deed", &command.text()).text(),
    );
    let redo = redoable.as_ref().map_or_else(
        || t(keys::REDO),
        |command| say(keys::REDO_DEED).name("deed", &command.text()).text(),
    );
    let theme_icon = if state.theme == Theme::Dark {
        "sun"
    } else {
        "moon"
    };
    html! {
        <div class="tools">
            { opener(shared) }
            <span class="pair">
                <button class="btn icon ghost" disabled={undoable.is_none()} aria-label={undo.clone()} title={undo}
                    aria-keyshortcuts="Control+Z" onclick={shared.on(Action::Undo)}>{ ui::icon("undo") }</button>
                <button class="btn icon ghost" disabled={redoable.is_none()} aria-label={redo.clone()} title={redo}
                    aria-keyshortcuts="Control+Shift+Z" onclick={shared.on(Action::Redo)}>{ ui::icon("redo") }</button>
            </span>
            <span class="wide">{ tool("link", t(keys::COPY_LINK), "C", copy_link(shared)) }</span>
            <span class="menu wide">{ opens(shared, Menu::Share, "btn icon ghost", Some(t(keys::SHARE)), ui::icon("export")) }</span>
            <i class="sep"></i>
            { language(shared) }
            { tool(theme_icon, t(keys::SWITCH_THEME), "T", shared.on(Action::SwitchTheme)) }
            <span class="wide">{ tool("help", t(keys::HELP), "?", shared.on(Action::Help(true))) }</span>
            <span class="menu phone">{ opens(shared, Menu::More, "btn icon ghost", Some(t(keys::MORE)), ui::icon("more")) }</span>
        </div>
    }
}

/// A button with the menu that hangs below it. Without a label its content is its name.
fn opens(
    shared: &Shared,
    menu: Menu,
    class: &'static str,
    label: Option<String>,
    content: Html,
) -> Html {
    let open = shared.state.menu == Some(menu);
    let popup = open.then(|| match menu {
        Menu::Scenarios => html! { <Scenarios ..shared.clone() /> },
        Menu::Share => share::share(shared),
        Menu::More => more::more(shared),
        // A dialog over the whole page, rendered by `App`.
        Menu::Palette => Html::default(),
    });
    let onclick = shared.on(Action::Menu((!open).then_some(menu)));
    html! {
        <>
            <button type="button" {class} title={label.clone()} aria-label={label} aria-haspopup="menu" aria-expanded={open.to_string()} {onclick}>{ content }</button>
            { popup.unwrap_or_default() }
        </>
    }
}

/// The two languages, each in its own words.
fn language(shared: &Shared) -> Html {
    let locale = shared.state.locale;
    let dispatch = shared.dispatch.clone();
    let onclick = Callback::from(move |_: MouseEvent| browser::switch_locale(locale, &dispatch));
    let word = |own: Locale, word: &'static str| {
        html! { <b lang={own.tag()} class={classes!((own == locale).then_some("on"))}>{ word }</b> }
    };
    html! {
        <button class="btn ghost lang" title={format!("{} (L)", t(keys::LANGUAGE))} aria-keyshortcuts="L" {onclick}>
            { word(Locale::English, "EN") }<i>{ "/" }</i>{ word(Locale::Chinese, "中文") }
        </button>
    }
}

fn tool(
    icon: &'static str,
    label: String,
    key: &'static str,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <button class="btn icon ghost" aria-label={label.clone()} title={format!("{label} ({key})")} aria-keyshortcuts={key} {onclick}>
            { ui::icon(icon) }
        </button>
    }
}

/// "Open volume": a button in front of a directory picker.
pub fn opener(shared: &Shared) -> Html {
    html! {
        <>
            <button class="btn open" title={t(keys::OPEN_VOLUME_HINT)} onclick={Callback::from(|_: MouseEvent| browser::click("#volume"))}>
                { ui::icon("open") }<span>{ t(keys::OPEN_VOLUME) }</span>
            </button>
            <input id="volume" type="file" webkitdirectory=true multiple=true hidden=true aria-label={t(keys::OPEN_VOLUME)} onchange={picked(shared)} />
        </>
    }
}

/// Opens what a file input has.
pub fn picked(shared: &Shared) -> Callback<Event> {
    let dispatch = shared.dispatch.clone();
    Callback::from(move |event: Event| {
        if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
            open::picked(&input, &dispatch);
        }
    })
}

/// Another button for the same picker, where a view asks for a volume.
pub fn pick(label: String) -> Html {
    html! {
        <button class="btn" title={t(keys::OPEN_VOLUME_HINT)} onclick={Callback::from(|_: MouseEvent| browser::click("#volume"))}>{ ui::icon("open") }{ label }</button>
    }
}

/// Copies a link that plays the same steps again.
fn copy_link(shared: &Shared) -> Callback<MouseEvent> {
    let shared = shared.clone();
    Callback::from(move |_| browser::copy_link(&shared.state, &shared.dispatch))
}

fn logo() -> Html {
    html! {
        <svg class="logo" viewBox="0 0 28 28" aria-hidden="true">
            <g fill="none" stroke="currentColor">
                <circle cx="14" cy="14" r="12" stroke-width="1.3" opacity=".45" />
                <circle cx="14" cy="14" r="7.2" stroke-width="1.3" opacity=".75" />
            </g>
            <circle cx="14" cy="14" r="2.7" fill="currentColor" />
            <circle class="a" cx="19.6" cy="9.5" r="2.1" />
            <circle cx="3.2" cy="19.2" r="2.1" fill="currentColor" />
            <circle class="m" cx="22.6" cy="22.2" r="1.5" />
        </svg>
    }
}
