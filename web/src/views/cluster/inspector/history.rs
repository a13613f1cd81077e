//! Who coordinated the group since when and why, and what happened to it.

use orrery::analysis::group_history::Term;
use orrery::base::cast::usize_of;
use orrery::ownership::Tier;
use orrery::protocol::event::Event;
use yew::prelude::*;

use super::nav::Part;
use super::{Subject, section, somebody};
use crate::app::events;
use crate::app::messages::{keys, say, t, tell};
use crate::app::state::Action;
use crate::widgets::ui;

/// Terms and events.
#[component]
pub fn History(subject: &Subject) -> Html {
    let Subject { id, shared } = subject;
    let state = &shared.state;
    let found = use_memo((id.clone(), state.scene.clone()), |(id, _)| {
        let session = state.model.session();
        let own = seen(session.events(), |event| event.group.as_deref() == Some(id));
        (session.terms(id), own)
    });
    let (terms, rows) = &*found;
    let term = |(at, term): (usize, &Term)| {
        let version = term
            .version
            .map_or_else(|| "–".to_owned(), |version| format!("v{version}"));
        let steps = usize_of(term.steps);
        html! {
            <tr key={at}>
                <td class="mono"><button type="button" class="to" title={say(keys::TO_STEP).count("step", steps).text()} onclick={shared.on(Action::Seek(steps))}>{ version }</button></td>
                <td class="mono dim">{ ui::clock(term.at) }</td>
                <td>
                    if let Some(moved) = &term.moved { { somebody(moved.from.as_deref()) }{ " " } }
                    { "→ " }<b>{ somebody(term.broker.as_deref()) }</b>
                    <div class="dim">{ cause(term) }</div>
                </td>
            </tr>
        }
    };
    let body = html! {
        <>
            <table class="tbl terms"><tbody>{ for terms.iter().enumerate().rev().take(TERMS_MAX).map(term) }</tbody></table>
            <h4>{ t(keys::EVENTS_OF_IT) }<span class="r">{ say(keys::EVENT_COUNT).count("count", rows.len()).text() }</span></h4>
            { log(rows, true) }
        </>
    };
    let right = html! { {t(keys::ASSIGNMENT_VERSION)} };
    section(Part::History, &t(keys::COORDINATOR_HISTORY), right, body)
}

fn cause(term: &Term) -> String {
    match (&term.moved, term.tier) {
        (Some(moved), _) => tell(&moved.reason),
        (None, Tier::Explicit) => t(keys::START_BY_ENTRY),
        (None, Tier::Hash) => t(keys::START_BY_HASH),
        (None, Tier::None) => t(keys::START_BY_NOBODY),
    }
}

/// Events, the last one first: some at once, the others on demand.
pub fn log(rows: &[Seen], is_of_group: bool) -> Html {
    if rows.is_empty() {
        return html! { <p class="hint">{ t(keys::NO_HISTORY) }</p> };
    }
    let list = |rows: &mut dyn Iterator<Item = &Seen>| {
        html! {
            <ol class="evs">
                { for rows.map(|Seen { seq, event }| html! {
                    <li key={*seq} title={event.to_string()}>
                        <span class="mono dim">{ ui::clock(event.at) }</span>
                        <div>
                            if let Some(group) = event.group.as_ref().filter(|_| !is_of_group) {
                                <b>{ ui::name(group) }</b>{ " " }
                            }
                            { events::sentence(event).html() }
                            // Most sentences are about the group: the broker is only where it happened.
                            if let Some(broker) = event.broker.as_ref().filter(|_| is_of_group) {
                                { " " }<span class="dim">{ say(keys::EVENT_AT).name("broker", broker).text() }</span>
                            }
                            { " " }<span class="byrule">{ event.rule.as_str() }</span>
                        </div>
                    </li>
                }) }
            </ol>
        }
    };
    let earlier = rows.len().saturating_sub(EVENTS_FIRST);
    html! {
        <>
            { list(&mut rows.iter().rev().take(EVENTS_FIRST)) }
            if earlier > 0 {
                <details class="more">
                    <summary>{ ui::icon("chevr") }<span>{ say(keys::EARLIER_EVENTS).count("count", earlier).text() }</span></summary>
                    { list(&mut rows.iter().rev().skip(EVENTS_FIRST).take(EVENTS_MAX)) }
                </details>
            }
        </>
    }
}

/// Coordinators listed.
const TERMS_MAX: usize = 50;
/// Events shown at once.
const EVENTS_FIRST: usize = 6;
/// Events shown on demand.
const EVENTS_MAX: usize = 200;

/// An event with its number in the session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Seen {
    /// The number.
    pub seq: usize,
    /// The event.
    pub event: Event,
}

/// Events up to the present step that are of interest, oldest first.
pub fn seen<'e>(
    events: impl Iterator<Item = &'e Event>,
    is_wanted: impl Fn(&Event) -> bool,
) -> Vec<Seen> {
    let events = events.enumerate();
    let wanted = events.filter(|(_, event)| is_wanted(event));
    wanted
        .map(|(seq, event)| Seen {
            seq,
            event: event.clone(),
        })
        .collect()
}
