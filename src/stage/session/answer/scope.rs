//! Which actions an answer is about.

use std::ops::Range;
use std::sync::Arc;

use orrery_model::base::time::Millis;

use crate::rolling::is_rolling_restart;
use crate::{Action, ActionKind, Session};

/// Consumers that start within this time of the first action only populate the cluster.
const STAGGER_MS: Millis = 5_000;
/// The cluster commands that complete a failover by hand.
const FOLLOW_UPS: [&str; 5] =
    ["leader", "electFirst", "electPreferred", "elections", "reloadController"];

/// The actions from `first` up to the position.
pub(super) struct Scope {
    /// The index of the action from which moves are counted.
    pub(super) first: usize,
    /// The time from which the effects on consumers are counted.
    pub(super) start: Millis,
    pub(super) extent: Extent,
}

pub(super) enum Extent {
    /// The last action, with those that it overlaps.
    Action,
    /// A rolling restart.
    Restart(Range<usize>),
    /// The whole run, with the indexes of the actions that the conclusion names.
    Run(Vec<usize>),
}

impl Session {
    pub(super) fn scope(&self) -> Option<Scope> {
        self.whole_run().or_else(|| self.finished_restart()).or_else(|| self.last_action())
    }

    /// The time that the [headline](Self::headline) and its costs cover.
    #[must_use]
    pub fn stretch(&self) -> Range<Millis> {
        self.scope().map_or(0..self.end(), |scope| scope.start..self.now())
    }

    /// The index of the first action that the [headline](Self::headline) covers.
    pub(crate) fn first_answered(&self) -> usize {
        self.scope().map_or(self.actions_started(), |scope| scope.first)
    }

    pub(super) fn last_action(&self) -> Option<Scope> {
        self.last_action_index()?;
        let first = self.timeline.baseline(self.actions_started());
        self.scope_from(first, Extent::Action)
    }

    pub(super) fn finished_restart(&self) -> Option<Scope> {
        let actions = self.ended_restart()?;
        self.scope_from(actions.start, Extent::Restart(actions))
    }

    pub(super) fn scope_from(&self, first: usize, extent: Extent) -> Option<Scope> {
        let start = self.actions().get(first)?.at;
        Some(Scope { first, start, extent })
    }

    fn whole_run(&self) -> Option<Scope> {
        let is_unedited = || {
            self.actions().iter().all(|action| !action.is_edit)
                && self.last_action_index().is_some()
        };
        if !self.is_at_end() || self.is_live() || !(self.is_as_opened || is_unedited()) {
            return None;
        }
        let named = named_actions(self.actions());
        Some(Scope {
            first: named.first().copied().unwrap_or_default(),
            start: 0,
            extent: Extent::Run(named),
        })
    }

    /// The number of brokers, if the scope is a rolling restart and nothing else.
    pub(super) fn restarted_brokers(&self, scope: &Scope) -> Option<usize> {
        let action = |index: &usize| self.actions().get(*index).cloned();
        match &scope.extent {
            Extent::Action => None,
            Extent::Restart(actions) => {
                let actions = self.actions().get(actions.clone())?.iter();
                let starts = actions.filter(|action| matches!(action.kind, ActionKind::Start(_)));
                Some(starts.count())
            }
            Extent::Run(named) => {
                let actions = Vec::from_iter(named.iter().filter_map(action));
                (actions.len() > 2 && is_rolling_restart(&actions)).then_some(actions.len() / 2)
            }
        }
    }
}

/// The indexes of the actions that a conclusion names. Follow-up actions, such as a sweep, are
/// named only if nothing else follows the setup. The setup is named only if nothing follows it.
fn named_actions(actions: &[Arc<Action>]) -> Vec<usize> {
    let start = actions.first().map_or(0, |action| action.at);
    let populates = |action: &Action| match action.kind {
        ActionKind::AddGroups(_) => true,
        ActionKind::AddConsumers { .. } => action.at < start + STAGGER_MS,
        _ => false,
    };
    let listed = actions.iter().enumerate();
    let listed = listed.filter(|(_, action)| action.kind.appears_in_summary());
    let later = listed.clone().skip_while(|(_, action)| populates(action));
    let main = later.clone().filter(|(_, action)| !is_follow_up(&action.kind));
    let choices = [Vec::from_iter(main), later.collect(), listed.collect()];
    let chosen = choices.into_iter().find(|choice| !choice.is_empty());
    Vec::from_iter(chosen.into_iter().flatten().map(|(index, _)| index))
}

fn is_follow_up(kind: &ActionKind) -> bool {
    match kind {
        ActionKind::Recompute | ActionKind::Read(_) | ActionKind::Sweep | ActionKind::Heal => true,
        ActionKind::Other { command, .. } => FOLLOW_UPS.contains(&&**command),
        _ => false,
    }
}
