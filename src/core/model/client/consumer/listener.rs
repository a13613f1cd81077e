//! The time that the application's rebalance listener takes.
//!
//! The listener runs on the application's thread, inside `poll`. Until it returns, the application
//! neither polls nor processes records. Heartbeats continue.

use borsh::{BorshDeserialize, BorshSerialize};

use super::Consumer;
use crate::assignor::Partition;
use crate::base::cast::u64_of;
use crate::base::sort::Sort;
use crate::base::time::Millis;

/// A call of the listener that has not returned yet.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(super) struct ListenerCall {
    pub(super) start: Millis,
    pub(super) end: Millis,
    /// The newly assigned partitions, sorted.
    added: Vec<Partition>,
}

impl Consumer {
    /// Starts the listener, unless it takes no time.
    pub(super) fn call_listener(&mut self, now: Millis, revoked: usize, mut added: Vec<Partition>) {
        let duration = u64_of(revoked) * Millis::from(self.settings.revoke_ms)
            + u64_of(added.len()) * Millis::from(self.settings.assign_ms);
        if duration == 0 {
            return;
        }
        let (start, end) = match self.listener.take() {
            Some(running) => {
                added.extend(running.added);
                (running.start, running.end + duration)
            }
            None => (now, now + duration),
        };
        added.order();
        self.held.pause(now);
        self.listener = Some(ListenerCall { start, end, added });
    }

    /// Ends the listener's call if it is due. The poll interval starts again.
    pub(super) fn finish_listener(&mut self, now: Millis) {
        if self.listener.take_if(|call| call.end <= now).is_some() && self.pause.is_none() {
            self.polls_since = now;
            self.held.resume(now);
        }
    }

    /// Returns the owned partitions, except those that the listener is still taking over. A closing
    /// consumer has none.
    pub fn consumed(&self) -> impl Iterator<Item = &Partition> {
        let added = self.listener.as_ref().map_or(&[][..], |call| &call.added);
        let owned = self.held.partitions();
        owned.filter(move |partition| {
            self.close.is_none() && added.binary_search(partition).is_err()
        })
    }
}
