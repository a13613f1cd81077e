//! The bottom region: playing the steps, lanes, what is due, what happened.

mod due;
mod lanes;
mod lists;
mod log;
pub mod rows;
mod steps;
pub mod transport;

use std::rc::Rc;

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::requests::Requests;
use crate::app::events::Index;
use crate::app::messages::{Key, keys, t};
use crate::app::player::Act;
use crate::app::state::{Action, Panel};
use crate::app::{Shared, model};
use crate::platform::browser;
use crate::views::cluster::model::due::Due;
use crate::views::cluster::model::timeline::Timeline;
use crate::widgets::same::Same;

/// The bottom region.
#[component]
pub fn TimelinePanel(shared: &Shared) -> Html {
    let state = &shared.state;
    let history = use_memo(state.model.edition(), |_| IndexedTimeline {
        timeline: Timeline::new(&state.model),
        index: Index::new(&state.model),
    });
    let due = use_memo(state.scene.clone(), |_| Due::new(&state.model));
    use_player(shared, &history.timeline);
    let history = Same(history);
    let search = log::use_search(shared, &history);
    let opened = use_state(|| false);
    let props = Props {
        shared: shared.clone(),
        history,
        due,
        opened,
    };
    html! {
        <section class={classes!("time", props.opened.then_some("open"))} aria-label={t(keys::TIMELINE)}>
            { transport::transport(&props) }
            { told(shared) }
            { lanes::lanes(&props) }
            <div class="past">
                // The same list is one of the panels where there is no room for a column.
                if state.panel != Panel::Steps { { steps::steps(shared) } }
                { due::column(&props) }
            </div>
            { panels(&props, &search) }
        </section>
    }
}

/// What the parts of the region get.
#[derive(Clone)]
pub struct Props {
    /// What every component gets.
    pub shared: Shared,
    /// The steps on the time axis and their events.
    pub history: SharedTimeline,
    /// What happens next.
    pub due: Rc<Due>,
    /// Whether a phone shows the panels, which have no room beside the rest.
    pub opened: UseStateHandle<bool>,
}

/// The timeline and event index of a history, independent of the cursor.
pub struct IndexedTimeline {
    timeline: Timeline,
    index: Index,
}

/// An indexed timeline, compared by pointer.
pub type SharedTimeline = Same<IndexedTimeline>;

/// While the steps play, one timer at a time; it goes with the component. Nobody watches a hidden page.
#[hook]
fn use_player(shared: &Shared, timeline: &Timeline) {
    let (player, steps) = (shared.state.player, shared.state.model.cursor());
    let (dispatch, shown) = (shared.dispatch.clone(), timeline.shown(steps));
    use_effect_with(
        (player.playing, player.pace, steps),
        move |(playing, ..)| {
            let running = playing.then(|| {
                // Who wants little motion gets a step a second.
                let still = browser::prefers("(prefers-reduced-motion: reduce)");
                let ms = player.lasts(if still { STILL_MS } else { shown });
                let hidden = dispatch.clone();
                let timer =
                    Timeout::new(ms, move || dispatch.dispatch(Action::Player(Act::Next(ms))));
                let document = gloo::utils::document();
                let watch = EventListener::new(&document, "visibilitychange", move |_| {
                    if gloo::utils::document().hidden() {
                        hidden.dispatch(Action::Player(Act::Pause));
                    }
                });
                (timer, watch)
            });
            move || drop(running)
        },
    );
}

/// Above the stage every step is told. In a hurry that would be too much to listen to, so here is one a second.
fn told(shared: &Shared) -> Html {
    let player = shared.state.player;
    let step = player.told.checked_sub(1);
    let step = step.and_then(|step| shared.state.model.steps().get(step));
    html! {
        <span class="vh" role="status">
            if let Some(step) = step.filter(|_| player.hurries()) { { model::sentence(&step.edit).text() } }
        </span>
    }
}

/// What stands beside the steps, one at a time.
fn panels(props: &Props, search: &log::Search) -> Html {
    let shared = &props.shared;
    let present = shared.state.panel;
    let tab = |panel: Panel, key: Key| {
        let on = present == panel;
        // With a column of their own the steps need no tab, unless they are shown here already.
        let class = (panel == Panel::Steps && !on).then_some("narrow");
        html! {
            <button type="button" role="tab" {class} aria-selected={on.to_string()} onclick={shared.on(Action::Panel(panel))}>{ t(key) }</button>
        }
    };
    html! {
        // A list finds its place when it is first seen.
        <div class="panels" key={props.opened.to_string()}>
            <div class="tabs" role="tablist">
                { tab(Panel::Events, keys::LOG) }
                { tab(Panel::Requests, keys::REQUESTS) }
                { tab(Panel::Lists, keys::LISTS) }
                { tab(Panel::Steps, keys::STEPS) }
            </div>
            { match present {
                Panel::Events => log::log(props, search),
                Panel::Requests => html! { <Requests key="requests" ..shared.clone() /> },
                Panel::Lists => html! { <lists::Lists key="lists" ..shared.clone() /> },
                Panel::Steps => steps::steps(shared),
            } }
        </div>
    }
}

/// How long a step is shown where nothing may glide.
const STILL_MS: u32 = 1000;
