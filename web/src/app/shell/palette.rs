//! The command palette: finds commands, groups and brokers by name.

use orrery_model::base::sort::Sort;
use wasm_bindgen::JsCast;
use web_sys::{HtmlDialogElement, HtmlInputElement};
use yew::prelude::*;

use super::matching::Query;
use crate::app::commands::{self, Command};
use crate::app::document::Document;
use crate::app::messages::{keys, say, t};
use crate::app::route::{Navigation, Selection};
use crate::platform::dom;
use crate::platform::dom::is_composing;

/// The shortcut that opens the palette.
pub const KEYS: &[&str] = &["Ctrl K"];
const RESULTS_MAX: usize = 60;

/// Opens the palette. Its dialog is always mounted, so the very next key reaches its field.
pub fn open() {
    if let Some((dialog, field)) = dialog().zip(field()) {
        field.set_value("");
        let _ = dialog.show_modal();
    }
}

fn close() {
    if let Some((dialog, field)) = dialog().zip(field()) {
        dialog.close();
        // With no element to return the focus to, the hidden field would get keys until the next frame.
        let _ = field.blur();
    }
}

pub fn is_open() -> bool {
    dialog().is_some_and(|dialog| dialog.open())
}

#[derive(PartialEq, Properties)]
pub struct PaletteProps {
    pub document: Document,
    pub on_navigate: Callback<Navigation>,
}

#[component]
pub fn Palette(props: &PaletteProps) -> Html {
    let results = use_state(Vec::<Command>::new);
    let active = use_state_eq(|| 0);
    use_effect_with(*active, |_| {
        dom::find(".palette [aria-selected=true]").iter().for_each(dom::bring_into_view)
    });
    let on_query = {
        let (results, active) = (results.setter(), active.setter());
        let (document, on_navigate) = (props.document.clone(), props.on_navigate.clone());
        Callback::from(move |text: String| {
            results.set(search(&Query::new(&text), &document, &on_navigate));
            active.set(0);
        })
    };
    let onkeydown = {
        let (results, active) = (results.clone(), active.clone());
        move |event: KeyboardEvent| {
            match event.key().as_str() {
                _ if is_composing(&event) => return,
                key @ ("ArrowDown" | "ArrowUp") => {
                    active.set(dom::index_for_key(key, *active, results.len()).unwrap_or_default())
                }
                "Escape" => close(),
                "Enter" => results.get(*active).into_iter().for_each(run),
                _ => return,
            }
            event.prevent_default();
        }
    };
    let setter = results.setter();
    // `close` is fired from a later task, by when the palette may be open again.
    let onclose = move |_| {
        if !is_open() {
            setter.set(Vec::new())
        }
    };
    let onpointerdown =
        |event: PointerEvent| event.target_dyn_into().iter().for_each(HtmlDialogElement::close);
    html! {
        <dialog class="dialog palette" aria-label={t(keys::SHELL_PALETTE)} {onclose} {onpointerdown}>
            <div class="stack" {onkeydown}>
                <input role="combobox" aria-expanded={(!results.is_empty()).to_string()} aria-controls="commands" aria-autocomplete="list"
                    aria-activedescendant={results.get(*active).map(|_| format!("command-{}", *active))} autocomplete="off" spellcheck="false"
                    aria-label={t(keys::SHELL_PALETTE)} placeholder={t(keys::SHELL_PALETTE_HINT)}
                    onfocus={on_query.reform(|event: FocusEvent| dom::value(&event))} oninput={on_query.reform(|event: InputEvent| dom::value(&event))} />
                <ul id="commands" role="listbox" aria-label={t(keys::SHELL_PALETTE)} hidden={results.is_empty()}>
                    { for results.iter().enumerate().map(|(index, command)| option(index, command.clone(), index == *active)) }
                </ul>
                if results.is_empty() { <p class="hint" role="status">{ t(keys::SHELL_PALETTE_EMPTY) }</p> }
            </div>
        </dialog>
    }
}

fn option(index: usize, command: Command, is_active: bool) -> Html {
    let (label, keys) = (command.label.clone(), command.keys);
    html! {
        <li id={format!("command-{index}")} role="option" aria-selected={is_active.to_string()} onclick={move |_| run(&command)}>
            <bdi class="grow">{ label }</bdi>
            for key in keys { <kbd>{ *key }</kbd> }
        </li>
    }
}

/// Closing first returns the focus, on which some commands act.
fn run(command: &Command) {
    close();
    if let Some(run) = &command.run {
        run.emit(());
    }
}

/// The matching commands, best first.
fn search(query: &Query, document: &Document, on_navigate: &Callback<Navigation>) -> Vec<Command> {
    let selections = matching_selections(query, document).into_iter().map(|selection| {
        let (Selection::Group(id) | Selection::Broker(id)) = &selection;
        let label = say(keys::SHELL_SELECT).name("name", id).text();
        Command::new(label, on_navigate.reform(move |()| Navigation::Inspect(selection.clone())))
    });
    let commands = commands::all().into_iter().map(|(_, command)| command);
    let commands = commands.filter(|command| command.run.is_some() && command.keys != KEYS);
    best(selections.chain(commands), |command| query.rank(&command.label))
}

/// Filters before a label is formatted, because there can be 100,000 groups.
fn matching_selections(query: &Query, document: &Document) -> Vec<Selection> {
    if query.is_empty() {
        return Vec::new();
    }
    let scene = document.primary().scene();
    let brokers = scene.brokers.iter().map(|broker| Selection::Broker(broker.id.clone()));
    let groups = scene.groups.iter().map(|group| Selection::Group(group.id.clone()));
    let verb = say(keys::SHELL_SELECT).arg("name", "").text();
    best(brokers.chain(groups), |(Selection::Group(id) | Selection::Broker(id))| {
        query.rank(&format!("{verb}{id}"))
    })
}

fn best<T>(items: impl Iterator<Item = T>, rank: impl Fn(&T) -> Option<usize>) -> Vec<T> {
    let mut ranked: Vec<_> = items.filter_map(|item| Some((rank(&item)?, item))).collect();
    ranked.order_by_key(|(rank, _)| *rank);
    ranked.into_iter().take(RESULTS_MAX).map(|(_, item)| item).collect()
}

fn field() -> Option<HtmlInputElement> {
    dom::find(".palette input")?.dyn_into().ok()
}

fn dialog() -> Option<HtmlDialogElement> {
    dom::find("dialog.palette")?.dyn_into().ok()
}
