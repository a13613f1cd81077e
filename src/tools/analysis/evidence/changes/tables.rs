//! Pairs the groups of two sets of tables, and finds the coordinators that have moved.

use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::tables::{Group, Tables};
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;
use orrery_model::kaas::movement::{Handover, Move};
use orrery_model::kafka::rules;
use orrery_model::protocol::rules::RuleId;

use super::history::OffsetHistory;
use super::offsets::OffsetDiff;
use super::progress::GroupPair;
use super::reading::TableReader;
use super::{DiffGaps, DiffTotals};
use crate::evidence::lacking_tables::unread;
use crate::keys;

/// What changed in the cluster as a whole.
#[derive(Clone)]
pub struct TableChanges {
    pub moved: Vec<Move>,
    pub only_before: Vec<String>,
    pub only_after: Vec<String>,
    pub totals: DiffTotals,
    pub gaps: DiffGaps,
    pub reversed: bool,
}

impl TableChanges {
    /// Also returns what `judge` makes of each group that is in both tables and has offsets in either,
    /// unless the tables are reversed. Only one group's partitions are paired at a time, to save memory.
    pub fn of<T>(
        [before, after]: [&Tables; 2],
        interval_ms: Option<u64>,
        judge: impl Fn(&GroupPair<'_>) -> T,
    ) -> (Self, Vec<T>) {
        let mut changes = Self {
            moved: Vec::new(),
            only_before: Vec::new(),
            only_after: Vec::new(),
            totals: DiffTotals::default(),
            gaps: DiffGaps { before: unread(before), after: unread(after) },
            reversed: false,
        };
        let mut groups = Vec::new();
        let (mut has_earlier_time, mut has_later_time, mut log_direction) = (false, false, 0);
        for (id, old) in &before.groups {
            let Some(new) = after.groups.get(id) else {
                changes.only_before.push(id.clone());
                continue;
            };
            match (coordinator(before, old), coordinator(after, new)) {
                (Some(from), Some(to)) if from != to => changes.moved.push(moved(id, from, to)),
                (Some(_), Some(_)) => changes.totals.stayed += 1,
                _ => {}
            }
            if old.offsets.is_empty() && new.offsets.is_empty() {
                continue;
            }
            let times = old.time_ms.zip(new.time_ms);
            let elapsed_ms = times.and_then(|(old, new)| new.checked_sub(old)).unwrap_or(0);
            has_earlier_time |= elapsed_ms < 0;
            has_later_time |= elapsed_ms > 0;
            let measured_ms = (elapsed_ms > 0).then_some(elapsed_ms.unsigned_abs());
            let pair = GroupPair::new(id, [old, new], interval_ms.or(measured_ms));
            log_direction += pair.total.map_or(0, |total| total.produced.signum());
            groups.push(judge(&pair));
        }
        // Log end offsets move back only if a topic is truncated or created again, so without times
        // the majority of the groups shows the order.
        changes.reversed = has_earlier_time || !has_later_time && log_direction < 0;
        if changes.reversed {
            groups.clear();
        }
        if after.groups.len() > before.groups.len() - changes.only_before.len() {
            let is_new = |id: &&String| !before.groups.contains_key(*id);
            changes.only_after = after.groups.keys().filter(is_new).cloned().collect();
        }
        changes.totals.groups = u32_of(before.groups.len() + changes.only_after.len());
        changes.totals.moved = u32_of(changes.moved.len());
        changes.totals.only_before = u32_of(changes.only_before.len());
        changes.totals.only_after = u32_of(changes.only_after.len());
        (changes, groups)
    }

    /// Compares the committed offsets, unless the tables are reversed.
    pub fn offsets(
        &self,
        history: &OffsetHistory,
        [before, after]: [&Tables; 2],
        extras: &Extras,
        has_earlier: bool,
    ) -> OffsetDiff {
        if self.reversed {
            return OffsetDiff::default();
        }
        history.offsets(TableReader::new(before, extras).partial_groups(after, has_earlier))
    }
}

/// `None` if the tables do not show the group's coordinator; `Some(None)` if the group has none.
fn coordinator(tables: &Tables, group: &Group) -> Option<Option<u32>> {
    let coordinator = tables.coordinator_of(group);
    (coordinator.is_some() || tables.offsets_partition_of(group).is_some()).then_some(coordinator)
}

fn moved(id: &str, from: Option<u32>, to: Option<u32>) -> Move {
    let key = match to {
        Some(_) => keys::TABLES_MOVED_LEADER,
        None => keys::TABLES_MOVED_OFFLINE,
    };
    Move {
        group_id: id.into(),
        handover: Arc::new(Handover {
            from: from.map(|id| id.to_string().into()),
            to: to.map(|id| id.to_string().into()),
            tier: None,
            reason: Message::new(key),
            rule: RuleId::Coordinator(rules::ELECTION),
        }),
    }
}
