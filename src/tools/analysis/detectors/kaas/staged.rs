//! Checks of the offsets that transactions have staged in a group's file.

use std::collections::BTreeMap;

use orrery_input::volume::{GroupFile, Volume};
use orrery_model::base::collect::Collect;
use orrery_model::base::json::Path;
use orrery_model::kaas::offsets::{OffsetsFile, PENDING, Staged};
use orrery_model::kaas::ownership::View;
use orrery_model::kaas::transaction_files::TransactionState::{
    CompleteCommit, Ongoing, PrepareCommit,
};
use orrery_model::protocol::version::Behaviour;

use super::transactions::{SlotEntry, suffix_for, transactions};
use crate::evidence::clock::Clock;
use crate::evidence::slots::SlotCount;
use crate::problem::Problem;
use crate::problem::facts::MarkerType::{Abort, Commit};
use crate::registry::{OFFSETS_FILE_REFUSED, STAGED_OFFSETS_STRANDED};

pub(super) fn findings(
    volume: &Volume,
    view: Option<&View>,
    clock: &Clock,
    slots: SlotCount,
) -> Vec<Problem> {
    let producers = transactions(volume, slots).map(|txn| (txn.state.producer_id, txn)).into_map();
    let stages = volume.version.may_have(Behaviour::StagesInFile);
    let mut found = Vec::new();
    for group in &volume.groups {
        let Some((file, pending)) =
            group.content.loaded().and_then(|file| Some((file, file.pending.as_ref()?)))
        else {
            continue;
        };
        let new = |kind| Problem::new(kind, &group.path).with_group(&group.group_id);
        if let (Err(error), true) = (&pending.entries, stages) {
            found.push(new(OFFSETS_FILE_REFUSED).with_error(error));
        }
        let stranded = file.staged().map(|(id, staged)| (id, staged, producers.get(&id).copied()));
        let stranded = Vec::from_iter(stranded.filter(|(_, staged, txn)| match stages {
            true => !txn.is_some_and(|txn| is_in_flight(txn, group, staged, view, clock)),
            // An older release drops the field, which loses only offsets that are ahead.
            false => is_ahead(file, staged),
        }));
        // One repair serves all entries of the group.
        let are_committed = are_higher_offsets_committed(file, &producers);
        let ids = Vec::from_iter(stranded.iter().filter_map(|(.., txn)| txn.map(|txn| txn.id)));
        let suffix = view.and_then(|view| suffix_for(&ids, &group.group_id, view));
        for (producer, staged, txn) in stranded {
            let items = staged.offsets.iter().map(|(key, offset)| format!("{key}={offset}"));
            let finding = new(STAGED_OFFSETS_STRANDED)
                .at(&Path::root().member(PENDING), pending.at)
                .with("producer", producer.to_string())
                .with("variant", if is_ahead(file, staged) { "ahead" } else { "behind" })
                .with("missing", if txn.is_some() { "none" } else { "id" })
                .with_outcome(if are_committed { Commit } else { Abort })
                .with_suffix(suffix)
                .items(&Vec::from_iter(items));
            found.push(txn.iter().fold(finding, |own, txn| own.with_transaction(txn.id)));
        }
    }
    found
}

/// Whether a transaction will settle the entry.
fn is_in_flight(
    txn: SlotEntry<'_>,
    group: &GroupFile,
    staged: &Staged,
    view: Option<&View>,
    clock: &Clock,
) -> bool {
    let id = &group.group_id;
    let is_open = txn.state.state == Ongoing || txn.state.is_prepared();
    // A snapshot reads the slot and the group's file at different moments, so it can miss the transaction of a busy producer.
    let is_missed = || {
        let mut offsets = group.content.loaded().into_iter().flat_map(|own| compared(own, staged));
        [group.modified_ms, txn.file.modified_ms].into_iter().all(|ms| clock.is_recent(ms))
            && offsets.all(|[own, stored]| own >= stored)
    };
    view.is_none_or(|view| view.transaction_owner(txn.id).broker == view.coordinator(id))
        && (is_open && txn.state.groups.contains(id) || is_missed())
}

/// Whether some offsets are staged beyond the stored ones, and the last transaction of each such producer has committed.
fn are_higher_offsets_committed(
    file: &OffsetsFile,
    producers: &BTreeMap<i64, SlotEntry<'_>>,
) -> bool {
    let mut ahead = file.staged().filter(|(_, staged)| is_ahead(file, staged)).peekable();
    ahead.peek().is_some()
        && ahead.all(|(producer, _)| {
            let state = producers.get(&producer).map(|txn| txn.state.state);
            matches!(state, Some(PrepareCommit | CompleteCommit))
        })
}

fn is_ahead(file: &OffsetsFile, staged: &Staged) -> bool {
    compared(file, staged).any(|[own, stored]| own > stored)
}

/// Each staged offset with the stored one, which is -1 if there is none.
fn compared(file: &OffsetsFile, staged: &Staged) -> impl Iterator<Item = [i64; 2]> {
    staged.offsets.iter().map(|(key, offset)| {
        let at = file.offsets.binary_search_by(|stored| stored.key.cmp(key)).ok();
        [*offset, at.and_then(|at| file.offsets.get(at)).map_or(-1, |stored| stored.offset)]
    })
}
