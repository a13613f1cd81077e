//! Topics: any change of them makes the controller recompute.

use std::sync::Arc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::app::Shared;
use crate::app::messages::{keys, say, t};
use crate::app::model::UserCommand;
use crate::app::state::Action;
use crate::widgets::ui;

/// The body of the section.
#[component]
pub fn Topics(shared: &Shared) -> Html {
    let topics: Vec<(Arc<str>, u32)> = shared.state.model.topics().collect();
    let (name, partitions) = (use_node_ref(), use_node_ref());
    let onsubmit = {
        let (name, partitions, dispatch) =
            (name.clone(), partitions.clone(), shared.dispatch.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let fields = name.cast::<HtmlInputElement>().zip(partitions.cast());
            if let Some((name, partitions)) = fields {
                let count = number(&partitions);
                dispatch.dispatch(Action::Do(UserCommand::CreateTopic(name.value(), count)));
                name.set_value("");
            }
        })
    };
    html! {
        <>
            if topics.is_empty() {
                <p class="hint">{ t(keys::NO_TOPICS) }</p>
            }
            { for topics.into_iter().map(|(topic, partitions)| row(shared, topic, partitions)) }
            <form class="addrow" {onsubmit}>
                <label class="field"><input ref={name} required=true placeholder={t(keys::TOPIC)} aria-label={t(keys::NEW_TOPIC)} /></label>
                <label class="field num"><input ref={partitions} type="number" min="1" value="4" aria-label={t(keys::PARTITIONS)} /></label>
                <button class="btn sm">{ ui::icon("plus") }{ t(keys::ADD_TOPIC) }</button>
            </form>
            <p class="hint">{ t(keys::TOPICS_HINT) }</p>
        </>
    }
}

fn row(shared: &Shared, topic: Arc<str>, partitions: u32) -> Html {
    let delete = say(keys::DELETE_TOPIC).name("topic", &topic).text();
    let label = say(keys::PARTITIONS_OF).name("topic", &topic).text();
    let onchange = {
        let (topic, dispatch) = (topic.clone(), shared.dispatch.clone());
        Callback::from(move |event: Event| {
            if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
                let asked = number(&input);
                // What the core refuses does not stay in the field.
                input.set_value(&partitions.to_string());
                dispatch.dispatch(Action::Do(UserCommand::AddPartitions(topic.clone(), asked)));
            }
        })
    };
    html! {
        <div class="trow" key={topic.to_string()}>
            <b title={topic.to_string()}>{ ui::name(&topic) }</b>
            <label class="field num"><input type="number" min={partitions.to_string()} value={partitions.to_string()} aria-label={label} {onchange} /></label>
            <button class="btn sm icon ghost" title={delete.clone()} aria-label={delete}
                onclick={shared.on(Action::Do(UserCommand::DeleteTopic(topic)))}>{ ui::icon("x") }</button>
        </div>
    }
}

fn number(input: &HtmlInputElement) -> u32 {
    input.value().parse().unwrap_or_default()
}
