//! The menu under the document's title: rename, duplicate, recent documents and examples.

use js_sys::Date;
use wasm_bindgen::JsValue;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::app::commands::{Command, use_commands};
use crate::app::document::DocumentAction;
use crate::app::examples::{EXAMPLES, Example};
use crate::app::messages::{keys, locale, say, t};
use crate::app::open::Opener;
use crate::app::state::State;
use crate::app::storage::{self, DocumentKey, Entry, Loaded};
use crate::app::{Open, drafts, names, notice};
use crate::platform::dom;
use crate::tools::Logs;
use crate::widgets::menu::{Menu, MenuGroup, MenuItem};
use crate::widgets::panel::Dialog;

#[derive(PartialEq, Properties)]
pub struct DocumentMenuProps {
    pub state: State,
    pub on_action: Callback<DocumentAction>,
    pub opener: Opener,
}

#[derive(Clone, Copy, PartialEq)]
enum Prompt {
    Rename,
    ClearRecent,
}

#[component]
pub fn DocumentMenu(DocumentMenuProps { state, on_action, opener }: &DocumentMenuProps) -> Html {
    let prompt = use_state_eq(|| None);
    let show = use_callback(prompt.setter(), |next, prompt| prompt.set(next));
    let on_clear = use_callback(show.clone(), |(), show| show.emit(Some(Prompt::ClearRecent)));
    use_commands(keys::SHELL_SECTION_DOCUMENT, {
        let (key, opener) = (state.key.clone(), opener.clone());
        move || commands(&key, &opener)
    });
    let title = state.document.title();
    // Logs are shown in front of the document, and are no part of it.
    let logs = Logs::selected(&state.route.options(state.route.view));
    let log = logs.and_then(|logs| Some(logs.investigation.files.first()?.name.clone()));
    let on_close = show.reform(|()| None);
    html! {
        <>
            <Menu label={names::shown(log.as_ref().unwrap_or(&title))} class="ghost">
                if log.is_none() {
                    <MenuItem label={t(keys::SHELL_RENAME_ITEM)} on_select={show.reform(|()| Some(Prompt::Rename))} />
                    <MenuItem label={t(keys::SHELL_DUPLICATE)} disabled={state.document.is_live()} on_select={duplicate(state.clone(), opener.clone())} />
                }
                <Documents current={state.key.clone()} opener={opener.clone()} {on_clear} />
            </Menu>
            { match *prompt {
                Some(Prompt::Rename) => html! { <Rename {title} on_rename={on_action.reform(DocumentAction::Rename)} {on_close} /> },
                Some(Prompt::ClearRecent) => confirm_clear(state.key.clone(), &on_close),
                None => Html::default(),
            } }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct DocumentsProps {
    current: DocumentKey,
    opener: Opener,
    on_clear: Callback<()>,
}

/// A component of its own, so that storage is read only when the menu opens.
#[component]
fn Documents(DocumentsProps { current, opener, on_clear }: &DocumentsProps) -> Html {
    let recent = storage::recent(current);
    html! {
        <>
            if !recent.is_empty() {
                <hr />
                <MenuGroup label={t(keys::SHELL_RECENT)}>
                    for entry in recent {
                        <MenuItem label={names::shown(&entry.title)} hint={saved_at(&entry)} on_select={open_recent(entry.clone(), opener.clone())} />
                    }
                </MenuGroup>
                <MenuItem label={t(keys::SHELL_CLEAR_RECENT)} on_select={on_clear} />
            }
            <hr />
            <MenuGroup label={t(keys::SHELL_EXAMPLES)}>
                for example in EXAMPLES {
                    <MenuItem label={t(example.title)} on_select={open_example(example, opener.clone())} />
                }
            </MenuGroup>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct RenameProps {
    title: String,
    on_rename: Callback<String>,
    on_close: Callback<()>,
}

#[component]
fn Rename(props: &RenameProps) -> Html {
    let text = use_state(|| props.title.clone());
    // A scenario's title is one line.
    let title = text.split_whitespace().collect::<Vec<_>>().join(" ");
    let disabled = title.is_empty();
    let on_rename = props.on_rename.clone();
    let onsubmit = props.on_close.reform(move |event: SubmitEvent| {
        event.prevent_default();
        on_rename.emit(title.clone());
    });
    let setter = text.setter();
    html! {
        <Dialog title={t(keys::SHELL_RENAME)} on_close={&props.on_close}>
            <form class="row" {onsubmit}>
                <input class="grow" autofocus=true maxlength="300" aria-label={t(keys::SHELL_TITLE)} value={(*text).clone()}
                    onfocus={|event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select()}
                    oninput={move |event: InputEvent| setter.set(dom::value(&event))} />
                <button class="btn primary" {disabled}>{ t(keys::SHELL_RENAME) }</button>
            </form>
        </Dialog>
    }
}

fn confirm_clear(current: DocumentKey, on_close: &Callback<()>) -> Html {
    let clear = on_close.reform(move |_| {
        storage::clear_recent(&current);
        notice::info(t(keys::SHELL_CLEARED));
    });
    html! {
        <Dialog title={t(keys::SHELL_CLEAR_TITLE)} {on_close}>
            <p>{ t(keys::SHELL_CLEAR_TEXT) }</p>
            <div class="row">
                <button type="button" class="btn primary" onclick={clear}>{ t(keys::SHELL_DELETE) }</button>
                <button type="button" class="btn ghost" onclick={on_close.reform(|_| ())}>{ t(keys::COMMON_CANCEL) }</button>
            </div>
        </Dialog>
    }
}

fn commands(current: &DocumentKey, opener: &Opener) -> Vec<Command> {
    let examples = EXAMPLES.iter().map(|example| {
        let label = say(keys::SHELL_OPEN_EXAMPLE).arg("title", t(example.title));
        Command::new(label.text(), open_example(example, opener.clone()))
    });
    // Commands are also collected for each key press, which should not read storage.
    let recent = super::palette::is_open().then(|| storage::recent(current)).into_iter().flatten();
    let recent = recent.map(|entry| {
        let label = say(keys::SHELL_OPEN_RECENT).name("title", &entry.title);
        Command::new(label.text(), open_recent(entry, opener.clone()))
    });
    recent.chain(examples).collect()
}

fn duplicate(state: State, opener: Opener) -> Callback<()> {
    Callback::from(move |()| {
        let State { document, route, .. } = state.clone();
        opener.load(async move |_| {
            let title = say(keys::SHELL_COPY_OF).name("title", &document.title()).text();
            let document = document.apply(DocumentAction::Rename(title))?;
            Ok(Loaded { drafts: drafts::all(), ..Loaded::new(Open { document, route }) })
        });
    })
}

fn open_example(example: &'static Example, opener: Opener) -> Callback<()> {
    Callback::from(move |()| {
        opener.load(async move |task| example.open(task).await.map(Loaded::new))
    })
}

fn open_recent(entry: Entry, opener: Opener) -> Callback<()> {
    Callback::from(move |()| {
        let entry = entry.clone();
        opener.load(async |task| storage::load_entry(entry, task).await);
    })
}

fn saved_at(entry: &Entry) -> String {
    Date::new(&(entry.saved as f64).into())
        .to_locale_string(locale().tag(), &JsValue::UNDEFINED)
        .into()
}
