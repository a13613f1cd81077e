//! Marks a connection as harmless that closed at a usual idle limit. Only librdkafka logs the age of a connection.

use orrery_input::log::Signal::Disconnected;
use orrery_input::log::{Field, Signal};

use crate::group::{Cluster, Group};
use crate::remark_kind::Harmless;

/// In seconds: `connections.max.idle.ms` of brokers and of Java clients, and the limits of common load balancers and proxies.
const IDLE_LIMITS: [u64; 5] = [600, 540, 350, 300, 240];
/// The peer counts from its accept, which precedes the client's handshake.
const EARLY_MS: u64 = 1_000;
/// A peer looks for idle connections only now and then.
const LATE_MS: u64 = 3_000;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    let mut closed = group.open(&[Signal::CoordinatorLost, Disconnected]);
    closed.retain(|entry| {
        let mut limits = IDLE_LIMITS.iter().map(|seconds| seconds * 1_000);
        entry
            .number(Field::Ms)
            .is_some_and(|ms| limits.any(|limit| (limit - EARLY_MS..limit + LATE_MS).contains(&ms)))
    });
    group.remark(Harmless::Idle, &closed);
}
