//! Changes of the owned partitions, under either protocol.

use crate::client::ErrorResponse;
use crate::protocol::api::ApiKey;
use borsh::{BorshDeserialize, BorshSerialize};

use super::events::{EventContext, event_partitions};
use super::{Consumer, OffsetReset, Termination, interval};
use crate::assignor::Partition;
use crate::client::ownership_log::OwnerStatus;
use crate::protocol::event::EventKind;

/// What the ownership log records about a consumer, apart from the partitions that it holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(in crate::client) struct OwnerState {
    pub(in crate::client) status: OwnerStatus,
    /// These two decide which of the held partitions are [consumed](Consumer::consumed). A call of the listener
    /// that directly follows another needs no field, because it comes with a change of the held partitions.
    is_in_listener: bool,
    has_called_close: bool,
}

impl Consumer {
    /// Replaces the owned partitions. Returns whether any was revoked.
    pub(super) fn apply_assignment(
        &mut self,
        assigned: &[Partition],
        context: EventContext,
    ) -> bool {
        self.assignments_received += 1;
        self.commit_at =
            context.now + interval(self.settings.auto_commit_interval_ms.unwrap_or_default());
        if self.is_idle() {
            self.polls_since = context.now;
        }
        let is_added = |partition: &&Partition| !self.held.contains(partition);
        let added = assigned.iter().filter(is_added).cloned().collect();
        let revoked = self.held.replace(assigned);
        self.call_listener(context.now, revoked.len(), added);
        let revokes = !revoked.is_empty();
        self.emit_revoked(context, revoked);
        let partitions = event_partitions(assigned);
        self.emit(context, EventKind::ClientAssigned { partitions });
        revokes
    }

    /// Returns whether the application gets to process records: it is neither paused nor in its listener.
    pub const fn is_processing(&self) -> bool {
        self.pause.is_none() && self.listener.is_none()
    }

    /// Returns the error of its last OffsetFetch, if it has no position and so reads nothing.
    pub fn refused_fetch(&self) -> Option<&ErrorResponse> {
        let last = self.last_error_response.as_ref()?;
        (last.request == ApiKey::OffsetFetch.as_str() && self.held.cursors().next().is_none())
            .then_some(last)
    }

    pub(in crate::client) fn owner_state(&self, is_cut_off: bool) -> OwnerState {
        OwnerState {
            status: self.owner_status(is_cut_off),
            is_in_listener: self.listener.is_some(),
            has_called_close: self.close.is_some(),
        }
    }

    /// Returns what the consumer can do with its partitions.
    fn owner_status(&self, is_cut_off: bool) -> OwnerStatus {
        let is_member = self.end.is_none() && self.generation > 0;
        let has_crashed = self.end == Some(Termination::Dead) && self.close.is_none();
        // The network thread reads the positions while `poll` returns the next batch
        // (`ApplicationEventProcessor.process(AsyncPollEvent)`), and either can be first.
        let commits_early = !self.is_classic() && self.settings.auto_commit_interval_ms.is_some();
        let batch_ms = self.batches.longest(interval(self.settings.poll_ms));
        OwnerStatus {
            is_processing: self.is_processing()
                && self.held.is_fetching()
                && self.refused_fetch().is_none(),
            can_commit: is_member && self.coordinator.is_some() && !is_cut_off,
            is_rejoining: self.is_prepared,
            revokes_cleanly: self.close.is_some() || is_member,
            commits_on_close: is_member
                && self.close.is_some()
                && self.settings.auto_commit_interval_ms.is_some(),
            auto_commit_interval_ms: self.settings.auto_commit_interval_ms,
            unsafe_batch_ms: u32::try_from(batch_ms).unwrap_or(u32::MAX)
                * u32::from(has_crashed && commits_early),
            starts_at_end: self.settings.auto_offset_reset == OffsetReset::Latest,
            rates: (self.settings.produced_per_second)
                .map(|rate| (rate, self.settings.records_per_second)),
        }
    }

    pub(super) fn revoke_all(&mut self, context: EventContext) {
        let revoked = self.held.keep(|_| false);
        self.emit_revoked(context, revoked);
    }
}
