//! A rolling restart: one edit that shuts each broker down and starts it again.

use std::ops::Range;
use std::sync::Arc;

use orrery_model::base::messages::Message;
use orrery_scenario::rolling::{RESTART_STEP_MS, RollingRestart};
use orrery_scenario::written::{ClusterStep, WrittenStep};

use super::{Action, ActionKind, Edit, Session, SessionError};
use crate::keys;

impl Session {
    /// The actions that restart the running brokers.
    pub fn restart_actions(&self) -> Result<Vec<Arc<Action>>, SessionError> {
        if self.is_manual() {
            return Err(Message::new(keys::SESSION_RESTART_MANUAL).into());
        }
        let running = self.brokers().into_iter().filter(|id| self.is_running(id));
        let mut actions = Vec::new();
        for (id, [stop, start]) in
            RollingRestart::default().schedule(self.edit_time(), running.collect())
        {
            let step = WrittenStep::from(ClusterStep::restart(&id)).into_json();
            actions.push(Action::new(stop, &self.expand(&Edit::Stop(id))?, true));
            actions.push(Action::new(start, &[step], true));
        }
        let end = actions.last().map_or(0, |last| last.at);
        let later = self.actions().iter().enumerate().skip(self.actions_started());
        let mut overlapped = later.take_while(|(_, action)| action.at <= end);
        if overlapped.any(|(index, _)| self.rolling_restart_of(index).is_some()) {
            return Err(Message::new(keys::SESSION_RESTART_OVERLAP).into());
        }
        if actions.is_empty() {
            Err(Message::new(keys::SESSION_NO_CHANGE).into())
        } else {
            Ok(actions)
        }
    }

    /// The actions of the rolling restart that an action is part of.
    #[must_use]
    pub fn rolling_restart_of(&self, action: usize) -> Option<Range<usize>> {
        self.script.rolling_restart_of(action)
    }

    /// The actions of the rolling restart that has just ended at the position.
    #[must_use]
    pub fn ended_restart(&self) -> Option<Range<usize>> {
        let actions = self.rolling_restart_of(self.actions_started().checked_sub(1)?)?;
        (self.position == self.settled_after(actions.end)).then_some(actions)
    }

    /// States the pace of the rolling restart that has just ended at the position, unless the user has changed it.
    #[must_use]
    pub fn restart_pace(&self) -> Option<Message> {
        let actions = self.actions().get(self.ended_restart()?)?.iter();
        let steps = actions
            .filter(|action| matches!(action.kind, ActionKind::Stop(_) | ActionKind::Start(_)));
        let is_default =
            steps.clone().zip(steps.skip(1)).all(|(one, next)| next.at - one.at == RESTART_STEP_MS);
        is_default.then(|| keys::OUTCOME_RESTART_ASSUMPTION.into())
    }
}

/// Whether the actions of one edit shut brokers down and start them again, one after the other.
pub(super) fn is_rolling_restart(actions: &[Arc<Action>]) -> bool {
    let mut pairs = actions.chunks(2);
    !actions.is_empty() && pairs.all(|pair| restarted_broker(pair).is_some())
}

/// The broker that two actions shut down and start again.
#[must_use]
pub fn restarted_broker(actions: &[Arc<Action>]) -> Option<&str> {
    let [stop, start] = actions else {
        return None;
    };
    match (&stop.kind, &start.kind) {
        (ActionKind::Stop(one), ActionKind::Start(other)) if one == other => Some(one),
        _ => None,
    }
}
