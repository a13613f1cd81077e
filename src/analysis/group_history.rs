//! The coordinators of one group over a sequence of edits.

use std::sync::Arc;

use crate::base::cast::{u32_of, usize_of};
use crate::base::time::Millis;
use crate::kaas::cluster::Cluster;
use crate::kaas::movement::{self, Move};
use crate::kaas::ownership::Tier;
use crate::protocol::event::EventKind;
use crate::scenario::editing::EditHistory;

/// A period in which a group has the same coordinator, or none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Term {
    /// The virtual time at which it starts.
    pub at: Millis,
    /// The number of edits before it starts.
    pub steps: u32,
    /// The version of the assignment in force, if any.
    pub version: Option<i64>,
    /// The coordinator, if any.
    pub broker: Option<Arc<str>>,
    /// Whether the group is pinned or placed by hash.
    pub tier: Tier,
    /// The move that ended the previous term. `None` for the first term.
    pub moved: Option<Move>,
}

impl EditHistory {
    /// The group's coordinators up to the cursor, oldest first.
    #[must_use]
    pub fn terms(&self, group: &str) -> Vec<Term> {
        let id = [Arc::from(group)];
        let mut terms: Vec<Term> = Vec::new();
        for steps in 0..=self.cursor() {
            let after = self.after(steps).in_force();
            let moved = steps.checked_sub(1).and_then(|last| {
                let before = self.after(last).in_force();
                let unchanged = match (before, after) {
                    (Some(before), Some(after)) => Arc::ptr_eq(before, after),
                    (before, after) => before.is_none() && after.is_none(),
                };
                let (before, after) = (before.map(|view| &**view), after.map(|view| &**view));
                (!unchanged).then(|| movement::moves(before, after, &id).pop())?
            });
            if steps > 0 && moved.is_none() {
                continue;
            }
            let owner = after.map(|view| view.owner(group));
            terms.push(Term {
                at: self.loaded_at(steps),
                steps,
                version: after.map(|view| view.assignment().assignment_version),
                broker: owner.and_then(|owner| owner.broker).map(Arc::from),
                tier: owner.map_or(Tier::None, |owner| owner.tier),
                moved,
            });
        }
        terms
    }

    /// The nearest position at which the cluster satisfies `holds`, searching backwards first.
    #[must_use]
    pub fn nearest(&self, holds: impl Fn(&Cluster) -> bool) -> Option<u32> {
        let mut before = (0..=self.cursor()).rev();
        let mut after = self.cursor()..=u32_of(self.steps().len());
        let is_there = |steps: &u32| holds(self.after(*steps));
        before.find(is_there).or_else(|| after.find(is_there))
    }

    /// When a broker first loaded an assignment during the edit, otherwise the time of the edit.
    fn loaded_at(&self, steps: u32) -> Millis {
        let step = steps.checked_sub(1).map(usize_of);
        let Some(step) = step.and_then(|at| self.steps().get(at)) else {
            return 0;
        };
        let mut events = step.events.iter();
        let loaded_at =
            events.find(|event| matches!(event.what, EventKind::AssignmentApplied { .. }));
        loaded_at.map_or(step.at, |event| event.at)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kaas::assignment::Health;
    use crate::kaas::command::Setup;
    use crate::scenario::editing::Edit;

    #[test]
    fn a_group_has_one_term_for_each_coordinator() {
        let mut history = EditHistory::new(Setup::default()).unwrap();
        let health = |health| Edit::SetHealth {
            broker: "kaas-1".to_owned(),
            health,
        };
        let groups = vec!["search".to_owned()];
        for edit in [
            Edit::Touch { groups },
            Edit::Advance { ms: 500 },
            health(Health::Dead),
            Edit::Advance { ms: 500 },
            health(Health::Alive),
        ] {
            history.push(edit).unwrap();
        }
        let told: Vec<_> = history
            .terms("search")
            .into_iter()
            .map(|term| {
                (
                    term.at,
                    term.steps,
                    term.version,
                    term.broker.unwrap(),
                    term.moved.is_some(),
                )
            })
            .collect();
        assert_eq!(
            told,
            [
                (0, 0, Some(1), "kaas-1".into(), false),
                (500, 3, Some(2), "kaas-2".into(), true),
                (1_000, 5, Some(3), "kaas-1".into(), true),
            ]
        );
    }

    #[test]
    fn the_nearest_step_is_sought_backwards_first() {
        let mut history = EditHistory::new(Setup::default()).unwrap();
        for group in ["a", "b"] {
            let groups = vec![group.to_owned()];
            history.push(Edit::Touch { groups }).unwrap();
        }
        let nearest = |history: &EditHistory, group: &str| history.nearest(|c| c.has_group(group));
        history.seek(1);
        assert_eq!(nearest(&history, "a"), Some(1));
        assert_eq!(nearest(&history, "b"), Some(2));
        assert_eq!(nearest(&history, "c"), None);
    }
}
