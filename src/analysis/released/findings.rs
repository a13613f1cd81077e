//! The released forms of a finding's advice and identity.

use orrery_model::base::json::JsonError;
use orrery_model::base::messages::{Localize, Message};

use crate::keys;
use crate::problem::NO_BROKER;
use crate::registry::Id;
use crate::volume::Problem;

/// Whether the text that was refused begins with a byte order mark.
pub(crate) fn is_byte_order_mark(error: &JsonError) -> bool {
    error.message.key.id == "json-byte-order-mark"
}

impl Problem {
    /// The advice as a translatable message.
    #[must_use]
    pub fn advice_message(&self) -> Message {
        let mut advice = self.facts().advice(self.kind);
        // The released advice has every argument of the message, also those that it does not show.
        advice.args.clone_from(&self.message.args);
        // Its steps can also name the file.
        let missing = self
            .names()
            .into_iter()
            .filter(|(name, _)| self.message.args.iter().all(|(own, _)| own != name));
        advice = missing.fold(advice, |advice, (name, value)| advice.with(name, value));
        for precondition in self.preconditions().iter().rev() {
            advice = Message::new(keys::ADVICE_AFTER)
                .with("first", vec![precondition.message()])
                .with("rest", vec![advice.localized(self.message.locale())]);
        }
        advice.localized(self.message.locale())
    }

    /// The [text](Message::text) of the advice.
    #[must_use]
    pub fn advice(&self) -> String {
        self.advice_message().text()
    }

    /// The names, one per line, under which earlier releases of the page stored an accepted
    /// finding. `None` if it names no group, broker or transaction.
    #[must_use]
    #[doc(hidden)]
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
