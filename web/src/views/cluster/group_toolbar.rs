//! The controls above the group figure.

use std::sync::Arc;

use orrery_measure::ownership::Workload;
use orrery_session::Edit;
use web_sys::Element;
use yew::prelude::*;

use super::inspector::add_consumer;
use super::state::Setting;
use super::toolbar::ToolbarProps;
use crate::app::messages::{keys, say, t};
use crate::platform::dom;
use crate::widgets::panel::Dialog;

pub fn group_controls(props: &ToolbarProps, group: &Arc<str>) -> Html {
    let toggle = |label, is_on: bool, setting: fn(bool) -> Setting| {
        let onclick = props.on_setting.reform(move |_| setting(!is_on));
        html! { <button type="button" class="btn ghost" aria-pressed={is_on.to_string()} {onclick}>{ t(label) }</button> }
    };
    let is_simulated = props.document.workload().is_some();
    let (on_action, on_setting) = (props.on_action.clone(), props.on_setting.clone());
    let on_apply = move |workload: Workload| {
        if is_simulated {
            on_action.emit(Edit::SetWorkload(workload).into());
        } else {
            on_setting.emit(Setting::Produced(Some(workload.produced)));
            on_setting.emit(Setting::Processed(Some(workload.processed)));
        }
    };
    html! {
        <>
            { add_consumer(&props.document, group, &props.on_action, "") }
            <WorkloadButton workload={props.options.workload} {is_simulated} {on_apply} />
            { toggle(keys::CLUSTER_RECORDS, props.options.records, Setting::Records) }
            { toggle(keys::COMMON_MORE_DETAILS, props.options.details, Setting::Details) }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct WorkloadProps {
    workload: Workload,
    /// Whether consumers really commit.
    is_simulated: bool,
    on_apply: Callback<Workload>,
}

#[component]
fn WorkloadButton(props: &WorkloadProps) -> Html {
    let is_open = use_state_eq(|| false);
    let set_open = use_callback(is_open.setter(), |value: bool, is_open| is_open.set(value));
    let (on_apply, close) = (props.on_apply.clone(), set_open.reform(|()| false));
    let on_close = close.clone();
    // The browser has validated the numbers before it submits the form.
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        let form: Element = event.target_unchecked_into();
        let rate = |name| {
            dom::property(&dom::property(&form, name), "valueAsNumber").as_f64().unwrap_or_default()
                as u32
        };
        on_apply.emit(Workload { produced: rate("produced"), processed: rate("processed") });
        close.emit(());
    };
    let field = |name: &'static str, label, value: u32| {
        html! { <label>{ t(label) }<input {name} type="number" required=true min="0" max={Workload::RATE_MAX.to_string()} ~defaultValue={value.to_string()} /></label> }
    };
    html! {
        <>
            <button type="button" class="btn" aria-haspopup="dialog" onclick={set_open.reform(|_| true)}>{ t(keys::CLUSTER_WORKLOAD) }{ "…" }</button>
            if *is_open {
                <Dialog title={t(keys::CLUSTER_WORKLOAD)} {on_close}>
                    <form class="inspector-settings" {onsubmit}>
                        { field("produced", keys::CLUSTER_PRODUCED, props.workload.produced) }
                        { field("processed", keys::CLUSTER_PROCESSED, props.workload.processed) }
                        <p class="hint">{ say(keys::CLUSTER_WORKLOAD_HINT).arg("commits", if props.is_simulated { "simulated" } else { "assumed" }).text() }</p>
                        <div><button class="btn primary">{ t(keys::EDITOR_APPLY) }</button></div>
                    </form>
                </Dialog>
            }
        </>
    }
}
