//! How the page has stored an accepted finding.

use super::{NO_BROKER, Problem};
use crate::registry::Id;

impl Problem {
    /// The names, one per line, under which the page has stored an accepted
    /// finding. `None` if it names no group, broker or transaction.
    #[must_use]
    pub fn stored_names(&self) -> Option<String> {
        let facts = self.facts();
        let (group, broker) = (self.group(), self.broker());
        let transaction = facts.transaction.as_deref();
        let names = match self.kind.id {
            Id::COORDINATOR_MISMATCH => [broker, group],
            Id::FENCE_NEWER_THAN_ASSIGNMENT => [group, broker.or(Some(NO_BROKER))],
            Id::GROUPS_ON_FALLBACK => [facts.home.as_deref(), broker],
            Id::PRODUCER_ID_BEYOND_BLOCK => [transaction, broker],
            Id::TRANSACTION_GROUP_ELSEWHERE => [transaction, group],
            _ if group.is_some() => [group, broker],
            _ => [broker, transaction],
        };
        let names = Vec::from_iter(names.into_iter().flatten());
        (!names.is_empty()).then(|| names.join("\n"))
    }
}
