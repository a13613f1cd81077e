//! Commands that add, remove and pin groups from outside the cluster.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::{ASSIGNMENT, Cluster};
use crate::base::collect::Collect;
use crate::base::error::ModelError;
use crate::base::sort::Sort;
use crate::kaas::assignment::{Assignment, GroupEntry};
use crate::kaas::files::Content;
use crate::protocol::event::{Cause, EventKind, RejectionReason};
use crate::protocol::rules::RuleId;

impl Cluster {
    /// Creates the groups in their coordinators' memory.
    pub(super) fn add_groups(&mut self, groups: &[String]) -> Result<(), ModelError> {
        if let Some(group) = groups.iter().find(|id| self.discover_coordinator(id).is_none()) {
            return Err(ModelError::Unserved { group: group.clone() });
        }
        groups.iter().try_for_each(|group| self.touch(group, None))
    }

    /// Writes an empty offsets file for each group that has none.
    pub(super) fn add_inactive_groups(&mut self, groups: &[String]) -> Result<(), ModelError> {
        let paths = groups.iter().map(|group| {
            let path = self.design.version.offsets_path(group);
            path.ok_or_else(|| ModelError::InvalidFileName { group: group.clone() })
        });
        for path in paths.collect::<Result<Vec<_>, _>>()? {
            if self.file_text(&path).is_none() {
                self.put_text(&path, r#"{"offsets":{}}"#);
            }
        }
        Ok(())
    }

    /// Removes the groups from all brokers' memory and from the volume.
    pub(super) fn remove_groups(&mut self, groups: &[String]) -> Result<(), ModelError> {
        for group in groups {
            let group = Arc::from(group.as_str());
            if let Some(path) = self.design.version.offsets_path(&group) {
                self.remove_file(&path);
            }
            for id in self.live() {
                self.with_broker(&id, Cause::Command, |broker, context| {
                    broker.relinquish(context, &group, crate::kaas::rules::DELETE_GROUP);
                    broker.offsets.forget_group(&group);
                });
            }
            self.emit(
                None,
                Some(&group),
                EventKind::GroupRemoved,
                &Cause::Command,
                RuleId::Outside,
            );
        }
        let is_pinned =
            |group: &String| self.reference().is_some_and(|view| view.entry(group).is_some());
        match groups.iter().any(is_pinned) {
            true => self.pin(groups, None),
            false => Ok(()),
        }
    }

    /// Writes the next version of `assignment.json` with the groups pinned or unpinned.
    pub(super) fn pin(
        &mut self,
        groups: &[String],
        broker: Option<&str>,
    ) -> Result<(), ModelError> {
        let broker = broker.map(|id| self.require_broker(id)).transpose()?;
        let view = self.reference().ok_or(ModelError::NoAssignment)?;
        let mut file = self.raised(Assignment::clone(view.assignment()));
        let changed: BTreeSet<&str> = groups.iter().map(String::as_str).into_set();
        let entries = &mut file.consumer_groups;
        entries.retain(|entry| !changed.contains(&*entry.group_id));
        entries.extend(changed.into_iter().filter_map(|group| {
            Some(GroupEntry {
                group_id: group.into(),
                broker: broker.clone()?,
                epoch: view.entry_of(group).map_or(1, |entry| entry.epoch.saturating_add(1)),
                extra: Vec::new(),
            })
        }));
        entries.order_by(|one, other| one.group_id.cmp(&other.group_id));
        self.put(ASSIGNMENT, Content::Assignment(Arc::new(file)), &Cause::Command);
        self.reload_controller();
        Ok(())
    }

    /// Replaces the controller's in-memory assignment with the file, if that is valid.
    pub(super) fn reload_controller(&mut self) {
        let file = self.file_view().map(|view| view.assignment().clone());
        if let (Some(controller), Some(file)) = (&mut self.controller, file) {
            controller.version = file.assignment_version;
            controller.previous = Some(file);
        }
    }

    /// Returns the lowest version above those of the file and of the loaded assignment.
    pub fn next_version(&self) -> i64 {
        let views = self.file_view().into_iter().chain(self.in_force());
        let newest = views.map(|view| view.assignment().assignment_version).max();
        newest.unwrap_or_default().saturating_add(1)
    }

    /// Raises the version and the controller epoch as far as brokers need to accept the file.
    pub fn raised(&self, file: Assignment) -> Assignment {
        Assignment {
            assignment_version: file.assignment_version.max(self.next_version()),
            controller_epoch: file.controller_epoch.max(self.lease.epoch),
            ..file
        }
    }

    /// Returns why no running broker would load the file, or `None` if one would or none runs.
    pub fn rejection_of(&self, file: &Assignment) -> Option<RejectionReason> {
        let running = self.brokers.values().filter(|broker| broker.reads());
        let reasons = running.map(|broker| broker.accepts_file(file, self.lease.epoch).err());
        reasons.reduce(Option::and)?
    }
}
