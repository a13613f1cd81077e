//! Marks the remaining lines as consequences, harmless or unexplained.

use std::collections::BTreeSet;

use orrery_input::log::{Field, Program, Signal};

use super::loops::at_high_generation;
use super::members::removes_member;
use super::restarts::is_close_of_sarama;
use super::transient::CLOSING_MS;
use super::{MINUTE, SECOND, STALL_MS, WORKING};
use crate::Role::{Harmless, Unexplained};
use crate::group::{Cluster, Group};
use crate::keys;
use crate::timeline::{Entry, NEIGHBOURS_MAX, during, span};

const EVICTION: &[Signal] = &[
    Signal::UnknownMember,
    Signal::IllegalGeneration,
    Signal::EpochFenced,
    Signal::CommitFailed,
    Signal::PartitionsLost,
];
const REBALANCING: &[Signal] = &[
    Signal::Joining,
    Signal::Rebalance,
    Signal::RebalanceInProgress,
    Signal::Added,
];
const SETTLED: &[Signal] = &[Signal::Joined, Signal::Stable, Signal::Left, Signal::Empty];

/// A log that ends this soon after a rebalance began says nothing about its length.
const EXCERPT_MS: i64 = 10 * SECOND;
/// A program that goes on for this long after its consumer has left is not shutting down.
const SHUTDOWN_MS: i64 = 5 * MINUTE;
/// A consumer that joins this often without a long pause is hardly consuming.
const STORM_JOINS: usize = 10;

pub(super) fn classify(group: &mut Group<'_>, cluster: &Cluster<'_>) {
    let mut evictions = group.attribute(EVICTION, STALL_MS, removes_member);
    evictions.retain(|entry| !is_part_of_close(entry, group));
    if evictions
        .iter()
        .all(|entry| is_commit_during_join(entry, group))
    {
        group.remark(
            Harmless,
            keys::HARMLESS_REBALANCE,
            &std::mem::take(&mut evictions),
        );
    }
    group.remark(Unexplained, keys::UNEXPLAINED_EVICTION, &evictions);
    let signals = [Signal::OtherError, Signal::Warning, Signal::RecordFailed];
    let errors = group.attribute(&signals, STALL_MS, removes_member);
    group.remark(Unexplained, keys::UNEXPLAINED_ERROR, &errors);
    let ends = group.attribute(&[Signal::GaveUp], STALL_MS, removes_member);
    group.remark(Unexplained, keys::UNEXPLAINED_GAVE_UP, &ends);
    rebalances(group, cluster);
    stopped_consumer(group, cluster);
    kaas_controller(group);
    for (signal, key) in [
        (Signal::MemberIdRequired, keys::HARMLESS_MEMBER_ID),
        (Signal::RebalanceInProgress, keys::HARMLESS_REBALANCE),
        (Signal::NoOffset, keys::HARMLESS_NO_OFFSET),
        (Signal::GroupDeleted, keys::HARMLESS_DELETED),
    ] {
        group.remark(Harmless, key, &group.open(&[signal]));
    }
}

/// A cooperative consumer processes records while it rejoins, and cannot commit them until it has.
fn is_commit_during_join(entry: &Entry<'_>, group: &Group<'_>) -> bool {
    let mut joins = group
        .index
        .within(&[Signal::Joining], entry.window(MINUTE, 0));
    let end = group.index.next_of_consumer(WORKING, entry);
    entry
        .pattern
        .text
        .starts_with("Failing OffsetCommit request")
        && joins.any(|join| join.id < entry.id && join.is_about_consumer_of(entry))
        && end.is_some_and(|end| end.follows_within(entry, MINUTE))
}

/// A KIP-848 consumer that unsubscribes and then closes reports its former partitions as lost.
fn is_part_of_close(entry: &Entry<'_>, group: &Group<'_>) -> bool {
    let mut leaves = group.index.within(
        &[Signal::Left, Signal::Stopping],
        entry.window(CLOSING_MS, 0),
    );
    entry.signal() == Signal::PartitionsLost
        && leaves.any(|left| {
            left.pattern.is_consumer_protocol
                && !left.is_from_broker()
                && left.id < entry.id
                && left.is_about_consumer_of(entry)
        })
}

fn rebalances(group: &mut Group<'_>, cluster: &Cluster<'_>) {
    let started = [
        Signal::Rebalance,
        Signal::RebalanceInProgress,
        Signal::EpochBumped,
    ];
    group.attribute(&started, 10 * SECOND, |_, line, entry| line.id < entry.id);
    if !group.findings.is_empty() {
        return;
    }
    let mut unfinished = group.open(REBALANCING);
    unfinished.retain(|entry| is_unfinished(entry, group, cluster));
    // People post the alarming lines of a normal rebalance, and stop there.
    let is_excerpt = unfinished.first().is_some_and(|first| {
        let alarming = [
            Signal::MemberIdRequired,
            Signal::RebalanceInProgress,
            Signal::NotCoordinator,
        ];
        let is_first_join = first.is_from_broker() && first.number(Field::Generation) == Some(0);
        cluster.end - first.at < EXCERPT_MS
            && cluster.time_after(first) <= MINUTE
            && (is_first_join
                || group
                    .index
                    .has_within(&alarming, first.window(SECOND, EXCERPT_MS)))
    });
    match is_excerpt && (span(&unfinished) > 0 || unfinished.len() < STORM_JOINS) {
        true => group.remark(Harmless, keys::HARMLESS_IN_PROGRESS, &unfinished),
        false => group.remark(Unexplained, keys::UNEXPLAINED_UNFINISHED, &unfinished),
    }
    storms(group);
    group.remark(
        Unexplained,
        keys::UNEXPLAINED_GENERATION,
        &at_high_generation(group, cluster),
    );
}

/// Reports many rebalances in a row that no arrival or departure explains.
fn storms(group: &mut Group<'_>) {
    // A broker's log gives the reason for each rebalance, and the other rules have judged those.
    let signal = match group.index.has(&[Signal::Added]) {
        true => Signal::Rebalance,
        false => Signal::Joined,
    };
    let mut repeated = group.open(&[signal]);
    repeated.sort_by_key(|entry| entry.event.writer());
    // A log service merges the lines of processes that have the same client id.
    let mut merged = BTreeSet::new();
    repeated.dedup_by(|next, one| {
        let generation = one.get(Field::Generation).filter(|_| !one.is_from_broker());
        let is_peer = one.writer() == next.writer()
            && one.member != next.member
            && generation.is_some_and(|own| next.get(Field::Generation) == Some(own))
            && next.follows_within(one, CLOSING_MS);
        merged.extend(is_peer.then(|| one.event.writer()));
        is_peer
    });
    let mut members = BTreeSet::new();
    let mut arrivals = Vec::new();
    for entry in &group.entries {
        let writer = entry.event.writer();
        match entry.signal() {
            Signal::Left | Signal::Stopping => {
                members.remove(&writer);
            }
            Signal::MemberIdRequired if members.insert(writer) || merged.contains(&writer) => {
                arrivals.push(*entry)
            }
            _ => {}
        }
    }
    repeated.retain(|entry| {
        // Another consumer's log shows that it is new. Kafka Streams then rebalances several times.
        let mut recent = during(&arrivals, &entry.window(MINUTE, 0))
            .iter()
            .take(NEIGHBOURS_MAX);
        !group
            .index
            .has_within(&[Signal::Added, Signal::Left], entry.window(30 * SECOND, 0))
            && recent.all(|arrival| {
                arrival.is_about_consumer_of(entry) && !merged.contains(&arrival.writer())
            })
    });
    let runs = repeated
        .chunk_by(|one, next| one.writer() == next.writer() && next.at - one.at <= 6 * MINUTE);
    for storm in runs.filter(|run| run.len() >= STORM_JOINS) {
        group.remark(Unexplained, keys::UNEXPLAINED_STORM, storm);
    }
}

/// Whether the rebalance that a line belongs to took over a minute, or has no end in the logs.
fn is_unfinished(entry: &Entry<'_>, group: &Group<'_>, cluster: &Cluster<'_>) -> bool {
    match group.index.next(SETTLED, entry) {
        // A stale epoch or a new member need not change any assignment.
        _ if entry.pattern.is_consumer_protocol && entry.signal() != Signal::Joining => false,
        Some(end) => end.at - entry.at > MINUTE,
        // The line that ends it may name the group.
        None if group.id.is_none() => cluster.last_join < Some(entry.at),
        // A busy broker's log always ends during some rebalance.
        None if entry.is_from_broker() => {
            !group.index.has(SETTLED) || cluster.end - entry.at > MINUTE
        }
        None => !group
            .index
            .has_within(&[Signal::Left], entry.window(SECOND, 0)),
    }
}

fn stopped_consumer(group: &mut Group<'_>, cluster: &Cluster<'_>) {
    // A static member and Kafka Streams stop without leaving. Programs also close consumers that never joined.
    let joins = WORKING.iter().flat_map(|signal| group.index.of(*signal));
    let joins = joins.filter(|join| !join.is_from_broker());
    let members: BTreeSet<_> = joins
        .map(|join| (join.process_key(), join.get(Field::Client)))
        .collect();
    let processes: BTreeSet<_> = members.iter().map(|(process, _)| *process).collect();
    let has_been_member = |entry: &Entry<'_>| match entry.get(Field::Client) {
        _ if entry.signal() == Signal::Left => true,
        None => processes.contains(&entry.process_key()),
        client => [client, None]
            .iter()
            .any(|client| members.contains(&(entry.process_key(), *client))),
    };
    let mut leaves = group.open(&[Signal::Left, Signal::LeftWithoutReason, Signal::Stopping]);
    leaves.retain(|entry| {
        !entry.is_from_broker()
            && cluster.time_after(entry) >= SHUTDOWN_MS
            && group.index.next(WORKING, entry).is_none()
            && has_been_member(entry)
            && (entry.program != Program::Sarama || is_close_of_sarama(entry, group))
    });
    if group.findings.is_empty() {
        group.remark(Unexplained, keys::UNEXPLAINED_STOPPED, &leaves);
    }
}

fn kaas_controller(group: &mut Group<'_>) {
    let brokers =
        |entry: &Entry<'_>, field| entry.get(field).map_or(0, |list| list.split(',').count());
    let mut losses = group.open(&[Signal::BrokerSetChanged]);
    losses.retain(|entry| {
        brokers(entry, Field::After) < brokers(entry, Field::Before)
            && !group
                .index
                .has_within(&[Signal::BrokerStopping], entry.window(10 * SECOND, 0))
    });
    group.remark(Unexplained, keys::UNEXPLAINED_BROKER_LOST, &losses);
    for run in group
        .open(&[Signal::StaleAssignment])
        .chunk_by(|one, next| next.at - one.at <= 10 * SECOND)
    {
        match span(run) < 30 * SECOND {
            true => group.remark(Harmless, keys::HARMLESS_STALE_ASSIGNMENT, run),
            false => group.remark(Unexplained, keys::UNEXPLAINED_STALE_ASSIGNMENT, run),
        }
    }
}
