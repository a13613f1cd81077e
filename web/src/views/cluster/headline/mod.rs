//! The headline: what the view is for, and after an action its total effect.

mod effects;
mod protocol;
mod ranked;
#[cfg(test)]
mod tests;
mod text;

use orrery::session::{Difference, Outcome, Ranking, Systems};
use yew::prelude::*;

pub use self::protocol::failure;
pub use self::ranked::Ranked;
pub use self::text::{action_title, caption, forecast, system_summary};
use super::selection::SelectionChange;
use crate::app::document::{Document, DocumentAction, action_label};
use crate::app::messages::{keys, say, t, tell};
use crate::app::tables::OpenedTables;
use crate::widgets::same::Same;

#[derive(Clone, PartialEq, Properties)]
pub struct HeadlineProps {
    pub document: Document,
    /// The group whose figure is shown.
    pub group: Option<std::sync::Arc<str>>,
    /// Of the last action in the first shown system.
    pub outcome: Option<Outcome>,
    /// Of the compared variations.
    #[prop_or_default]
    pub ranking: Option<Same<Ranking>>,
    pub on_action: Callback<DocumentAction>,
    pub on_select: Callback<SelectionChange>,
    pub on_tour: Callback<()>,
}

/// A live region. It is busy during playback, so that screen readers announce only the result.
#[component]
pub fn Headline(props: &HeadlineProps) -> Html {
    let document = &props.document;
    let (title, details) = match &props.outcome {
        _ if let Some(ranking) = &props.ranking => (
            tell(&ranking.headline),
            text::sentences(ranking.details.iter().map(|detail| Some(tell(detail)))).into(),
        ),
        _ if let Some(opened) = document.tables()
            && !document.can_undo() =>
        {
            as_described(opened)
        }
        None if let Some(group) = &props.group
            && !has_later_actions(document) =>
        {
            (
                say(keys::HEADLINE_GROUP).name("group", group).text(),
                t(keys::HEADLINE_GROUP_HINT).into(),
            )
        }
        Some(_) if let Some((title, details)) = text::rolling_restart(document) => {
            (title, details.into())
        }
        None => outage(props).unwrap_or_else(|| (opening_title(document), introduction(props))),
        Some(outcome) if document.systems() == Systems::Both => {
            (text::action(outcome), comparison(props))
        }
        Some(outcome)
            if let Some(count @ 1..) = props
                .group
                .as_ref()
                .map(|group| document.primary().unconsumed_partitions(group)) =>
        {
            let title = say(keys::HEADLINE_UNCONSUMED)
                .arg("action", text::action(outcome))
                .count("count", count);
            (title.text(), explanation(props, outcome))
        }
        Some(outcome) => (text::title(outcome), explanation(props, outcome)),
    };
    let is_waiting = props
        .outcome
        .as_ref()
        .is_some_and(|outcome| outcome.finished)
        && !document.is_playing();
    let details = match next_action(document).filter(|_| is_waiting && props.ranking.is_none()) {
        Some(next) => html! { <>{ details }{ " " }<b>{ next }</b></> },
        None => details,
    };
    let details = phase_explanation(document)
        .filter(|_| props.ranking.is_none())
        .unwrap_or(details);
    html! {
        <div class="cluster-headline" aria-live="polite" aria-atomic="true" aria-busy={document.is_playing().to_string()}>
            <h1>{ title }</h1>
            <p class="lead">{ details }</p>
        </div>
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

/// The title and details for Kafka's tables before the first edit.
fn as_described(opened: &OpenedTables) -> (String, Html) {
    let report = &opened.report;
    match report.findings.first().filter(|_| report.totals.errors > 0) {
        Some(error) => (
            t(keys::TABLES_UNAVAILABLE_TITLE),
            tell(&error.message).into(),
        ),
        None => (t(keys::HEADLINE_QUESTION), t(keys::HEADLINE_HINT).into()),
    }
}

/// The title and details for a cluster that opens with groups that have no live coordinator.
fn outage(props: &HeadlineProps) -> Option<(String, Html)> {
    let scene = props.document.primary().scene();
    let id = scene.unavailable().next()?.id.clone();
    let title = say(keys::HEADLINE_UNAVAILABLE)
        .count("count", scene.unavailable().count())
        .count("total", scene.groups.len());
    let label = say(keys::HEADLINE_SHOW_GROUP).name("group", &id).text();
    let on_show = props
        .on_select
        .reform(move |()| SelectionChange::Explain(id.clone()));
    Some((
        title.text(),
        html! { <>{ effects::unavailable(scene) }{ link(label, &on_show) }</> },
    ))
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
    let hint = text::sentences([Some(t(keys::HEADLINE_KAAS)), Some(hint)]);
    html! { <span class="cluster-introduction">{ hint }{ link(t(keys::PRESENT_TOUR), &props.on_tour) }</span> }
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

fn explanation(props: &HeadlineProps, outcome: &Outcome) -> Html {
    let run = props.document.primary();
    let scene = run.scene();
    // A broker lists its moved groups first.
    let first_groups = scene
        .brokers
        .iter()
        .filter_map(|broker| broker.groups.first());
    let moved = first_groups
        .map(|index| &scene.groups[*index])
        .find(|group| group.moved);
    let moved = moved
        .map(|group| group.id.clone())
        .filter(|_| props.group.is_none());
    html! {
        <>
            { text::details(&props.document, run, outcome) }
            if protocol::is_unsupported(&outcome.effects) {
                { link(t(keys::PROTOCOL_SHOW_KAFKA), &props.on_action.reform(|()| DocumentAction::Show(Systems::Kafka))) }
            }
            if let Some(id) = moved { { link(t(keys::HEADLINE_WHY), &props.on_select.reform(move |()| SelectionChange::Explain(id.clone()))) } }
        </>
    }
}

fn comparison(props: &HeadlineProps) -> Html {
    let Some(difference) = props.document.first_difference() else {
        return html! { { t(keys::HEADLINE_NO_DIFFERENCE) } };
    };
    let sentence = text::difference(&difference);
    let Difference { at, .. } = difference;
    html! {
        <>
            <b>{ t(keys::HEADLINE_FIRST_DIFFERENCE) }</b>{ " " }{ sentence }
            { link(t(keys::HEADLINE_SHOW_DIFFERENCE), &props.on_action.reform(move |()| DocumentAction::SeekTime(at))) }
        </>
    }
}

fn link(label: String, on_click: &Callback<()>) -> Html {
    html! { <>{ " " }<button type="button" class="link" onclick={on_click.reform(|_| ())}>{ label }</button></> }
}
