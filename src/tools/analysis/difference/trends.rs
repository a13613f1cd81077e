//! What the offsets of one group did between two sets of tables.

use crate::keys;
use orrery_model::base::cast::u32_of;
use orrery_model::base::duration;
use orrery_model::base::messages::Message;
use serde::Serialize;

use crate::evidence::changes::trend::{Case, GroupLag, Trend};

/// One group in two sets of tables. Counts are in records, over the partitions with a committed
/// offset in both, and `None` if there are none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct GroupTrend {
    /// The group.
    pub group_id: String,
    /// What its offsets did.
    pub trend: Trend,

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

impl GroupLag {
    /// The group as a result lists it.
    #[must_use]
    pub fn report(&self) -> GroupTrend {
        GroupTrend {
            group_id: self.id.clone(),
            trend: self.trend(),
            lag_before: self.total.map(|total| total.before),
            lag_after: self.total.map(|total| total.after),
            consumed: self.total.map(|total| total.consumed),
            produced: self.total.map(|total| total.produced),
            interval_ms: self.interval_ms,
            seconds_left: self.seconds_left,
            partitions_not_compared: self.partitions.not_compared,
        }
    }
}

/// The trend of the first group, which is the worst, and how many groups have it.
pub(super) fn headline(groups: &[GroupLag], reversed: bool) -> Message {
    let Some(worst) = groups.first() else {
        return Message::new(if reversed {
            keys::TABLES_DIFF_REVERSED
        } else {
            keys::TABLES_DIFF_NO_OFFSETS
        });
    };
    let alike = groups.iter().filter(|group| group.trend() == worst.trend());
    Message::new(keys::TABLES_DIFF_HEADLINE)
        .with("trend", worst.trend().as_ref())
        .with("count", u32_of(alike.count()))
        .with("total", u32_of(groups.len()))
        .with("group", worst.id.as_str())
}

/// A group's trend and its numbers, followed by remarks on the partitions that it does not cover.
pub(super) fn text(group: &GroupLag) -> Message {
    let mut text = of_case(group);
    let partitions = &group.partitions;
    for (key, count) in [
        (keys::TABLES_TREND_WAITING, partitions.waiting),
        (keys::TABLES_TREND_NOT_COMPARED, partitions.not_compared),
        (keys::TABLES_TREND_FORMER_TOPICS, partitions.unsubscribed),
    ] {
        if count > 0 && group.total.is_some() {
            text = Message::new(key).with("count", count).with("trend", vec![text]);
        }
    }
    Message::new(keys::DIFF_OF_GROUP).with("group", group.id.as_str()).with("rest", vec![text])
}

fn of_case(group: &GroupLag) -> Message {
    let key = match group.case {
        Case::NoOffsets => return keys::TABLES_TREND_UNKNOWN.into(),
        Case::MovedBack => keys::TABLES_TREND_RESET,
        Case::BeyondEnd => keys::TABLES_TREND_BEYOND_END,
        Case::MembersLeft => keys::TABLES_TREND_MEMBERS_GONE,
        Case::Abandoned => keys::TABLES_TREND_ABANDONED,
        Case::Partial => keys::TABLES_TREND_PARTIAL,
        Case::CaughtUp => keys::TABLES_TREND_CAUGHT_UP,
        Case::Quiet => keys::TABLES_TREND_QUIET,
        Case::NoMembers => keys::TABLES_TREND_STOPPED,
        Case::NoCommits => keys::TABLES_TREND_STALLED,
        Case::Stuck => keys::TABLES_TREND_STUCK,
        Case::NoInterval => keys::TABLES_TREND_NO_INTERVAL,
        Case::Slow => keys::TABLES_TREND_SLOW,
        Case::SlowMember => keys::TABLES_TREND_GROWING,
        Case::CatchingUp if group.seconds_left.is_some() => keys::TABLES_TREND_TIME_LEFT,
        Case::CatchingUp => keys::TABLES_TREND_CATCHING_UP,
    };
    Message::new(key)
        .with("before", group.flow.before)
        .with("after", group.flow.after)
        .with("consumed", group.flow.consumed)
        .with("produced", group.flow.produced)
        .with("count", group.partitions.affected)
        .with("total", group.partitions.judged)
        .with("items", group.partitions.affected_names.as_str())
        .with("left", Vec::from_iter(group.seconds_left.map(time)))
}

fn time(seconds: u64) -> Message {
    duration::approximate(seconds.saturating_mul(1_000))
}

/// What could change the trend of the first group, which is the worst.
pub(super) fn caveat(groups: &[GroupLag]) -> Option<Message> {
    let stands_still = |group: &GroupLag| {
        group.total.is_some_and(|total| (total.consumed, total.produced) == (0, 0))
    };
    Some(Message::new(match groups.first()?.trend() {
        Trend::Stalled if groups.iter().all(stands_still) => keys::TABLES_DIFF_SAME,
        Trend::Stalled => keys::TABLES_DIFF_COMMITS,
        Trend::Slow | Trend::CatchingUp
            if groups.iter().all(|group| group.interval_ms.is_none()) =>
        {
            keys::TABLES_DIFF_NO_INTERVAL
        }
        _ => return None,
    }))
}
