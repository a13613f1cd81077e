//! What has decided where a kaas group is: a pin, the hash or the fallback.

use orrery_model::base::collect::Collect;
use orrery_model::kaas::ownership::View;
use orrery_model::protocol::event::{Cause, Event, EventKind};
use orrery_scenario::AssignmentChange;

use crate::Scene;

/// The part of kaas' lookup that has chosen a group's broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Decider {
    /// The hash over the broker set.
    Hash,
    /// The fallback among the alive brokers, because the hash selects one that is not alive.
    Fallback,
    /// A pin in `assignment.json`.
    Pin,
}

impl Decider {
    /// The name by which messages select it.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Hash => "hash",
            Self::Fallback => "fallback",
            Self::Pin => "pin",
        }
    }

    /// What has moved a group when brokers went from the assignment `before` to `after`.
    ///
    /// The controller pins a group where the hash or the fallback has put it, and such a pin decides nothing.
    /// `is_repicked` says whether it has replaced the group's earlier pin in that way.
    fn of_move(before: Option<&View>, after: &View, group: &str, is_repicked: bool) -> Self {
        let had_pin = before.is_some_and(|before| before.entry(group).is_some());
        let is_recorded = after.owner(group).agrees() && (is_repicked || !had_pin);
        if after.entry(group).is_some() && !is_recorded {
            Self::Pin
        } else if after.route(group).alternate.is_some() {
            Self::Fallback
        } else {
            Self::Hash
        }
    }
}

impl Scene {
    /// Gives each moved group the cause of its last move, from the assignment that made that move.
    /// `changes` and `events` are those of the run up to this scene.
    #[must_use]
    pub fn with_causes(mut self, changes: &[AssignmentChange], events: &[Event]) -> Self {
        if self.moved == 0 {
            return self;
        }
        let mut loaded = Vec::from_iter(changes.iter().map(|change| change.in_force.as_deref()));
        loaded.dedup_by_key(|view| view.map(std::ptr::from_ref));
        let repicks = events.iter().filter_map(repick).into_set();
        for group in self.groups.iter_mut().filter(|group| group.moved) {
            let (id, here) = (&*group.id, group.coordinator.as_deref());
            let was_elsewhere =
                |view: &Option<&View>| view.and_then(|view| view.coordinator(id)) != here;
            let last = loaded.iter().rposition(was_elsewhere);
            let Some(&[before, Some(after)]) = last.and_then(|last| loaded.get(last..last + 2))
            else {
                continue;
            };
            // Brokers may have skipped the version in which the controller decided.
            let mut earlier = repicks.range((id, i64::MIN)..=(id, version(after)));
            let is_repicked = (earlier.next_back())
                .is_some_and(|(_, decided)| Some(*decided) > before.map(version));
            group.moved_by = Some(Decider::of_move(before, after, id, is_repicked));
        }
        self
    }
}

/// The group whose pin the controller has replaced in this event, and the version that has the new pin.
fn repick(event: &Event) -> Option<(&str, i64)> {
    match (&event.what, &event.because) {
        (EventKind::EntryRepicked { .. }, Cause::Recompute { version }) => {
            Some((event.group.as_deref()?, *version))
        }
        _ => None,
    }
}

fn version(view: &View) -> i64 {
    view.assignment().assignment_version
}
