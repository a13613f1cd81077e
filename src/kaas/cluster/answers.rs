//! What brokers answer: who coordinates, who takes requests, what is in memory.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::Serialize;

use super::Cluster;
use crate::kaas::coordinator::LogLine;
use crate::kaas::ownership::{Ownership, Tier, View};

/// Who coordinates a group, as one broker or the file sees it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Answer {
    /// The broker; `None`: nobody.
    pub broker: Option<Arc<str>>,
    /// The tier that named it.
    pub tier: Tier,
}

impl Cluster {
    /// The assignment that answers "who coordinates?" for a reader of the whole cluster: the
    /// file, or if that is unreadable the highest version any live broker works with.
    #[must_use]
    pub fn reference(&self) -> Option<&Arc<View>> {
        self.file_view().or_else(|| self.taken_up())
    }

    /// The assignment by which clients are sent to coordinators now: the highest version any live
    /// broker works with. The file may be ahead of it, and stands in where no broker works with any.
    #[must_use]
    pub fn in_force(&self) -> Option<&Arc<View>> {
        self.taken_up().or_else(|| self.file_view())
    }

    /// The broker that the clients of a group are sent to now; `None`: there is none.
    #[must_use]
    pub fn coordinator(&self, group: &str) -> Option<&str> {
        self.in_force()?.coordinator(group)
    }

    fn taken_up(&self) -> Option<&Arc<View>> {
        let live = self.brokers.values().filter(|b| b.up);
        let applied = live.filter_map(|b| b.applied.as_ref());
        applied.max_by_key(|view| {
            (
                view.assignment().controller_epoch,
                view.assignment().assignment_version,
            )
        })
    }

    /// The assignment a broker works with.
    #[must_use]
    pub fn applied(&self, broker: &str) -> Option<&Arc<View>> {
        self.brokers.get(broker)?.applied.as_ref()
    }

    /// Who coordinates a group: as `via` sees it, or as the file says.
    #[must_use]
    pub fn owner(&self, group: &str, via: Option<&str>) -> Answer {
        self.answer(via, |view| view.owner(group))
    }

    /// Who coordinates a transactional id: the hash tier alone.
    #[must_use]
    pub fn transaction_owner(&self, transactional_id: &str, via: Option<&str>) -> Answer {
        self.answer(via, |view| view.transaction_owner(transactional_id))
    }

    /// Live brokers that would accept the group's requests, sorted.
    #[must_use]
    pub fn claimants(&self, group: &str) -> Vec<Arc<str>> {
        let claims = self.brokers.values().filter(|b| b.up && b.accepts(group));
        claims.map(|b| b.id.clone()).collect()
    }

    /// Groups in a broker's memory, sorted.
    #[must_use]
    pub fn resident(&self, broker: &str) -> Vec<Arc<str>> {
        self.brokers
            .get(broker)
            .map_or_else(Vec::new, |b| b.resident.keys().cloned().collect())
    }

    /// What ListGroups answers at a broker, sorted.
    #[must_use]
    pub fn list(&self, broker: &str) -> Vec<Arc<str>> {
        let broker = self.brokers.get(broker).filter(|b| b.up);
        broker.map_or_else(Vec::new, |b| b.list(self.rules.read_filter))
    }

    /// What `kafka-consumer-groups --list` shows: the union over all live brokers, sorted.
    #[must_use]
    pub fn listed_union(&self) -> Vec<Arc<str>> {
        let ids: BTreeSet<Arc<str>> = self.live().iter().flat_map(|id| self.list(id)).collect();
        ids.into_iter().collect()
    }

    /// kaas' log lines about moves at a broker, oldest first.
    #[must_use]
    pub fn log(&self, broker: &str) -> &[LogLine] {
        self.brokers.get(broker).map_or(&[], |b| b.log.as_slice())
    }

    fn answer<'a>(
        &'a self,
        via: Option<&str>,
        ask: impl FnOnce(&'a View) -> Ownership<'a>,
    ) -> Answer {
        let view = match via {
            None => self.reference(),
            Some(via) => self.applied(via),
        };
        let owner = view.map(|view| ask(view));
        Answer {
            broker: owner.and_then(|owner| owner.broker).map(Arc::from),
            tier: owner.map_or(Tier::None, |owner| owner.tier),
        }
    }
}
