//! Records events and, on request, a copy of the cluster after each one.

use std::sync::Arc;

use super::Cluster;
use crate::protocol::event::{Cause, Event, EventKind};
use crate::protocol::rules::RuleId;

impl Cluster {
    /// Drains the recorded events, oldest first.
    pub fn take_events(&mut self) -> Vec<Event> {
        std::mem::take(&mut self.out.events)
    }

    /// Sets whether intermediate states are recorded for [`Cluster::take_states`].
    pub fn record_states(&mut self, keep: bool) {
        self.recorded_states = keep.then(|| self.recorded_states.take().unwrap_or_default());
    }

    /// Drains the recorded intermediate states, oldest first.
    pub fn take_states(&mut self) -> Vec<Self> {
        self.recorded_states.as_mut().map(std::mem::take).unwrap_or_default()
    }

    pub(super) fn emit(
        &mut self,
        broker: Option<&Arc<str>>,
        group: Option<&Arc<str>>,
        what: EventKind,
        because: &Cause,
        rule: RuleId,
    ) {
        self.out.events.push(Event {
            at: self.now,
            broker: broker.cloned(),
            client: None,
            group: group.cloned(),
            what,
            because: because.clone(),
            rule,
        });
        self.record_state();
    }

    /// Saves a copy of the current state, if intermediate states are being recorded.
    pub(super) fn record_state(&mut self) {
        if let Some(mut recorded_states) = self.recorded_states.take() {
            let events = std::mem::take(&mut self.out.events);
            recorded_states.push(self.clone());
            self.out.events = events;
            self.recorded_states = Some(recorded_states);
        }
    }

    /// Emits an event caused by an external command.
    pub(super) fn emit_external(&mut self, broker: Option<&str>, what: EventKind) {
        let broker = broker.map(Arc::from);
        self.emit(broker.as_ref(), None, what, &Cause::Command, RuleId::Outside);
    }
}
