//! Checks the condition `lag>N`.

use orrery_input::tables::{Group, Tables};
use orrery_model::base::json::quoted;

use super::objection::{Lagging, Objection};
use crate::verdict::GroupNames;

pub(super) fn check_lag(tables: &Tables, limit: u64) -> Option<Objection> {
    let select = |is_affected: &dyn Fn(&Group) -> bool| {
        let groups = tables.groups.iter().filter(|(_, group)| is_affected(group));
        let lags = groups.clone().filter_map(|(_, group)| group.lag());
        Some(Lagging {
            limit,
            groups: GroupNames::new(groups.map(|(id, _)| id), quoted)?,
            largest: lags.max().unwrap_or_default(),
        })
    };
    if let Some(lagging) = select(&|group| group.lag().is_some_and(|lag| lag > limit)) {
        return Some(Objection::LagExceeded(lagging));
    }
    if tables.groups.is_empty() && !tables.has_all_groups || !tables.failures.is_empty() {
        return Some(Objection::NoLagTable { limit });
    }
    select(&may_exceed(tables, limit)).map(Objection::LagUnknown)
}

/// Tells whether a group's lag may be above the limit.
pub(super) fn may_exceed(tables: &Tables, limit: u64) -> impl Fn(&Group) -> bool + use<> {
    // The tool prints no table for a group with neither offsets nor members.
    let is_described = tables
        .groups
        .values()
        .any(|group| !group.offsets.is_empty());
    move |group| {
        let none = (is_described && group.is_unused()).then_some(0);
        largest_lag(group).or(none).is_none_or(|lag| lag > limit)
    }
}

/// The most that a group can lag. Without a valid committed offset, that is the whole partition.
fn largest_lag(group: &Group) -> Option<u64> {
    if group.offsets.is_empty() {
        return group.reported_lag;
    }
    let mut rows = group.offsets.iter().filter(|row| row.partition.is_some());
    rows.try_fold(0_u64, |sum, row| {
        Some(sum.saturating_add(row.lag.filter(|_| !row.is_beyond_end()).or(row.end)?))
    })
    .filter(|_| !group.is_partial)
}
