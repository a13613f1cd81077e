//! The link from a risk to offsets to the order of events that loses them.

use orrery_measure::answer::Answer;
use orrery_model::kaas::cluster::Loss;
use orrery_model::protocol::rules::Rules;
use orrery_model::protocol::version::{Behaviour, Version};
use orrery_review::Picture;
use orrery_verify::offsets::Names;
use orrery_verify::offsets::situation::Situation;
use yew::prelude::*;

use crate::app::messages::{keys, t};
use crate::tools::picture::EventsDialog;
use crate::widgets::same::Same;

#[derive(PartialEq, Properties)]
pub struct LossLinkProps {
    pub label: AttrValue,
    #[prop_or_default]
    pub design: Rules,
    #[prop_or_default]
    pub names: Names,
    /// The loss to show, if the design has several.
    #[prop_or_default]
    pub loss: Option<Loss>,
    /// Plays the loss on the user's own cluster.
    #[prop_or_default]
    pub on_play: Option<Callback<()>>,
}

#[component]
pub fn LossLink(props: &LossLinkProps) -> Html {
    let opened = use_state(|| None);
    let (setter, design, names) = (opened.setter(), props.design, props.names.clone());
    let loss = props.loss;
    let onclick = move |_| {
        let found = Picture::of_loss(design, loss, &names);
        setter.set(found.map(|(picture, situation)| (Same::new(picture), situation)));
    };
    let example = |situation| match situation {
        Situation::Return => keys::STORY_REWIND_EXAMPLE,
        _ => keys::STORY_LOSS_EXAMPLE,
    };
    let on_close = use_callback(opened.setter(), |(), opened| opened.set(None));
    let actions = props.on_play.clone().map(|on_play| {
        let onclick = on_close.reform(move |_| on_play.emit(()));
        html! { <button type="button" class="link" {onclick}>{ t(keys::DESIGN_PLAY_HERE) }</button> }
    });
    html! {
        <>
            <button type="button" class="link" {onclick}>{ &props.label }</button>
            if let Some((picture, situation)) = (*opened).clone() {
                <EventsDialog {picture} {on_close}>
                    <div class="row"><p class="grow hint">{ t(example(situation)) }</p>{ actions }</div>
                </EventsDialog>
            }
        </>
    }
}

/// The link for a release of kaas, if the answer concerns lost offsets.
pub fn erasure_link(answer: &Answer, version: Version) -> Html {
    let label = match version.has(Behaviour::LoadsOnUse) {
        true => keys::STORY_REWIND,
        false => keys::STORY_ERASURE,
    };
    html! { if answer.can_erase_offsets { <LossLink label={t(label)} design={Rules::of(version)} /> } }
}
