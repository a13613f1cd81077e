//! Reports `metadata-changed` for a rebalance that changed topics or subscriptions have caused, or that no join or
//! leave explains.

use orrery_input::log::Signal::{Added, EpochBumped, Left, Rejoined};
use orrery_input::log::{Field, Signal};

use super::common::SECOND;
use crate::Confidence::{High, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::{Cause, Detail};
use crate::keys;
use crate::remark_kind::Harmless;
use crate::timeline::Entry;

/// A rebalance this soon after a fault or a join follows from it.
const FOLLOWS_MS: i64 = 30 * SECOND;
/// The second round of a cooperative rebalance begins this soon after the first.
const SECOND_ROUND_MS: i64 = 5 * SECOND;
/// A coordinator bumps the epoch this soon after the change that causes it.
const BUMP_MS: i64 = SECOND;

const MEMBERSHIP_CHANGES: &[Signal] =
    &[Added, Left, Signal::SessionExpired, Signal::PollTimeout, Signal::RejoinTimeout];

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    // The metadata includes the racks of replicas, so it also changes when a broker fails.
    let signals = [Signal::MetadataChanged, Signal::PartitionsChanged, Signal::PartitionsUnchanged];
    let changed =
        group.attribute(&signals, FOLLOWS_MS, |finding, _, _| finding.affects_whole_group());
    let (unchanged, changed): (Vec<_>, Vec<_>) =
        changed.into_iter().partition(|entry| entry.signal() == Signal::PartitionsUnchanged);
    group.remark(Harmless::Metadata, &unchanged);
    let is_shown = changed.iter().any(|entry| entry.signal() == Signal::PartitionsChanged);
    let mut inferred = group.attribute(&[Rejoined], FOLLOWS_MS, |_, _, _| true);
    inferred.retain(|entry| entry.time.is_some() && !may_be_second_round(group, entry));
    inferred
        .extend(group.open(&[EpochBumped]).into_iter().filter(|entry| has_new_hash(group, entry)));

    group.report(Finding::new(
        Cause::MetadataChanged,
        High,
        if is_shown { keys::PARTITIONS_CHANGED } else { keys::METADATA_CHANGED },
        changed,
    ));
    let resubscribed = group.open(&[Signal::SubscriptionChanged]);
    let finding =
        Finding::new(Cause::MetadataChanged, High, keys::SUBSCRIPTION_CHANGED, resubscribed);
    group.report(finding.detailed(Detail::SubscriptionChanged));
    group.report(Finding::new(Cause::MetadataChanged, Medium, keys::SAME_MEMBERS, inferred));
}

/// Whether the hash of the subscribed topics changed while the members did not. It is 0 for no topics.
fn has_new_hash(group: &Group<'_>, entry: &Entry<'_>) -> bool {
    let previous = group.index.previous(&[EpochBumped], entry);
    let hashes =
        previous.and_then(|previous| previous.event.get(Field::Hash)).zip(entry.get(Field::Hash));
    hashes.is_some_and(|(old, new)| old != new && old != "0" && new != "0")
        && !group.index.has_within(MEMBERSHIP_CHANGES, entry.window(BUMP_MS, 0))
        && !group.index.has_within(&[Signal::TopologyReady], entry.window(BUMP_MS, 0))
}

/// A cooperative rebalance has a second round once the members have revoked partitions.
fn may_be_second_round(group: &Group<'_>, entry: &Entry<'_>) -> bool {
    let recent = |signals: &[Signal], ms: i64| {
        group.index.previous(signals, entry).filter(|line| entry.at - line.at <= ms)
    };
    // The first round of a new group revokes nothing.
    let follows_join = recent(&[Added, Rejoined], FOLLOWS_MS)
        .is_some_and(|line| line.signal() == Added)
        && recent(&[Signal::Stable], FOLLOWS_MS)
            .is_some_and(|line| line.number(Field::Generation) > Some(1));
    follows_join || recent(&[Signal::Stable], SECOND_ROUND_MS).is_some()
}
