//! The sentences about trends.

use orrery_model::base::cast::u32_of;
use orrery_model::base::duration;
use orrery_model::base::messages::Message;

use crate::evidence::changes::DiffTotals;
use crate::evidence::changes::trend::{Case, GroupLag, Trend};
use crate::keys;

/// The trend of the first group, which is the worst, and how many groups have it.
pub fn headline(groups: &[GroupLag], reversed: bool) -> Message {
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
pub fn text(group: &GroupLag) -> Message {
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
    text.with("group", group.id.as_str())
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

/// A remark on the comparison as a whole.
#[derive(Clone, Copy)]
pub enum Note {
    IntervalMs(u64),
    NoInterval,
    /// No offset has changed, so both tables may be the same output.
    Unchanged,
    /// A group that commits rarely looks stalled.
    RareCommits,
    Coordinators(DiffTotals),
}

impl Note {
    pub fn all(groups: &[GroupLag], totals: DiffTotals) -> Vec<Self> {
        let mut notes = Vec::new();
        if !groups.is_empty() {
            let interval_ms = groups.iter().find_map(|group| group.interval_ms);
            notes.push(interval_ms.map_or(Self::NoInterval, Self::IntervalMs));
        }
        if groups.iter().any(|group| group.trend() == Trend::Stalled) {
            let advance = |group: &GroupLag| Some((group.total?.consumed, group.total?.produced));
            if groups.iter().all(|group| advance(group) == Some((0, 0))) {
                notes.push(Self::Unchanged);
            }
            notes.push(Self::RareCommits);
        }
        if totals.moved + totals.stayed > 0 {
            notes.push(Self::Coordinators(totals));
        }
        notes
    }

    /// Whether the note could change a conclusion about this trend.
    pub fn limits(self, trend: Trend) -> bool {
        match self {
            Self::Unchanged | Self::RareCommits => trend == Trend::Stalled,
            Self::NoInterval => matches!(trend, Trend::Slow | Trend::CatchingUp),
            Self::IntervalMs(_) | Self::Coordinators(_) => false,
        }
    }

    pub fn message(self) -> Message {
        match self {
            Self::IntervalMs(ms) => Message::new(keys::TABLES_DIFF_INTERVAL)
                .with("time", vec![time(duration::seconds_left(ms))]),
            Self::NoInterval => keys::TABLES_DIFF_NO_INTERVAL.into(),
            Self::Unchanged => keys::TABLES_DIFF_SAME.into(),
            Self::RareCommits => keys::TABLES_DIFF_COMMITS.into(),
            Self::Coordinators(totals) => Message::new(keys::TABLES_DIFF_COORDINATORS)
                .with("count", totals.moved)
                .with("total", totals.moved + totals.stayed),
        }
    }
}
