//! The `touch` command, which creates a group in a broker's memory without a JoinGroup.

use std::sync::Arc;

use super::Cluster;
use crate::base::error::ModelError;
use crate::kaas::coordinator::OwnershipSource;
use crate::protocol::event::{Cause, EventKind};
use crate::protocol::rules::RuleId;

impl Cluster {
    pub(super) fn touch(&mut self, group: &str, broker: Option<&str>) -> Result<(), ModelError> {
        let unserved = || ModelError::Unserved { group: group.to_owned() };
        let id = match broker {
            Some(broker) => self.require_running(broker)?,
            None => self.discover_coordinator(group).ok_or_else(unserved)?,
        };
        let Some(broker) = self.brokers.get(&id) else {
            return Err(unserved());
        };
        // Sharing the id's allocation with the assignment entry halves the cost of later lookups.
        let entry = broker.applied.as_ref().and_then(|view| view.entry_of(group));
        let name = entry.map_or_else(|| Arc::from(group), |entry| entry.group_id.clone());
        if !broker.accepts(group) {
            let rule = RuleId::OwnershipCheck;
            self.emit(Some(&id), Some(&name), EventKind::JoinRefused, &Cause::Join, rule);
            return Ok(());
        }
        self.with_broker(&id, Cause::Join, |broker, context| broker.create(context, &name));
        Ok(())
    }

    /// Returns the coordinator that a client would discover through the first running broker, if
    /// that coordinator is running. A broker in bootstrap mode returns itself.
    pub(crate) fn discover_coordinator(&self, group: &str) -> Option<Arc<str>> {
        let lowest = self.brokers.values().find(|b| b.up)?;
        let named = match (&lowest.applied, lowest.source) {
            (Some(view), _) => view.owner(group).broker.map(Arc::from),
            (None, OwnershipSource::AlwaysTrue) => Some(lowest.id.clone()),
            (None, OwnershipSource::Cluster { .. }) => None,
        };
        named.filter(|id| self.is_up(id))
    }
}
