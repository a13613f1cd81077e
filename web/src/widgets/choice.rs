//! A controlled `<select>`.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::platform::dom;

/// Props of [`Choice`].
#[derive(Clone, PartialEq, Properties)]
pub struct ChoiceProps {
    /// Its id in the document.
    #[prop_or_default]
    pub id: Option<&'static str>,
    /// The accessible name.
    pub label: String,
    /// Value and text of each option, in their groups; a group without a name stands alone.
    pub options: Vec<(String, Vec<(String, String)>)>,
    /// The value that is chosen.
    pub chosen: String,
    /// Whether the value is invalid.
    #[prop_or_default]
    pub invalid: bool,
    /// Receives the new value.
    pub onchange: Callback<String>,
}

/// A controlled `<select>`.
#[component]
pub fn Choice(props: &ChoiceProps) -> Html {
    let list = use_node_ref();
    // After user input, the element ignores the `selected` attribute.
    use_effect_with((props.chosen.clone(), props.options.clone()), {
        let list = list.clone();
        move |(chosen, _)| {
            if let Some(list) = list.cast::<HtmlSelectElement>() {
                list.set_value(chosen);
            }
        }
    });
    let onchange = props.onchange.reform(|event: Event| dom::value(&event));
    let option = |(value, text): &(String, String)| {
        html! { <option key={value.clone()} value={value.clone()}>{ text }</option> }
    };
    html! {
        <select ref={list} id={props.id} aria-label={props.label.clone()} title={props.label.clone()} aria-invalid={props.invalid.then_some("true")} {onchange}>
            { for props.options.iter().map(|(name, options)| if name.is_empty() {
                options.iter().map(option).collect::<Html>()
            } else {
                html! { <optgroup label={name.clone()}>{ for options.iter().map(option) }</optgroup> }
            }) }
        </select>
    }
}
