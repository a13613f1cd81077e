//! Decides whether a group has stopped consuming a topic between two tables.
//!
//! The first table is older than the step, so a group that the step stopped has usually committed
//! in between. What shows the stop is a lag that is older than any usual commit interval.
//!
//! Each topic in which records wait for the group gets the first of these cases that applies:
//!
//! | Case | When | Gate |
//! |---|---|---|
//! | `NoOwner` | Members owned partitions of the topic, and none does now | fails |
//! | `NoInterval` | The tables have no times, and the lag has *grown*. The cases below need times | cannot tell |
//! | `OldLag` | The lag has *grown* by 15 s or more, and is now 75 s or more | fails |
//! | `Neglected` | The lag has *grown* without a commit, while the owner committed other partitions | fails |
//! | `TooClose` | The lag has *grown* without a commit | cannot tell |
//! | `Crawling` | A *backlog* has not shrunk, at least 100 records arrived, and the group consumed some but under a tenth | cannot tell |
//! | `Behind` | A *backlog* has not shrunk | passes, and names it |
//!
//! - A lag of *n* seconds is as many records as arrive in that time. If the log end offset advanced by
//!   1,200 in 120 s, a lag of 750 records is one of 75 s.
//! - An owner is *silent* in a partition if the first table shows it there, and that committed offset has not advanced.
//! - A *backlog* is a lag in the first table of over 100 records and over 120 s, or 300 s with a silent owner.
//! - A lag has *grown* if it was no backlog, and rose by at least 20 records to at least 100, or to any
//!   number with a silent owner. This is tested for each partition, then for the sum of each member's
//!   partitions, then for the sum of all.
//!
//! Two kinds of partitions are left out. Those whose offsets moved back or lie beyond the end are other
//! problems. Those of a member that [works off a backlog](is_busy) may be waiting for their turn.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::tables::Group;

use super::Status;
use crate::difference::changes::progress::{
    COMMIT_MS_MAX, Change, Flow, GroupPair, MARKER_LAG, WAITING_MIN, by_member, flow, names,
    paired_rows,
};
use crate::tables::LAG_MIN;

/// A lag of this age in the first table is a backlog, and says nothing about the step.
const BACKLOG_MS: u64 = 120_000;
/// The default of `max.poll.interval.ms`. An owner may commit nothing, and a partition wait for its turn, for so long.
const POLL_MS_MAX: u64 = 300_000;
/// A steady lag varies by less than what arrives in this time.
const GROWTH_MS: u64 = 15_000;
/// A group with a backlog may have stopped if it consumes less than a tenth of what arrives.
const CRAWL_SHARE: u64 = 10;

/// A row of the table above.
#[derive(Clone, Copy)]
pub enum Case {
    NoOwner,
    NoInterval,
    OldLag,
    Neglected,
    TooClose,
    Crawling,
    Behind,
}

impl Case {
    pub const fn status(self) -> Status {
        match self {
            Self::NoOwner | Self::OldLag | Self::Neglected => Status::Worse,
            Self::NoInterval | Self::TooClose | Self::Crawling => Status::Unknown,
            Self::Behind => Status::Known,
        }
    }
}

/// The first case that applies to a topic, and the partitions that show it.
fn decide(
    topic: Topic<'_>,
    is_deserted: bool,
    interval_ms: Option<u64>,
) -> Option<(Case, Vec<&Change<'_>>)> {
    if is_deserted {
        return Some((Case::NoOwner, topic.all));
    }
    if interval_ms.is_none() {
        return Some((
            Case::NoInterval,
            grown(&topic.without_backlog, None, |_| true)?,
        ));
    }
    let has_aged = |flow: Flow| {
        let growth = flow.after.saturating_sub(flow.before);
        is_old(flow, interval_ms) && Some(growth) >= flow.arriving(GROWTH_MS, interval_ms)
    };
    if let Some(partitions) = grown(&topic.without_backlog, interval_ms, has_aged) {
        return Some((Case::OldLag, partitions));
    }
    let has_no_commit = |flow: Flow| flow.consumed == 0;
    if let Some(partitions) = grown(&topic.of_committing_members, interval_ms, has_no_commit) {
        return Some((Case::Neglected, partitions));
    }
    if let Some(partitions) = grown(&topic.without_backlog, interval_ms, has_no_commit) {
        return Some((Case::TooClose, partitions));
    }
    let behind = flow(&topic.behind);
    if behind.produced >= LAG_MIN && (1..behind.produced / CRAWL_SHARE).contains(&behind.consumed) {
        return Some((Case::Crawling, topic.behind));
    }
    if !topic.behind.is_empty() {
        return Some((Case::Behind, topic.behind));
    }
    None
}

/// What one group's progress means for the gate.
#[derive(Default)]
pub struct Consumption {
    pub lagging: Vec<Lagging>,
    /// Whether the members have left and no record waits, as when a job has finished.
    pub has_finished: bool,
}

/// A topic of a group to which a [`Case`] applies.
pub struct Lagging {
    pub case: Case,
    pub group: String,
    pub topic: Arc<str>,
    /// The first few partitions that show the case.
    pub partitions: String,
    pub(crate) flow: Flow,
}

impl Consumption {
    pub fn of(pair: &GroupPair<'_>) -> Self {
        let deserted = deserted_topics(pair.old, pair.new);
        let mut lagging = Vec::new();
        for (name, topic) in topics(pair) {
            let is_deserted = deserted.contains(name);
            let has_waiting_records = topic.all.iter().any(|change| change.after > MARKER_LAG)
                || is_deserted && has_uncommitted_records(pair, name);
            if has_waiting_records
                && let Some((case, partitions)) = decide(topic, is_deserted, pair.interval_ms)
            {
                lagging.push(Lagging {
                    case,
                    group: pair.id.to_owned(),
                    topic: name.clone(),
                    partitions: names(&partitions),
                    flow: flow(&partitions),
                });
            }
        }
        let have_members_left = pair.new.is_stopped() && !deserted.is_empty();
        Self {
            has_finished: have_members_left && lagging.is_empty() && !pair.changes.is_empty(),
            lagging,
        }
    }
}

/// A group's partitions in one topic. Those of a busy member are only in `all`.
#[derive(Default)]
struct Topic<'c> {
    all: Vec<&'c Change<'c>>,
    without_backlog: Vec<&'c Change<'c>>,
    /// The partitions of `without_backlog` whose owner has committed in any topic.
    of_committing_members: Vec<&'c Change<'c>>,
    /// The partitions with a backlog that has not shrunk.
    behind: Vec<&'c Change<'c>>,
}

fn topics<'c>(pair: &'c GroupPair<'c>) -> BTreeMap<&'c Arc<str>, Topic<'c>> {
    let is_sound = |change: &&Change<'_>| {
        change.consumed >= 0 && change.produced >= 0 && !change.new.is_beyond_end()
    };
    let mut topics = BTreeMap::<_, Topic<'_>>::new();
    for share in by_member(&Vec::from_iter(pair.changes.iter().filter(is_sound))) {
        let is_busy = is_busy(&share, pair.interval_ms);
        let has_committed = share.iter().any(|change| change.consumed > 0);
        for change in share {
            let topic = topics.entry(change.topic).or_default();
            topic.all.push(change);
            if is_busy {
                continue;
            }
            if !had_backlog(&[change], pair.interval_ms) {
                topic.without_backlog.push(change);
                if has_committed {
                    topic.of_committing_members.push(change);
                }
            } else if change.after >= change.before {
                topic.behind.push(change);
            }
        }
    }
    topics
}

/// The partitions whose lag has grown and passes `test`: alone, or else by member, or else all
/// together, because few records in each of many partitions add up.
fn grown<'c>(
    changes: &[&'c Change<'c>],
    interval_ms: Option<u64>,
    test: impl Fn(Flow) -> bool,
) -> Option<Vec<&'c Change<'c>>> {
    if changes.iter().all(|change| change.after <= change.before) {
        return None;
    }
    let applies = |part: &[&Change<'_>]| {
        let flow = flow(part);
        flow.after.saturating_sub(flow.before) >= WAITING_MIN
            && (flow.after >= LAG_MIN || is_owner_silent(part))
            && !had_backlog(part, interval_ms)
            && test(flow)
    };
    let alone = Vec::from_iter(changes.iter().copied().filter(|change| applies(&[change])));
    if !alone.is_empty() {
        return Some(alone);
    }
    let mut shares = by_member(changes);
    shares.retain(|share| applies(share));
    if !shares.is_empty() {
        return Some(shares.concat());
    }
    applies(changes).then(|| changes.to_vec())
}

fn had_backlog(part: &[&Change<'_>], interval_ms: Option<u64>) -> bool {
    let age_ms = if is_owner_silent(part) {
        POLL_MS_MAX
    } else {
        BACKLOG_MS
    };
    let flow = flow(part);
    let arriving = flow.arriving(age_ms, interval_ms);
    arriving.is_some_and(|arriving| flow.before > arriving.max(LAG_MIN))
}

fn is_owner_silent(part: &[&Change<'_>]) -> bool {
    part.iter().all(|change| change.consumed == 0)
        && part.iter().any(|change| change.old.member.is_some())
}

/// Whether the lag is too old for a rare commit to explain it.
fn is_old(flow: Flow, interval_ms: Option<u64>) -> bool {
    let arriving = flow.arriving(COMMIT_MS_MAX, interval_ms);
    flow.after > 0 && arriving.is_some_and(|arriving| flow.after >= arriving)
}

/// Whether a member works off a backlog: its total lag shrinks, the partitions that it commits still
/// have an old lag, and the tables are too close for each partition to have had its turn.
fn is_busy(share: &[&Change<'_>], interval_ms: Option<u64>) -> bool {
    let committed = share.iter().filter(|change| change.consumed > 0);
    let total = flow(share);
    total.after < total.before
        && is_old(committed.map(|change| change.flow()).sum(), interval_ms)
        && interval_ms < Some(POLL_MS_MAX)
}

/// The topics that had an owner and have none. A rebalance hides the owners, and is a finding.
fn deserted_topics<'g>(old: &'g Group, new: &'g Group) -> BTreeSet<&'g Arc<str>> {
    let is_rebalancing =
        |group: &Group| group.is_rebalancing() || group.rebalance_warning.is_some();
    let has_all_owners =
        !new.offsets.is_empty() && new.offsets.iter().all(|row| row.member.is_some());
    if has_all_owners || new.lacks_owners || new.is_partial || is_rebalancing(new) {
        return BTreeSet::new();
    }
    let owned_topics = |group: &'g Group, owns_all: bool| {
        let rows = group.offsets.iter();
        let owned = rows.filter(|row| owns_all || row.member.is_some());
        BTreeSet::from_iter(owned.flat_map(|row| &row.partition).map(|(topic, _)| topic))
    };
    let had_hidden_owners = is_rebalancing(old) && new.is_stopped();
    &owned_topics(old, had_hidden_owners) - &owned_topics(new, false)
}

/// Whether records have arrived in a partition of the topic that has no committed offset.
fn has_uncommitted_records(pair: &GroupPair<'_>, topic: &Arc<str>) -> bool {
    paired_rows(pair.old, pair.new).any(|(old, new)| {
        let is_of_topic = matches!(&new.partition, Some((name, _)) if name == topic);
        is_of_topic && new.committed.is_none() && new.end > old.end
    })
}
