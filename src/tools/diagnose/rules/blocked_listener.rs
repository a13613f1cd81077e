//! Reports a revocation listener that does not return, and so holds up its group's rebalance.
//!
//! A consumer logs its next step as soon as the listener has returned. Meanwhile only its heartbeats go on.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::log::{Program, Signal};
use orrery_model::base::collect::Collect;

use super::common::LONG_WAIT_MS;
use crate::Confidence::{Low, Medium};
use crate::finding::{Finding, SKEW_MS};
use crate::group::{Cluster, Group};
use crate::incident::{Cause, Detail};
use crate::timeline::{Entry, span};
use crate::{Confidence, keys};

pub(super) fn apply<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    if !group.index.has(&[Signal::Revoking]) {
        return;
    }
    let mut waiting = BTreeMap::<_, Vec<Entry<'a>>>::new();
    let mut waits = Vec::new();
    for entry in group.entries.iter().filter(|entry| !entry.is_from_broker()) {
        let writer = entry.event.writer();
        match entry.signal() {
            Signal::Revoking => waits.extend(waiting.insert(writer, vec![*entry])),
            Signal::RebalanceInProgress => {
                waiting.entry(writer).and_modify(|wait| wait.push(*entry));
            }
            signal => waits.extend(waiting.remove(&writer).map(|mut wait| {
                let is_next_step = signal == Signal::PollTimeout || entry.says(&["joining group"]);
                wait.extend(is_next_step.then_some(*entry));
                wait
            })),
        }
    }
    let in_listener: BTreeSet<_> =
        waits.iter().chain(waiting.values()).flatten().map(|entry| entry.id).into_set();
    for wait in waits {
        report(group, wait);
    }
    // Only the application's lines show that time has passed. Java logs every step that could follow.
    for wait in waiting.into_values() {
        match wait.as_slice() {
            [revoking]
                if revoking.program == Program::Java
                    && cluster.time_after(revoking) >= LONG_WAIT_MS =>
            {
                let ms = cluster.time_after(revoking);
                group.report(blocked(Cause::RebalanceTimeout, Low, wait, ms));
            }
            _ => report(group, wait),
        }
    }
    // Other poll timeouts of the group still need the advice on polling.
    for finding in &mut group.findings {
        // Java logs a poll timeout again when it leaves the group.
        let is_in_listener = |entry: &Entry<'_>| {
            let mut recent = finding.before(entry, SKEW_MS);
            recent.any(|line| in_listener.contains(&line.id) && line.is_about_consumer_of(entry))
        };
        let mut lines = finding.evidence.iter();
        if lines.clone().any(|entry| entry.signal() == Signal::Revoking)
            && lines.all(|entry| entry.is_from_broker() || is_in_listener(entry))
        {
            finding.detail = Some(Detail::BlockedListener);
        }
    }
}

fn report<'a>(group: &mut Group<'a>, wait: Vec<Entry<'a>>) {
    let ms = span(&wait);
    if ms < LONG_WAIT_MS {
        return;
    }
    // The listener runs within a poll, so a poll timeout is the same fault.
    let cause = match wait.last().map(|last| last.signal()) {
        Some(Signal::PollTimeout) => Cause::PollTimeout,
        _ => Cause::RebalanceTimeout,
    };
    group.report(blocked(cause, Medium, wait, ms));
}

fn blocked(cause: Cause, confidence: Confidence, wait: Vec<Entry<'_>>, ms: i64) -> Finding<'_> {
    Finding::new(cause, confidence, keys::LISTENER_BLOCKED, wait)
        .detailed(Detail::BlockedListener)
        .lasting(ms.unsigned_abs())
}
