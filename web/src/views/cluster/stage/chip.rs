//! Groups as named rows that can be selected.

use orrery_figure::Mark;
use orrery_figure::cluster::{ClusterState, move_label, risk_label};
use orrery_scenario::Flavor;
use orrery_session::{Decider, Run, SceneGroup};
use yew::prelude::*;

use super::cluster::GroupDisplay;
use super::marks;
use super::travel::{Places, Spot, use_travel};
use crate::app::messages::{keys, say, t, tell};
use crate::app::names;
use crate::views::cluster::selection::SelectionChange;

#[derive(PartialEq, Properties)]
pub struct ChipProps {
    pub spot: Spot,
    pub places: Places,
    /// The group's index in the scene.
    pub index: usize,
    /// Describes it on a broker that is not its coordinator.
    pub copy: Option<String>,
    /// Whether it is its card's tab stop.
    pub is_first: bool,
    pub groups: GroupDisplay,
    pub children: Html,
}

/// A click selects the group, and a double click opens its figure.
#[component]
pub fn Chip(props: &ChipProps) -> Html {
    let groups = &props.groups;
    let places = props.copy.is_none().then(|| props.places.clone());
    let node = use_travel(props.spot.clone(), groups.run.scene(), props.index, places);
    let group = &groups.run.scene().groups[props.index];
    let (id, is_selected) = (|| group.id.clone(), groups.selected.has_group(&group.id));
    let select = groups.on_select.reform({
        let id = id();
        move |extends: bool| {
            if extends { SelectionChange::Toggle(id.clone()) } else { SelectionChange::group(&id) }
        }
    });
    let onclick = select
        .reform(|event: MouseEvent| event.shift_key() || event.ctrl_key() || event.meta_key());
    let onkeydown = move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.prevent_default();
            select.emit(event.shift_key());
        }
    };
    let (pointed, opened) = (id(), id());
    let point = groups.on_point.reform(move |is_on: bool| is_on.then(|| pointed.clone()));
    let label = props.copy.clone().unwrap_or_else(|| describe(groups, group, false).join(", "));
    // A row that appears under a resting pointer is entered without a move, and must not change the route.
    html! {
        <div ref={node} class="figure-part cluster-chip" role="button" tabindex={if props.is_first { "0" } else { "-1" }}
            aria-pressed={is_selected.to_string()} data-group={props.copy.is_none().then(|| group.id.to_string())}
            {onclick} {onkeydown} ondblclick={groups.on_open.reform(move |_| opened.clone())}
            onmousemove={point.reform(|_| true)} onmouseleave={point.reform(|_| false)} onfocus={point.reform(|_| true)} onblur={point.reform(|_| false)}>
            <div role="img" aria-label={label}>{ props.children.clone() }</div>
        </div>
    }
}

/// A group's id followed by everything that its marks show.
pub fn describe(groups: &GroupDisplay, group: &SceneGroup, is_stale: bool) -> Vec<String> {
    let run = &groups.run;
    let mut facts = vec![names::shown(&group.id)];
    if is_stale {
        facts.extend([now_on(run, group), tell(&Mark::Stale.label())]);
    } else {
        facts.extend(move_label(run.flavor(), group).as_ref().map(tell));
        let state = ClusterState::of_run(run).marking(groups.diagnosed.as_deref());
        if let Some(harm) = state.harm_label(&group.id) {
            facts.push(tell(&harm));
        } else if groups.at_risk.contains(&group.id) {
            facts.push(tell(&risk_label()));
        }
        facts.extend([placement(run, group), marks::state(run, group)]);
        facts.extend(marks::describe_consumers(run.consumers(&group.id)));
    }
    facts
}

fn placement(run: &Run, group: &SceneGroup) -> String {
    match (run.flavor(), group.slot) {
        (Flavor::Kafka, Some(partition)) => {
            say(keys::CLUSTER_PARTITION).count("partition", partition).text()
        }
        _ if group.coordinator.is_none() => t(keys::CLUSTER_NO_COORDINATOR),
        _ if group.placed_by() == Some(Decider::Fallback) => t(keys::CLUSTER_BY_FALLBACK),
        _ => tell(&Mark::of_placement(group).label()),
    }
}

fn now_on(run: &Run, group: &SceneGroup) -> String {
    match group.coordinator.as_ref().map(|id| run.broker_name(id)) {
        Some(broker) => say(keys::CLUSTER_NOW_ON).arg("broker", broker).text(),
        None => t(keys::CLUSTER_NO_COORDINATOR),
    }
}
