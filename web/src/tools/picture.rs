//! The pictures of a design review in the page, and the cells of its table of offsets.

use orrery_pictures::review;
use orrery_review::Picture;
use orrery_verify::counterexample::Counterexample;
use orrery_verify::offsets::situation::Outcome;
use yew::prelude::*;

use crate::app::messages::{keys, t, tell};
use crate::widgets::figure::use_drawing;
use crate::widgets::panel::Dialog;
use crate::widgets::same::Same;
use crate::widgets::ui;

#[derive(PartialEq, Properties)]
pub struct PictureProps {
    pub picture: Same<Picture>,
}

#[component]
pub fn DrawnPicture(props: &PictureProps) -> Html {
    let drawn = use_drawing(
        props.picture.clone(),
        |frame, picture| review::bare(frame, picture),
        &|_, _| None,
    );
    html! { <div class="picture">{ drawn }</div> }
}

/// An order of events as it is shown, and the link that opens its earlier steps if it has any.
#[hook]
pub fn use_earlier_steps(picture: Option<Same<Picture>>) -> (Option<Same<Picture>>, Html) {
    let is_open = use_state_eq(|| false);
    let whole = use_memo(picture.clone(), |picture| match picture.as_deref()? {
        Picture::Events(title, events) => {
            Some(Same::new(Picture::Events(title.clone(), *events.whole.clone()?)))
        }
        _ => None,
    });
    let (setter, is_open) = (is_open.setter(), *is_open);
    let link = html! {
        if whole.is_some() {
            <button type="button" class="link picture-earlier" aria-expanded={is_open.to_string()} onclick={move |_| setter.set(!is_open)}>
                { t(keys::DESIGN_EARLIER) }{ ui::icon(if is_open { "chev" } else { "chevr" }) }
            </button>
        }
    };
    ((*whole).clone().filter(|_| is_open).or(picture), link)
}

/// The content of a cell: its word, and below that its condition.
pub fn outcome(outcome: &Outcome) -> Html {
    html! {
        <>
            <span class={classes!("outcome", outcome.loss.map(|_| "lost"), outcome.is_dropped.then_some("dropped"))}>{ tell(&outcome.word()) }</span>
            if let Some(condition) = outcome.condition() { { " " }<span class="outcome-condition">{ tell(&condition) }</span> }
        </>
    }
}

#[derive(PartialEq, Properties)]
pub struct EventsProps {
    /// It is an order of events.
    pub picture: Same<Picture>,
    pub on_close: Callback<()>,
    #[prop_or_default]
    pub actions: Html,
    /// What stands above the figure.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub fn EventsDialog(props: &EventsProps) -> Html {
    let (shown, earlier) = use_earlier_steps(Some(props.picture.clone()));
    let (Picture::Events(title, events), Some(shown)) = (&*props.picture, shown) else {
        return Html::default();
    };
    let class = classes!("picture-dialog", (events.runs.len() > 1).then_some("wide"));
    html! {
        <Dialog title={tell(title)} {class} on_close={&props.on_close} actions={props.actions.clone()}>
            { props.children.clone() }
            { earlier }
            <DrawnPicture picture={shown} />
        </Dialog>
    }
}

/// A counterexample as a figure, or as a list if the simulation cannot stop in its last state.
pub fn counterexample_dialog(
    found: &Counterexample,
    actions: Html,
    on_close: Callback<()>,
) -> Html {
    let title = found.verdict.sentence.clone();
    match found.sequence.clone() {
        Some(events) => {
            html! { <EventsDialog picture={Same::new(Picture::Events(title, events))} {actions} {on_close} /> }
        }
        None => html! {
            <Dialog title={tell(&title)} {on_close}>
                <ol class="verify-steps">for step in &found.verdict.steps { <li>{ tell(step) }</li> }</ol>
                <p class="hint">{ t(keys::VERIFY_NO_SCENARIO) }</p>
            </Dialog>
        },
    }
}
