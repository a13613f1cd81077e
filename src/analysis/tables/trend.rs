//! How a group's lag has changed between two descriptions.

use std::collections::BTreeMap;

use orrery_input::tables::{Group, Offset};
use orrery_model::base::cast::u32_of;
use orrery_model::base::duration;
use orrery_model::base::messages::{Key, Message};
use orrery_model::localize_fields;
use serde::Serialize;

use super::lag::LAG_MIN;
use super::listed;
use crate::keys;

/// Twice the default of `auto.commit.interval.ms`.
const BETWEEN_COMMITS_MS: u64 = 10_000;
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
    /// The tables do not show its offsets twice.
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

/// One partition in both tables.
struct Change<'g> {
    row: &'g Offset,
    before: u64,
    after: u64,
    consumed: i64,
    produced: i64,
}

impl<'g> Change<'g> {
    fn of(old: &Offset, new: &'g Offset) -> Option<Self> {
        let advance = |old: Option<u64>, new: Option<u64>| new?.checked_signed_diff(old?);
        Some(Self {
            row: new,
            before: old.lag?,
            after: new.lag?,
            consumed: advance(old.committed, new.committed)?,
            produced: advance(old.end, new.end)?,
        })
    }

    /// A transaction marker leaves a lag of 1.
    const fn is_waiting(&self) -> bool {
        self.consumed == 0 && self.before > 1 && self.after >= LAG_MIN
    }

    fn name(&self) -> String {
        let partition = self.row.partition.iter();
        listed(partition.map(|(topic, index)| format!("{topic}-{index}")))
    }
}

/// The partitions of one member, or one without a known owner. A consumer works through one
/// partition's fetch before the next, so its partitions advance in turns.
struct Share<'c, 'g>(Vec<&'c Change<'g>>);

impl<'c, 'g> Share<'c, 'g> {
    fn all(changes: &'c [Change<'g>]) -> Vec<Self> {
        let (mut shares, mut positions) = (Vec::<Self>::new(), BTreeMap::new());
        for change in changes {
            let position = match &change.row.member {
                Some(member) => *positions.entry(member).or_insert(shares.len()),
                None => shares.len(),
            };
            match shares.get_mut(position) {
                Some(share) => share.0.push(change),
                None => shares.push(Self(vec![change])),
            }
        }
        shares
    }

    fn sum(&self, of: fn(&Change<'_>) -> u64) -> u64 {
        self.0
            .iter()
            .map(|change| of(change))
            .fold(0, u64::saturating_add)
    }

    fn before(&self) -> u64 {
        self.sum(|change| change.before)
    }

    fn after(&self) -> u64 {
        self.sum(|change| change.after)
    }

    fn consumed(&self) -> u64 {
        self.sum(|change| change.consumed.unsigned_abs())
    }

    fn produced(&self) -> u64 {
        self.sum(|change| change.produced.max(0).unsigned_abs())
    }

    /// Whether it commits, and lags by no more than what arrives between commits.
    fn keeps_up(&self, interval_ms: Option<u64>) -> bool {
        let arriving = interval_ms.and_then(|ms| {
            self.produced()
                .saturating_mul(BETWEEN_COMMITS_MS)
                .checked_div(ms)
        });
        self.consumed() > 0 && arriving.is_some_and(|arriving| self.after() <= arriving)
    }
}

impl GroupTrend {
    pub(super) fn new(id: &str, [old, new]: [&Group; 2], interval_ms: Option<u64>) -> Self {
        let earlier: BTreeMap<_, _> = old
            .offsets
            .iter()
            .filter_map(|row| Some((row.partition.as_ref()?, row)))
            .collect();
        let rows = new.offsets.iter().filter(|row| row.partition.is_some());
        let mut changes: Vec<_> = rows
            .clone()
            .filter_map(|row| Change::of(earlier.get(row.partition.as_ref()?)?, row))
            .collect();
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
            partitions_not_compared: u32_of(rows.count().max(earlier.len()) - changes.len()),
        };
        // A topic without an owner in either table may be a former subscription, whose lag only grows.
        let mut topics = new.consumed_topics();
        topics.extend(old.consumed_topics());
        let is_consumed = |change: &Change<'_>| {
            let mut partition = change.row.partition.iter();
            change.consumed != 0 || partition.any(|(topic, _)| topics.contains_key(topic))
        };
        let all = changes.len();
        if !topics.is_empty() {
            changes.retain(is_consumed);
        }
        if !changes.is_empty() {
            group.judge(&changes, [old, new]);
        }
        let waiting = changes.iter().filter(|change| change.is_waiting());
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

    fn judge(&mut self, changes: &[Change<'_>], [old, group]: [&Group; 2]) {
        let (whole, shares) = (Share(changes.iter().collect()), Share::all(changes));
        let (before, after, consumed) = (whole.before(), whole.after(), whole.consumed());
        let moved_back = Vec::from_iter(changes.iter().filter(|change| change.consumed < 0));
        let beyond_end = Vec::from_iter(changes.iter().filter(|change| change.row.is_beyond_end()));
        let has_had_turns = self.interval_ms >= Some(TURN_MS);
        let idle = shares
            .iter()
            .filter(|share| share.consumed() == 0 || has_had_turns);
        let stuck = idle.flat_map(|share| share.0.iter().copied());
        let stuck = Vec::from_iter(stuck.filter(|change| change.is_waiting()));
        let behind = shares
            .iter()
            .filter(|share| share.after() >= LAG_MIN && !share.keeps_up(self.interval_ms));
        let largest = behind.clone().filter(|share| share.after() >= after / 10);
        let growing = largest
            .clone()
            .filter(|share| share.after() >= share.before());
        let growing = Vec::from_iter(growing.flat_map(|share| share.0.iter().copied()));
        let keeps_up = whole.keeps_up(self.interval_ms) && behind.count() == 0;
        let is_empty = changes.iter().all(|change| change.after <= 1);
        let had_no_lag = !group.is_stopped() && changes.iter().all(|change| change.before <= 1);
        let is_caught_up = is_empty || keeps_up || (consumed > 0 || had_no_lag) && after < LAG_MIN;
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
        } else if is_caught_up && (group.is_partial || not_compared >= LAG_MIN) {
            (Trend::Unknown, keys::TABLES_TREND_PARTIAL, Vec::new())
        } else if is_caught_up {
            (Trend::CaughtUp, keys::TABLES_TREND_CAUGHT_UP, Vec::new())
        } else if consumed == 0 && group.is_stopped() {
            (Trend::Stalled, keys::TABLES_TREND_STOPPED, Vec::new())
        } else if consumed == 0 {
            (Trend::Stalled, keys::TABLES_TREND_STALLED, Vec::new())
        } else if !stuck.is_empty() {
            (Trend::Stalled, keys::TABLES_TREND_STUCK, stuck)
        } else if after >= before {
            (Trend::Slow, keys::TABLES_TREND_SLOW, Vec::new())
        } else if !growing.is_empty() {
            (Trend::Slow, keys::TABLES_TREND_GROWING, growing)
        } else {
            // The group is done when its slowest member is.
            let lags = largest.map(|share| (share.before(), share.after()));
            let times = lags
                .chain([(before, after)])
                .map(|lags| seconds_left(lags, self.interval_ms?));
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
            .with("produced", whole.produced())
            .with("count", u32_of(partitions.len()))
            .with("total", u32_of(changes.len()))
            .with(
                "items",
                listed(partitions.iter().map(|change| change.name())),
            )
            .with(
                "left",
                Vec::from_iter(
                    self.seconds_left
                        .map(|seconds| duration::approximate(seconds.saturating_mul(1_000))),
                ),
            );
    }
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
