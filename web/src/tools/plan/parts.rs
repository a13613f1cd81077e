//! The parts that the modes of the Plan view share.

use orrery_session::Systems;
use yew::prelude::*;

use crate::app::document::DocumentAction;
use crate::app::messages::{Key, keys, say, t};
use crate::app::route::{Navigation, View};
use crate::platform::{browser, dom};
use crate::tools::diagnose::how_to_copy;
use crate::widgets::choice::Choice;
use crate::widgets::report::report;
use crate::widgets::ui;

/// Sets an option of the view. An empty value removes it.
pub fn set_option(on_navigate: &Callback<Navigation>, name: &'static str) -> Callback<String> {
    on_navigate.reform(move |value: String| {
        Navigation::SetOption(View::Plan, name, Some(value).filter(|value| !value.is_empty()))
    })
}

pub fn progress(is_pending: bool) -> Html {
    html! { if is_pending { <progress class="plan-progress" aria-label={t(keys::PLAN_WORKING)} /> } }
}

/// A `<select>` of values and their texts.
pub fn select(
    label: String,
    options: impl IntoIterator<Item = (String, String)>,
    chosen: impl ToString,
    onchange: Callback<String>,
) -> Html {
    let options = vec![(String::new(), options.into_iter().collect())];
    html! { <Choice {label} {options} chosen={chosen.to_string()} {onchange} /> }
}

pub fn translated(options: &[(&str, Key)]) -> Vec<(String, String)> {
    options.iter().map(|(value, key)| ((*value).to_owned(), t(*key))).collect()
}

pub fn choice_field(
    label: Key,
    values: &[(&str, Key)],
    chosen: &str,
    on_change: Callback<String>,
) -> Html {
    html! { <label class="field">{ t(label) }{ select(t(label), translated(values), chosen, on_change) }</label> }
}

pub fn number_field(
    label: &str,
    default: impl ToString,
    value: &str,
    on_input: Callback<String>,
) -> Html {
    let oninput = on_input.reform(|event: InputEvent| dom::value(&event));
    html! { <label class="plan-number">{ label }<input inputmode="numeric" placeholder={default.to_string()} value={value.to_owned()} {oninput} /></label> }
}

pub fn search_field(value: &str, on_input: &Callback<String>) -> Html {
    let oninput = on_input.reform(|event: InputEvent| dom::value(&event));
    html! { <input id="plan-search" type="search" aria-label={t(keys::CLUSTER_FIND)} placeholder={t(keys::CLUSTER_FIND)} value={value.to_owned()} {oninput} /> }
}

pub fn download_button(
    format: &str,
    file: &'static str,
    mime: &'static str,
    write: impl Fn() -> String + 'static,
) -> Html {
    let label = say(keys::PLAN_DOWNLOAD).arg("format", format).text();
    let onclick = move |_| browser::download(file, mime, &write());
    html! { <button type="button" class="btn small ghost" aria-label={label} {onclick}>{ ui::icon("export") }{ format }</button> }
}

/// Shown instead of a result while the document shows only Apache Kafka.
pub fn kaas_only(on_action: &Callback<DocumentAction>) -> Html {
    let onclick = on_action.reform(|_| DocumentAction::Show(Systems::Kaas));
    let show = html! { <button type="button" class="btn ghost" {onclick}>{ t(keys::PLAN_SHOW_KAAS) }</button> };
    report(
        show,
        heading(t(keys::PLAN_KAAS_ONLY)),
        html! { <div class="card stack">{ how_to_copy() }</div> },
    )
}

/// Stands in the place of an answer.
pub fn heading(title: String) -> Html {
    html! { <h1>{ title }</h1> }
}

pub fn working() -> Html {
    heading(t(keys::PLAN_WORKING))
}
