//! One diagnosis: its figure, its evidence, and where to read more.

use orrery_diagnose::{DiagnosedCause, Line as LogLine};
use orrery_pictures::incident::draw_activity;
use yew::prelude::*;

use super::lines::quote;
use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::names;
use crate::app::route::Navigation;
use crate::tools::evidence::logs::Logs;
use crate::tools::learn::show_runbook_entry;
use crate::widgets::figure::use_drawing;
use crate::widgets::fold::disclosure;
use crate::widgets::same::Same;
use crate::widgets::summary::Line;

/// Opens the lesson on a cause, if the course has one.
pub fn lesson(found: &DiagnosedCause) -> Option<Navigation> {
    Some(Navigation::Lesson(Some(found.lesson()?.into())))
}

fn links(found: &DiagnosedCause, on_navigate: &Callback<Navigation>) -> Html {
    let (id, client, navigate) = (found.runbook_entry(), found.client_name(), on_navigate.clone());
    html! {
        <>
            if let Some(lesson) = lesson(found) {
                <button type="button" class="btn" onclick={on_navigate.reform(move |_| lesson.clone())}>{ t(keys::LOGS_LESSON) }</button>
            }
            <button type="button" class="btn ghost" onclick={move |_| show_runbook_entry(id, client, &navigate)}>{ t(keys::LEARN_RUNBOOK) }</button>
        </>
    }
}

#[derive(PartialEq, Properties)]
pub struct IncidentProps {
    pub logs: Same<Logs>,
    pub index: usize,
}

/// The figure of a cause, and the log lines that it marks.
#[component]
pub fn Incident(IncidentProps { logs, index }: &IncidentProps) -> Html {
    let figure = use_drawing(
        (logs.clone(), *index),
        |frame, (logs, index)| {
            draw_activity(frame, &logs.investigation.activity(*index)).unwrap_or_default()
        },
        &|_, _| None,
    );
    let activity = logs.investigation.activity(*index);
    html! {
        <>
            if logs.investigation.causes.is_empty() { { subject(keys::LOGS_GROUP, &activity.group) } }
            <div class="logs-figure">{ figure }</div>
            if !activity.evidence.is_empty() {
                <ol class="logs-evidence" aria-label={t(keys::LOGS_EVIDENCE)}>
                    for (_, title, line) in &activity.evidence { <li>{ marked_line(tell(title), line) }</li> }
                </ol>
            }
        </>
    }
}

/// One row with the start of a log line. It opens into the whole line and its place.
fn marked_line(title: String, line: &LogLine) -> Html {
    let start = names::visible(&line.text).into_owned();
    disclosure(html! { <>{ title }<samp aria-hidden="true">{ start }</samp></> }, quote(line))
}

#[derive(PartialEq, Properties)]
pub struct EvidenceProps {
    pub logs: Same<Logs>,
    pub index: usize,
    pub on_navigate: Callback<Navigation>,
}

/// All lines that show a cause or its consequences, and where to read more.
#[component]
pub fn Evidence(props: &EvidenceProps) -> Html {
    let Some(cause) = props.logs.investigation.causes.get(props.index) else {
        return Html::default();
    };
    let found = &cause.diagnosis;
    html! {
        <>
            <div class="card summary">
                <Line title={t(keys::LOGS_DETAILS)} open={found.evidence.len() > found.events.len()}>
                    { subject(keys::LOGS_MEMBER, &found.member) }{ subject(keys::LOGS_COORDINATOR, &found.coordinator) }
                    { found.evidence.iter().chain(&found.consequences).map(quote).collect::<Html>() }
                </Line>
            </div>
            <div class="row">{ links(cause, &props.on_navigate) }</div>
        </>
    }
}

fn subject(key: Key, name: &Option<String>) -> Option<Html> {
    Some(html! { <p>{ say(key).name("name", name.as_ref()?).html() }</p> })
}
