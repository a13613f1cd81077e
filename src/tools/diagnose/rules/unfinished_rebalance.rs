//! Marks a rebalance as unexplained that takes long or has no end in the logs. It is harmless so far if the log is
//! an excerpt of its normal beginning.

use orrery_input::log::{ClientLibrary, Field, Kind, Setting, Signal};
use orrery_model::base::sort::Sort;

use super::common::{LONG_WAIT_MS, MINUTE, SECOND, subscribes};
use super::settings::SESSION_MS;
use crate::finding::SKEW_MS;
use crate::group::{Cluster, Group};
use crate::remark_kind::{Harmless, Unexplained};
use crate::timeline::{Entry, span};

/// A log that goes on for this long should show the end of a rebalance.
const REBALANCE_MS: i64 = MINUTE;
/// A log that ends this soon after a rebalance began says nothing about its length.
const EXCERPT_MS: i64 = 10 * SECOND;
/// The lines of one step of a consumer are at most this far apart.
const STEP_MS: i64 = SECOND;
/// This many lines without times are no excerpt of one rebalance.
const EXCERPT_LINES_MAX: usize = 10;

const REBALANCING: &[Signal] =
    &[Signal::Joining, Signal::Rebalance, Signal::RebalanceInProgress, Signal::Added];
const SETTLED: &[Signal] = &[Signal::Joined, Signal::Stable, Signal::Left, Signal::Empty];

pub(super) fn apply(group: &mut Group<'_>, cluster: &Cluster<'_>) {
    let mut unfinished = group.open(REBALANCING);
    unfinished.retain(|entry| is_unfinished(entry, group, cluster));
    for entry in &group.entries {
        if let Some(ms @ LONG_WAIT_MS..) = wait_ms(entry, group)
            && !subscribes(entry, -STEP_MS, ms, group)
        {
            group.longest_wait_ms = group.longest_wait_ms.max(ms.unsigned_abs());
            unfinished.extend((!waits_for_streams(entry, ms, group)).then_some(*entry));
        }
    }
    unfinished.order_by_key(|entry| entry.id);
    unfinished.dedup_by_key(|entry| entry.id);
    let open = |line: &Entry<'_>| open_ms(line, group, cluster);
    group.open_wait_ms = unfinished.iter().filter_map(open).max().unwrap_or(0);
    // People post the alarming lines of a normal rebalance, and stop there.
    let is_excerpt = unfinished.first().is_some_and(|first| {
        let alarming =
            [Signal::MemberIdRequired, Signal::RebalanceInProgress, Signal::NotCoordinator];
        let is_first_join = first.is_from_broker() && first.number(Field::Generation) == Some(0);
        group.longest_wait_ms == 0
            && cluster.end - first.at < EXCERPT_MS
            && cluster.time_after(first) <= REBALANCE_MS
            && (is_first_join
                || group.index.has_within(&alarming, first.window(STEP_MS, EXCERPT_MS)))
    });
    if is_excerpt && (span(&unfinished) > 0 || unfinished.len() < EXCERPT_LINES_MAX) {
        group.remark(Harmless::InProgress, &unfinished);
    } else if !has_reached_coordinator(group) {
        group.remark(Unexplained::NeverJoined, &unfinished);
    } else {
        let (open, others): (Vec<_>, Vec<_>) = unfinished.into_iter().partition(|entry| {
            group.longest_wait_ms > 0
                && entry.signal() != Signal::Joined
                && group.index.next(SETTLED, entry).is_none()
        });
        group.remark(Unexplained::StillJoining, &open);
        group.remark(Unexplained::Unfinished, &others);
    }
}

/// Only then can the group have a rebalance to wait for.
fn has_reached_coordinator(group: &Group<'_>) -> bool {
    let mut lines = REBALANCING.iter().flat_map(|signal| group.index.of(*signal));
    lines.any(|line| line.kind() != Some(Kind::Subscribed))
        || group.index.has(&[
            Signal::CoordinatorFound,
            Signal::MemberIdRequired,
            Signal::Joined,
            Signal::Stable,
        ])
}

/// For how long the log goes on after the start of a join or rebalance that nothing ends.
fn open_ms(entry: &Entry<'_>, group: &Group<'_>, cluster: &Cluster<'_>) -> Option<u64> {
    let is_start = entry.signal() == Signal::Joining && entry.kind().is_none()
        || entry.kind() == Some(Kind::Preparing);
    let stops = [Signal::Stopping, Signal::GaveUp, Signal::GroupUnloaded];
    let has = |ends: &[Signal]| group.index.next(ends, entry).is_some();
    let ms = cluster.time_after(entry);
    let has_ended = || has(SETTLED) || has(&stops) || subscribes(entry, -STEP_MS, ms, group);
    (is_start && ms >= EXCERPT_MS && !has_ended()).then_some(ms.unsigned_abs())
}

/// Whether a wait ends one `session.timeout.ms` after a Kafka Streams instance closed. It does not leave, by design.
/// A wait that began before the close had another cause.
fn waits_for_streams(entry: &Entry<'_>, ms: i64, group: &Group<'_>) -> bool {
    let mut settings = group.settings.iter();
    let session = settings.find_map(|own| own.number(Setting::SessionTimeout));
    let close = entry.at.saturating_add(ms) - i64::from(session.unwrap_or(SESSION_MS));
    let times = close - SKEW_MS..=close.saturating_add(SKEW_MS);
    let mut stops = group.index.within(&[Signal::Stopping], times);
    close <= entry.at + SKEW_MS && stops.any(|stop| stop.client == Some(ClientLibrary::Streams))
}

/// The time from a line of a rebalance to its end, or the duration of a join that kafkajs states.
fn wait_ms(entry: &Entry<'_>, group: &Group<'_>) -> Option<i64> {
    let end = match (entry.signal(), entry.kind()) {
        (Signal::Joined, _) => return entry.number(Field::Ms)?.try_into().ok(),
        (_, Some(Kind::Preparing)) => group.index.next(&[Signal::Stable, Signal::Empty], entry),
        (_, Some(Kind::Subscribed)) => None,
        (_, Some(Kind::Join)) => end_of_join(entry, group),
        (Signal::Joining | Signal::RebalanceInProgress, _) => group.index.next(SETTLED, entry),
        _ => None,
    };
    entry.record_time.and(end).map(|end| end.at - entry.at)
}

/// The line that completes a join, unless its consumer leaves or begins another join first.
fn end_of_join<'a>(start: &Entry<'_>, group: &Group<'a>) -> Option<Entry<'a>> {
    let end = group.index.next_of_consumer(SETTLED, start)?;
    let starts = [Signal::Started, Signal::Routine];
    let mut between = group.index.within(&starts, start.at..=end.at);
    let is_repeated = between
        .any(|line| line.kind() == Some(Kind::Join) && (start.id + 1..end.id).contains(&line.id));
    (end.signal() == Signal::Joined && !is_repeated).then_some(end)
}

/// Whether the rebalance that a line belongs to took too long, or has no end in the logs.
fn is_unfinished(entry: &Entry<'_>, group: &Group<'_>, cluster: &Cluster<'_>) -> bool {
    match group.index.next(SETTLED, entry) {
        // A stale epoch or a new member need not change any assignment.
        _ if entry.pattern.is_consumer_protocol && entry.signal() != Signal::Joining => false,
        Some(end) => end.at - entry.at > REBALANCE_MS,
        // The line that ends the rebalance may name the group.
        None if group.id.is_none() => cluster.last_join < Some(entry.at),
        // A busy broker's log always ends during some rebalance.
        None if entry.is_from_broker() => {
            !group.index.has(SETTLED) || cluster.end - entry.at > REBALANCE_MS
        }
        None => !group.index.has_within(&[Signal::Left], entry.window(STEP_MS, 0)),
    }
}
