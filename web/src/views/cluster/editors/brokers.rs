//! Adds brokers by id and removes them.

use orrery_session::Edit;
use yew::prelude::*;

use super::{EditorProps, use_field, use_submitter};
use crate::app::messages::{keys, say, t};
use crate::widgets::ui;

/// The editor.
#[component]
pub fn Brokers(props: &EditorProps) -> Html {
    let submitter = use_submitter(props);
    let (id, oninput) = use_field("");
    let onsubmit = {
        let (submitter, id) = (submitter.clone(), id.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            let typed = Some(id.trim()).filter(|id| !id.is_empty());
            if submitter.submit(Edit::AddBroker(typed.map(Into::into))) {
                id.set(String::new());
            }
        }
    };
    let run = props.document.primary();
    html! {
        <>
            <form class="editor-form" {onsubmit}>
                <label class="field grow">{ t(keys::EDITOR_BROKER_ID) }
                    <input value={(*id).clone()} placeholder={props.document.next_broker_ids().next()} spellcheck="false" {oninput} />
                </label>
                <button class="btn primary">{ t(keys::EDITOR_ADD) }</button>
            </form>
            { submitter.error() }
            <ul class="editor-list">
                for broker in &run.scene().brokers {
                    <li key={&*broker.id}>
                        <span class="grow">{ ui::name(&run.flavor().broker_name(&broker.id)) }</span>
                        if let Some(slot) = broker.slot { <span class="hint">{ say(keys::EDITOR_SLOT).count("slot", slot).text() }</span> }
                        { ui::health_pill(broker.health) }
                        { submitter.remove_button(&run.flavor().broker_name(&broker.id), Edit::RemoveBroker(broker.id.clone())) }
                    </li>
                }
            </ul>
            <p class="hint">{ t(keys::EDITOR_BROKERS_HINT) }</p>
        </>
    }
}
