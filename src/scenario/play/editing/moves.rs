//! Which groups exist after each edit, and which of them changed coordinator.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::{Edit, EditHistory};
use crate::kaas::cluster::{Cluster, offsets_group};
use crate::kaas::command::Command;
use crate::kaas::movement::{self, Move};
use crate::kaas::ownership::View;
use crate::protocol::event::{Event, EventKind};

/// The coordinator changes that one edit caused.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MoveCounts {
    /// The number of groups that moved.
    pub moved: u32,
    /// Each broker that gained or lost a group.
    pub brokers: Vec<Balance>,
}

/// What a broker gained and lost in a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Balance {
    /// The broker.
    pub broker: Arc<str>,
    /// Groups that it coordinates now and did not before.
    pub gained: u32,
    /// Groups that it coordinated before and does not now.
    pub lost: u32,
}

impl EditHistory {
    /// The groups at a position, sorted. A group that existed only in a killed broker's memory is
    /// included, because its consumers still exist.
    pub fn groups(&self, steps: u32) -> impl Iterator<Item = &Arc<str>> {
        let present = self.after(steps).group_ids();
        present.union(self.absent(steps))
    }

    /// The groups that the last edit moved, sorted by id.
    #[must_use]
    pub fn moved(&self) -> Vec<Move> {
        let (before, after) = self.in_force();
        let (before, after) = (before.map(|view| &**view), after.map(|view| &**view));
        let moved = self
            .changed_coordinator()
            .into_iter()
            .map(|(group, ..)| group);
        movement::moves(before, after, moved)
    }

    /// Counts the groups that the last edit moved, in total and per broker.
    #[must_use]
    pub fn turnover(&self) -> MoveCounts {
        let mut turnover = MoveCounts::default();
        for (_, from, to) in self.changed_coordinator() {
            turnover.moved += 1;
            turnover.add(to, 1, 0);
            turnover.add(from, 0, 1);
        }
        turnover
    }

    /// The groups that the last edit moved, each with its old and new coordinator.
    fn changed_coordinator(&self) -> Vec<(&Arc<str>, Option<&str>, Option<&str>)> {
        let (before, after) = self.in_force();
        let is_same = match (before, after) {
            (Some(before), Some(after)) => Arc::ptr_eq(before, after),
            (before, after) => before.is_none() && after.is_none(),
        };
        if is_same {
            return Vec::new();
        }
        let (present, absent) = (self.cluster().group_ids(), self.absent(self.cursor()));
        let groups = self.groups(self.cursor().saturating_sub(1));
        let moved = groups.filter_map(|group| {
            let [from, to] = [before, after].map(|view| view?.coordinator(group));
            let is_present = || present.contains(group) || absent.contains(group);
            (from != to && is_present()).then_some((group, from, to))
        });
        moved.collect()
    }

    /// The assignments in force before and after the last edit.
    fn in_force(&self) -> (Option<&Arc<View>>, Option<&Arc<View>>) {
        let before = self.after(self.cursor().saturating_sub(1));
        (before.in_force(), self.cluster().in_force())
    }

    fn absent(&self, steps: u32) -> &BTreeSet<Arc<str>> {
        static NONE: BTreeSet<Arc<str>> = BTreeSet::new();
        self.step(steps).map_or(&NONE, |step| &step.absent)
    }

    /// The groups that are absent from the cluster after an edit, except those removed by DeleteGroups
    /// or by editing the volume.
    pub(super) fn absent_after(
        &self,
        edit: &Edit,
        events: &[Event],
        after: &Cluster,
    ) -> BTreeSet<Arc<str>> {
        let by_hand = match edit {
            Edit::Command { command } => match command {
                Command::RemoveFile { path } => Some(offsets_group(path)),
                Command::SetAssignment { .. } | Command::PutFile { .. } => Some(None),
                _ => None,
            },
            _ => None,
        };
        let mut present = after.group_ids().iter().peekable();
        let mut is_absent = |group: &&Arc<str>| {
            while present.next_if(|other| *other < *group).is_some() {}
            present.next_if(|other| *other == *group).is_none()
        };
        let mut absent: BTreeSet<Arc<str>> = match by_hand {
            None => self
                .groups(self.cursor())
                .filter(is_absent)
                .cloned()
                .collect(),
            Some(removed) => {
                let before = self.absent(self.cursor()).iter();
                let kept = before.filter(|group| Some(&***group) != removed && is_absent(group));
                kept.cloned().collect()
            }
        };
        if absent.is_empty() {
            return absent;
        }
        let mut deleted: BTreeSet<&Arc<str>> = BTreeSet::new();
        for event in self.events().chain(events) {
            match (&event.what, &event.group) {
                (EventKind::GroupRemoved, Some(group)) => drop(deleted.insert(group)),
                (EventKind::GroupCreated, Some(group)) => drop(deleted.remove(group)),
                _ => {}
            }
        }
        for group in deleted.iter() {
            absent.remove(*group);
        }
        absent
    }
}

impl MoveCounts {
    fn add(&mut self, broker: Option<&str>, gained: u32, lost: u32) {
        let Some(broker) = broker else { return };
        match self.brokers.iter_mut().find(|own| *own.broker == *broker) {
            Some(own) => (own.gained, own.lost) = (own.gained + gained, own.lost + lost),
            None => self.brokers.push(Balance {
                broker: Arc::from(broker),
                gained,
                lost,
            }),
        }
    }
}
