//! A card of one-line statements, each of which can open into its details.

use orrery_measure::answer::Tone;
use yew::prelude::*;

use crate::widgets::answer::tone_icon;
use crate::widgets::fold::use_fold;
use crate::widgets::ui;

/// `lines` are [`Line`]s.
pub fn summary(title: String, lines: Html) -> Html {
    html! { <section class="card summary" aria-label={title.clone()}><h2>{ title }</h2>{ lines }</section> }
}

#[derive(PartialEq, Properties)]
pub struct LineProps {
    #[prop_or_default]
    pub tone: Option<Tone>,
    pub title: String,
    /// Stands beside the title, such as the names of the groups.
    #[prop_or_default]
    pub detail: String,
    /// The initial state. A change of this prop also opens or closes the line.
    #[prop_or_default]
    pub open: bool,
    #[prop_or_default]
    pub on_toggle: Callback<bool>,
    /// Mounted only while the line is open. Without children, it does not open.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub fn Line(props: &LineProps) -> Html {
    let (is_open, onclick) = use_fold(props.open, props.on_toggle.clone());
    let text = html! {
        <>{ props.tone.map(tone_icon) }<span class="grow"><b>{ ui::sentence(&props.title, false) }</b>{ " " }<span>{ ui::sentence(&props.detail, false) }</span></span></>
    };
    html! {
        if props.children == Html::default() {
            <p class="summary-line">{ text }</p>
        } else {
            <button type="button" class="summary-line" aria-expanded={is_open.to_string()} {onclick}>{ ui::icon_as("chevr", "fold-arrow") }{ text }</button>
            if is_open { <div class="stack summary-body">{ props.children.clone() }</div> }
        }
    }
}
