//! How a group's lag has changed between two descriptions.

use std::cmp::Reverse;
use std::sync::Arc;

use orrery_input::tables::Group;
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use serde::Serialize;

use super::progress::{
    COMMIT_MS_MAX, Change, Flow, GroupPair, MARKER_LAG, Total, WAITING_MIN, by_member, flow,
    hides_owners, names,
};
use crate::evidence::LAG_MIN;

/// Twice the default of `auto.commit.interval.ms`.
const BETWEEN_COMMITS_MS: u64 = 10_000;
const MINUTE_MS: u64 = 60_000;
/// No partition waits this long for its turn: twice the default of `max.poll.interval.ms`.
const TURN_MS: u64 = 600_000;

/// What a group's offsets did, worst first.
#[derive(
    strum::IntoStaticStr,
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    strum::AsRefStr,
)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum Trend {
    /// The group, or a member with a lag, has committed nothing, or its consumer has left a lag behind.
    Stalled,
    /// It commits, but its lag does not shrink.
    Slow,
    /// A committed offset has moved back.
    Reset,
    /// Its lag shrinks.
    CatchingUp,
    /// The tables do not show its progress.
    Unknown,
    /// It has next to no lag, or only what arrives between commits.
    CaughtUp,
}

/// The reason for a [`Trend`]. The first case that applies counts.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Case {
    /// No consumed partition has a committed offset in both tables.
    #[default]
    NoOffsets,
    MovedBack,
    BeyondEnd,
    MembersLeft,
    /// Some partitions with a lag have lost their consumer.
    Abandoned,
    /// The compared partitions have next to no lag, but others may have more.
    Partial,
    CaughtUp,
    /// The group has not committed, but its small lag may have arrived since its last commit.
    Quiet,
    NoMembers,
    NoCommits,
    /// Some partitions stand still while others advance.
    Stuck,
    /// The lag does not shrink, but without times it may be what arrives between two commits.
    NoInterval,
    Slow,
    /// The group's lag shrinks, but that of a member does not.
    SlowMember,
    CatchingUp,
}

/// How one group's lag has changed.
#[derive(Default)]
pub struct GroupLag {
    pub(crate) id: String,
    pub(crate) case: Case,
    pub(crate) interval_ms: Option<u64>,
    pub(crate) total: Option<Total>,
    /// The records of the judged partitions.
    pub(crate) flow: Flow,
    pub(crate) partitions: Partitions,
    pub(crate) seconds_left: Option<u64>,
    /// Whether the group had members and has none. One that uses `assign()` commits without members.
    pub(crate) have_members_left: bool,
    /// Whether a partition that may have records could not be compared.
    pub(crate) has_uncompared_records: bool,
}

/// The numbers of a group's partitions.
#[derive(Default)]
pub(crate) struct Partitions {
    pub judged: u32,
    /// The partitions that the [`Case`] singles out.
    pub affected: u32,
    pub affected_names: String,
    /// The partitions with a lag and no new commit, unless the group is stalled.
    pub waiting: u32,
    /// The partitions for which a table has no committed offset.
    pub not_compared: u32,
    /// The partitions of topics that no member consumes.
    pub unsubscribed: u32,
}

const fn is_waiting(change: &Change<'_>) -> bool {
    change.consumed == 0 && change.before > MARKER_LAG && change.after >= LAG_MIN
}

/// Whether the partitions have commits, and lag by no more than what arrives in `ms`.
fn keeps_up(flow: Flow, ms: u64, interval_ms: Option<u64>) -> bool {
    flow.consumed > 0
        && flow.arriving(ms, interval_ms).is_some_and(|arriving| flow.after <= arriving)
}

/// The lagging partitions of one member whose committed offset has not advanced, unless the member may just be busy
/// with its other partitions.
fn stuck<'c, 'g>(share: &[&'c Change<'g>], interval_ms: Option<u64>) -> Vec<&'c Change<'g>> {
    let (mut standing, moving): (Vec<&Change<'_>>, Vec<_>) =
        share.iter().partition(|change| change.consumed == 0);
    let others = flow(&moving);
    let are_others_done = others.consumed > 0
        && (others.after < LAG_MIN || keeps_up(others, BETWEEN_COMMITS_MS, interval_ms));
    standing.retain(|change| change.after > MARKER_LAG);
    if !are_others_done || flow(&standing).after < LAG_MIN {
        let has_had_turn = others.consumed == 0 || interval_ms.is_some_and(|ms| ms >= TURN_MS);
        standing.retain(|change| has_had_turn && is_waiting(change));
    }
    standing
}

impl GroupLag {
    pub(crate) fn of(pair: &GroupPair<'_>) -> Self {
        let GroupPair { old, new, .. } = *pair;
        let [old_count, new_count] =
            [old, new].map(|group| group.offsets.iter().flat_map(|row| &row.partition).count());
        let not_compared = old_count.max(new_count) - pair.changes.len();
        let empty = new.offsets.iter().filter(|row| row.end == Some(0) && row.lag.is_none());
        let had_owner = || old.offsets.iter().any(|row| row.member.is_some());

        // A topic without an owner in either table may be a former subscription, whose lag only grows.
        let topics = [old, new].into_iter().flat_map(owned_topics).into_set();
        let mut judged = Vec::from_iter(&pair.changes);
        if !topics.is_empty() {
            judged.retain(|change| change.consumed != 0 || topics.contains(change.topic));
        }
        let mut group = Self {
            id: pair.id.to_owned(),
            interval_ms: pair.interval_ms,
            total: pair.total,
            flow: flow(&judged),
            have_members_left: new.is_stopped()
                && (old.reported_members.is_some_and(|count| count > 0) || had_owner()),
            has_uncompared_records: old_count > new_count || not_compared > empty.count(),
            ..Self::default()
        };
        group.partitions.judged = u32_of(judged.len());
        group.partitions.not_compared = u32_of(not_compared);
        group.partitions.unsubscribed = u32_of(pair.changes.len() - judged.len());
        if !judged.is_empty() {
            group.judge(&judged, [old, new]);
        }
        if group.trend() != Trend::Stalled {
            group.partitions.waiting =
                u32_of(judged.iter().filter(|change| is_waiting(change)).count());
        }
        group
    }

    pub(crate) const fn trend(&self) -> Trend {
        match self.case {
            Case::MembersLeft
            | Case::Abandoned
            | Case::NoMembers
            | Case::NoCommits
            | Case::Stuck => Trend::Stalled,
            Case::Slow | Case::SlowMember => Trend::Slow,
            Case::MovedBack => Trend::Reset,
            Case::CatchingUp => Trend::CatchingUp,
            Case::NoOffsets | Case::BeyondEnd | Case::Partial | Case::Quiet | Case::NoInterval => {
                Trend::Unknown
            }
            Case::CaughtUp => Trend::CaughtUp,
        }
    }

    /// Sorts the worst trend and the largest lag first.
    pub(crate) fn rank(&self) -> (Trend, Reverse<Option<u64>>) {
        (self.trend(), Reverse(self.total.map(|total| total.after)))
    }

    fn judge(&mut self, changes: &[&Change<'_>], [old, group]: [&Group; 2]) {
        let (whole, shares, interval_ms) = (self.flow, by_member(changes), self.interval_ms);
        let Flow { before, after, consumed, produced } = whole;
        let having = |is: fn(&Change<'_>) -> bool| {
            Vec::from_iter(changes.iter().copied().filter(|change| is(change)))
        };
        let moved_back = having(|change| change.consumed < 0);
        let beyond_end = having(|change| change.new.is_beyond_end());
        let abandoned = having(|change| change.old.member.is_some() && change.new.member.is_none());
        let stuck = Vec::from_iter(shares.iter().flat_map(|share| stuck(share, interval_ms)));
        let behind = |ms| {
            let shares = shares.iter().map(|share| (share, flow(share)));
            shares
                .filter(move |(_, flow)| flow.after >= LAG_MIN && !keeps_up(*flow, ms, interval_ms))
        };
        let largest = || behind(BETWEEN_COMMITS_MS).filter(|(_, flow)| flow.after >= after / 10);
        let growing = largest().filter(|(_, flow)| flow.after >= flow.before);
        let growing = Vec::from_iter(growing.flat_map(|(share, _)| share.iter().copied()));
        let is_within = |ms| keeps_up(whole, ms, interval_ms) && behind(ms).next().is_none();
        let looks_slow = after >= before || !growing.is_empty();
        // A rare commit covers more than the lag that follows it. Closer tables would show a lag that shrinks.
        let commits_rarely = looks_slow
            && interval_ms.is_some_and(|ms| ms >= MINUTE_MS)
            && consumed >= after
            && is_within(COMMIT_MS_MAX);
        let is_empty = changes.iter().all(|change| change.after <= MARKER_LAG);
        let is_caught_up = is_empty
            || stuck.is_empty()
                && (is_within(BETWEEN_COMMITS_MS)
                    || commits_rarely
                    || consumed > 0 && after < LAG_MIN);
        let is_quiet = consumed == 0
            && after < WAITING_MIN
            && !group.is_stopped()
            && changes.iter().all(|change| change.before <= MARKER_LAG);
        let beyond = |group: &Group, compared| group.lag().unwrap_or(0).saturating_sub(compared);
        let total = self.total.unwrap_or_default();
        let uncompared_lag = beyond(old, total.before).max(beyond(group, total.after));
        let (case, affected) = if !moved_back.is_empty() {
            (Case::MovedBack, moved_back)
        } else if !beyond_end.is_empty() {
            (Case::BeyondEnd, beyond_end)
        } else if after >= LAG_MIN && self.have_members_left {
            (Case::MembersLeft, Vec::new())
        } else if flow(&abandoned).after >= LAG_MIN && !hides_owners(group) {
            (Case::Abandoned, abandoned)
        } else if (is_caught_up || is_quiet) && (group.is_partial || uncompared_lag >= LAG_MIN) {
            (Case::Partial, Vec::new())
        } else if is_caught_up {
            (Case::CaughtUp, Vec::new())
        } else if is_quiet {
            (Case::Quiet, Vec::new())
        } else if consumed == 0 && group.is_stopped() {
            (Case::NoMembers, Vec::new())
        } else if consumed == 0 {
            (Case::NoCommits, Vec::new())
        } else if !stuck.is_empty() {
            (Case::Stuck, stuck)
        } else if looks_slow && interval_ms.is_none() && after <= produced {
            (Case::NoInterval, Vec::new())
        } else if after >= before {
            (Case::Slow, Vec::new())
        } else if !growing.is_empty() {
            (Case::SlowMember, growing)
        } else {
            // The group is done when its slowest member is.
            let flows = largest().map(|(_, flow)| flow).chain([whole]);
            self.seconds_left = flows.filter_map(|flow| seconds_left(flow, interval_ms?)).max();
            (Case::CatchingUp, Vec::new())
        };
        self.case = case;
        self.partitions.affected = u32_of(affected.len());
        self.partitions.affected_names = names(&affected);
    }
}

fn owned_topics(group: &Group) -> impl Iterator<Item = &Arc<str>> {
    let owned = group.offsets.iter().filter(|row| row.member.is_some());
    let assigned = group.member_rows.iter().flat_map(|member| &member.assignment);
    (owned.flat_map(|row| &row.partition).chain(assigned)).map(|(topic, _)| topic)
}

fn seconds_left(Flow { before, after, .. }: Flow, interval_ms: u64) -> Option<u64> {
    let ms = (u128::from(after) * u128::from(interval_ms))
        .checked_div(before.checked_sub(after)?.into())?;
    u64::try_from(ms.div_ceil(1_000)).ok()
}
