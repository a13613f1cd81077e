//! The core's answer, with what the user can do next.

use std::sync::Arc;

use orrery_measure::answer::{Answer, Worse};
use orrery_model::protocol::api::ErrorCode;
use orrery_session::{ActionKind, Outcome, Systems};
use yew::prelude::*;

use super::answer::laid_out;
use super::{ActionResult, has_later_actions, opening};
use crate::app::document::{Document, DocumentAction};
use crate::app::examples::Example;
use crate::app::messages::{keys, locale, say, t};
use crate::app::route::Navigation;
use crate::platform::{browser, dom};
use crate::tools::{LossLink, erasure_link};
use crate::views::cluster::selection::SelectionChange;
use crate::widgets::same::Same;
use crate::widgets::ticket::use_markdown;

#[derive(Clone, PartialEq, Properties)]
pub struct HeadlineProps {
    pub document: Document,
    /// The group whose figure is shown.
    pub group: Option<Arc<str>>,
    pub result: Same<ActionResult>,
    /// The difference between the compared runs.
    pub compared: Option<Same<Answer>>,
    /// Runs actions under which they differ.
    pub on_reveal: Option<Callback<()>>,
    pub on_action: Callback<DocumentAction>,
    pub on_select: Callback<SelectionChange>,
    pub on_navigate: Callback<Navigation>,
}

impl HeadlineProps {
    pub(super) fn outcome(&self) -> Option<&Outcome> {
        self.result.headline.as_ref()?.outcome.as_ref()
    }
}

/// The conclusion, its reason and the warning about offsets are a live region. It is busy during playback, so that screen readers announce the result once.
/// Until the figure has reached that result, it is marked as such.
#[component]
pub fn Headline(props: &HeadlineProps) -> Html {
    let has_notes = use_state_eq(|| false);
    let told = props.result.headline.as_ref();
    let compared =
        (props.compared.as_ref()).filter(|_| Example::question(&props.document).is_none());
    use_markdown(
        compared.cloned().map(|answer| Callback::from(move |()| answer.markdown(3, locale()))),
    );
    let (top, details) = match (compared, opening::of(props), told) {
        (Some(compared), ..) => {
            let offer = (props.on_reveal.iter())
                .filter(|_| matches!(compared.worse, Some(Worse::Neither | Worse::Unknown)));
            let offer = offer.map(|on_reveal| link(t(keys::STORY_REVEAL), on_reveal));
            let links = html! { <>{ for offer }{ erasure_link(compared, props.document.design().version) }</> };
            laid_out(compared, None, (links, Html::default()), &has_notes)
        }
        (_, Some(opening), _) => opening,
        (.., Some(told)) => {
            let lesson = erasure_link(&told.answer, props.document.design().version);
            let is_at_risk =
                (told.brief.as_ref()).is_some_and(|brief| brief.offsets_risk.is_some());
            let links = match is_at_risk {
                true => (links(props), loss_link(props)),
                false => (html! { <>{ lesson }{ links(props) }</> }, Html::default()),
            };
            laid_out(&told.answer, told.brief.as_ref(), links, &has_notes)
        }
        (.., None) => Default::default(),
    };
    let is_ahead = told.is_some() && props.document.position() < props.result.session.position();
    html! {
        <div class={classes!("story-answer", is_ahead.then_some("ahead"))} tabindex="0">
            <div class="cluster-headline" aria-live="polite" aria-atomic="true" aria-busy={props.document.is_playing().to_string()}>
                if is_ahead { <p class="story-ahead" aria-hidden="true">{ t(keys::STORY_RESULT_AHEAD) }</p> }
                { top }
            </div>
            <div class="story-details">{ details }</div>
        </div>
    }
}

/// What the user can do next in the page.
pub(super) fn links(props: &HeadlineProps) -> Html {
    let session = &props.result.session;
    let scene = session.primary().scene();
    let act = |key, action: DocumentAction| {
        link(t(key), &props.on_action.reform(move |()| action.clone()))
    };
    let explain = |label, id: &Arc<str>| {
        let id = id.clone();
        link(label, &props.on_select.reform(move |()| SelectionChange::Explain(id.clone())))
    };
    let Some(outcome) = props.outcome() else {
        let first = scene.unavailable().next();
        return html! { if let Some(group) = first { { explain(say(keys::STORY_SHOW_GROUP).name("group", &group.id).text(), &group.id) } } };
    };
    let hint = match outcome.action {
        _ if has_later_actions(session) => None,
        _ if outcome.groups == 0 => Some(keys::STORY_HINT_EMPTY),
        ActionKind::AddGroups(_) => Some(keys::STORY_HINT),
        ActionKind::SetManual(true) => Some(keys::STORY_MANUAL_HINT),
        _ => None,
    };
    let is_unsupported = matches!(
        outcome.effects.failed_consumers.first(),
        Some((_, ErrorCode::UnsupportedVersion))
    );
    html! {
        <>
            if let Some(hint) = hint { <p>{ t(hint) }</p> }
            if session.systems() == Systems::Both {
                if let Some(first) = session.first_difference().filter(|_| session.rolling_restart_of(session.actions_started() - 1).is_none()) {
                    { act(keys::STORY_SHOW_DIFFERENCE, DocumentAction::SeekTime(first)) }
                }
            } else if is_unsupported {
                { act(keys::PROTOCOL_SHOW_KAFKA, DocumentAction::Show(Systems::Kafka)) }
            }
        </>
    }
}

/// Shows the loss for a group at risk. Its dialog can send the commit at its time, as an edit that Undo takes back.
fn loss_link(props: &HeadlineProps) -> Html {
    let (session, on_action) = (&props.result.session, props.on_action.clone());
    let on_play = props.result.early_commit.clone().map(|(at, edit)| {
        Callback::from(move |()| {
            browser::after_paint(|| dom::focus(".cluster-figures"));
            on_action.emit(DocumentAction::SeekTime(at));
            on_action.emit(edit.clone().into());
            on_action.emit(DocumentAction::Play);
        })
    });
    let result = props.result.clone();
    let moves = Callback::from(move |()| {
        result.session.risky_moves(result.headline.as_ref()?, result.followed.as_deref())
    });
    html! { <LossLink label={t(keys::VERIFY_SHOW)} design={session.design()} {moves} {on_play} /> }
}

pub(super) fn link(label: String, on_click: &Callback<()>) -> Html {
    html! { <button type="button" class="link" onclick={on_click.reform(|_| ())}>{ label }</button> }
}
