//! The headline: what the view is for, and after an action the core's answer.

mod ranked;

use std::rc::Rc;

use orrery::analysis::answer::Answer;
use orrery::protocol::api::ErrorCode;
use orrery::session::{self, ActionKind, Outcome, Systems};
use yew::prelude::*;

pub use self::ranked::Ranked;
use super::selection::SelectionChange;
use crate::app::document::{Document, DocumentAction, action_label};
use crate::app::messages::{keys, say, t, tell};
use crate::app::tables::OpenedTables;
use crate::widgets::answer;
use crate::widgets::same::Same;

#[derive(Clone, PartialEq, Properties)]
pub struct HeadlineProps {
    pub document: Document,
    /// The group whose figure is shown.
    pub group: Option<std::sync::Arc<str>>,
    /// The answer at the position.
    pub told: Rc<Option<session::Headline>>,
    /// Of the compared variations.
    #[prop_or_default]
    pub ranking: Option<Same<Answer>>,
    pub on_action: Callback<DocumentAction>,
    pub on_select: Callback<SelectionChange>,
    pub on_tour: Callback<()>,
}

impl HeadlineProps {
    fn outcome(&self) -> Option<&Outcome> {
        Option::as_ref(&self.told)?.outcome.as_ref()
    }
}

/// A live region. It is busy during playback, so that screen readers announce only the result.
#[component]
pub fn Headline(props: &HeadlineProps) -> Html {
    let (document, has_notes) = (&props.document, use_state_eq(|| false));
    let told = Option::as_ref(&props.told).map(|told| &told.answer);
    let content = match (&props.ranking, told) {
        (Some(ranking), _) => laid_out(ranking, Html::default(), &has_notes),
        _ if let Some(opened) = document.tables()
            && !document.can_undo() =>
        {
            as_described(opened)
        }
        _ if let Some(group) = &props.group
            && !has_later_actions(document)
            && props.outcome().is_none() =>
        {
            let title = say(keys::HEADLINE_GROUP).name("group", group).text();
            plain(title, t(keys::HEADLINE_GROUP_HINT).into())
        }
        (_, Some(told)) => match phase_explanation(document) {
            Some(phase) => {
                html! { <>{ answer::conclusion(told, "h1") }<div class="cluster-details"><p class="lead">{ phase }</p></div></> }
            }
            None => laid_out(told, links(props), &has_notes),
        },
        (_, None) => plain(opening_title(document), introduction(props)),
    };
    html! {
        <div class="cluster-headline" aria-live="polite" aria-atomic="true" aria-busy={document.is_playing().to_string()}>
            { content }
        </div>
    }
}

fn plain(title: String, lead: Html) -> Html {
    html! { <><h1>{ title }</h1><p class="lead">{ lead }</p></> }
}

fn laid_out(told: &Answer, links: Html, has_notes: &UseStateHandle<bool>) -> Html {
    let (setter, is_open) = (has_notes.setter(), **has_notes);
    html! {
        <>
            { answer::conclusion(told, "h1") }
            <div class="cluster-details">
                <div class="lead">
                    if let Some(reason) = &told.reason { <p class="answer-reason">{ answer::text(told, reason) }</p>{ " " } }
                    if !told.steps.is_empty() { { answer::steps(&told.steps, told.marks_code) }{ " " } }
                    for limit in &told.limits { <p class="answer-limits">{ answer::text(told, limit) }</p>{ " " } }
                    { links }
                    if !told.notes.is_empty() {
                        { " " }<button type="button" class="link" aria-expanded={is_open.to_string()} onclick={move |_| setter.set(!is_open)}>{ t(keys::HEADLINE_NOTES) }</button>
                    }
                </div>
                { answer::costs(&told.costs) }
                if is_open && !told.notes.is_empty() {
                    <ul class="answer-notes">for note in &told.notes { <li>{ answer::text(told, note) }</li> }</ul>
                }
            </div>
        </>
    }
}

/// What happens in the present phase, until the action is over.
fn phase_explanation(document: &Document) -> Option<Html> {
    let phase = document
        .phases()
        .get(document.phase_index()?)
        .filter(|_| document.is_within_phases())?;
    let text = tell(&phase.explanation()?);
    let text = match phase.flavor.filter(|_| document.runs().len() > 1) {
        Some(flavor) => say(keys::CLUSTER_PHASE_IN)
            .arg("system", flavor.name())
            .arg("text", text)
            .text(),
        None => text,
    };
    // A narrow timeline has only the numbers of the phases.
    let name = document
        .phase_title(phase)
        .map(|name| say(keys::HEADLINE_SENTENCE).arg("text", tell(&name)).text());
    Some(
        html! { <><b class="cluster-phase-name">{ name }{ " " }</b><span class="cluster-phase-text">{ text }</span></> },
    )
}

/// For Kafka's tables before the first edit.
fn as_described(opened: &OpenedTables) -> Html {
    let report = &opened.report;
    match report.findings.first().filter(|_| report.totals.errors > 0) {
        Some(error) => plain(
            t(keys::TABLES_UNAVAILABLE_TITLE),
            tell(&error.message).into(),
        ),
        None => plain(t(keys::HEADLINE_QUESTION), t(keys::HEADLINE_HINT).into()),
    }
}

fn opening_title(document: &Document) -> String {
    t(match has_later_actions(document) {
        _ if document.lab().is_some_and(|lab| lab.drill.is_some()) => keys::LAB_DRILL,
        true => keys::HEADLINE_BEFORE,
        false => keys::HEADLINE_QUESTION,
    })
}

fn lab_hint(run: &orrery::session::Run) -> Html {
    match run.simulation().cluster().partition_counts().keys().next() {
        _ if !run.all_consumers().is_empty() => say(keys::LAB_HINT_KILL),
        Some(topic) => say(keys::LAB_HINT_TOPIC).name("topic", topic),
        None => say(keys::LAB_HINT),
    }
    .html()
}

fn introduction(props: &HeadlineProps) -> Html {
    if let Some(lab) = props.document.lab() {
        return match lab.drill {
            Some(_) => Html::default(),
            None => lab_hint(props.document.primary()),
        };
    }
    let has_groups = !props.document.primary().scene().groups.is_empty();
    let hint = next_action(&props.document).unwrap_or_else(|| {
        t(if has_groups {
            keys::HEADLINE_HINT
        } else {
            keys::HEADLINE_HINT_EMPTY
        })
    });
    let text = say(keys::HEADLINE_KAAS).arg("hint", hint).text();
    html! { <span class="cluster-introduction">{ text }{ link(t(keys::PRESENT_TOUR), &props.on_tour) }</span> }
}

/// Names the action that Play shows next.
fn next_action(document: &Document) -> Option<String> {
    let next = document.actions_started();
    let action = match document.rolling_restart_of(next) {
        Some(actions) if actions.start == next => t(keys::DOCUMENT_ROLLING_RESTART),
        _ => action_label(&document.actions().get(next)?.kind),
    };
    Some(say(keys::HEADLINE_HINT_PAUSED).arg("action", action).text())
}

/// Whether Play, rather than a new edit, is the natural next step.
pub fn has_later_actions(document: &Document) -> bool {
    document.actions_started() < document.actions().len()
}

/// What the user can do next in the page.
fn links(props: &HeadlineProps) -> Html {
    let (document, scene) = (&props.document, props.document.primary().scene());
    let act = |key, action: DocumentAction| {
        link(t(key), &props.on_action.reform(move |()| action.clone()))
    };
    let explain = |label, id: &std::sync::Arc<str>| {
        let id = id.clone();
        link(
            label,
            &props
                .on_select
                .reform(move |()| SelectionChange::Explain(id.clone())),
        )
    };
    let Some(outcome) = props.outcome() else {
        let first = scene.unavailable().next();
        return html! { if let Some(group) = first { { explain(say(keys::HEADLINE_SHOW_GROUP).name("group", &group.id).text(), &group.id) } } };
    };
    let hint = match outcome.action {
        _ if has_later_actions(document) => None,
        _ if outcome.groups == 0 => Some(keys::HEADLINE_HINT_EMPTY),
        ActionKind::AddGroups(_) => Some(keys::HEADLINE_HINT),
        ActionKind::SetManual(true) => Some(keys::HEADLINE_MANUAL_HINT),
        _ => None,
    };
    let next = next_action(document).filter(|_| outcome.finished && !document.is_playing());
    let is_unsupported = matches!(
        outcome.effects.failed_consumers.first(),
        Some((_, ErrorCode::UnsupportedVersion))
    );
    // A broker lists its moved groups first.
    let firsts = scene
        .brokers
        .iter()
        .filter_map(|broker| broker.groups.first());
    let moved = firsts
        .map(|index| &scene.groups[*index])
        .find(|group| group.moved);
    html! {
        <>
            { hint.map(t) }
            if let Some(next) = next { <b>{ next }</b> }
            if document.systems() == Systems::Both {
                if let Some(first) = document.first_difference().filter(|_| document.rolling_restart_of(document.actions_started() - 1).is_none()) {
                    { act(keys::HEADLINE_SHOW_DIFFERENCE, DocumentAction::SeekTime(first.at)) }
                }
            } else if is_unsupported {
                { act(keys::PROTOCOL_SHOW_KAFKA, DocumentAction::Show(Systems::Kafka)) }
            } else if let Some(group) = moved.filter(|_| props.group.is_none()) {
                { explain(t(keys::HEADLINE_WHY), &group.id) }
            }
        </>
    }
}

fn link(label: String, on_click: &Callback<()>) -> Html {
    html! { <>{ " " }<button type="button" class="link" onclick={on_click.reform(|_| ())}>{ label }</button></> }
}
