//! The takeover sweep: after loading an assignment, a broker drops the groups that it no longer
//! coordinates.
//!
//! Source: kaas-rs/kaas 44f5471, group_takeover.rs.

use std::sync::Arc;

use crate::kaas::ownership::View;
use crate::protocol::design::{OwnershipCheck, Rules, Sweep};

/// The result of a sweep. Losses are applied before gains.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Takeover {
    /// The groups to drop, sorted by id, each with its new coordinator.
    pub lost: Vec<(Arc<str>, Option<Arc<str>>)>,
    /// The pinned groups that moved to this broker, in file order, each with its previous
    /// coordinator. kaas does not log gains by hash placement.
    pub gained: Vec<(Arc<str>, Option<Arc<str>>)>,
}

/// Computes the groups that broker `me` loses and gains when `next` replaces `previous`.
///
/// `resident` holds the groups in memory and must be sorted; kaas does not define their order.
#[must_use]
pub fn sweep<'a>(
    me: &str,
    resident: impl Iterator<Item = &'a Arc<str>>,
    previous: Option<&View>,
    next: &View,
    rules: &Rules,
) -> Takeover {
    let lost = resident
        .filter(|group| relinquishes(me, group, previous, next, rules))
        .map(|group| (group.clone(), next.coordinator(group).map(Arc::from)))
        .collect();
    Takeover { lost, gained: gained(me, previous, next) }
}

/// Returns whether the sweep considers `me` the group's coordinator.
#[must_use]
pub fn check(me: &str, group: &str, view: &View, rules: &Rules) -> bool {
    match rules.ownership_check {
        OwnershipCheck::BothTiers => view.coordinator(group) == Some(me),
        OwnershipCheck::ExplicitOnly | OwnershipCheck::ExplicitEverywhere => {
            view.entry(group) == Some(me)
        }
    }
}

fn relinquishes(
    me: &str,
    group: &str,
    previous: Option<&View>,
    next: &View,
    rules: &Rules,
) -> bool {
    match rules.sweep {
        Sweep::Resident => !check(me, group, next, rules),
        Sweep::Owned => {
            let had_entry = previous.is_some_and(|view| view.entry(group) == Some(me));
            let entry_lost = had_entry && next.entry(group) != Some(me);
            let owned = next.coordinator(group) == Some(me);
            entry_lost || (owned && !check(me, group, next, rules))
        }
        Sweep::None => false,
    }
}

fn gained(me: &str, previous: Option<&View>, next: &View) -> Vec<(Arc<str>, Option<Arc<str>>)> {
    next.entries_at(me)
        .filter_map(|entry| {
            let from = previous.and_then(|view| view.coordinator(&entry.group_id));
            (from != Some(me)).then(|| (entry.group_id.clone(), from.map(Arc::from)))
        })
        .collect()
}
