//! The strip below the headline: the phases of the action at the position.

use orrery::session::{Outcome, Phase, Session};
use yew::prelude::*;

use super::headline::action_title;
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{Key, keys, say, t, tell};
use crate::widgets::same::{Same, SameArc};
use crate::widgets::ui;

/// Of more phases, only the present one has room for its name.
const NAMED_MAX: usize = 9;

#[derive(PartialEq, Properties)]
pub struct PhasesProps {
    pub document: Document,
    /// Of the last action in the first shown system.
    pub outcome: Option<Outcome>,
    pub on_action: Callback<DocumentAction>,
}

/// Renders with every tick of the clock, and its strip only when the phase changes.
#[component]
pub fn Phases(
    PhasesProps {
        document,
        outcome,
        on_action,
    }: &PhasesProps,
) -> Html {
    let current = document.phase_index();
    let titles = Same(use_memo(
        (
            SameArc(document.primary().playback().clone()),
            document.actions_started(),
            current,
            outcome.clone(),
        ),
        |(.., outcome)| {
            let title = |phase| match document.phase_title(phase) {
                Some(title) => in_system(document, phase, tell(&title)),
                None => outcome.iter().map(action_title).collect(),
            };
            Vec::from_iter(document.phases().iter().map(title))
        },
    ));
    html! { <Strip {titles} {current} has_previous={current.is_some()} has_next={!document.is_at_end()} {on_action} /> }
}

/// Says which system a text about a phase belongs to, where both are shown.
pub fn in_system(session: &Session, phase: &Phase, text: String) -> String {
    match phase.flavor.filter(|_| session.runs().len() > 1) {
        Some(flavor) => say(keys::CLUSTER_PHASE_IN)
            .arg("system", flavor.name())
            .arg("text", text)
            .text(),
        None => text,
    }
}

#[derive(PartialEq, Properties)]
struct StripProps {
    titles: Same<Vec<String>>,
    current: Option<usize>,
    has_previous: bool,
    has_next: bool,
    on_action: Callback<DocumentAction>,
}

/// It keeps its room without phases, so that the figure does not jump. Its arrows keep the focus at either end.
#[component]
fn Strip(props: &StripProps) -> Html {
    let arrow = |class: &'static str, label: Key, is_possible: bool, action: DocumentAction| {
        let onclick = is_possible.then(|| props.on_action.reform(move |_| action.clone()));
        html! {
            <button type="button" class="btn icon" aria-label={t(label)} title={t(label)} aria-disabled={(!is_possible).to_string()} {onclick}>{ ui::icon_as("chevr", class) }</button>
        }
    };
    let phase = |(index, title): (usize, &String)| {
        let (number, count) = (index + 1, props.titles.len());
        html! {
            <button type="button" class={classes!((Some(index) < props.current).then_some("passed"))} title={title.clone()}
                aria-current={(Some(index) == props.current).then_some("step")} onclick={props.on_action.reform(move |_| DocumentAction::SeekPhase(index))}>
                <b>{ number }<small aria-hidden="true">{ format!("/{count}") }</small></b>{ " " }<span>{ title }</span>
            </button>
        }
    };
    html! {
        <nav class={classes!("cluster-phases", (props.titles.len() > NAMED_MAX).then_some("many"))} aria-label={t(keys::CLUSTER_PHASES)}>
            { arrow("backward", keys::CLUSTER_PREVIOUS_PHASE, props.has_previous, DocumentAction::PreviousPhase) }
            <div>
                if props.titles.is_empty() { <p class="hint">{ t(keys::CLUSTER_NO_PHASES) }</p> }
                { for props.titles.iter().enumerate().map(phase) }
            </div>
            { arrow("", keys::CLUSTER_NEXT_PHASE, props.has_next, DocumentAction::NextPhase) }
        </nav>
    }
}
