//! Follows kaas' `StatefulSet`, which goes on restarting pods after the user's command has exited.

use std::collections::BTreeSet;

use orrery_input::copy::{Extras, Rollout};
use orrery_measure::answer::Command;
use orrery_model::base::messages::Message;

use crate::keys;

#[derive(Default)]
pub(super) struct RolloutWatch {
    /// Each generation with its numbers of pods and of updated pods. A pod that keeps failing adds no new state.
    states: BTreeSet<(u64, u32, u32)>,
    has_advised_pause: bool,
}

impl RolloutWatch {
    /// Returns whether the rollout has reached a state that no earlier snapshot had.
    pub fn record(&mut self, rollout: &Rollout) -> bool {
        let state = (rollout.observed_generation, rollout.replicas, rollout.updated_replicas);
        self.states.insert(state)
    }

    /// How to keep the remaining pods from restarting. It is returned once, and only while pods remain.
    pub fn advise_pause(&mut self, extras: &Extras) -> Option<Message> {
        let rollout = extras.rollout.as_ref().filter(|one| one.is_rolling())?;
        if std::mem::replace(&mut self.has_advised_pause, true) {
            return None;
        }
        let command = Command::HoldPodsBelow(rollout.desired_replicas).text(&extras.target());
        Some(Message::new(keys::GUARD_PAUSE).with("command", command))
    }
}
