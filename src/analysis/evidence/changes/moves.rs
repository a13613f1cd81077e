//! The running groups of kaas whose move fell between two distant snapshots.
//!
//! The first commit after a move can erase or rewind offsets, and a later one replaces them. Only snapshots that are close together show that.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::volume::Volume;
use orrery_model::kaas::ownership::View;

use crate::evidence::view_of;

/// The default of `auto.commit.interval.ms`, after which an erased offset is replaced.
const CLOSE_MS_MAX: u64 = 5_000;

#[derive(Default)]
pub struct Moves {
    /// The assignment and the pods of the last snapshot.
    last: Option<(View, Extras)>,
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
        if let Some((old_view, old_extras)) = &self.last {
            let times = old_extras.time.zip(extras.time);
            let apart_ms = times.map(|(old, new)| new.unix_ms().abs_diff(old.unix_ms()));
            let restarted = old_extras.changed_pods(extras);
            // A broker that is alone has no cache that another can make stale.
            let is_harmless = volume.version.surely(|kaas| kaas.loads_on_use)
                && [old_view, &view]
                    .iter()
                    .all(|own| own.brokers().ids().len() <= 1);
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
        self.last = Some((view, extras.clone()));
    }
}
