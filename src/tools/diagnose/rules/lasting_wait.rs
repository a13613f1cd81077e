//! Reports `topic-missing` and `unstable-offsets`. Their messages are normal for a moment, and a fault if they last
//! or the log shows no end to them.

use orrery_input::log::Signal;

use super::common::{MINUTE, PASSING_MS, SECOND, WORKING};
use crate::Confidence::{High, Low, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Cause;
use crate::keys;
use crate::remark_kind::Harmless;
use crate::timeline::{Entry, span};

/// After progress, a line later than this begins a new wait.
const RESUMED_GAP_MS: i64 = 5 * SECOND;
/// Without progress, a client asks again within its metadata refresh of 5 minutes.
const WAITING_GAP_MS: i64 = 6 * MINUTE;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    waits(group, Signal::TopicUnknown, Cause::TopicMissing);
    waits(group, Signal::UnstableOffsets, Cause::UnstableOffsets);
}

fn waits(group: &mut Group<'_>, signal: Signal, cause: Cause) {
    let (summary, harmless) = match cause {
        Cause::TopicMissing => (keys::TOPIC_UNKNOWN, Harmless::Topic),
        _ => (keys::UNSTABLE_OFFSETS, Harmless::Unstable),
    };
    let progress = [WORKING, &[Signal::OffsetFound, Signal::NoOffset]].concat();
    let is_one_wait = |one: &Entry<'_>, next: &Entry<'_>| {
        let has_ended = group.index.next(&progress, one).is_some_and(|line| line.id < next.id);
        next.at - one.at <= if has_ended { RESUMED_GAP_MS } else { WAITING_GAP_MS }
    };
    let entries = group.open(&[signal]);
    let runs: Vec<_> = entries.chunk_by(is_one_wait).collect();
    for run in runs {
        let Some(last) = run.last() else { continue };
        let has_ended = group.index.next(&progress, last).is_some_and(|line| {
            // Kafka Streams creates its internal topics during its first rebalance.
            let is_internal =
                last.record_time.is_none() && last.says(&["-repartition=", "-changelog="]);
            is_internal || line.follows_within(last, PASSING_MS)
        });
        let confidence = match span(run) {
            PASSING_MS.. => High,
            _ if has_ended => {
                group.remark(harmless, run);
                continue;
            }
            _ if run.iter().all(|entry| entry.is_mention()) => Low,
            _ => Medium,
        };
        group.report(
            Finding::new(cause, confidence, summary, run.to_vec())
                .lasting(span(run).unsigned_abs()),
        );
    }
}
