//! The lifecycle of the groups in a broker's memory: creation, timers and removal.
//!
//! Source: kaas-rs/kaas 44f5471, manager.rs.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::coordinator::Broker;
use super::group::Group;
use super::offsets::Fence;
use super::rules;
use super::turn::{Due, GroupContext, HandlerContext};
use crate::protocol::event::EventKind;
use crate::protocol::rules::RuleRef;

impl Broker {
    /// Creates the group in memory and loads its offsets file, unless the group is already present.
    pub(crate) fn create(&mut self, turn: &mut HandlerContext<'_>, id: &Arc<str>) {
        if self.resident.contains_key(id) {
            return;
        }
        Arc::make_mut(&mut self.resident).insert(id.clone(), Arc::default());
        turn.event(Some(id), EventKind::GroupCreated, rules::LAZY_CREATION);
        self.offsets.load(turn, id);
    }

    /// Drops a group from memory. Returns whether it was present.
    pub(crate) fn relinquish(
        &mut self,
        turn: &mut HandlerContext<'_>,
        id: &Arc<str>,
        rule: &'static RuleRef,
    ) -> bool {
        let there = self.work(turn, id, |work| work.relinquish(rule));
        if there {
            Arc::make_mut(&mut self.resident).remove(id);
        }
        there
    }

    /// Handles an expired timer.
    pub(crate) fn due(&mut self, turn: &mut HandlerContext<'_>, due: &Due) {
        match due {
            Due::Session { group, member } => {
                self.work(turn, group, |work| work.session_over(member));
            }
            Due::Round { group } => {
                self.work(turn, group, |work| work.end_round(true));
            }
            Due::Arrival(_) => {}
        }
    }

    /// Removes a deleted topic's offsets from every group that this broker coordinates.
    pub(crate) fn purge(&mut self, turn: &mut HandlerContext<'_>, topic: &str) {
        let stamp = self.stamp();
        let mut groups = self.offsets.groups();
        groups.extend(turn.place.files.offsets_groups());
        let groups: BTreeSet<Arc<str>> = groups
            .into_iter()
            .filter(|group| self.accepts(group))
            .collect();
        for group in groups {
            self.offsets.purge(turn, &group, topic, stamp);
        }
    }

    /// Runs a handler on a group in memory. Returns whether the group is present.
    pub(super) fn work(
        &mut self,
        turn: &mut HandlerContext<'_>,
        id: &Arc<str>,
        work: impl FnOnce(&mut GroupContext<'_, '_>),
    ) -> bool {
        if !self.resident.contains_key(id) {
            return false;
        }
        if let Some(group) = Arc::make_mut(&mut self.resident).get_mut(id) {
            let group: &mut Group = Arc::make_mut(group);
            work(&mut GroupContext { id, group, turn });
        }
        true
    }

    /// Returns the fence to write into offsets files: the loaded assignment's epoch and version, or
    /// zeros.
    pub(crate) fn stamp(&self) -> Fence {
        let applied = self.applied.as_ref().map(|view| view.assignment());
        applied.map_or_else(Fence::default, |applied| Fence {
            controller_epoch: applied.controller_epoch,
            assignment_version: applied.assignment_version,
        })
    }
}
