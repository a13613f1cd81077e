//! Creates, expands and deletes topics.

use std::sync::Arc;

use orrery_session::Edit;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{EditorProps, Submitter, use_field, use_submitter};
use crate::app::messages::{keys, say, t};
use crate::widgets::ui;

/// The editor.
#[component]
pub fn Topics(props: &EditorProps) -> Html {
    let submitter = use_submitter(props);
    let (name, on_name) = use_field("");
    let (count, on_count) = use_field("4");
    let onsubmit = {
        let (submitter, name, partitions) =
            (submitter.clone(), name.clone(), count.parse().unwrap_or_default());
        move |event: SubmitEvent| {
            event.prevent_default();
            if submitter.submit(Edit::CreateTopic { topic: name.trim().into(), partitions }) {
                name.set(String::new());
            }
        }
    };
    let topics = props.document.primary().simulation().cluster().partition_counts();
    html! {
        <>
            <form class="editor-form" {onsubmit}>
                <label class="field grow">{ t(keys::EDITOR_TOPIC_NAME) }<input required=true spellcheck="false" value={(*name).clone()} oninput={on_name} /></label>
                <label class="field">{ t(keys::EDITOR_PARTITIONS) }<input type="number" required=true min="1" value={(*count).clone()} oninput={on_count} /></label>
                <button class="btn primary">{ t(keys::EDITOR_ADD) }</button>
            </form>
            { submitter.error() }
            <ul class="editor-list">for (topic, partitions) in topics.iter() { { row(&submitter, topic, *partitions) } }</ul>
            <p class="hint">{ t(keys::EDITOR_TOPICS_HINT) }</p>
        </>
    }
}

fn row(submitter: &Submitter, topic: &Arc<str>, current: u32) -> Html {
    let onchange = {
        let (submitter, topic) = (submitter.clone(), topic.clone());
        move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let partitions = input.value().parse().unwrap_or_default();
            if !submitter.submit(Edit::AddPartitions { topic: topic.clone(), partitions }) {
                input.set_value(&current.to_string());
            }
        }
    };
    html! {
        <li key={&**topic} {onchange}>
            <span class="grow">{ ui::name(topic) }</span>
            <PartitionCount topic={topic.clone()} {current} />
            { submitter.remove_button(topic, Edit::DeleteTopic(topic.clone())) }
        </li>
    }
}

#[derive(PartialEq, Properties)]
struct PartitionCountProps {
    topic: Arc<str>,
    current: u32,
}

/// A component of its own, so that the running clock does not reset a half-typed number.
#[component]
fn PartitionCount(props: &PartitionCountProps) -> Html {
    let label = say(keys::EDITOR_PARTITIONS_OF).name("topic", &props.topic).text();
    html! { <input type="number" min={props.current.to_string()} value={props.current.to_string()} aria-label={label} /> }
}
