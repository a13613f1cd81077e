//! The link from a risk to offsets to the order of events that loses them.

use orrery_measure::answer::Answer;
use orrery_model::protocol::design::Rules;
use orrery_model::protocol::version::{Behaviour, Version};
use orrery_review::Picture;
use orrery_session::RiskyMoves;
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
    /// Finds the moves of the user's own run, which take the place of an example.
    #[prop_or_default]
    pub moves: Option<Callback<(), Option<RiskyMoves>>>,
    /// Plays the loss on the user's own cluster.
    #[prop_or_default]
    pub on_play: Option<Callback<()>>,
}

#[component]
pub fn LossLink(props: &LossLinkProps) -> Html {
    let opened = use_state(|| None);
    let (setter, design, moves) = (opened.setter(), props.design, props.moves.clone());
    let onclick = move |_| {
        let risky = moves.as_ref().and_then(|moves| moves.emit(()));
        let own = risky.and_then(|risky| {
            let hint = match risky.needs_replaced_pod {
                true => keys::STORY_REPLACED_POD_MOVES,
                false => keys::STORY_OWN_MOVES,
            };
            Some((Picture::of_moves(design, &risky)?, hint))
        });
        let example = || {
            Picture::of_loss(design).map(|(picture, situation)| match situation {
                Situation::Return => (picture, keys::STORY_REWIND_EXAMPLE),
                _ => (picture, keys::STORY_LOSS_EXAMPLE),
            })
        };
        setter.set(own.or_else(example).map(|(picture, hint)| (Same::new(picture), hint)));
    };
    let on_close = use_callback(opened.setter(), |(), opened| opened.set(None));
    let actions = props.on_play.clone().map(|on_play| {
        let onclick = on_close.reform(move |_| on_play.emit(()));
        html! { <button type="button" class="link" {onclick}>{ t(keys::DESIGN_PLAY_HERE) }</button> }
    });
    html! {
        <>
            <button type="button" class="link" {onclick}>{ &props.label }</button>
            if let Some((picture, hint)) = (*opened).clone() {
                <EventsDialog {picture} {on_close}>
                    <div class="row"><p class="grow hint">{ t(hint) }</p>{ actions }</div>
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
