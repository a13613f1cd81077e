//! Closing a consumer: it commits, which can take a failover's time, and then leaves the group.
//!
//! Source: Apache Kafka 4.4.0, `ConsumerCoordinator.close` and `commitOffsetsSync`;
//! `AsyncKafkaConsumer.autoCommitOnClose` and `leaveGroupOnClose`.

use borsh::{BorshDeserialize, BorshSerialize};

use super::events::{EventContext, Trigger};
use super::requests::OutboundRequest;
use super::{Consumer, MemberState, Pause, Termination};
use crate::base::time::Millis;
use crate::client::{ClusterMetadata, rules};
use crate::protocol::event::EventKind;

/// The timeout of `close()` without arguments.
pub const CLOSE_TIMEOUT_MS: u32 = 30_000;

/// A call of `close`.
#[derive(Clone, Copy, Debug, BorshSerialize, BorshDeserialize)]
pub(super) struct Close {
    /// Whether to leave the group. By default, only a dynamic member does.
    leaves: Option<bool>,
    because: Trigger,
}

impl Consumer {
    /// Closes the consumer. A frozen process cannot, and is killed.
    pub(in crate::client) fn stop(
        &mut self,
        leaves: Option<bool>,
        cluster: &ClusterMetadata<'_>,
    ) -> Vec<OutboundRequest> {
        if self.is_inactive() {
            self.crash(cluster.now);
            return Vec::new();
        }
        let outbox = Vec::from_iter(self.abort(cluster));
        self.begin_close(leaves, Trigger::Command, cluster.now);
        outbox
    }

    pub(super) fn begin_close(&mut self, leaves: Option<bool>, because: Trigger, now: Millis) {
        self.stop_polling(Pause::Poll, now);
        (self.close, self.listener) = (Some(Close { leaves, because }), None);
        self.member.reconciliation = None;
        self.await_commit(now + Millis::from(CLOSE_TIMEOUT_MS));
        if !self.has_committed(now) && (self.may_commit() || self.coordinator.is_none()) {
            let context = EventContext::new(now, because, rules::CLOSES);
            self.emit(context, EventKind::ClientClosing);
        }
    }

    /// Returns whether the application has called `close`, which has not returned yet.
    pub(in crate::client) const fn is_closing(&self) -> bool {
        self.close.is_some() && self.end.is_none()
    }

    /// Commits, or leaves the group and ends if that is done. Java does not look for a coordinator
    /// only to leave.
    pub(super) fn continue_close(&mut self, now: Millis) -> Vec<OutboundRequest> {
        let Some(Close { leaves, because }) = self.close else {
            return Vec::new();
        };
        let mut outbox = Vec::from_iter(self.send_awaited_commit(now));
        if self.has_committed(now) {
            let context = EventContext::new(now, because, rules::LEAVES);
            if !self.is_classic() {
                outbox.extend(self.leave_as_member(leaves, MemberState::Unsubscribed, context));
            } else if leaves.unwrap_or(self.settings.instance.is_none()) {
                outbox.extend(self.leave(context));
            }
            self.terminate(
                Termination::Dead,
                EventContext { because, ..EventContext::external(now) },
            );
        }
        outbox
    }
}
