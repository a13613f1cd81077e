//! The user's changes, and the list of actions that results from them.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;

use orrery_measure::ownership::Workload;
use orrery_model::base::time::Millis;
use orrery_model::base::undo::UndoStack;
use orrery_scenario::walkthrough;

use super::Action;
use super::design::TimedDesign;
use super::origin::Origin;
use super::rolling::is_rolling_restart;
use super::workload::with_rates;

/// What one undo step changes.
#[derive(Clone, Debug, PartialEq)]
pub enum Change {
    /// Adds actions.
    Insert {
        /// Their place among other actions of the same time.
        index: usize,
        /// The new actions.
        actions: Vec<Arc<Action>>,
    },
    /// Changes or removes an action.
    Replace {
        /// The index of the old action.
        index: usize,
        /// The actions that replace it, if any.
        actions: Vec<Arc<Action>>,
    },
    /// Selects a rule variant for the whole session.
    Rule {
        /// The rule id.
        rule: String,
        /// The variant.
        variant: String,
    },
    /// Sets the rates of all consumers so far that have a workload.
    Workload(Workload),
}

#[derive(Clone, Debug)]
pub(super) struct EditHistory {
    pub(super) origin: Arc<Origin>,
    /// The end of the session before the first change.
    pub(super) end: Millis,
    /// Each change and the end of the session after it.
    pub(super) changes: UndoStack<(Change, Millis)>,
    /// The indexes of the changes that are one undo step with the change before them.
    pub(super) joined: BTreeSet<usize>,
    /// Not affected by undo.
    pub(super) walkthrough: Arc<[walkthrough::Step]>,
}

/// The origin with the applied changes.
#[derive(Clone, Debug)]
pub(super) struct Script {
    /// Sorted by time.
    pub(super) actions: Vec<Arc<Action>>,
    /// The actions of each rolling restart, with any that were inserted into it.
    pub(super) rolling_restarts: Vec<Range<usize>>,
    pub(super) design: TimedDesign,
    pub(super) end: Millis,
}

impl EditHistory {
    pub(super) fn new(origin: Origin, end: Millis) -> Self {
        Self {
            origin: Arc::new(origin),
            end,
            changes: UndoStack::new(),
            joined: BTreeSet::new(),
            walkthrough: Arc::default(),
        }
    }

    /// Adds changes as one undo step, in place of the undone ones.
    pub(super) fn push(&mut self, changes: impl IntoIterator<Item = Change>, end: Millis) {
        let first = self.changes.cursor();
        for change in changes {
            if self.changes.cursor() == first {
                self.joined.retain(|index| *index < first);
            } else {
                self.joined.insert(self.changes.cursor());
            }
            self.changes.push((change, end));
        }
    }

    pub(super) fn undo(&mut self) {
        while self.changes.undo() && self.joined.contains(&self.changes.cursor()) {}
    }

    pub(super) fn redo(&mut self) {
        while self.changes.redo() && self.joined.contains(&self.changes.cursor()) {}
    }

    pub(super) fn set_end(&mut self, end: Millis) {
        let last = self.changes.last_applied_mut();
        *last.map_or(&mut self.end, |(_, end)| end) = end;
    }

    pub(super) fn script(&self) -> Script {
        let mut script = Script {
            actions: self.origin.actions.clone(),
            rolling_restarts: Vec::new(),
            design: self.origin.design(),
            end: self.end,
        };
        for (change, end) in self.changes.applied() {
            script.apply(change);
            script.end = *end;
        }
        script.end = script.end.max(script.last_action_at());
        let edits = self.changes.applied().iter().map(|(change, _)| change.actions());
        let restarts = edits.filter(|actions| is_rolling_restart(actions)).filter_map(|actions| {
            Some(script.index_of(actions.first()?)?..script.index_of(actions.last()?)? + 1)
        });
        script.rolling_restarts = restarts.collect();
        script
    }
}

impl Script {
    fn apply(&mut self, change: &Change) {
        match change {
            Change::Insert { index, actions } => self.insert(*index, actions),
            Change::Replace { index, actions } => {
                if *index < self.actions.len() {
                    self.actions.remove(*index);
                }
                self.insert(*index, actions);
            }
            // A later release may have stored a rule that this one does not know.
            Change::Rule { rule, variant } => self.design.apply(rule, variant),
            Change::Workload(workload) => {
                for action in &mut self.actions {
                    *action = with_rates(action, *workload);
                }
            }
        }
    }

    /// Inserts each action as close to `index` as its time allows.
    fn insert(&mut self, mut index: usize, actions: &[Arc<Action>]) {
        for action in actions {
            let earliest = self.actions.partition_point(|other| other.at < action.at);
            let latest = self.actions.partition_point(|other| other.at <= action.at);
            index = index.clamp(earliest, latest);
            self.actions.insert(index, action.clone());
            index += 1;
        }
    }

    pub(super) fn index_of(&self, action: &Arc<Action>) -> Option<usize> {
        self.actions.iter().position(|other| Arc::ptr_eq(other, action))
    }

    /// The actions of the rolling restart that an action is part of.
    pub(super) fn rolling_restart_of(&self, action: usize) -> Option<Range<usize>> {
        let mut restarts = self.rolling_restarts.iter();
        restarts.find(|actions| actions.contains(&action)).cloned()
    }

    pub(super) fn last_action_at(&self) -> Millis {
        self.actions.last().map_or(0, |action| action.at)
    }
}

impl Change {
    /// Whether it adds the steps of a rolling restart.
    #[must_use]
    pub fn is_rolling_restart(&self) -> bool {
        is_rolling_restart(self.actions())
    }

    /// The actions that it adds.
    #[must_use]
    pub fn actions(&self) -> &[Arc<Action>] {
        match self {
            Self::Insert { actions, .. } | Self::Replace { actions, .. } => actions,
            Self::Rule { .. } | Self::Workload(_) => &[],
        }
    }
}
