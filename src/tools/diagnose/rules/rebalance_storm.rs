//! Marks many rebalances in a row as unexplained, if no arrival or departure explains them.

use std::collections::BTreeSet;

use orrery_input::log::{Field, Signal};
use orrery_model::base::sort::Sort;

use super::common::{CLOSING_MS, MINUTE, SECOND};
use crate::group::{Cluster, Group};
use crate::remark_kind::Unexplained;
use crate::timeline::{NEIGHBOURS_MAX, during};

/// A consumer that joins this often without a long pause is hardly consuming.
const STORM_JOINS: usize = 10;
/// A longer pause ends a storm. It covers one default poll interval.
const PAUSE_MS: i64 = 6 * MINUTE;
/// A join or leave in the coordinator's log explains the rebalances of this time after it.
const CHANGE_MS: i64 = 30 * SECOND;
/// A new consumer's first request explains the rebalances of this time after it.
const ARRIVAL_MS: i64 = MINUTE;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    // A broker's log gives the reason for each rebalance, and the other rules have judged those.
    let signal = if group.index.has(&[Signal::Added]) { Signal::Rebalance } else { Signal::Joined };
    let mut repeated = group.open(&[signal]);
    repeated.order_by_key(|entry| entry.event.writer());
    // A log service merges the lines of processes that have the same client id.
    let mut merged = BTreeSet::new();
    repeated.dedup_by(|next, one| {
        let generation = one.get(Field::Generation).filter(|_| !one.is_from_broker());
        let is_peer = one.writer() == next.writer()
            && one.member != next.member
            && generation.is_some_and(|generation| next.get(Field::Generation) == Some(generation))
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
        let mut recent =
            during(&arrivals, &entry.window(ARRIVAL_MS, 0)).iter().take(NEIGHBOURS_MAX);
        !group.index.has_within(&[Signal::Added, Signal::Left], entry.window(CHANGE_MS, 0))
            && recent.all(|arrival| {
                arrival.is_about_consumer_of(entry) && !merged.contains(&arrival.writer())
            })
    });
    let runs = repeated
        .chunk_by(|one, next| one.writer() == next.writer() && next.at - one.at <= PAUSE_MS);
    for storm in runs.filter(|run| run.len() >= STORM_JOINS) {
        group.remark(Unexplained::Storm, storm);
    }
}
