//! What happened, event by event: a click goes there.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::rows::Rows;
use super::{Props, SharedTimeline, due};
use crate::app::Shared;
use crate::app::events::{self, Entry, Kind};
use crate::app::messages::{Key, keys, t};
use crate::app::state::{Action, Selected};
use crate::widgets::ui;

/// Which rows are shown.
#[derive(Clone, Copy, PartialEq)]
enum Filter {
    Events(Option<Kind>),
    Due,
}

/// What somebody looks for in the log, and what that finds.
pub struct Search {
    filter: UseStateHandle<Filter>,
    text: UseStateHandle<String>,
    found: Rc<Vec<Entry>>,
}

/// Keeps the search while another panel is shown.
#[hook]
pub fn use_search(shared: &Shared, history: &SharedTimeline) -> Search {
    let filter = use_state_eq(|| Filter::Events(None));
    let text = use_state_eq(String::new);
    let kind = match *filter {
        Filter::Events(kind) => kind,
        Filter::Due => None,
    };
    let state = shared.state.clone();
    let wanted = (history.clone(), kind, (*text).clone());
    let found = use_memo(wanted, move |(history, kind, text)| {
        history.index.find(&state.model, *kind, text)
    });
    Search {
        filter,
        text,
        found,
    }
}

/// The event log.
pub fn log(props: &Props, search: &Search) -> Html {
    let (index, model) = (&props.history.index, &props.shared.state.model);
    let Search {
        filter,
        text,
        found,
    } = search;
    let present = model.cursor();
    let played = found.partition_point(|entry| entry.step <= present);
    let toggle = |to: Filter, key: Key, count: usize, title: Option<String>| {
        let (on, set) = (**filter == to, filter.setter());
        let class = (to == Filter::Due).then_some("narrow");
        html! {
            <button type="button" class={classes!("toggle", class)} {title} aria-pressed={on.to_string()} onclick={Callback::from(move |_: MouseEvent| set.set(to))}>
                { t(key) }{ " " }<b>{ orrery::base::messages::grouped(count as u64) }</b>
            </button>
        }
    };
    let events = |kind: Option<Kind>, key: Key| {
        let title = (kind == Some(Kind::Move)).then(|| t(keys::LOG_MOVES_HINT));
        toggle(Filter::Events(kind), key, index.count(kind, present), title)
    };
    let oninput = {
        let text = text.setter();
        Callback::from(move |event: InputEvent| {
            if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
                text.set(input.value());
            }
        })
    };
    let is_whole = played == index.count(None, present);
    let row = {
        let (props, found) = (props.clone(), found.clone());
        Callback::from(move |at: usize| {
            let entry = found.get(at).copied();
            // The first event of a step has its number, and the last one that happened is named.
            let before = at.checked_sub(1).and_then(|before| found.get(before));
            let place = Place {
                at,
                is_first: before.map(|before| before.step) != entry.map(|entry| entry.step),
                is_last: is_whole && at + 1 == played,
            };
            entry.map_or_else(Html::default, |entry| event(&props, place, entry))
        })
    };
    html! {
        <div class="list">
            <header>
                { events(None, keys::ALL) }
                { events(Some(Kind::Move), keys::LOG_MOVES) }
                { events(Some(Kind::Error), keys::LOG_ERRORS) }
                { toggle(Filter::Due, keys::LOG_DUE, props.due.count, None) }
                <label class="field">{ ui::icon("filter") }<input type="search" value={(**text).clone()} placeholder={t(keys::FILTER)} aria-label={t(keys::FILTER_LOG)} {oninput} /></label>
            </header>
            if **filter == Filter::Due {
                { due::list(props, text) }
            } else {
                if found.is_empty() && !text.is_empty() { <p class="hint">{ t(keys::LOG_NONE) }</p> }
                <Rows class="logl" label={t(keys::LOG)} count={found.len()} undone={played} at={played.saturating_sub(1)} {row} />
            }
        </div>
    }
}

/// Where a row stands.
struct Place {
    at: usize,
    is_first: bool,
    is_last: bool,
}

fn event(props: &Props, place: Place, entry: Entry) -> Html {
    let shared = &props.shared;
    let Some(event) = entry.event(&shared.state.model) else {
        return Html::default();
    };
    let (icon, class) = events::mark(event);
    let now = (entry.step == shared.state.model.cursor()).then_some("now");
    let onclick = {
        let (dispatch, group) = (shared.dispatch.clone(), event.group.clone());
        Callback::from(move |_: MouseEvent| {
            dispatch.dispatch(Action::Seek(entry.step));
            if let Some(group) = group.clone() {
                dispatch.dispatch(Action::Select(Some(Selected::Group(group))));
            }
        })
    };
    html! {
        <li key={place.at} class={classes!(class, now, place.is_last.then_some("last"))} title={event.to_string()}>
            <button type="button" tabindex="-1" {onclick}>
                <span class="s">if place.is_first { { entry.step } }</span>
                <span class="t">{ ui::seconds(event.at) }</span>
                { ui::icon(icon) }
                <span class="x">
                    if let Some(who) = event.broker.as_ref().or(event.client.as_ref()) { { ui::name(who) }{ " " } }
                    if let Some(group) = &event.group { <b>{ ui::name(group) }</b>{ " " } }
                    <span class="dim">{ events::sentence(event).html() }</span>
                </span>
                if let Some(error) = events::error(event) { <b class="e">{ error }</b> }
                if place.is_last { <b class="pill accent">{ t(keys::LOG_LAST) }</b> }
            </button>
        </li>
    }
}
