//! The side panels that edit brokers, groups, topics and `assignment.json`.

mod assignment;
mod brokers;
mod code;
mod diff;
mod draft;
mod groups;
mod preview;
mod topics;

use orrery_scenario::Flavor;
use orrery_session::{Edit, Systems};
use yew::prelude::*;

use super::state::Editor;
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, say, t};
use crate::app::route::{Navigation, Selection};
use crate::platform::dom;
use crate::widgets::panel::Panel;
use crate::widgets::ui;

#[derive(Clone, PartialEq, Properties)]
pub struct EditorProps {
    pub document: Document,
    pub editor: Editor,
    pub version: Option<i64>,
    pub selection: Option<Selection>,
    pub on_action: Callback<DocumentAction>,
    /// Selects in the cluster and keeps the editor open.
    pub on_select: Callback<Option<Selection>>,
    pub on_navigate: Callback<Navigation>,
    pub on_close: Callback<()>,
}

/// The open editor.
#[component]
pub fn EditorPanel(props: &EditorProps) -> Html {
    let (title, body) = match props.editor {
        Editor::Brokers => {
            (t(keys::EDITOR_BROKERS), html! { <brokers::Brokers ..props.clone() /> })
        }
        Editor::Groups => (t(keys::EDITOR_GROUPS), html! { <groups::Groups ..props.clone() /> }),
        Editor::Topics => (t(keys::EDITOR_TOPICS), html! { <topics::Topics ..props.clone() /> }),
        // It takes the whole view.
        Editor::Rules => return Html::default(),
        Editor::Assignment => (
            "assignment.json".to_owned(),
            kaas_only(
                &props.document,
                &props.on_action,
                html! { <assignment::AssignmentEditor ..props.clone() /> },
            ),
        ),
    };
    let class = classes!("editor", (props.editor == Editor::Assignment).then_some("editor-file"));
    html! { <Panel key={title.clone()} {class} title={title.clone()} on_close={&props.on_close}>{ body }</Panel> }
}

/// Inside `body`, the document's primary run is kaas.
pub fn kaas_only(document: &Document, on_action: &Callback<DocumentAction>, body: Html) -> Html {
    if document.run(Flavor::Kaas).is_some() {
        return body;
    }
    let onclick = on_action.reform(|_| DocumentAction::Show(Systems::Kaas));
    html! {
        <>
            <p>{ t(keys::EDITOR_KAAS_ONLY) }</p>
            <div><button type="button" class="btn" {onclick}>{ t(keys::EDITOR_SHOW_KAAS) }</button></div>
        </>
    }
}

/// Sends edits. A rejected edit is reported in the panel, and the caller keeps the user's input.
#[derive(Clone)]
struct Submitter {
    document: Document,
    on_action: Callback<DocumentAction>,
    error: UseStateHandle<Option<String>>,
}

#[hook]
fn use_submitter(props: &EditorProps) -> Submitter {
    let error = use_state_eq(|| None);
    Submitter { document: props.document.clone(), on_action: props.on_action.clone(), error }
}

impl Submitter {
    /// Returns whether the edit was accepted.
    fn submit(&self, edit: Edit) -> bool {
        let error = self.document.check(&edit).err();
        let is_accepted = error.is_none();
        self.error.set(error);
        if is_accepted {
            self.on_action.emit(edit.into());
        }
        is_accepted
    }

    fn error(&self) -> Html {
        html! { if let Some(error) = &*self.error { <p class="callout err" role="alert">{ error }</p> } }
    }

    /// The button that removes its own row. The focus then stays in the panel.
    fn remove_button(&self, id: &str, edit: Edit) -> Html {
        let (submitter, label) = (self.clone(), say(keys::EDITOR_REMOVE).name("id", id).text());
        let onclick = move |_| {
            if submitter.submit(edit.clone()) {
                dom::focus(".editor");
            }
        };
        html! { <button type="button" class="btn ghost icon small" title={label.clone()} aria-label={label} {onclick}>{ ui::icon("x") }</button> }
    }
}

/// The text of a field, and its input handler.
#[hook]
fn use_field(initial: &'static str) -> (UseStateHandle<String>, Callback<InputEvent>) {
    let text = use_state_eq(|| initial.to_owned());
    let oninput =
        use_callback(text.setter(), |event: InputEvent, text| text.set(dom::value(&event)));
    (text, oninput)
}
