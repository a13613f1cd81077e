//! Reports `broker-unreachable` for failed connections to brokers that need not be the coordinator. Brief failures
//! are harmless if the consumer recovers.

use orrery_input::log::Program;
use orrery_input::log::Signal::{BrokerUnreachable, Disconnected, NoBrokers};

use super::common::{GAP_MS, MINUTE, RECOVERY, SECOND, STALL_MS, WORKING, episodes, is_loopback};
use crate::Confidence::{High, Low, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::{Cause, Detail};
use crate::remark_kind::{Harmless, Unexplained};
use crate::timeline::{Entry, span};
use crate::{keys, rivals};

/// A broker that is away for longer is not just restarting.
const RESTART_MS: i64 = 2 * MINUTE;
/// A process that was paused finds its connections closed within this time.
const RESUMED_MS: i64 = 5 * SECOND;
/// The failures of one closed connection are logged within this time.
const BURST_MS: i64 = SECOND;
/// A consumer whose log goes on for this long after the failures has got past them.
const GONE_ON_MS: i64 = 5 * SECOND;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    let failures = group.attribute(
        &[BrokerUnreachable, NoBrokers, Disconnected],
        STALL_MS,
        |finding, line, failure| {
            finding.affects_whole_group()
                || (finding.cause == Cause::SessionTimeout && failure.at - line.at < RESUMED_MS)
        },
    );
    let (passed, lasting): (Vec<_>, Vec<_>) = failures.into_iter().partition(|entry| {
        group
            .index
            .next_of_consumer(RECOVERY, entry)
            .is_some_and(|line| line.follows_within(entry, RESTART_MS))
    });
    group.remark(Harmless::Reconnect, &passed);
    let Some(first) = lasting.first() else { return };
    let has_worked = group.index.previous(RECOVERY, first).is_some();
    let has = |signal| lasting.iter().any(|entry| entry.signal() == signal);
    let outages = episodes(lasting.clone(), group);
    let longest_ms = outages.iter().map(|outage| span(outage)).max().unwrap_or(0);
    // A client that is cut off fails again within seconds.
    let are_isolated = span(&lasting) > GAP_MS && longest_ms < BURST_MS && !has(BrokerUnreachable);
    let is_brief = span(&lasting) < RESTART_MS
        && !has(NoBrokers)
        && group.index.previous(WORKING, first).is_some();
    let is_from = |program| lasting.iter().all(|entry| entry.program == program);
    if is_brief && is_from(Program::Java) && lasting.iter().all(|entry| entry.node().is_some()) {
        // A Java member would also log the loss of its coordinator.
        group.remark(Harmless::OtherBroker, &lasting);
    } else if is_brief && is_from(Program::FranzGo) && has_gone_on(group, &lasting) {
        group.report(
            Finding::new(Cause::CoordinatorMoved, Low, keys::BROKER_WENT_AWAY, lasting)
                .rivalled_by(rivals::CONNECTION),
        );
    } else if are_isolated && has(NoBrokers) {
        group.remark(Unexplained::BriefDisconnects, &lasting);
    } else if is_brief || !(has(BrokerUnreachable) || has(NoBrokers)) {
        group.remark(Unexplained::Connection, &lasting);
    } else {
        let confidence = if has(NoBrokers) || !has_worked { High } else { Medium };
        // A bootstrap address is the user's own, and has a negative id.
        let is_advertised = |entry: &Entry<'_>| entry.node().is_some() && is_loopback(entry);
        let detail = (lasting.iter().any(is_advertised) && !group.index.has(WORKING))
            .then_some(Detail::LoopbackAddress);
        let finding =
            Finding::new(Cause::BrokerUnreachable, confidence, keys::NO_CONNECTION, lasting);
        group.report(finding.detailed(detail).lasting(longest_ms.unsigned_abs()));
    }
}

/// Whether the failures ended well before the log does.
fn has_gone_on(group: &Group<'_>, failures: &[Entry<'_>]) -> bool {
    failures
        .last()
        .zip(group.entries.last())
        .is_some_and(|(failure, end)| end.at - failure.at > GONE_ON_MS)
}
