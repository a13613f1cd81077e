//! The columns for the groups of a Kafka cluster.

use std::cmp::Ordering;

use orrery_analysis::tables::GroupReport;
use orrery_model::base::messages::grouped;
use yew::prelude::*;

use crate::app::messages::{Key, keys, t};
use crate::widgets::rows::Column;
use crate::widgets::ui;

pub fn compare(column: usize, a: &GroupReport, b: &GroupReport) -> Ordering {
    match column {
        0 => a.group_id.cmp(&b.group_id),
        1 => (a.served, &a.coordinator).cmp(&(b.served, &b.coordinator)),
        2 => a.kind.cmp(&b.kind),
        3 => a.state.cmp(&b.state),
        4 => a.assignor.cmp(&b.assignor),
        5 => a.partition.cmp(&b.partition),
        6 => a.members.cmp(&b.members),
        _ => a.lag.cmp(&b.lag),
    }
}

pub fn cells(group: &GroupReport) -> Html {
    let text = |value: &Option<String>| ui::name(value.as_deref().unwrap_or(MISSING));
    html! {
        <>
            <td title={group.group_id.clone()}>{ ui::name(&group.group_id) }</td>
            <td>{ text(&group.coordinator) }if group.served == Some(false) { { " " }<span class="pill err">{ t(keys::TABLES_UNAVAILABLE) }</span> }</td>
            for value in [&group.kind, &group.state, &group.assignor] { <td>{ text(value) }</td> }
            { number(group.partition) }{ number(group.members) }
            if let Some(lag) = group.lag.filter(|_| group.is_partial || group.partitions_without_lag > 0) {
                <td class="number">{ format!("≥ {}", grouped(lag)) }</td>
            } else {
                { number(group.lag) }
            }
        </>
    }
}

fn number(value: Option<impl Into<u64>>) -> Html {
    html! { <td class="number">{ value.map_or_else(|| MISSING.to_owned(), |value| grouped(value.into())) }</td> }
}

pub const fn column(name: Key, class: &'static str) -> Column {
    Column { name, class }
}

pub const COLUMNS: &[Column] = &[
    column(keys::SHARE_GROUP, "diagnose-wide"),
    column(keys::CLUSTER_COLUMN_COORDINATOR, "diagnose-broker"),
    column(keys::TABLES_TYPE, ""),
    column(keys::CLUSTER_COLUMN_STATE, "diagnose-broker"),
    column(keys::TABLES_ASSIGNOR, "diagnose-broker"),
    column(keys::PAIR_PARTITION, "number"),
    column(keys::TABLES_MEMBERS, "number"),
    column(keys::TABLES_LAG, "number"),
];
pub const MISSING: &str = "–";
