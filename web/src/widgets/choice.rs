//! A list to choose from.

use js_sys::Reflect;
use wasm_bindgen::JsValue;
use yew::prelude::*;

/// What [`Choice`] gets.
#[derive(Clone, PartialEq, Properties)]
pub struct ChoiceProps {
    /// Its id in the document.
    #[prop_or_default]
    pub id: Option<&'static str>,
    /// What is chosen here, for those who do not see it.
    pub label: String,
    /// Value and text of each option, in their groups; a group without a name stands alone.
    pub options: Vec<(String, Vec<(String, String)>)>,
    /// The value that is chosen.
    pub chosen: String,
    /// Whether the broker or the format refuses it.
    #[prop_or_default]
    pub invalid: bool,
    /// Another one is chosen.
    pub onchange: Callback<String>,
}

/// A list to choose from.
#[component]
pub fn Choice(props: &ChoiceProps) -> Html {
    let list = use_node_ref();
    // Only the element itself knows what it shows, once somebody has used it.
    use_effect_with((props.chosen.clone(), props.options.clone()), {
        let list = list.clone();
        move |(chosen, _)| {
            if let Some(list) = list.get() {
                let _ = Reflect::set(&list, &VALUE.into(), &JsValue::from_str(chosen));
            }
        }
    });
    let onchange = props.onchange.reform(|event: Event| {
        let value = event
            .target()
            .and_then(|list| Reflect::get(&list, &VALUE.into()).ok());
        value
            .and_then(|value| value.as_string())
            .unwrap_or_default()
    });
    let option = |(value, text): &(String, String)| {
        html! { <option key={value.clone()} value={value.clone()}>{ text }</option> }
    };
    html! {
        <select ref={list} id={props.id} class="choice" aria-label={props.label.clone()} title={props.label.clone()} aria-invalid={props.invalid.then_some("true")} {onchange}>
            { for props.options.iter().map(|(name, options)| if name.is_empty() {
                options.iter().map(option).collect::<Html>()
            } else {
                html! { <optgroup label={name.clone()}>{ for options.iter().map(option) }</optgroup> }
            }) }
        </select>
    }
}

const VALUE: &str = "value";
