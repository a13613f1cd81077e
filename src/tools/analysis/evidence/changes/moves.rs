//! The running groups of kaas whose move fell between two distant snapshots.
//!
//! The first commit after a move can erase or rewind offsets, and a later one replaces them. Only snapshots that are close together show that.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::volume::Volume;
use orrery_model::base::collect::Collect;
use orrery_model::kaas::assignment::Assignment;
use orrery_model::kaas::ownership::View;
use orrery_model::protocol::version::Behaviour;

use crate::evidence::view_of;

/// The default of `auto.commit.interval.ms`, after which an erased offset is replaced.
const CLOSE_MS_MAX: u64 = 5_000;

#[derive(Default)]
pub struct Moves {
    /// The assignment and the pods of the last snapshot.
    last: Option<(View, Extras)>,
    /// Each broker's next block of producer ids in that snapshot.
    blocks: BTreeMap<String, i64>,
    /// The groups that have moved, and may not have committed to their new coordinator yet.
    moving: BTreeSet<Arc<str>>,
    /// The groups that are not cleared, each with the time between the two snapshots if that is known.
    pub uncleared: BTreeMap<Arc<str>, Option<u64>>,
}

impl Moves {
    /// `groups` has each group that has offsets, and whether it has committed since the last snapshot.
    pub fn add<'g>(
        &mut self,
        (volume, extras): (&Volume, &Extras),
        groups: impl Iterator<Item = (&'g Arc<str>, bool)>,
    ) {
        let Some(view) = view_of(volume) else { return };
        let blocks = volume.producer_ids.iter();
        let blocks = blocks
            .filter_map(|file| Some((file.broker.clone(), file.content.loaded()?.next_block)))
            .into_map();
        if let Some((old_view, old_extras)) = &self.last {
            let times = old_extras.time.zip(extras.time);
            let apart_ms = times.map(|(old, new)| new.unix_ms().abs_diff(old.unix_ms()));
            let mut restarted = old_extras.changed_pods(extras);
            let [old, new] = [old_view, &view].map(View::assignment);
            if old_extras.pods.is_none() || extras.pods.is_none() {
                restarted.extend(started([old, new], [&self.blocks, &blocks]));
            }
            // A broker can also be away while its pod runs on.
            if restarted.is_empty() {
                restarted = without_partitions(old, new);
            }
            // A broker that is alone has no cache that another can make stale.
            let is_harmless = volume.version.surely(Behaviour::LoadsOnUse)
                && [old_view, &view].iter().all(|own| own.brokers().ids().len() <= 1);
            // A group can have moved away and back. A deleted pod also leaves the broker list, which changes the hash.
            let has_moved = |id: &str| {
                let from = old_view.coordinator(id);
                from != view.coordinator(id)
                    || from.is_some_and(|broker| restarted.contains(broker))
                    || !restarted.is_empty() && old_view.entry(id).is_none()
            };
            for (id, has_committed) in groups {
                let was_moving = has_committed && self.moving.remove(id);
                let is_moving = !is_harmless && has_moved(id);
                if is_moving {
                    self.moving.insert(id.clone());
                }
                if has_committed
                    && (was_moving || is_moving)
                    && apart_ms.is_none_or(|ms| ms > CLOSE_MS_MAX)
                {
                    self.uncleared.entry(id.clone()).or_insert(apart_ms);
                }
            }
        }
        (self.last, self.blocks) = (Some((view, extras.clone())), blocks);
    }
}

/// The brokers that have lost all of their partitions in between, as the epochs show even if those have returned.
fn without_partitions(old: &Assignment, new: &Assignment) -> BTreeSet<String> {
    // Leaving and returning take one version each.
    if old.assignment_version.abs_diff(new.assignment_version) < 2 {
        return BTreeSet::new();
    }
    let rows = new.partitions.iter();
    let epochs = rows.map(|row| ((&row.topic, row.partition), row.epoch)).into_map();
    let (mut left, mut stayed) = (BTreeSet::new(), BTreeSet::new());
    for row in &old.partitions {
        match epochs.get(&(&row.topic, row.partition)) {
            Some(epoch) if *epoch > row.epoch => _ = left.insert(&row.broker),
            Some(_) => _ = stayed.insert(&row.broker),
            None => {}
        }
    }
    left.difference(&stayed).map(ToString::to_string).into_set()
}

/// The brokers that may have restarted. One that starts takes a new block of producer ids, and causes a new assignment.
fn started<'b>(
    [old, new]: [&Assignment; 2],
    [old_blocks, blocks]: [&'b BTreeMap<String, i64>; 2],
) -> impl Iterator<Item = String> + use<'b> {
    let has_new_epoch = old.controller_epoch != new.controller_epoch;
    let is_new = has_new_epoch || old.assignment_version != new.assignment_version;
    let renewed = blocks.iter().filter(move |(id, block)| {
        is_new && old_blocks.get(*id).is_some_and(|former| former < *block)
    });
    (renewed.map(|(id, _)| id.clone())).chain(has_new_epoch.then(|| old.controller.clone()))
}
