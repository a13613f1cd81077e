//! Compares two sets of tables: how each group's lag has changed, and which coordinators have moved.

use std::sync::Arc;

use orrery_input::tables::{Group, Tables};
use orrery_model::base::cast::u32_of;
use orrery_model::base::duration;
use orrery_model::base::messages::Message;
use orrery_model::kaas::movement::{Handover, Move};
use orrery_model::kafka::rules;
use orrery_model::localize_fields;
use orrery_model::protocol::rules::RuleId;
use serde::Serialize;

use crate::difference::changes::offsets::OffsetDiff;
use crate::difference::meaning::trend::{GroupTrend, Trend};
use crate::keys;
use crate::tables::unread;
use crate::volume::diff::{DiffGaps, DiffTotals};

/// The result of [`diff`]. It has all fields of a [diff of volumes](crate::volume::diff::Diff).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "system", rename = "kafka", rename_all = "camelCase")]
pub struct Diff {
    /// The worst trend and how many groups have it.
    #[serde(serialize_with = "Message::as_text")]
    pub headline: Message,
    /// The groups of both sides whose offsets either describes, worst trend and largest lag first.
    pub groups: Vec<GroupTrend>,
    /// The time between the tables, and what limits the comparison.
    #[serde(serialize_with = "Message::as_texts")]
    pub notes: Vec<Message>,
    /// The groups whose coordinator both sides show, and that has changed.
    pub moved: Vec<Move>,
    /// The groups that only the first tables name.
    pub only_before: Vec<String>,
    /// The groups that only the second tables name.
    pub only_after: Vec<String>,
    /// The counts. A group has `stayed` only if both sides show its coordinator.
    pub totals: DiffTotals,
    /// What could not be read.
    pub gaps: DiffGaps,
    /// Whether the second tables are older than the first. No trend is then given.
    pub reversed: bool,
}

localize_fields!(Diff: headline, groups, notes, moved, gaps);

/// Compares two descriptions of a cluster. `interval_ms` replaces the times in the tables.
///
/// # Errors
/// The tables are from two clusters.
pub fn diff(before: &Tables, after: &Tables, interval_ms: Option<u64>) -> Result<Diff, Message> {
    let topic_id = |tables: &Tables| tables.offsets_topic.as_ref()?.id.clone();
    if topic_id(before)
        .zip(topic_id(after))
        .is_some_and(|(one, other)| one != other)
    {
        return Err(Message::new(keys::TABLES_OTHER_CLUSTER));
    }
    let pairs = before
        .groups
        .iter()
        .filter_map(|(id, old)| Some((id, [old, after.groups.get(id)?])));
    let pairs = Vec::from_iter(pairs);
    let has_others = |tables: &Tables| tables.groups.len() > pairs.len();
    let pairs = pairs.iter().copied();
    let described = pairs
        .clone()
        .filter(|(_, pair)| pair.iter().any(|group| !group.offsets.is_empty()));
    let elapsed = |[old, new]: [&Group; 2]| new.time_ms?.checked_sub(old.time_ms?);
    let interval = |pair| {
        interval_ms.or(elapsed(pair)
            .and_then(|ms| ms.try_into().ok())
            .filter(|ms| *ms > 0))
    };
    let mut groups: Vec<_> = described
        .clone()
        .map(|(id, pair)| GroupTrend::new(id, pair, interval(pair)))
        .collect();
    // Log end offsets move back only if a topic is truncated or created again.
    let count = |sign| {
        groups
            .iter()
            .filter(|group| group.produced.map(i64::signum) == Some(sign))
            .count()
    };
    let has_later_times = described.clone().any(|(_, pair)| elapsed(pair) > Some(0));
    let reversed = described
        .clone()
        .any(|(_, pair)| elapsed(pair).is_some_and(|ms| ms < 0))
        || !has_later_times && count(-1) > count(1);
    if reversed {
        groups.clear();
    }
    groups.sort_by(|one, other| (one.trend, other.lag_after).cmp(&(other.trend, one.lag_after)));

    let coordinators = pairs.filter_map(|(id, [old, new])| {
        Some((id, coordinator(before, old)?, coordinator(after, new)?))
    });
    let moved: Vec<_> = coordinators
        .clone()
        .filter(|(_, from, to)| from != to)
        .map(moved)
        .collect();
    let only = |one: &Tables, other: &Tables| {
        let ids = one
            .groups
            .keys()
            .filter(|id| has_others(one) && !other.groups.contains_key(*id));
        Vec::from_iter(ids.cloned())
    };
    let (only_before, only_after) = (only(before, after), only(after, before));
    let totals = DiffTotals {
        groups: u32_of(before.groups.len() + only_after.len()),
        moved: u32_of(moved.len()),
        stayed: u32_of(coordinators.count() - moved.len()),
        only_before: u32_of(only_before.len()),
        only_after: u32_of(only_after.len()),
    };
    Ok(Diff {
        headline: headline(&groups, reversed),
        notes: notes(&groups, totals),
        groups,
        moved,
        only_before,
        only_after,
        totals,
        gaps: DiffGaps {
            before: unread(before),
            after: unread(after),
        },
        reversed,
    })
}

impl Diff {
    /// Puts lost or lower offsets in the headline.
    pub(crate) fn lead_with(&mut self, offsets: &OffsetDiff) {
        if let Some(harm) = offsets.harm() {
            self.headline = harm;
        }
        if !offsets.lost.is_empty() {
            self.notes
                .insert(0, Message::new(keys::OFFSETS_DIFF_LOST_ADVICE_KAFKA));
        }
    }
}

/// `None` if the tables do not show it; `Some(None)` if the group has none.
fn coordinator(tables: &Tables, group: &Group) -> Option<Option<u32>> {
    let coordinator = tables.coordinator_of(group);
    (coordinator.is_some() || tables.offsets_partition_of(group).is_some()).then_some(coordinator)
}

fn moved((id, from, to): (&String, Option<u32>, Option<u32>)) -> Move {
    let key = match to {
        Some(_) => keys::TABLES_MOVED_LEADER,
        None => keys::TABLES_MOVED_OFFLINE,
    };
    Move {
        group_id: id.as_str().into(),
        handover: Arc::new(Handover {
            from: from.map(|id| id.to_string().into()),
            to: to.map(|id| id.to_string().into()),
            reason: Message::new(key),
            rule: RuleId::Coordinator(rules::ELECTION),
        }),
    }
}

fn headline(groups: &[GroupTrend], reversed: bool) -> Message {
    let Some(worst) = groups.first() else {
        return Message::new(match reversed {
            true => keys::TABLES_DIFF_REVERSED,
            false => keys::TABLES_DIFF_NO_OFFSETS,
        });
    };
    Message::new(keys::TABLES_DIFF_HEADLINE)
        .with("trend", worst.trend.as_ref())
        .with(
            "count",
            u32_of(
                groups
                    .iter()
                    .filter(|group| group.trend == worst.trend)
                    .count(),
            ),
        )
        .with("total", u32_of(groups.len()))
        .with("group", worst.group_id.as_str())
}

fn notes(groups: &[GroupTrend], totals: DiffTotals) -> Vec<Message> {
    let has = |trend| groups.iter().any(|group| group.trend == trend);
    let interval = match groups.iter().find_map(|group| group.interval_ms) {
        Some(ms) => Message::new(keys::TABLES_DIFF_INTERVAL).with(
            "time",
            vec![duration::approximate(
                duration::seconds_left(ms).saturating_mul(1_000),
            )],
        ),
        None => Message::new(keys::TABLES_DIFF_NO_INTERVAL),
    };
    let is_same = groups
        .iter()
        .all(|group| (group.consumed, group.produced) == (Some(0), Some(0)));
    let coordinators = Message::new(keys::TABLES_DIFF_COORDINATORS)
        .with("count", totals.moved)
        .with("total", totals.moved + totals.stayed);
    let notes = [
        (!groups.is_empty(), interval),
        (
            has(Trend::Stalled) && is_same,
            Message::new(keys::TABLES_DIFF_SAME),
        ),
        (has(Trend::Stalled), Message::new(keys::TABLES_DIFF_COMMITS)),
        (totals.moved + totals.stayed > 0, coordinators),
    ];
    notes
        .into_iter()
        .filter_map(|(applies, note)| applies.then_some(note))
        .collect()
}
