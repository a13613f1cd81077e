//! Finds that kaas rejects assignment.json for longer than a failover takes. Marks it as unexplained if that has ended, or if
//! kaas loses a broker that was not stopped.

use orrery_input::log::{Field, Kind, Signal};

use super::common::SECOND;
use crate::Confidence;
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::{Case, Cause};
use crate::remark_kind::{Harmless, Unexplained};
use crate::timeline::{Entry, span};

/// The controller drops a broker within this time after it began to stop.
const STOP_MS: i64 = 10 * SECOND;
/// A broker reads assignment.json again within this time.
const REREAD_MS: i64 = 10 * SECOND;
/// A new controller has written its assignment within this time.
pub(super) const FAILOVER_MS: i64 = 30 * SECOND;

pub(super) fn apply(group: &mut Group<'_>, cluster: &Cluster<'_>) {
    let brokers =
        |entry: &Entry<'_>, field| entry.get(field).map_or(0, |list| list.split(',').count());
    let mut losses = group.open(&[Signal::BrokerSetChanged]);
    losses.retain(|entry| {
        brokers(entry, Field::After) < brokers(entry, Field::Before)
            && !group.index.has_within(&[Signal::BrokerStopping], entry.window(STOP_MS, 0))
    });
    group.remark(Unexplained::BrokerLost, &losses);
    for run in
        group.open(&[Signal::StaleAssignment]).chunk_by(|one, next| next.at - one.at <= REREAD_MS)
    {
        if span(run) < FAILOVER_MS {
            group.remark(Harmless::StaleAssignment, run);
        } else if !group.has(Cause::CoordinatorUnavailable)
            && run.last().is_some_and(|last| lasts(last, cluster))
        {
            group.report(
                Finding::of_case(&Case::REJECTED_ASSIGNMENT, Confidence::High, run.to_vec())
                    .lasting(span(run).unsigned_abs()),
            );
        } else {
            group.remark(Unexplained::StaleAssignment, run);
        }
    }
}

/// Whether no controller has written an assignment since this line.
fn lasts(last: &Entry<'_>, cluster: &Cluster<'_>) -> bool {
    let mut routine = cluster.index.of(Signal::Routine).iter();
    !routine.any(|line| line.kind() == Some(Kind::Published) && line.at > last.at - REREAD_MS)
}
