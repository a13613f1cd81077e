//! How the brokers and pins of two assignments differ.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::base::collect::Collect;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::View;
use serde::Serialize;

/// A broker whose health in `assignment.json` has changed.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct BrokerChange {
    pub broker: Arc<str>,
    /// Null if it was not listed.
    pub from: Option<Health>,
    /// Null if it is no longer listed.
    pub to: Option<Health>,
}

/// A pin that was added, removed or given another broker.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct PinChange {
    pub group_id: Arc<str>,
    /// Null if the group had no pin.
    pub from: Option<Arc<str>>,
    /// Null if it no longer has one.
    pub to: Option<Arc<str>>,
}

/// `name` gives the name to show.
pub(crate) fn brokers(views: [&View; 2], name: &dyn Fn(&str) -> Arc<str>) -> Vec<BrokerChange> {
    let ids: BTreeSet<_> = views.iter().flat_map(|view| view.brokers().ids()).into_set();
    let changes = ids.into_iter().filter_map(|id| {
        let [from, to] = views.map(|view| view.health(id));
        (from != to).then(|| BrokerChange { broker: name(id), from, to })
    });
    changes.collect()
}

pub(crate) fn pins(views: [&View; 2], name: &dyn Fn(&str) -> Arc<str>) -> Vec<PinChange> {
    let pinned = |id: &str| views.map(|view| view.entry_of(id).map(|entry| &*entry.broker));
    let entries = views.iter().flat_map(|view| &view.assignment().consumer_groups);
    let ids = entries.map(|entry| &*entry.group_id);
    let changed: BTreeSet<_> =
        ids.filter(|id| matches!(pinned(id), [from, to] if from != to)).into_set();
    let changes = changed.into_iter().map(|id| {
        let [from, to] = pinned(id).map(|broker| broker.map(name));
        PinChange { group_id: name(id), from, to }
    });
    changes.collect()
}
