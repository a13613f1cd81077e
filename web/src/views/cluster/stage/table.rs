//! The groups of one system as a sortable table.

use orrery_figure::cluster::{decided_by, risk_label};
use orrery_model::base::names::natural_key;
use orrery_model::base::sort::Sort as _;
use orrery_scenario::Flavor;
use orrery_session::{Decider, Run, SceneGroup};
use yew::prelude::*;

use super::cluster::GroupDisplay;
use super::{coordinator_name, marks};
use crate::app::messages::{Key, keys, say, tell};
use crate::views::cluster::selection::SelectionChange;
use crate::widgets::rows::{Column, Rows, Sort};
use crate::widgets::same::Same;
use crate::widgets::ui;

#[component]
pub fn GroupTable(props: &GroupDisplay) -> Html {
    let run = &props.run;
    let sort = use_state_eq(|| (0, false));
    // Rows keep their order while only group states change.
    let rows =
        Same(use_memo((run.shared_scene(), props.matches.clone(), *sort), |(_, matches, sort)| {
            sorted(run, matches, *sort)
        }));
    let cells = use_callback(
        (run.clone(), rows.clone(), props.at_risk.clone()),
        |row: usize, (run, rows, at_risk)| {
            let group = &run.scene().groups[rows[row]];
            cells(run, group, at_risk.contains(&group.id))
        },
    );
    let onselect = use_callback(
        (run.shared_scene(), rows.clone(), props.on_select.clone()),
        |row: usize, (scene, rows, on_select)| {
            on_select.emit(SelectionChange::group(&scene.groups[rows[row]].id));
        },
    );
    let onsort = use_callback(sort.setter(), |next: Sort, sort| sort.set(next));
    let selected = match props.selected.groups.as_slice() {
        [id] => rows.iter().position(|index| run.scene().groups[*index].id == *id),
        _ => None,
    };
    let columns = if run.flavor() == Flavor::Kaas { KAAS_COLUMNS } else { KAFKA_COLUMNS };
    let label = say(keys::CLUSTER_GROUPS_OF).arg("broker", run.flavor().name()).text();
    let is_at_risk = |index: &usize| props.at_risk.contains(&run.scene().groups[*index].id);
    html! {
        if !rows.is_empty() {
            <Rows {label} {columns} count={rows.len()} {cells} sort={*sort} {onsort} {selected} {onselect} />
            if rows.iter().any(is_at_risk) {
                <p class="cluster-table-legend"><span class="cluster-at-risk" />{ tell(&risk_label()) }</p>
            }
        }
    }
}

/// The indexes of the matching groups. Empty cells sort last.
fn sorted(run: &Run, matches: &[bool], (column, descending): Sort) -> Vec<usize> {
    let mut rows: Vec<usize> = (0..matches.len()).filter(|index| matches[*index]).collect();
    rows.order_by_cached_key(|index| {
        let group = &run.scene().groups[*index];
        // Apache Kafka has no column for the cause of a move.
        let skipped = usize::from(run.flavor() == Flavor::Kafka && column >= CAUSE_COLUMN);
        let (number, text) = match column + skipped {
            0 => (0, Some(&*group.id)),
            1 => (0, group.coordinator.as_deref()),
            2 => (0, group.moved_from.as_deref()),
            CAUSE_COLUMN => (0, group.moved_by.map(Decider::as_str)),
            4 => (0, run.group_state(&group.id)),
            5 => (run.consumers(&group.id).len(), None),
            6 => (0, group.stale_on.first().map(|broker| &**broker)),
            7 => (group.slot.map_or(usize::MAX, |slot| slot as usize), None),
            8 => (
                group.epoch.map_or(usize::MAX, |epoch| epoch as usize),
                group.placed_by().map(Decider::as_str),
            ),
            9 => (0, group.hash_selects()),
            _ => (0, group.swept_from.as_deref()),
        };
        (number, text.is_none(), text.map(natural_key))
    });
    if descending {
        rows.reverse();
    }
    rows
}

fn cells(run: &Run, group: &SceneGroup, is_at_risk: bool) -> Html {
    let risk = is_at_risk.then(|| tell(&risk_label()));
    let stale_on = Vec::from_iter(group.stale_on.iter().map(|id| run.broker_name(id)));
    let cause =
        |decider: Decider| say(keys::CLUSTER_DECIDER).arg("decider", decider.as_str()).text();
    let placement = match group.epoch {
        Some(epoch) => Some(say(keys::CLUSTER_BY_PIN).arg("epoch", epoch).text()),
        None => group.placed_by().map(|decider| tell(&decided_by(decider))),
    };
    html! {
        <>
            <td title={group.id.to_string()}>
                { ui::name(&group.id) }
                if let Some(risk) = risk { <span class="cluster-at-risk" role="img" aria-label={risk.clone()} title={risk} /> }
            </td>
            <td>{ coordinator_name(run.flavor(), group.coordinator.as_deref()) }</td>
            <td>{ group.moved_from.as_deref().map(|id| run.broker_name(id)) }</td>
            if run.flavor() == Flavor::Kaas { <td>{ group.moved_by.map(cause) }</td> }
            <td>{ marks::state(run, group) }</td>
            <td>{ marks::consumer_totals(run.consumers(&group.id)) }</td>
            <td>{ stale_on.join(", ") }</td>
            <td>{ group.slot.map(|slot| slot.to_string()) }</td>
            if run.flavor() == Flavor::Kaas {
                <td>{ placement }</td>
                <td>{ group.hash_selects().map(ui::name) }</td>
                <td>{ group.swept_from.as_deref().map(ui::name) }</td>
            }
        </>
    }
}

const fn narrow(name: Key) -> Column {
    Column { name, class: "cluster-column-narrow" }
}

const fn medium(name: Key) -> Column {
    Column { name, class: "cluster-column-medium" }
}

const GROUP: Column = Column { name: keys::CLUSTER_COLUMN_GROUP, class: "" };
const STATE: Column = Column { name: keys::CLUSTER_COLUMN_STATE, class: "cluster-column-wide" };

/// The index of the column with the cause of a move.
const CAUSE_COLUMN: usize = 3;

const KAAS_COLUMNS: &[Column] = &[
    GROUP,
    medium(keys::CLUSTER_COLUMN_COORDINATOR),
    narrow(keys::CLUSTER_COLUMN_FROM),
    narrow(keys::CLUSTER_COLUMN_CAUSE),
    STATE,
    medium(keys::CLUSTER_COLUMN_CONSUMERS),
    narrow(keys::CLUSTER_COLUMN_STALE),
    Column { name: keys::CLUSTER_COLUMN_SLOT, class: "cluster-column-number" },
    Column { name: keys::CLUSTER_COLUMN_PLACEMENT, class: "cluster-column-wide" },
    narrow(keys::CLUSTER_COLUMN_HASH),
    narrow(keys::CLUSTER_COLUMN_SWEPT),
];

const KAFKA_COLUMNS: &[Column] = &[
    GROUP,
    medium(keys::CLUSTER_COLUMN_COORDINATOR),
    narrow(keys::CLUSTER_COLUMN_FROM),
    STATE,
    medium(keys::CLUSTER_COLUMN_CONSUMERS),
    narrow(keys::CLUSTER_COLUMN_STALE),
    Column { name: keys::CLUSTER_COLUMN_PARTITION, class: "cluster-column-wide" },
];
