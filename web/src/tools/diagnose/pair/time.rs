//! Asks for the time that the copies lack: the interval of two tables, or when the second volume was copied.

use orrery::DiffOptions;
use orrery_model::base::duration;
use orrery_model::base::time::WallTime;
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::PairProps;
use crate::app::messages::{keys, t};
use crate::app::route::Options;
use crate::platform::dom;
use crate::tools::diagnose::set_option;
use crate::tools::evidence::copy::OpenedCopy;

pub fn given(options: &Options) -> DiffOptions {
    let interval_ms = options.get("interval").and_then(duration::parse);
    DiffOptions {
        interval_ms: interval_ms.filter(|ms| *ms > 0),
        now: options.get("now").and_then(WallTime::parse),
        ..DiffOptions::default()
    }
}

pub fn form(props: &PairProps, is_needed: bool) -> Html {
    let given = given(&props.options);
    let (name, label, is_valid) = match props.copies[0] {
        OpenedCopy::Tables(_) => ("interval", keys::PAIR_INTERVAL, given.interval_ms.is_some()),
        OpenedCopy::Volume(_) => ("now", keys::PAIR_NOW, given.now.is_some()),
    };
    let onsubmit = props.on_navigate.reform(move |event: SubmitEvent| {
        event.prevent_default();
        let text =
            dom::find("#pair-time").map(|input| input.unchecked_into::<HtmlInputElement>().value());
        set_option(name, text.as_deref().map(str::trim).filter(|text| !text.is_empty()))
    });
    let value = props.options.get(name).map(str::to_owned);
    let is_invalid = value.is_some() && !is_valid;
    html! {
        if is_needed || value.is_some() {
            <form class="card row" {onsubmit}>
                <label class="row">{ t(label) }<TimeInput value={value.unwrap_or_default()} {is_invalid} /></label>
                <button class="btn primary">{ t(keys::EDITOR_APPLY) }</button>
                if is_invalid { <p class="error-text" role="alert">{ t(keys::PAIR_TIME_ERROR) }</p> }
            </form>
        }
    }
}

#[derive(PartialEq, Properties)]
struct TimeInputProps {
    value: String,
    is_invalid: bool,
}

/// A component of its own, so that a new result does not erase what is being typed.
#[component]
fn TimeInput(props: &TimeInputProps) -> Html {
    html! { <input id="pair-time" value={props.value.clone()} aria-invalid={props.is_invalid.to_string()} /> }
}
