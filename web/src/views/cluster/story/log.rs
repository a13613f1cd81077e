//! What happened up to the moment that is shown: all of it, or what concerns one of them.

use std::rc::Rc;

use orrery::protocol::event::{Event, EventKind};
use yew::prelude::*;

use super::Props;
use crate::app::messages::{keys, t};
use crate::app::{events, names};
use crate::views::cluster::model::story::{Subject, Turn};
use crate::views::cluster::timeline::rows::Rows;
use crate::widgets::ui;

/// The log.
#[component]
pub fn Log(props: &Props) -> Html {
    let story = &props.story;
    let playback = story.version().map(|version| version.playback.clone());
    let found: Rc<Vec<(u32, usize)>> = use_memo(
        (playback.clone(), story.selected.clone()),
        |(playback, selected)| {
            let Some(playback) = playback else {
                return Vec::new();
            };
            let frames = 0..playback.len();
            let events = frames.flat_map(|frame| {
                let first = playback.events_before(frame);
                (first..playback.events_before(frame + 1)).map(move |at| (frame + 1, at))
            });
            let concerns = |at: usize| {
                let event = playback.events().get(at);
                event.is_some_and(|event| selected.as_ref().is_none_or(|who| concerns(event, who)))
            };
            events.filter(|(_, at)| concerns(*at)).collect()
        },
    );
    let Some(playback) = playback else {
        return Html::default();
    };
    let played = found.partition_point(|(frames, _)| *frames <= story.at);
    let row = {
        let (found, dispatch, now) = (found.clone(), props.dispatch.clone(), story.at);
        Callback::from(move |at: usize| {
            let Some((frames, event)) = found.get(at).copied() else {
                return Html::default();
            };
            let Some(event) = playback.events().get(event) else {
                return Html::default();
            };
            let dispatch = dispatch.clone();
            let onclick =
                Callback::from(move |_: MouseEvent| dispatch.dispatch(Turn::Seek(frames)));
            line(at, event, frames == now, onclick)
        })
    };
    html! {
        <section class="panel list rlog" aria-label={t(keys::LOG)}>
            <Rows class="logl" label={t(keys::LOG)} count={found.len()} undone={played} at={played.saturating_sub(1)} {row} />
        </section>
    }
}

fn line(key: usize, event: &Event, is_now: bool, onclick: Callback<MouseEvent>) -> Html {
    let (icon, class) = events::mark(event);
    let (client, broker) = (event.client.as_ref(), event.broker.as_ref());
    let group = event.group.as_ref().filter(|_| client.is_none());
    let named = client.into_iter().chain(broker).chain(group);
    // What happens must stay in sight; the title has the whole names.
    let is_long = named.map(|id| id.chars().count()).sum::<usize>() > NAMES_MAX;
    let name = |id: &str| match is_long {
        true => html! { <bdi>{ names::short(id) }</bdi> },
        false => ui::name(id),
    };
    html! {
        <li {key} class={classes!(class, is_now.then_some("now"))} title={event.to_string()}>
            <button type="button" tabindex="-1" {onclick}>
                <span class="t">{ ui::clock(event.at) }</span>
                { ui::icon(icon) }
                <span class="x">
                    if let Some(client) = client { <b>{ name(client) }</b>{ " " } }
                    if let Some(broker) = broker { { name(broker) }{ " " } }
                    if let Some(group) = group { <b>{ name(group) }</b>{ " " } }
                    <span class="dim">{ events::sentence(event).html() }</span>
                </span>
                if let Some(error) = events::error(event) { <b class="e">{ error }</b> }
            </button>
        </li>
    }
}

/// Whether an event is about somebody.
fn concerns(event: &Event, who: &Subject) -> bool {
    match who {
        Subject::Broker(id) => event.broker.as_ref() == Some(id),
        Subject::Group(id) => event.group.as_ref() == Some(id),
        Subject::Client(id) if event.client.is_some() => event.client.as_ref() == Some(id),
        // Requests of clients are named after them.
        Subject::Client(id) => match &event.what {
            EventKind::Answered { request, .. } | EventKind::Parked { request, .. } => {
                let rest = request.strip_prefix(&**id);
                rest.is_some_and(|rest| rest.starts_with('/'))
            }
            _ => false,
        },
    }
}

/// Characters of all names of an event up to which each is shown whole.
const NAMES_MAX: usize = 24;
