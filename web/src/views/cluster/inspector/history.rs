//! Past coordinators, state transitions and events, newest first.

use orrery_model::protocol::event::Event;
use orrery_session::view::inspect::{self, StateTransition, Term};
use yew::prelude::*;

use super::state::state_name;
use super::{Subject, broker_name};
use crate::app::messages::{keys, say, t, tell};
use crate::views::cluster::drawer::{cause_text, event_sentence};
use crate::widgets::fold::Fold;
use crate::widgets::ui;

const ROWS_MAX: usize = 50;
const TRANSITIONS_MAX: usize = 10;

/// The group's history up to the playback position. Each time is a link to that position.
#[component]
pub fn GroupHistory(subject: &Subject) -> Html {
    let history = use_memo((subject.playback(), subject.id.clone()), |(playback, id)| {
        (inspect::terms(playback, id), inspect::state_transitions(playback, id))
    });
    let position = subject.run.position();
    let terms = history.0.iter().rev().filter(|term| term.position <= position);
    let transitions = history.1.iter().rev().filter(|transition| transition.position <= position);
    html! {
        <>
            <h4 id="inspector-terms">{ t(keys::INSPECTOR_COORDINATORS) }</h4>
            <ol class="inspector-log" aria-labelledby="inspector-terms">
                for term in terms.take(ROWS_MAX) { { term_row(subject, term) } }
            </ol>
            if transitions.clone().next().is_some() {
                <h4 id="inspector-transitions">{ t(keys::INSPECTOR_TRANSITIONS) }</h4>
                <ol class="inspector-log" aria-labelledby="inspector-transitions">
                    for transition in transitions.take(TRANSITIONS_MAX) { { transition_row(subject, transition) } }
                </ol>
            }
            <Fold title={t(keys::INSPECTOR_EVENTS)}><GroupEvents ..subject.clone() /></Fold>
        </>
    }
}

fn term_row(subject: &Subject, term: &Term) -> Html {
    html! {
        <li>
            <button type="button" class="link" onclick={subject.seek(term.position)}>{ ui::clock(term.at) }</button>
            <div>
                <b>{ broker_name(subject, term.broker.as_deref()) }</b>
                if let Some(version) = term.version { { " · " }{ say(keys::INSPECTOR_VERSION).name("version", &version.to_string()).text() } }
                if let Some(reason) = &term.reason { <p class="hint">{ tell(reason) }</p> }
            </div>
        </li>
    }
}

fn transition_row(subject: &Subject, transition: &StateTransition) -> Html {
    html! {
        <li>
            <button type="button" class="link" onclick={subject.seek(transition.position)}>{ ui::clock(transition.at) }</button>
            <div>
                <b>{ state_name(transition.to) }</b>
                <p class="hint" title={transition.rule}>{ subject.run.broker_name(&transition.broker) }{ " · " }{ cause_text(&transition.because) }</p>
            </div>
        </li>
    }
}

#[component]
fn GroupEvents(subject: &Subject) -> Html {
    events(subject, |event| event.group.as_ref() == Some(&subject.id))
}

/// The latest matching events.
pub fn events(subject: &Subject, matches: impl Fn(&Event) -> bool) -> Html {
    let latest: Vec<_> =
        subject.run.events().iter().rev().filter(|event| matches(event)).take(ROWS_MAX).collect();
    if latest.is_empty() {
        return html! { <p class="hint">{ t(keys::INSPECTOR_NO_EVENTS) }</p> };
    }
    html! {
        <ol class="inspector-log">
            for event in latest {
                <li title={event.to_string()}><span class="dim">{ ui::clock(event.at) }</span><div>{ event_sentence(event, subject.run.flavor()).html() }</div></li>
            }
        </ol>
    }
}
