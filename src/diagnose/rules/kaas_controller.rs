//! Marks it as unexplained if kaas loses a broker that was not stopped, or rejects assignment.json for longer than
//! a failover takes.

use orrery_input::log::{Field, Signal};

use super::common::SECOND;
use crate::group::{Cluster, Group};
use crate::remark_kind::{Harmless, Unexplained};
use crate::timeline::{Entry, span};

/// The controller drops a broker within this time after it began to stop.
const STOP_MS: i64 = 10 * SECOND;
/// A broker reads assignment.json again within this time.
const REREAD_MS: i64 = 10 * SECOND;
/// A new controller has written its assignment within this time.
pub(super) const FAILOVER_MS: i64 = 30 * SECOND;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    let brokers =
        |entry: &Entry<'_>, field| entry.get(field).map_or(0, |list| list.split(',').count());
    let mut losses = group.open(&[Signal::BrokerSetChanged]);
    losses.retain(|entry| {
        brokers(entry, Field::After) < brokers(entry, Field::Before)
            && !group
                .index
                .has_within(&[Signal::BrokerStopping], entry.window(STOP_MS, 0))
    });
    group.remark(Unexplained::BrokerLost, &losses);
    for run in group
        .open(&[Signal::StaleAssignment])
        .chunk_by(|one, next| next.at - one.at <= REREAD_MS)
    {
        if span(run) < FAILOVER_MS {
            group.remark(Harmless::StaleAssignment, run);
        } else {
            group.remark(Unexplained::StaleAssignment, run);
        }
    }
}
