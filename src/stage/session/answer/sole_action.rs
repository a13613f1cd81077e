//! The action of a session that has only one. Its chart shows the same action, time and groups at risk as its answer.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;

use super::run_summary::RunSummary;
use crate::{Action, ActionKind, GroupHistory, Placement, Run, Session};

/// The action whose cost a chart shows in bars.
#[derive(Clone, Debug)]
pub struct SoleAction {
    /// When it starts.
    pub at: Millis,
    /// Its name.
    pub label: Message,
    /// The index of the first state of the placement that it leads to.
    first_state: usize,
    /// The groups that its answer names as able to lose offsets.
    exposed: BTreeSet<Arc<str>>,
}

impl SoleAction {
    /// The same without the groups at risk, for a chart beside a figure that marks them.
    #[must_use]
    pub fn without_risk(self) -> Self {
        let exposed = BTreeSet::new();
        Self { exposed, ..self }
    }

    /// What the groups have gone through since the action.
    #[must_use]
    pub fn histories(&self, placement: &Placement) -> BTreeMap<GroupHistory, Vec<usize>> {
        placement.histories(self.first_state, self.at, &self.exposed)
    }
}

impl Session {
    /// The indexes of the listed actions that disturb groups.
    fn disturbing_actions(&self) -> impl Iterator<Item = (usize, &Arc<Action>)> {
        let all = self.actions();
        let listed =
            self.listed_actions(0..all.len()).filter_map(|index| Some((index, all.get(index)?)));
        listed.filter(|(_, action)| {
            !matches!(action.kind, ActionKind::AddGroups(_) | ActionKind::Wait)
        })
    }

    /// Whether a chart has more than one action to show.
    #[must_use]
    pub fn has_several_actions(&self) -> bool {
        self.is_live() || self.disturbing_actions().nth(1).is_some()
    }

    /// The time of the first action that disturbs groups, before which a chart begins, and its name if it is the only one.
    #[must_use]
    pub fn first_action(&self) -> Option<(Millis, Option<Message>)> {
        let (_, action) = self.disturbing_actions().next().filter(|_| !self.is_live())?;
        Some((action.at, (!self.has_several_actions()).then(|| self.label(&action.kind))))
    }

    /// The only action that disturbs groups, if the answer at the end of the session covers it. `run` must be its own.
    #[must_use]
    pub fn sole_action(&self, run: &Run) -> Option<SoleAction> {
        let (all, (index, action)) = (self.actions(), self.disturbing_actions().next()?);
        if self.has_several_actions() || run.placement().pauses_since.is_some() {
            return None;
        }
        let mut ended = self.clone();
        ended.seek_action(all.len());
        let scope = ended.scope().filter(|scope| scope.first <= index)?;
        let own = ended.runs().iter().find(|own| Arc::ptr_eq(own.playback(), run.playback()))?;
        Some(SoleAction {
            at: action.at,
            label: self.label(&action.kind),
            first_state: run.placement().states_of(index..index).start,
            exposed: RunSummary::exposed_in(&ended, own, &scope).into_keys().into_set(),
        })
    }
}
