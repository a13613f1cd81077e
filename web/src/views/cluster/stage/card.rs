//! A broker's card.

use orrery::assignment::Health;
use orrery::scenario::Flavor;
use orrery::session::{Edit, Run, Scene, SceneBroker};
use yew::prelude::*;

use super::actions::BrokerActions;
use super::chip::{self, Chips};
use super::plot::Plot;
use super::{GroupDisplay, GroupList, Mark, is_behind, marks};
use crate::app::document::DocumentAction;
use crate::app::messages::{Say, keys, say, t};
use crate::app::names;
use crate::views::cluster::selection::SelectionChange;
use crate::views::cluster::state::Density;
use crate::widgets::ui;

#[derive(PartialEq, Properties)]
pub struct BrokerCardProps {
    /// The broker's index in the scene.
    pub index: usize,
    pub groups: GroupDisplay,
    /// Whether its Kill button is the suggested first action.
    pub is_suggested: bool,
    pub forecast: Callback<(Flavor, Edit), Option<String>>,
    pub on_action: Callback<DocumentAction>,
}

/// Groups that are dropped on a kaas broker are pinned to it.
#[component]
pub fn BrokerCard(props: &BrokerCardProps) -> Html {
    let GroupDisplay { run, selected, .. } = &props.groups;
    let broker = &run.scene().brokers[props.index];
    let is_drop_target = use_state_eq(|| false);
    let highlight = use_callback(is_drop_target.setter(), |value: bool, is_drop_target| {
        is_drop_target.set(value)
    });
    let can_pin = run.flavor() == Flavor::Kaas;
    let ondragover = highlight.reform(move |event: DragEvent| {
        let accepts = can_pin && chip::is_group_drag(&event);
        if accepts {
            event.prevent_default();
        }
        accepts
    });
    let ondrop = {
        let (id, highlight, on_action) = (
            broker.id.clone(),
            highlight.clone(),
            props.on_action.clone(),
        );
        move |event: DragEvent| {
            highlight.emit(false);
            if let Some(groups) = chip::dropped_groups(&event).filter(|_| can_pin) {
                event.prevent_default();
                on_action.emit(
                    Edit::Pin {
                        groups,
                        broker: Some(id.clone()),
                    }
                    .into(),
                );
            }
        }
    };
    let is_selected = selected.broker.as_ref() == Some(&broker.id);
    let class = classes!(
        "cluster-card",
        broker.health.as_str(),
        is_selected.then_some("selected"),
        is_drop_target.then_some("drop-target")
    );
    html! {
        <div {class} role="group" aria-label={names::shown(&broker.id)} data-broker={broker.id.to_string()}
            ondragenter={&ondragover} ondragover={&ondragover} ondragleave={highlight.reform(|_| false)} {ondrop}>
            { header(props, broker, *is_drop_target) }
            { body(&props.groups, props.index, broker) }
        </div>
    }
}

/// The card of the groups that have no coordinator.
pub fn unplaced_card(groups: &GroupDisplay) -> Html {
    let label = t(keys::CLUSTER_NO_COORDINATOR);
    html! {
        <div class="cluster-card unplaced" role="group" aria-label={label.clone()}>
            <b class="error-text">{ ui::icon("warn") }{ " " }{ &label }</b>
            { group_list(groups, GroupList::Unplaced, say(keys::CLUSTER_NO_COORDINATOR)) }
        </div>
    }
}

fn header(props: &BrokerCardProps, broker: &SceneBroker, is_drop_target: bool) -> Html {
    let GroupDisplay { run, on_select, .. } = &props.groups;
    let id = broker.id.clone();
    html! {
        <div class="cluster-card-header">
            <div class="cluster-card-title">
                <button type="button" class="cluster-broker-name" onclick={on_select.reform(move |_| SelectionChange::Broker(id.clone()))}>{ ui::name(&broker.id) }</button>
                <span class="cluster-health">
                    { ui::health_word(broker.health) }
                    if broker.controller { { Mark::Controller.labelled() } }
                </span>
            </div>
            <BrokerActions scene={run.shared_scene()} flavor={run.flavor()} index={props.index} is_suggested={props.is_suggested}
                forecast={&props.forecast} on_action={&props.on_action} {on_select} />
            if is_drop_target { <p class="cluster-tooltip">{ say(keys::CLUSTER_DROP).name("broker", &broker.id).text() }</p> }
        </div>
    }
}

fn body(groups: &GroupDisplay, index: usize, broker: &SceneBroker) -> Html {
    let GroupDisplay { run, options, .. } = groups;
    let is_kaas = run.flavor() == Flavor::Kaas;
    let named = |key| say(key).name("broker", &broker.id);
    html! {
        <>
            if is_kaas && options.memory { { memory(run, broker) } }
            if options.density != Density::Chips { { totals(run, broker) } }
            { group_list(groups, GroupList::Coordinated(index), named(keys::CLUSTER_GROUPS_OF)) }
            if options.memory && !broker.stale.is_empty() {
                <p class="hint">{ say(keys::CLUSTER_STALE_COUNT).count("count", broker.stale.len()).text() }</p>
                { group_list(groups, GroupList::Stale(index), named(keys::CLUSTER_STALE_OF)) }
            }
            if options.memory && !broker.swept.is_empty() { { swept(run.scene(), broker) } }
            if !is_kaas {
                { offsets_partitions(groups, broker) }
            } else if let Some(note) = note(run.scene(), index, broker) {
                <p class="cluster-note">{ note.html() }</p>
            }
        </>
    }
}

fn group_list(groups: &GroupDisplay, list: GroupList, label: Say) -> Html {
    match groups.options.density {
        _ if list.indexes(groups.run.scene()).is_empty() => Html::default(),
        Density::Chips => html! { <Chips groups={groups.clone()} {list} /> },
        Density::Dots | Density::Field => {
            html! { <Plot groups={groups.clone()} {list} label={label.text()} /> }
        }
    }
}

/// Explains a kaas broker that is down, is empty, or differs from its row in the assignment.
fn note(scene: &Scene, index: usize, broker: &SceneBroker) -> Option<Say> {
    let Some(listed) = broker.listed else {
        return Some(say(keys::CLUSTER_NOT_LISTED));
    };
    if listed != broker.health {
        return Some(say(keys::CLUSTER_STILL_LISTED).arg("health", ui::health_word(listed)));
    }
    match (broker.slot, &broker.fallback) {
        (Some(slot), Some(fallback)) => Some(
            say(if slot as usize == index {
                keys::CLUSTER_KEEPS_SLOT
            } else {
                keys::CLUSTER_KEEPS_SORTED_SLOT
            })
            .count("slot", slot)
            .name("broker", fallback),
        ),
        _ => (broker.groups.is_empty() && !scene.groups.is_empty())
            .then(|| say(keys::CLUSTER_NO_GROUPS)),
    }
}

/// The assignment version and the number of groups that a running kaas broker has loaded.
fn memory(run: &Run, broker: &SceneBroker) -> Html {
    if broker.health == Health::Dead {
        return Html::default();
    }
    let version = match broker.version {
        Some(version) if is_behind(run.scene(), broker) => {
            say(keys::CLUSTER_VERSION_BEHIND).arg("version", version)
        }
        Some(version) => say(keys::CLUSTER_VERSION).arg("version", version),
        None => say(keys::CLUSTER_NO_VERSION),
    };
    let resident = run
        .simulation()
        .system()
        .kaas()
        .map(|cluster| cluster.resident(&broker.id).len());
    html! {
        <p class="cluster-facts">
            if let Some(slot) = broker.slot { <span>{ say(keys::CLUSTER_SLOT).count("slot", slot).text() }</span> }
            <span class={classes!(is_behind(run.scene(), broker).then_some("behind"))}>{ version.text() }</span>
            <span>{ say(keys::CLUSTER_PLACEMENTS).count("pinned", broker.pinned).count("hashed", broker.groups.len() - broker.pinned).text() }</span>
            if let Ok(count) = resident { <span>{ say(keys::CLUSTER_RESIDENT).count("count", count).text() }</span> }
        </p>
    }
}

/// The groups that the broker has dropped from memory since the last action.
fn swept(scene: &Scene, broker: &SceneBroker) -> Html {
    let named = broker.swept.iter().take(MAX_SWEPT);
    let named: Vec<_> = named
        .map(|index| names::shown(&scene.groups[*index].id))
        .collect();
    let more = broker.swept.len() - named.len();
    html! {
        <p class="cluster-note">
            { say(keys::CLUSTER_SWEPT).arg("groups", named.join(", ")).text() }
            if more > 0 { { " " }{ say(keys::COMMON_AND_MORE).count("count", more).text() } }
        </p>
    }
}

/// The counts that dots and pixels do not show.
fn totals(run: &Run, broker: &SceneBroker) -> Html {
    let is_here = |id: &str| {
        run.scene()
            .group(id)
            .is_some_and(|group| group.coordinator.as_ref() == Some(&broker.id))
    };
    let consumers = run
        .all_consumers()
        .iter()
        .filter(|(id, _)| is_here(id))
        .flat_map(|(_, consumers)| consumers);
    html! {
        <p class="cluster-facts">
            <b>{ say(keys::CLUSTER_GROUP_COUNT).count("count", broker.groups.len()).text() }</b>
            if broker.gained > 0 { <span class="change">{ say(keys::CLUSTER_GAINED).count("count", broker.gained).text() }</span> }
            if broker.lost > 0 { <span class="change">{ say(keys::CLUSTER_LOST).count("count", broker.lost).text() }</span> }
            { marks::consumer_totals(consumers) }
        </p>
    }
}

/// The partitions of `__consumer_offsets` that a Kafka broker leads, with that of the selected group marked.
fn offsets_partitions(groups: &GroupDisplay, broker: &SceneBroker) -> Html {
    let partitions = &broker.offsets_partitions;
    let selected = match groups.selected.groups.as_slice() {
        [id] => groups.run.scene().group(id).and_then(|group| group.slot),
        _ => None,
    };
    let awaits_election = broker.health == Health::Dead && !partitions.is_empty();
    let caption = if awaits_election {
        keys::CLUSTER_STILL_LEADS
    } else {
        keys::CLUSTER_LEADS
    };
    html! {
        <div class="cluster-partitions">
            <p>{ say(caption).count("count", partitions.len()).text() }</p>
            <ul>
                for partition in partitions.iter().take(MAX_PARTITIONS) {
                    <li class={classes!((selected == Some(*partition)).then_some("selected"))}>{ *partition }</li>
                }
                if partitions.len() > MAX_PARTITIONS { <li>{ "…" }</li> }
            </ul>
        </div>
    }
}

/// The number of swept groups that a card names. The table has all of them.
const MAX_SWEPT: usize = 5;
/// The number of partitions that a card lists. The topic has 50 by default.
const MAX_PARTITIONS: usize = 100;
