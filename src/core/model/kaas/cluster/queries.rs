//! Queries for coordinators, loaded assignments and the groups in each broker's memory.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::Serialize;

use super::Cluster;
use crate::kaas::coordinator::LogLine;
use crate::kaas::ownership::{Ownership, Tier, View};

/// A coordinator according to one broker or to `assignment.json`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct CoordinatorLookup {
    /// The coordinator, if any.
    pub broker: Option<Arc<str>>,
    /// Whether it is pinned or placed by hash.
    pub tier: Tier,
}

impl Cluster {
    /// Returns the assignment on the volume or, if that is missing or invalid, the newest one
    /// loaded by a running broker.
    #[must_use]
    pub fn reference(&self) -> Option<&Arc<View>> {
        self.file_view().or_else(|| self.newest_loaded())
    }

    /// Returns the assignment that currently routes clients: the newest one loaded by a running
    /// broker. The file may be newer, and is used only if no broker has loaded any.
    #[must_use]
    pub fn in_force(&self) -> Option<&Arc<View>> {
        self.newest_loaded().or_else(|| self.file_view())
    }

    /// Returns the broker to which the group's clients are currently routed.
    #[must_use]
    pub fn coordinator(&self, group: &str) -> Option<&str> {
        self.in_force()?.coordinator(group)
    }

    fn newest_loaded(&self) -> Option<&Arc<View>> {
        let live = self.brokers.values().filter(|b| b.up);
        let applied = live.filter_map(|b| b.applied.as_ref());
        applied.max_by_key(|view| {
            (view.assignment().controller_epoch, view.assignment().assignment_version)
        })
    }

    /// Returns the assignment that a broker has loaded.
    #[must_use]
    pub fn applied(&self, broker: &str) -> Option<&Arc<View>> {
        self.brokers.get(broker)?.applied.as_ref()
    }

    /// Looks up a group's coordinator according to broker `via`, or else to [`Self::reference`].
    #[must_use]
    pub fn owner(&self, group: &str, via: Option<&str>) -> CoordinatorLookup {
        self.lookup(via, |view| view.owner(group))
    }

    /// Like [`Self::owner`], for a transactional id, which is always placed by hash.
    #[must_use]
    pub fn transaction_owner(
        &self,
        transactional_id: &str,
        via: Option<&str>,
    ) -> CoordinatorLookup {
        self.lookup(via, |view| view.transaction_owner(transactional_id))
    }

    /// Returns the running brokers that consider themselves the group's coordinator, sorted.
    #[must_use]
    pub fn claimants(&self, group: &str) -> Vec<Arc<str>> {
        let claims = self.brokers.values().filter(|b| b.up && b.accepts(group));
        claims.map(|b| b.id.clone()).collect()
    }

    /// Returns the groups in a broker's memory, sorted.
    #[must_use]
    pub fn resident(&self, broker: &str) -> Vec<Arc<str>> {
        self.brokers.get(broker).map_or_else(Vec::new, |b| b.resident.keys().cloned().collect())
    }

    /// Returns the groups in a broker's ListGroups response, sorted.
    #[must_use]
    pub fn list(&self, broker: &str) -> Vec<Arc<str>> {
        let broker = self.brokers.get(broker).filter(|b| b.up);
        broker.map_or_else(Vec::new, |b| b.list(self.design.read_filter))
    }

    /// Returns the groups listed by any running broker, sorted, as `kafka-consumer-groups --list`
    /// does.
    #[must_use]
    pub fn listed_union(&self) -> Vec<Arc<str>> {
        let ids: BTreeSet<Arc<str>> = self.live().iter().flat_map(|id| self.list(id)).collect();
        ids.into_iter().collect()
    }

    /// Returns a broker's log of coordinator changes, oldest first.
    #[must_use]
    pub fn log(&self, broker: &str) -> &[LogLine] {
        self.brokers.get(broker).map_or(&[], |b| b.log.as_slice())
    }

    fn lookup<'a>(
        &'a self,
        via: Option<&str>,
        query: impl FnOnce(&'a View) -> Ownership<'a>,
    ) -> CoordinatorLookup {
        let view = match via {
            None => self.reference(),
            Some(via) => self.applied(via),
        };
        let owner = view.map(|view| query(view));
        CoordinatorLookup {
            broker: owner.and_then(|owner| owner.broker).map(Arc::from),
            tier: owner.map_or(Tier::None, |owner| owner.tier),
        }
    }
}
