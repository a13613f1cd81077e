//! Which groups exist after each edit, and which of them changed coordinator.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::{Edit, Session};
use crate::kaas::cluster::{Cluster, offsets_group};
use crate::kaas::command::Command;
use crate::kaas::movement::{self, Move};
use crate::kaas::ownership::View;
use crate::protocol::event::{Event, EventKind};

/// How many groups changed hands in a step: their clients are sent to another coordinator after it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Turnover {
    /// How many groups.
    pub moved: u32,
    /// What brokers gained and lost, each that did.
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

impl Session {
    /// Every group after so many steps, in order: also one whose last trace went with the memory of
    /// a broker. Its clients are still there.
    pub fn groups(&self, steps: u32) -> impl Iterator<Item = &Arc<str>> {
        let traced = self.after(steps).group_ids();
        traced.union(self.untraced(steps))
    }

    /// Groups that changed hands in the last step, by group id.
    #[must_use]
    pub fn moved(&self) -> Vec<Move> {
        let (before, after) = self.in_force();
        let (before, after) = (before.map(|view| &**view), after.map(|view| &**view));
        let handed = self.handed().into_iter().map(|(group, ..)| group);
        movement::moves(before, after, handed)
    }

    /// How many groups changed hands in the last step, and what brokers gained and lost by that.
    #[must_use]
    pub fn turnover(&self) -> Turnover {
        let mut turnover = Turnover::default();
        for (_, from, to) in self.handed() {
            turnover.moved += 1;
            turnover.add(to, 1, 0);
            turnover.add(from, 0, 1);
        }
        turnover
    }

    /// Groups that changed hands in the last step, with the coordinators before and after it.
    fn handed(&self) -> Vec<(&Arc<str>, Option<&str>, Option<&str>)> {
        let (before, after) = self.in_force();
        let is_same = match (before, after) {
            (Some(before), Some(after)) => Arc::ptr_eq(before, after),
            (before, after) => before.is_none() && after.is_none(),
        };
        if is_same {
            return Vec::new();
        }
        let (traced, untraced) = (self.cluster().group_ids(), self.untraced(self.cursor()));
        let groups = self.groups(self.cursor().saturating_sub(1));
        let handed = groups.filter_map(|group| {
            let [from, to] = [before, after].map(|view| view?.coordinator(group));
            let is_there = || traced.contains(group) || untraced.contains(group);
            (from != to && is_there()).then_some((group, from, to))
        });
        handed.collect()
    }

    /// By which assignment clients were sent before the last step, and are sent now.
    fn in_force(&self) -> (Option<&Arc<View>>, Option<&Arc<View>>) {
        let before = self.after(self.cursor().saturating_sub(1));
        (before.in_force(), self.cluster().in_force())
    }

    fn untraced(&self, steps: u32) -> &BTreeSet<Arc<str>> {
        static NONE: BTreeSet<Arc<str>> = BTreeSet::new();
        self.step(steps).map_or(&NONE, |step| &step.untraced)
    }

    /// Groups without a trace in the cluster after an edit, except those that somebody deleted or
    /// took out of the volume by hand.
    pub(super) fn untraced_by(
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
        let mut there = after.group_ids().iter().peekable();
        let mut is_untraced = |group: &&Arc<str>| {
            while there.next_if(|other| *other < *group).is_some() {}
            there.next_if(|other| *other == *group).is_none()
        };
        let mut untraced: BTreeSet<Arc<str>> = match by_hand {
            None => self
                .groups(self.cursor())
                .filter(is_untraced)
                .cloned()
                .collect(),
            Some(removed) => {
                let before = self.untraced(self.cursor()).iter();
                let kept = before.filter(|group| Some(&***group) != removed && is_untraced(group));
                kept.cloned().collect()
            }
        };
        if untraced.is_empty() {
            return untraced;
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
            untraced.remove(*group);
        }
        untraced
    }
}

impl Turnover {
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
