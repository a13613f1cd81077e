//! Reports `coordinator-unavailable` for every group if `__consumer_offsets` cannot be created. That is harmless
//! while the brokers start, if a consumer joins afterwards.

use orrery_input::log::{Field, Signal};

use super::common::SECOND;
use crate::Confidence::High;
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::{Cause, Detail};
use crate::keys;
use crate::remark_kind::Harmless;
use crate::timeline::{Entry, span};

/// Brokers that start together are all up within this time.
const STARTUP_MS: i64 = 65 * SECOND;

pub(super) fn apply<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    let failures = cluster.index.of(Signal::NoOffsetsTopic);
    let Some((first, last)) = failures.first().zip(failures.last()) else {
        return;
    };
    let group_failures = group.open(&[Signal::NoOffsetsTopic]);
    if span(failures) < STARTUP_MS && cluster.last_join >= Some(last.at) {
        return group.remark(Harmless::Startup, &group_failures);
    }
    if group.entries.first().is_some_and(|start| start.at > last.at + STARTUP_MS) {
        return;
    }
    let evidence = if group_failures.is_empty() { vec![*first, *last] } else { group_failures };
    let has_none = |entry: &Entry<'_>| {
        entry.number(Field::Count) == Some(0)
            || entry.says(&[
                "only 0 broker",
                "available brokers: 0",
                "All brokers are currently fenced",
            ])
    };
    let (summary, detail) = if has_none(last) {
        (keys::NO_BROKER_ALIVE, Detail::NoBrokerAlive)
    } else {
        (keys::MISSING_OFFSETS_TOPIC, Detail::MissingOffsetsTopic)
    };
    group.report(
        Finding::new(Cause::CoordinatorUnavailable, High, summary, evidence).detailed(detail),
    );
}
