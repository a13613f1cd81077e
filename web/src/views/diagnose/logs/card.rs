//! One diagnosis: its figure, its evidence, and where to read more.

use orrery::diagnose::DiagnosedCause;
use orrery::figure::incident::draw_activity;
use yew::prelude::*;

use super::lines::{place, quote};
use crate::app::logs::Logs;
use crate::app::messages::{keys, say, t, tell};
use crate::app::names;
use crate::app::route::Navigation;
use crate::views::learn::show_runbook_entry;
use crate::widgets::figure::use_drawing;
use crate::widgets::same::Same;
use crate::widgets::summary::{Line, summary};

/// Opens the lesson on a cause, if the course has one.
pub fn lesson(found: &DiagnosedCause) -> Option<Navigation> {
    Some(Navigation::Lesson(Some(found.lesson()?.into())))
}

pub fn links(found: &DiagnosedCause, on_navigate: &Callback<Navigation>) -> Html {
    let (id, navigate) = (found.runbook_entry(), on_navigate.clone());
    html! {
        <>
            if let Some(lesson) = lesson(found) {
                <button type="button" class="btn" onclick={on_navigate.reform(move |_| lesson.clone())}>{ t(keys::LOGS_LESSON) }</button>
            }
            <button type="button" class="btn ghost" onclick={move |_| show_runbook_entry(id, &navigate)}>{ t(keys::LEARN_RUNBOOK) }</button>
        </>
    }
}

#[derive(PartialEq, Properties)]
pub struct IncidentProps {
    pub logs: Same<Logs>,
    pub index: usize,
    pub on_navigate: Callback<Navigation>,
}

#[component]
pub fn Incident(props: &IncidentProps) -> Html {
    let IncidentProps { logs, index, .. } = props;
    let figure = use_drawing(
        (logs.clone(), *index),
        |frame, (logs, index)| {
            draw_activity(frame, &logs.investigation.activity(*index)).unwrap_or_default()
        },
        &|_, _| None,
    );
    let activity = logs.investigation.activity(*index);
    let found = logs.investigation.causes.get(*index);
    let subject = |key, name: &Option<String>| {
        Some(html! { <p>{ say(key).name("name", name.as_ref()?).html() }</p> })
    };
    let lines = html! {
        <>
            <ol class="logs-evidence">for (_, title, line) in &activity.evidence {
                <li><b>{ tell(title) }</b>{ " " }<span class="hint">{ place(line) }</span>
                    <details><summary class="mono">{ names::visible(&line.text).into_owned() }</summary></details></li>
            }</ol>
            if let Some(found) = found.map(|found| &found.diagnosis) {
                <Line title={t(keys::LOGS_DETAILS)} open={found.evidence.len() > found.events.len()}>
                    { subject(keys::LOGS_MEMBER, &found.member) }{ subject(keys::LOGS_COORDINATOR, &found.coordinator) }
                    { found.evidence.iter().chain(&found.consequences).map(quote).collect::<Html>() }
                </Line>
            }
        </>
    };
    html! {
        <>
            if found.is_none() { { subject(keys::LOGS_GROUP, &activity.group) } }
            <div class="logs-figure">{ figure }</div>
            if found.is_some() || !activity.evidence.is_empty() { { summary(t(keys::LOGS_EVIDENCE), lines) } }
            if let Some(found) = found.filter(|_| *index > 0) { <div class="row">{ links(found, &props.on_navigate) }</div> }
        </>
    }
}
