//! Groups as named rows that can be selected and dragged.

use std::sync::Arc;

use orrery::scenario::Flavor;
use orrery::session::{Run, SceneGroup};
use yew::prelude::*;

use super::{GroupDisplay, GroupList, Mark, coordinator_name, marks};
use crate::app::messages::{keys, say, t};
use crate::app::names;
use crate::views::cluster::selection::SelectionChange;
use crate::widgets::ui;

#[derive(PartialEq, Properties)]
pub struct ChipsProps {
    pub groups: GroupDisplay,
    pub list: GroupList,
}

/// The groups of a list that match the filter. The list is one tab stop.
#[component]
pub fn Chips(ChipsProps { groups, list }: &ChipsProps) -> Html {
    let scene = groups.run.scene();
    let last_focused = use_state_eq(|| None);
    let shown: Vec<usize> = list
        .indexes(scene)
        .iter()
        .copied()
        .filter(|index| groups.matches[*index])
        .collect();
    let tab_stop = last_focused
        .filter(|index| shown.contains(index))
        .or(shown.first().copied());
    let chips = shown.iter().map(|&index| {
        let last_focused = last_focused.setter();
        let onfocus = Callback::from(move |_| last_focused.set(Some(index)));
        chip(
            groups,
            &scene.groups[index],
            list.is_stale(),
            tab_stop == Some(index),
            onfocus,
        )
    });
    html! { <div class="cluster-chips">{ for chips }</div> }
}

fn chip(
    groups: &GroupDisplay,
    group: &SceneGroup,
    is_stale: bool,
    is_tab_stop: bool,
    onfocus: Callback<FocusEvent>,
) -> Html {
    let is_selected = groups.selected.has_group(&group.id);
    let select = groups.on_select.reform({
        let id = group.id.clone();
        move |extends: bool| {
            if extends {
                SelectionChange::Toggle(id.clone())
            } else {
                SelectionChange::group(&id)
            }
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
    let ondragstart = {
        let (id, selected) = (group.id.clone(), groups.selected.groups.clone());
        move |event: DragEvent| {
            start_drag(
                &event,
                if is_selected {
                    &selected
                } else {
                    std::slice::from_ref(&id)
                },
            )
        }
    };
    let can_drag = !is_stale && groups.run.flavor() == Flavor::Kaas;
    let class = classes!(
        "cluster-chip",
        if is_stale {
            Some("stale")
        } else {
            group.moved.then_some("moved")
        }
    );
    let facts = describe(&groups.run, group, is_stale);
    // Not a `button`, which Firefox cannot drag.
    html! {
        <div key={&*group.id} {class} role="button" tabindex={if is_tab_stop { "0" } else { "-1" }} aria-pressed={is_selected.to_string()}
            aria-label={facts.join(", ")} data-group={(!is_stale).then(|| group.id.to_string())}
            draggable={can_drag.then_some("true")} {onclick} {onkeydown} {onfocus} {ondragstart}>
            <span class="cluster-chip-name">{ ui::name(&group.id) }</span>{ " " }
            <span class="cluster-chip-marks">
                if is_stale { { now_on(group) } } else { { chip_marks(groups, group) } }
            </span>
        </div>
    }
}

fn chip_marks(groups: &GroupDisplay, group: &SceneGroup) -> Html {
    let run = &groups.run;
    html! {
        <>
            if let Some(origin) = origin(group) {
                <span class="cluster-chip-note">{ origin }</span>
            } else if run.flavor() == Flavor::Kafka {
                <span class="cluster-chip-note">{ placement(run, group) }</span>
            }
            if group.pinned { { Mark::of_placement(group).symbol() } }
            if groups.options.memory { { Mark::of_unstable(run, group).map(Mark::symbol) } }
            { marks::consumers(run.consumers(&group.id)) }
        </>
    }
}

/// A group's id followed by everything that its marks show.
pub fn describe(run: &Run, group: &SceneGroup, is_stale: bool) -> Vec<String> {
    let mut facts = vec![names::shown(&group.id)];
    if is_stale {
        facts.extend([now_on(group), Mark::Stale.label()]);
    } else {
        facts.extend(origin(group));
        facts.extend([placement(run, group), Mark::of_state(run, group).label()]);
        facts.extend(marks::describe_consumers(run.consumers(&group.id)));
    }
    facts
}

fn placement(run: &Run, group: &SceneGroup) -> String {
    match (run.flavor(), group.slot) {
        (Flavor::Kafka, Some(partition)) => say(keys::CLUSTER_PARTITION)
            .count("partition", partition)
            .text(),
        _ if group.coordinator.is_none() => t(keys::CLUSTER_NO_COORDINATOR),
        _ => Mark::of_placement(group).label(),
    }
}

fn origin(group: &SceneGroup) -> Option<String> {
    Some(
        say(keys::CLUSTER_FROM)
            .name("broker", group.moved_from.as_ref()?)
            .text(),
    )
}

fn now_on(group: &SceneGroup) -> String {
    match &group.coordinator {
        Some(broker) => say(keys::CLUSTER_NOW_ON).name("broker", broker).text(),
        None => coordinator_name(None),
    }
}

fn start_drag(event: &DragEvent, groups: &[Arc<str>]) {
    if let (Some(transfer), Ok(json)) = (event.data_transfer(), serde_json::to_string(groups)) {
        transfer.set_effect_allowed("move");
        let _ = transfer.set_data(DRAG_TYPE, &json);
    }
}

pub fn is_group_drag(event: &DragEvent) -> bool {
    event
        .data_transfer()
        .is_some_and(|transfer| transfer.types().includes(&DRAG_TYPE.into(), 0))
}

pub fn dropped_groups(event: &DragEvent) -> Option<Vec<Arc<str>>> {
    serde_json::from_str(&event.data_transfer()?.get_data(DRAG_TYPE).ok()?).ok()
}

const DRAG_TYPE: &str = "application/x-orrery-groups";
