//! Brokers with the groups and consumers that are there at one moment.

use std::rc::Rc;

use orrery::assignment::Health;
use orrery::client::State;
use orrery::scenario::Flavor;
use orrery::sim::ClientSnapshot;
use yew::prelude::*;

use super::Props;
use crate::app::messages::{Key, keys, say, t};
use crate::views::cluster::model::story::scene::{Here, Place, places, states};
use crate::views::cluster::model::story::{Change, SharedPlayback, Story, Subject, Turn};
use crate::widgets::ui;

/// What [`Scene`] gets.
#[derive(Clone, PartialEq, Properties)]
pub struct SceneProps {
    /// The playback.
    pub playback: SharedPlayback,
    /// Frames before the moment that is shown.
    pub at: u32,
    /// Whom somebody follows.
    #[prop_or_default]
    pub selected: Option<Subject>,
    /// Where selections go; `None`: nobody can be followed.
    #[prop_or_default]
    pub dispatch: Option<UseReducerDispatcher<Story>>,
    /// What changes the story; `None`: it can only be watched.
    #[prop_or_default]
    pub changes: Option<Props>,
}

/// The scene.
#[component]
pub fn Scene(props: &SceneProps) -> Html {
    let picture = use_memo((props.playback.clone(), props.at), |(playback, at)| {
        playback.snapshot(*at)
    });
    let places = use_memo(picture.clone(), |picture| places(picture));
    html! {
        <div class="rcards">{ for places.iter().map(|place| card(props, place)) }</div>
    }
}

fn card(props: &SceneProps, place: &Place) -> Html {
    let groups = place.groups.iter().map(|group| {
        html! {
            <Group key={&*group.id} group={group.clone()} has_broker={place.broker.is_some()} is_crowded={place.groups.len() > GROUPS_MAX}
                selected={props.selected.clone()} dispatch={props.dispatch.clone()} />
        }
    });
    let Some(broker) = &place.broker else {
        return html! {
            <article key="" class="card none" aria-label={t(keys::RUN_NOWHERE)}>
                <div class="hd"><div class="id"><b class="name">{ t(keys::RUN_NOWHERE) }</b></div></div>
                <div class="bd">{ for groups }</div>
            </article>
        };
    };
    let class = match broker.health {
        Health::Alive => None,
        Health::Draining => Some("draining"),
        Health::Dead => Some("dead"),
    };
    let selected = props.selected == Some(Subject::Broker(broker.id.clone()));
    html! {
        <article key={&*broker.id} class={classes!("card", class, selected.then_some("sel"))} aria-label={say(keys::RUN_BROKER).name("broker", &broker.id).text()}>
            <div class="hd">
                <div class="id">
                    <button type="button" class="name" aria-pressed={selected.to_string()} onclick={select(&props.selected, &props.dispatch, Subject::Broker(broker.id.clone()))}>{ ui::name(&broker.id) }</button>
                    if broker.controller { <span title={t(keys::CONTROLLER)}>{ ui::icon("crown") }</span> }
                    if let Some(version) = broker.version { <span class="ver" title={t(keys::APPLIED)}>{ format!("v{version}") }</span> }
                </div>
                <div class="row">{ ui::health_pill(broker.health) }{ commands(props, &broker.id, broker.health) }</div>
            </div>
            <div class="bd">{ for groups }</div>
        </article>
    }
}

/// What can happen to a broker at this moment.
fn commands(props: &SceneProps, broker: &str, health: Health) -> Html {
    let Some(changes) = &props.changes else {
        return Html::default();
    };
    let command = |word: &str, label: Key| {
        let onclick = changes.change(Change::step(&[("cluster", word), ("broker", broker)]));
        let label = say(label).name("broker", broker).text();
        let (key, short) = match word {
            "kill" => (0, keys::DEED_KILL),
            "drain" => (1, keys::DEED_DRAIN),
            // In the place of the one that killed it, so that a keyboard stays there.
            _ => (0, keys::DEED_START),
        };
        html! { <button type="button" {key} class="btn sm" title={label.clone()} aria-label={label} {onclick}>{ t(short) }</button> }
    };
    let is_kaas = props.playback.scenario().head.flavor == Flavor::Kaas;
    let commands = match health {
        Health::Dead => vec![command("restart", keys::PALETTE_START)],
        Health::Alive if is_kaas => vec![
            command("kill", keys::PALETTE_KILL),
            command("drain", keys::PALETTE_DRAIN),
        ],
        _ => vec![command("kill", keys::PALETTE_KILL)],
    };
    html! { <span class="deeds">{ for commands }</span> }
}

/// What [`Group`] gets.
#[derive(Clone, PartialEq, Properties)]
struct GroupProps {
    group: Rc<Here>,
    /// Whether it stands at a broker.
    has_broker: bool,
    /// Whether so many groups stand there that consumers are summed up.
    is_crowded: bool,
    selected: Option<Subject>,
    dispatch: Option<UseReducerDispatcher<Story>>,
}

/// A group with its consumers. Most stay as they are from one moment to the next.
#[component]
fn Group(props: &GroupProps) -> Html {
    let group = &props.group;
    let subject = Subject::Group(group.id.clone());
    let selected = props.selected.as_ref() == Some(&subject);
    let is_followed = selected
        || matches!(&props.selected, Some(Subject::Client(id)) if group.clients.iter().any(|client| client.id == *id));
    let (class, icon, about) = match (&group.own, group.ghost, props.has_broker) {
        (Some(own), ..) => {
            let about = match own.state {
                Some(state) => say(keys::RUN_GROUP)
                    .name("state", state)
                    .name("generation", &own.generation_id.to_string()),
                None => say(keys::NOT_IN_MEMORY),
            };
            ("own", ui::state_icon(own.state), about)
        }
        (None, true, _) => ("gh", "ghost", say(keys::CHIP_GHOST)),
        (None, false, true) => ("lost", "neq", say(keys::RUN_ELSEWHERE)),
        (None, false, false) => ("lost", "search", say(keys::RUN_SEARCHES)),
    };
    html! {
        <div class={classes!("rgrp", class, selected.then_some("sel"))}>
            <button type="button" class="gn" aria-pressed={selected.to_string()} title={about.text()} onclick={select(&props.selected, &props.dispatch, subject)}>
                { ui::icon(icon) }<b>{ ui::name(&group.id) }</b><span class="vh">{ about.text() }</span>
                if let Some(own) = group.own.as_ref().filter(|own| own.state.is_some()) {
                    <span class="dim">{ say(keys::RUN_GENERATION).name("generation", &own.generation_id.to_string()).text() }</span>
                }
            </button>
            if group.clients.len() <= CLIENTS_MAX && (!props.is_crowded || is_followed) {
                <ul>{ for group.clients.iter().map(|client| consumer(props, client)) }</ul>
            } else {
                <p class="dim">{ for states(&group.clients).into_iter().map(|(state, count)| {
                    html! { <span>{ ui::icon(client_icon(state)) }{ count }{ " " }{ client_word(state) }{ " " }</span> }
                }) }</p>
            }
        </div>
    }
}

fn consumer(props: &GroupProps, client: &ClientSnapshot) -> Html {
    let subject = Subject::Client(client.id.clone());
    let selected = props.selected.as_ref() == Some(&subject);
    let reads: Vec<String> = client
        .reads
        .iter()
        .map(|at| format!("{}/{}", at.topic, at.partition))
        .collect();
    let about = say(keys::RUN_CLIENT)
        .name("client", &client.id)
        .name("state", &client_word(client.state))
        .name("partitions", &reads.join(", "));
    html! {
        <li key={&*client.id}>
            <button type="button" class={classes!("con", client.state.as_str(), selected.then_some("sel"))} aria-pressed={selected.to_string()} title={about.text()} onclick={select(&props.selected, &props.dispatch, subject)}>
                { ui::icon(client_icon(client.state)) }<span class="nm">{ ui::name(&client.id) }</span><span class="pt">{ client.reads.len() }</span><span class="vh">{ client_word(client.state) }</span>
            </button>
        </li>
    }
}

/// Follows somebody, or nobody if that one is followed.
fn select(
    selected: &Option<Subject>,
    dispatch: &Option<UseReducerDispatcher<Story>>,
    subject: Subject,
) -> Callback<MouseEvent> {
    let Some(dispatch) = dispatch.clone() else {
        return Callback::noop();
    };
    let next = Some(subject).filter(|subject| selected.as_ref() != Some(subject));
    Callback::from(move |_| dispatch.dispatch(Turn::Select(next.clone())))
}

/// Pictogram of what a client is doing.
pub fn client_icon(state: State) -> &'static str {
    match state {
        State::Stable => "st-stable",
        State::Rebalancing => "st-prep",
        State::Rediscovering => "search",
        State::Paused => "pause",
        State::Fenced | State::Dead => "st-dead",
    }
}

/// What a client is doing.
pub fn client_word(state: State) -> String {
    t(match state {
        State::Stable => keys::CLIENT_READS,
        State::Rebalancing => keys::CLIENT_JOINS,
        State::Rediscovering => keys::CLIENT_SEARCHES,
        State::Paused => keys::CLIENT_PAUSED,
        State::Fenced => keys::CLIENT_FENCED,
        State::Dead => keys::CLIENT_ENDED,
    })
}

/// Consumers of a group that are drawn one by one.
const CLIENTS_MAX: usize = 12;
/// Groups at a broker up to which all their consumers are drawn; else those of a group that somebody follows.
const GROUPS_MAX: usize = 12;
