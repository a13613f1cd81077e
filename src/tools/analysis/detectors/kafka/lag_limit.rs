//! Checks the condition `lag>N`.

use orrery_input::tables::{Group, Tables};
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Key;

use crate::ignore::Field;
use crate::problem::{Problem, Standing};
use crate::wording::listed_groups;
use crate::{keys, registry};

/// The groups that lag by more than the limit, or else those that may. If the input `has_groups` and `tables` has none, all are exempt.
pub fn check(tables: &Tables, has_groups: bool, limit: u64) -> Option<Problem> {
    let may_exceed = may_exceed(tables, limit);
    let select = |standing, key: Key, is_affected: &dyn Fn(&Group) -> bool| {
        let groups = tables.groups.iter().filter(|(_, group)| is_affected(group));
        let problem = Problem::of(registry::LAG, standing, key)
            .with("limit", limit.to_string())
            .with("count", u32_of(groups.clone().count()))
            .with("items", listed_groups(groups.clone().map(|(id, _)| id))?)
            .with("lag", groups.filter_map(|(_, group)| group.lag()).max().unwrap_or_default());
        let open = tables.groups.iter().filter(|(_, group)| may_exceed(group));
        let problem = problem.headed(if standing == Standing::Worse {
            keys::GATE_CAUSE_LAG
        } else {
            keys::VERDICT_UNKNOWN
        });
        Some(problem.repaired_by([]).about_each(Field::Group, open.map(|(id, _)| id)))
    };
    let exceeded = select(Standing::Worse, keys::GATE_LAG, &|group| group.lag() > Some(limit));
    if exceeded.is_none() && (!has_groups && !tables.has_all_groups || !tables.failures.is_empty())
    {
        let unknown = Problem::of(registry::LAG, Standing::Unknown, keys::GATE_NO_LAG);
        return Some(
            unknown
                .with("limit", limit.to_string())
                .headed(keys::VERDICT_UNKNOWN)
                .repaired_by([])
                .about([]),
        );
    }
    exceeded.or_else(|| select(Standing::Unknown, keys::GATE_LAG_UNKNOWN, &may_exceed))
}

/// Tells whether a group's lag may be above the limit.
fn may_exceed(tables: &Tables, limit: u64) -> impl Fn(&Group) -> bool + use<> {
    // The tool prints no table for a group with neither offsets nor members.
    let is_described = tables.groups.values().any(|group| !group.offsets.is_empty());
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
