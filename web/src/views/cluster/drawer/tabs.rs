//! The open drawer: its tabs and the controls that they share.

use std::sync::Arc;

use orrery_scenario::{Flavor, Playback};
use orrery_session::Run;
use yew::prelude::*;

use super::{DrawerProps, events, listing, requests, steps};
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, say, t};
use crate::app::route::Selection;
use crate::widgets::callback::filter_map;
use crate::widgets::menu::{Menu, MenuItem};
use crate::widgets::same::SameArc;
use crate::widgets::tabs::{Segmented, Tabs};
use crate::widgets::ui;

const SPEEDS: [f64; 7] = [0.1, 0.25, 0.5, 1.0, 2.0, 5.0, 10.0];

/// A tab of the drawer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DrawerTab {
    Steps,
    Events,
    Requests,
    Lists,
}

impl DrawerTab {
    pub(super) const ALL: [Self; 4] = [Self::Steps, Self::Events, Self::Requests, Self::Lists];

    /// The tab's name in URLs.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Steps => "steps",
            Self::Events => "events",
            Self::Requests => "requests",
            Self::Lists => "lists",
        }
    }

    pub fn parse(name: &str) -> Option<Self> {
        match name {
            // Links of releases up to 0.4.0 have these.
            "lanes" | "timers" => Some(Self::Events),
            "impact" => Some(Self::Steps),
            _ => Self::ALL.into_iter().find(|tab| tab.as_str() == name),
        }
    }

    pub(super) fn label(self) -> String {
        say(keys::DRAWER_TAB).arg("tab", self.as_str()).text()
    }
}

/// What the user has typed. It survives closing the drawer and changing tabs.
#[derive(Clone, Default, PartialEq)]
pub struct Inputs {
    pub search: events::Search,
    pub request: requests::RequestInput,
}

/// The props of every tab.
#[derive(Clone, PartialEq, Properties)]
pub struct TabProps {
    pub document: Document,
    /// The system to show in a tab that has room for only one.
    pub flavor: Flavor,
    pub selection: Option<Selection>,
    pub on_action: Callback<DocumentAction>,
    pub on_select: Callback<Option<Selection>>,
}

impl TabProps {
    pub fn run(&self) -> &Run {
        self.document.run(self.flavor).unwrap_or(self.document.primary())
    }

    pub fn playback(&self) -> SameArc<Playback> {
        SameArc(self.run().playback().clone())
    }

    pub fn group(&self) -> Option<&Arc<str>> {
        match &self.selection {
            Some(Selection::Group(id)) => Some(id),
            _ => None,
        }
    }

    pub fn on_click(&self, action: impl Into<DocumentAction>) -> Callback<MouseEvent> {
        let action = action.into();
        self.on_action.reform(move |_| action.clone())
    }

    /// Names the selection that filters a tab, with a button that clears it.
    pub fn scope(&self, id: &str) -> Html {
        html! {
            <button type="button" class="btn small drawer-scope" title={t(keys::DRAWER_CLEAR_SELECTION)} onclick={self.on_select.reform(|_| None)}>
                <span>{ say(keys::DRAWER_ONLY).name("id", id).html() }</span>{ ui::icon("x") }
            </button>
        }
    }
}

#[derive(PartialEq, Properties)]
pub struct OpenDrawerProps {
    pub drawer: DrawerProps,
    pub tab: DrawerTab,
    pub speed: UseStateHandle<f64>,
    pub inputs: UseStateHandle<Inputs>,
}

#[component]
pub fn OpenDrawer(props: &OpenDrawerProps) -> Html {
    let drawer = &props.drawer;
    let system = use_state_eq(|| 0);
    let is_tall = use_state_eq(|| false);
    let runs = drawer.document.runs();
    let flavor = runs.get(*system).unwrap_or(drawer.document.primary()).flavor();
    let has_switch = runs.len() > 1 && props.tab != DrawerTab::Steps;
    let actions = html! {
        <>
            if has_switch {
                <Segmented label={t(keys::DRAWER_SYSTEM)} selected={*system} on_select={setter(&system)}
                    options={runs.iter().map(|run| run.flavor().name().to_owned()).collect::<Vec<_>>()} />
            }
            <Menu class="small ghost" label={say(keys::DRAWER_SPEED).arg("factor", *props.speed).text()}>
                for speed in SPEEDS {
                    <MenuItem label={format!("{speed}×")} radio=true checked={speed == *props.speed} on_select={setter(&props.speed).reform(move |()| speed)} />
                }
            </Menu>
            <button type="button" class="btn small ghost" aria-pressed={is_tall.to_string()} onclick={toggler(&is_tall)}>{ t(keys::DRAWER_ENLARGE) }</button>
        </>
    };
    let onkeydown = filter_map(&drawer.on_tab, |event: KeyboardEvent| {
        (event.key() == "Escape" && !event.default_prevented()).then(|| {
            event.prevent_default();
            None
        })
    });
    html! {
        <div class={classes!("drawer-body", is_tall.then_some("tall"))} {onkeydown}>
            <Tabs label={t(keys::DRAWER_TITLE)} tabs={Vec::from(DrawerTab::ALL.map(DrawerTab::label))} selected={props.tab as usize}
                on_select={drawer.on_tab.reform(|index: usize| Some(DrawerTab::ALL[index]))} {actions}>
                { content(props, flavor) }
            </Tabs>
        </div>
    }
}

fn content(props: &OpenDrawerProps, flavor: Flavor) -> Html {
    let DrawerProps { document, on_action, selection, on_select, .. } = props.drawer.clone();
    let tab = TabProps { document, flavor, selection, on_action, on_select };
    let inputs = props.inputs.clone();
    match props.tab {
        DrawerTab::Steps => html! { <steps::Steps ..tab /> },
        DrawerTab::Lists => html! { <listing::GroupList ..tab /> },
        DrawerTab::Events => {
            let on_search =
                Callback::from(move |search| inputs.set(Inputs { search, ..(*inputs).clone() }));
            html! { <events::Events {tab} search={props.inputs.search.clone()} {on_search} /> }
        }
        DrawerTab::Requests => {
            let on_input =
                Callback::from(move |request| inputs.set(Inputs { request, ..(*inputs).clone() }));
            html! { <requests::Requests {tab} input={props.inputs.request.clone()} {on_input} /> }
        }
    }
}

pub fn setter<T: 'static>(state: &UseStateHandle<T>) -> Callback<T> {
    let state = state.setter();
    Callback::from(move |value| state.set(value))
}

fn toggler(state: &UseStateHandle<bool>) -> Callback<MouseEvent> {
    let next = !**state;
    setter(state).reform(move |_| next)
}
