//! Pending timers, assignment reloads and sweeps, with a button that runs the first one.

use std::sync::Arc;

use orrery_model::protocol::Timer;
use orrery_model::protocol::handler::Deadline;
use orrery_model::sim::System;
use orrery_session::Edit;
use orrery_session::view::inspect::{self, Pending};
use yew::prelude::*;

use super::{Subject, duration, remainder};
use crate::app::document::DocumentAction;
use crate::app::messages::{keys, say, t};
use crate::views::cluster::drawer::timer_name;
use crate::widgets::ui;

const ROWS_MAX: usize = 12;

/// The timers of a group.
#[component]
pub fn GroupTimers(subject: &Subject) -> Html {
    timers(subject, inspect::pending_for_group)
}

/// The timers of a broker.
#[component]
pub fn BrokerTimers(subject: &Subject) -> Html {
    timers(subject, inspect::pending_for_broker)
}

fn timers(subject: &Subject, query: fn(&System, &str) -> Vec<Pending>) -> Html {
    let simulation = subject.up_to_date();
    let (pending, now) = (query(simulation.system(), &subject.id), simulation.now());
    let Some(first) = pending.first() else {
        return html! { <p class="hint">{ t(keys::INSPECTOR_NO_TIMERS) }</p> };
    };
    let (label, action) = run_first(first, now, subject.run.playback().end());
    html! {
        <>
            <ol class="inspector-log" aria-label={t(keys::INSPECTOR_TIMERS)}>
                for item in pending.iter().take(ROWS_MAX) {
                    <li>
                        <span class="dim">{ item.at().map_or_else(|| t(keys::INSPECTOR_MANUAL), |at| duration(at.saturating_sub(now))) }</span>
                        <div>{ describe(simulation.system(), item) }</div>
                    </li>
                }
            </ol>
            { remainder(pending.len(), ROWS_MAX) }
            <div><button type="button" class="btn small" onclick={subject.act(action)}>{ label }</button></div>
        </>
    }
}

fn run_first(first: &Pending, now: u64, end: u64) -> (String, DocumentAction) {
    match (first.at(), first) {
        (Some(at), _) => {
            let wait = at.saturating_sub(now);
            let action =
                if at <= end { DocumentAction::SeekTime(at) } else { Edit::Wait(wait).into() };
            (say(keys::INSPECTOR_WAIT).name("duration", &duration(wait)).text(), action)
        }
        (None, Pending::Reload(load)) if load.version.is_some() => {
            (t(keys::INSPECTOR_LOAD_NOW), Edit::Read(Some(load.broker.clone())).into())
        }
        (None, _) => (t(keys::INSPECTOR_SWEEP_NOW), Edit::Sweep.into()),
    }
}

fn describe(system: &System, item: &Pending) -> Html {
    match item {
        Pending::Timer(timer) => html! {
            <>
                { timer_name(timer.what) }
                if let Some(owner) = owner(system, timer) { <p class="hint">{ ui::name(&owner) }</p> }
            </>
        },
        Pending::Reload(load) => match load.version {
            Some(version) => say(keys::INSPECTOR_WILL_LOAD).name("version", &version.to_string()),
            None => say(keys::INSPECTOR_WILL_SWEEP),
        }
        .name("broker", &load.broker)
        .count("count", load.drops)
        .html(),
    }
}

/// The client id of the timer's member, or else its group. kaas' member ids do not name the client.
fn owner(system: &System, timer: &Deadline<Timer>) -> Option<Arc<str>> {
    let group = timer.group.as_ref()?;
    let client =
        timer.member.as_ref().and_then(|id| inspect::client_ids(system, group)?.remove(id));
    Some(client.unwrap_or_else(|| timer.member.as_ref().unwrap_or(group).clone()))
}
