//! The lifecycle of the groups in a broker's memory: creation, timers and removal.
//!
//! Source: kaas-rs/kaas 44f5471, manager.rs.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::context::{GroupContext, HandlerContext, TimerKind};
use super::coordinator::Broker;
use super::group::Group;
use super::offsets::Fence;
use super::rules;
use crate::protocol::event::EventKind;
use crate::protocol::rules::RuleRef;
use crate::protocol::version::Behaviour;

impl Broker {
    /// Creates the group in memory and loads its offsets file, unless the group is already present.
    pub(crate) fn create(&mut self, context: &mut HandlerContext<'_>, id: &Arc<str>) {
        if self.resident.contains_key(id) {
            return;
        }
        Arc::make_mut(&mut self.resident).insert(id.clone(), Arc::default());
        context.emit(Some(id), EventKind::GroupCreated, rules::LAZY_CREATION);
        self.offsets.on_first_join(context, id);
    }

    /// Drops a group from memory. Returns whether it was present.
    pub(crate) fn relinquish(
        &mut self,
        context: &mut HandlerContext<'_>,
        id: &Arc<str>,
        rule: &'static RuleRef,
    ) -> bool {
        let existed = self.with_group(context, id, |handler| handler.relinquish(rule));
        if existed {
            Arc::make_mut(&mut self.resident).remove(id);
        }
        existed
    }

    /// Handles an expired timer.
    pub(crate) fn on_timer(&mut self, context: &mut HandlerContext<'_>, due: &TimerKind) {
        match due {
            TimerKind::Session { group, member } => {
                self.with_group(context, group, |handler| handler.expire_session(member));
            }
            TimerKind::JoinPhase { group } => {
                self.with_group(context, group, |handler| handler.complete_join_phase(true));
            }
            TimerKind::Arrival(_) | TimerKind::Lease | TimerKind::ControllerGrace => {}
        }
    }

    /// Removes a deleted topic's offsets from every group that this broker coordinates, if the group is
    /// in memory or has a file.
    pub(crate) fn purge(&mut self, context: &mut HandlerContext<'_>, topic: &str) {
        let fence = self.fence();
        if context.has(Behaviour::ChecksPartitions) {
            self.offsets.purge_staged(topic);
        }
        let mut groups = Vec::from_iter(self.resident.keys().cloned());
        groups.extend(context.env.files.offsets_groups());
        let groups: BTreeSet<Arc<str>> =
            groups.into_iter().filter(|group| self.accepts(group)).collect();
        for group in groups {
            self.offsets.purge(context, &group, topic, fence);
        }
    }

    /// Runs a handler on a group in memory. Returns whether the group is present.
    pub(super) fn with_group(
        &mut self,
        context: &mut HandlerContext<'_>,
        id: &Arc<str>,
        run: impl FnOnce(&mut GroupContext<'_, '_>),
    ) -> bool {
        if !self.resident.contains_key(id) {
            return false;
        }
        if let Some(group) = Arc::make_mut(&mut self.resident).get_mut(id) {
            let group: &mut Group = Arc::make_mut(group);
            run(&mut GroupContext { id, group, context });
        }
        true
    }

    /// Returns the fence to write into offsets files: the loaded assignment's epoch and version, or
    /// zeros.
    pub(crate) fn fence(&self) -> Fence {
        let applied = self.applied.as_ref().map(|view| view.assignment());
        applied.map_or_else(Fence::default, |applied| Fence {
            controller_epoch: applied.controller_epoch,
            assignment_version: applied.assignment_version,
        })
    }
}
