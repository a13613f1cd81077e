//! How a group's lag has changed between two descriptions.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_input::tables::Group;
use orrery_model::base::cast::u32_of;
use orrery_model::base::duration;
use orrery_model::base::messages::{Arg, Key, Message};
use orrery_model::localize_fields;
use serde::Serialize;

use crate::difference::changes::progress::{
    COMMIT_MS_MAX, Change, Flow, WAITING_MIN, by_member, flow, names,
};
use crate::keys;
use crate::tables::LAG_MIN;

/// Twice the default of `auto.commit.interval.ms`.
const BETWEEN_COMMITS_MS: u64 = 10_000;
const MINUTE_MS: u64 = 60_000;
/// No partition waits this long for its turn: twice the default of `max.poll.interval.ms`.
const TURN_MS: u64 = 600_000;

/// What a group's offsets did, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, strum::AsRefStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum Trend {
    /// The group, or a member with a lag, has committed nothing, or all members have left a lag behind.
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

/// One group in two sets of tables. Counts are in records, over the partitions with a committed
/// offset in both, and `None` if there are none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct GroupTrend {
    /// The group.
    pub group_id: String,
    /// What its offsets did.
    pub trend: Trend,
    /// The trend and its numbers as a sentence.
    #[serde(serialize_with = "Message::as_text")]
    pub text: Message,
    /// The lag in the first tables.
    pub lag_before: Option<u64>,
    /// The lag in the second.
    pub lag_after: Option<u64>,
    /// How far the committed offsets have advanced.
    pub consumed: Option<i64>,
    /// How far the log end offsets have advanced.
    pub produced: Option<i64>,
    /// The time between the two tables.
    pub interval_ms: Option<u64>,
    /// The time after the second table until the lag is gone, if both rates stay the same.
    pub seconds_left: Option<u64>,
    /// The partitions that are left out, because one table has no committed offset for them.
    pub partitions_not_compared: u32,
}

localize_fields!(GroupTrend: text);

/// A transaction marker leaves a lag of 1.
const fn is_waiting(change: &Change<'_>) -> bool {
    change.consumed == 0 && change.before > 1 && change.after >= LAG_MIN
}

/// Whether they have commits, and lag by no more than what arrives in `ms`.
fn keeps_up(flow: Flow, ms: u64, interval_ms: Option<u64>) -> bool {
    flow.consumed > 0 && Some(flow.after) <= flow.arriving(ms, interval_ms)
}

/// The partitions of one member that stand still, and do not wait for their turn.
fn stuck<'c, 'g>(share: &[&'c Change<'g>], interval_ms: Option<u64>) -> Vec<&'c Change<'g>> {
    let (mut standing, moving): (Vec<&Change<'_>>, Vec<_>) =
        share.iter().partition(|change| change.consumed == 0);
    let others = flow(&moving);
    let are_others_done = others.consumed > 0
        && (others.after < LAG_MIN || keeps_up(others, BETWEEN_COMMITS_MS, interval_ms));
    standing.retain(|change| change.after > 1);
    if !are_others_done || flow(&standing).after < LAG_MIN {
        let has_had_turn = others.consumed == 0 || interval_ms >= Some(TURN_MS);
        standing.retain(|change| has_had_turn && is_waiting(change));
    }
    standing
}

impl GroupTrend {
    pub(crate) fn new(id: &str, [old, new]: [&Group; 2], interval_ms: Option<u64>) -> Self {
        let partitions = |group: &Group| {
            let rows = group.offsets.iter();
            rows.filter(|row| row.partition.is_some()).count()
        };
        let mut changes = Change::all([old, new]);
        changes.sort_by_key(|change| std::cmp::Reverse(change.after));
        let lag = |of: fn(&Change<'_>) -> u64| changes.iter().map(of).reduce(u64::saturating_add);
        let advance =
            |of: fn(&Change<'_>) -> i64| changes.iter().map(of).reduce(i64::saturating_add);
        let mut group = Self {
            group_id: id.to_owned(),
            trend: Trend::Unknown,
            text: Message::new(keys::TABLES_TREND_UNKNOWN),
            lag_before: lag(|change| change.before),
            lag_after: lag(|change| change.after),
            consumed: advance(|change| change.consumed),
            produced: advance(|change| change.produced),
            interval_ms,
            seconds_left: None,
            partitions_not_compared: u32_of(partitions(new).max(partitions(old)) - changes.len()),
        };
        // A topic without an owner in either table may be a former subscription, whose lag only grows.
        let topics = BTreeSet::from_iter([old, new].into_iter().flat_map(owned_topics));
        let is_consumed =
            |change: &Change<'_>| change.consumed != 0 || topics.contains(change.topic);
        let all = changes.len();
        if !topics.is_empty() {
            changes.retain(is_consumed);
        }
        if !changes.is_empty() {
            group.judge(&Vec::from_iter(&changes), [old, new]);
        }
        let waiting = changes.iter().filter(|change| is_waiting(change));
        let remarks = [
            (
                keys::TABLES_TREND_WAITING,
                u32_of(waiting.filter(|_| group.trend != Trend::Stalled).count()),
            ),
            (
                keys::TABLES_TREND_NOT_COMPARED,
                group.partitions_not_compared,
            ),
            (
                keys::TABLES_TREND_FORMER_TOPICS,
                u32_of(all - changes.len()),
            ),
        ];
        for (key, count) in remarks
            .into_iter()
            .filter(|(_, count)| *count > 0 && all > 0)
        {
            group.text = Message::new(key)
                .with("count", count)
                .with("trend", vec![group.text]);
        }
        group.text = group.text.with("group", id);
        group
    }

    /// Whether its text, without the remarks, has this key.
    pub(super) fn says(&self, key: Key) -> bool {
        let mut text = &self.text;
        while let Some((_, Arg::Messages(inner))) =
            text.args.iter().find(|(name, _)| *name == "trend")
            && let Some(first) = inner.first()
        {
            text = first;
        }
        text.key == key
    }

    fn judge(&mut self, changes: &[&Change<'_>], [old, group]: [&Group; 2]) {
        let (whole, shares, interval_ms) = (flow(changes), by_member(changes), self.interval_ms);
        let Flow {
            before,
            after,
            consumed,
            produced,
        } = whole;
        let having = |is: fn(&Change<'_>) -> bool| {
            Vec::from_iter(changes.iter().copied().filter(|own| is(own)))
        };
        let moved_back = having(|change| change.consumed < 0);
        let beyond_end = having(|change| change.new.is_beyond_end());
        let stuck = Vec::from_iter(shares.iter().flat_map(|share| stuck(share, interval_ms)));
        let behind = |ms| {
            let shares = shares.iter().map(|share| (share, flow(share)));
            shares.filter(move |(_, own)| own.after >= LAG_MIN && !keeps_up(*own, ms, interval_ms))
        };
        let largest = || behind(BETWEEN_COMMITS_MS).filter(|(_, own)| own.after >= after / 10);
        let growing = largest().filter(|(_, own)| own.after >= own.before);
        let growing = Vec::from_iter(growing.flat_map(|(share, _)| share.iter().copied()));
        let is_within = |ms| keeps_up(whole, ms, interval_ms) && behind(ms).next().is_none();
        let looks_slow = after >= before || !growing.is_empty();
        // A rare commit covers more than the lag that follows it. Closer tables would show a lag that shrinks.
        let commits_rarely = looks_slow
            && interval_ms >= Some(MINUTE_MS)
            && consumed >= after
            && is_within(COMMIT_MS_MAX);
        let is_empty = changes.iter().all(|change| change.after <= 1);
        let is_caught_up = is_empty
            || stuck.is_empty()
                && (is_within(BETWEEN_COMMITS_MS)
                    || commits_rarely
                    || consumed > 0 && after < LAG_MIN);
        let is_quiet = consumed == 0
            && after < WAITING_MIN
            && !group.is_stopped()
            && changes.iter().all(|change| change.before <= 1);
        let beyond = |group: &Group, compared: Option<u64>| {
            (group.lag().unwrap_or(0)).saturating_sub(compared.unwrap_or(0))
        };
        let not_compared = beyond(old, self.lag_before).max(beyond(group, self.lag_after));
        let (trend, key, partitions): (_, Key, _) = if !moved_back.is_empty() {
            (Trend::Reset, keys::TABLES_TREND_RESET, moved_back)
        } else if !beyond_end.is_empty() {
            (Trend::Unknown, keys::TABLES_TREND_BEYOND_END, beyond_end)
        } else if after >= LAG_MIN && have_members_left(old, group) {
            (Trend::Stalled, keys::TABLES_TREND_MEMBERS_GONE, Vec::new())
        } else if (is_caught_up || is_quiet) && (group.is_partial || not_compared >= LAG_MIN) {
            (Trend::Unknown, keys::TABLES_TREND_PARTIAL, Vec::new())
        } else if is_caught_up {
            (Trend::CaughtUp, keys::TABLES_TREND_CAUGHT_UP, Vec::new())
        } else if is_quiet {
            (Trend::Unknown, keys::TABLES_TREND_QUIET, Vec::new())
        } else if consumed == 0 && group.is_stopped() {
            (Trend::Stalled, keys::TABLES_TREND_STOPPED, Vec::new())
        } else if consumed == 0 {
            (Trend::Stalled, keys::TABLES_TREND_STALLED, Vec::new())
        } else if !stuck.is_empty() {
            (Trend::Stalled, keys::TABLES_TREND_STUCK, stuck)
        } else if looks_slow && interval_ms.is_none() && after <= produced {
            (Trend::Unknown, keys::TABLES_TREND_NO_INTERVAL, Vec::new())
        } else if after >= before {
            (Trend::Slow, keys::TABLES_TREND_SLOW, Vec::new())
        } else if !growing.is_empty() {
            (Trend::Slow, keys::TABLES_TREND_GROWING, growing)
        } else {
            // The group is done when its slowest member is.
            let lags = largest().map(|(_, own)| (own.before, own.after));
            let times = lags
                .chain([(before, after)])
                .map(|lags| seconds_left(lags, interval_ms?));
            self.seconds_left = times.max().flatten();
            let key = match self.seconds_left {
                Some(_) => keys::TABLES_TREND_TIME_LEFT,
                None => keys::TABLES_TREND_CATCHING_UP,
            };
            (Trend::CatchingUp, key, Vec::new())
        };
        self.trend = trend;
        self.text = Message::new(key)
            .with("before", before)
            .with("after", after)
            .with("consumed", consumed)
            .with("produced", produced)
            .with("count", u32_of(partitions.len()))
            .with("total", u32_of(changes.len()))
            .with("items", names(&partitions))
            .with(
                "left",
                Vec::from_iter(
                    self.seconds_left
                        .map(|seconds| duration::approximate(seconds.saturating_mul(1_000))),
                ),
            );
    }
}

fn owned_topics(group: &Group) -> impl Iterator<Item = &Arc<str>> {
    let owned = group.offsets.iter().filter(|row| row.member.is_some());
    let assigned = group
        .member_rows
        .iter()
        .flat_map(|member| &member.assignment);
    (owned.flat_map(|row| &row.partition).chain(assigned)).map(|(topic, _)| topic)
}

/// A group that never has members, as with `assign()`, still commits.
pub(super) fn have_members_left(old: &Group, new: &Group) -> bool {
    let has_owner = || old.offsets.iter().any(|row| row.member.is_some());
    new.is_stopped() && (old.reported_members > Some(0) || has_owner())
}

fn seconds_left((before, after): (u64, u64), interval_ms: u64) -> Option<u64> {
    let ms = (u128::from(after) * u128::from(interval_ms))
        .checked_div(before.checked_sub(after)?.into())?;
    u64::try_from(ms.div_ceil(1_000)).ok()
}
