//! The searchable event log.

use orrery_model::protocol::event::Event;
use orrery_scenario::Flavor;
use orrery_scenario::Playback;
use orrery_session::view::activity::{is_error, is_placement};
use yew::prelude::*;

use super::list::List;
use super::sentences::{cause_text, event_sentence};
use super::tabs::TabProps;
use crate::app::document::DocumentAction;
use crate::app::messages::{Key, keys, say, t};
use crate::app::names;
use crate::app::route::Selection;
use crate::platform::dom;
use crate::widgets::tabs::Segmented;
use crate::widgets::ui;

type Filter = fn(&Event) -> bool;

const FILTERS: [(Key, Filter); 3] = [
    (keys::DRAWER_ALL, |_| true),
    (keys::DRAWER_MOVES, is_placement),
    (keys::DRAWER_ERRORS, is_error),
];

#[derive(Clone, Default, PartialEq)]
pub struct Search {
    /// An index into [`FILTERS`].
    filter: usize,
    text: String,
}

#[derive(PartialEq, Properties)]
pub struct EventsProps {
    pub tab: TabProps,
    pub search: Search,
    pub on_search: Callback<Search>,
}

/// Lists the whole run. Events after the position are dimmed, and a click goes to any of them.
#[component]
pub fn Events(props: &EventsProps) -> Html {
    let EventsProps { tab, search, on_search } = props;
    let found = use_memo(
        (tab.playback(), tab.selection.clone(), search.clone()),
        |(playback, selection, search)| find(&playback.0, selection.as_ref(), search),
    );
    let played = found.partition_point(|(frames, _)| *frames <= tab.run().position());
    let count = found.len();
    let row = {
        let tab = tab.clone();
        Callback::from(move |index: usize| row(&tab, found[index]))
    };
    let Search { filter, text } = search.clone();
    let on_select = on_search.reform(move |filter| Search { filter, text: text.clone() });
    let oninput =
        on_search.reform(move |event: InputEvent| Search { filter, text: dom::value(&event) });
    html! {
        <>
            <div class="drawer-tools">
                <Segmented label={t(keys::DRAWER_FILTER)} options={Vec::from(FILTERS.map(|(label, _)| t(label)))} selected={filter} {on_select} />
                <input type="search" aria-label={t(keys::DRAWER_SEARCH_EVENTS)} placeholder={t(keys::DRAWER_SEARCH_EVENTS)} value={search.text.clone()} {oninput} />
                if let Some(selection) = &tab.selection { { tab.scope(&selection.name_in(tab.run())) } }
                <span class="hint grow">{ say(keys::DRAWER_EVENT_COUNT).count("count", count).text() }</span>
                <span class="hint drawer-cause" aria-hidden="true">{ t(keys::DRAWER_CAUSE) }</span>
            </div>
            <List label={t(keys::DRAWER_EVENT_LOG)} {count} current={played.saturating_sub(1)} {row} empty={t(keys::DRAWER_NO_EVENTS)} />
        </>
    }
}

/// The position and index of each event that has all search words in its text or trace line.
fn find(playback: &Playback, selection: Option<&Selection>, search: &Search) -> Vec<(u32, usize)> {
    let query = search.text.trim().to_lowercase();
    let has_words = |event: &Event| {
        let text = format!(
            "{event} {} {}",
            with_subject(event, playback.scenario().head.flavor),
            cause_text(&event.because)
        )
        .to_lowercase();
        query.split_whitespace().all(|word| text.contains(word))
    };
    let matches = |event: &Event| {
        let is_selected = match selection {
            Some(Selection::Group(id)) => event.group.as_ref() == Some(id),
            Some(Selection::Broker(id)) => event.broker.as_ref() == Some(id),
            None => true,
        };
        is_selected && FILTERS[search.filter].1(event) && (query.is_empty() || has_words(event))
    };
    let all = (1..=playback.len()).flat_map(|frames| {
        (playback.events_before(frames - 1)..playback.events_before(frames))
            .map(move |index| (frames, index))
    });
    all.filter(|(_, index)| matches(&playback.events()[*index])).collect()
}

fn row(tab: &TabProps, (frames, index): (u32, usize)) -> Html {
    let run = tab.run();
    let event = &run.playback().events()[index];
    let onclick = {
        let (tab, group) = (tab.clone(), event.group.clone());
        move |_| {
            tab.on_action.emit(DocumentAction::SeekFrame(tab.flavor, frames));
            if let (Some(group), None) = (&group, &tab.selection) {
                tab.on_select.emit(Some(Selection::Group(group.clone())));
            }
        }
    };
    html! {
        <button type="button" tabindex="-1" class={classes!("drawer-row", (frames > run.position()).then_some("later"))}
            aria-current={(frames == run.position()).then_some("time")} title={event.to_string()} {onclick}>
            <span class="drawer-time">{ ui::clock(event.at) }</span>
            <span class="drawer-name">{ event.group.as_deref().map(ui::name) }</span>
            <span class={classes!("grow", is_error(event).then_some("error-text"))}>
                if is_error(event) { { ui::icon("warn") }{ " " } }
                { with_subject(event, run.flavor()) }
            </span>
            <span class="dim drawer-cause">{ cause_text(&event.because) }</span>
        </button>
    }
}

/// An event's sentence after the name of its broker or client.
pub fn with_subject(event: &Event, flavor: Flavor) -> String {
    let broker = event.broker.as_ref().map(|id| flavor.broker_name(id));
    let subject = event.client.as_deref().or(broker.as_deref());
    let subject = subject.map(|id| format!("{} ", names::clipped(id, 40)));
    subject.unwrap_or_default() + &event_sentence(event, flavor).text()
}
