//! Checks and applies the steps that a user gives to a running lab.

use orrery_measure::arguments::ArgumentError;
use orrery_model::base::json::Json;
use orrery_model::base::messages::Message;
use orrery_scenario::RECORDED_PREFIX;
use orrery_scenario::value::{brief, text_of};
use orrery_scenario::written::ClusterCommand::{
    self, Add, Cut, Delay, Drain, Fail, Isolate, Kill, Lose, Remove, Restart, Shutdown,
};
use orrery_scenario::written::ClusterStep;
use orrery_session::is_command;

use super::{Backend, too_many_topics};
use crate::keys;
use crate::transcript::number_in_name;

/// The steps after which clients depend on the cluster's own failover.
const BROKER_CHANGES: [ClusterCommand; 7] = [Kill, Shutdown, Restart, Drain, Isolate, Add, Remove];
const NETWORK_FAULTS: [ClusterCommand; 4] = [Cut, Lose, Delay, Fail];

impl Backend {
    /// Applies a user's steps. A change of a broker first switches on automatic failover.
    pub(crate) fn command(&mut self, steps: &[Json]) -> Result<(), ArgumentError> {
        let is_immediate =
            |step: &Json| ["at", "response", "pending"].iter().all(|key| step.get(key).is_none());
        if let Some(step) = steps.iter().find(|step| !is_command(step) || !is_immediate(step)) {
            return Err(Message::new(keys::LAB_STEP_KIND).with("step", brief(step)).into());
        }
        if let Some(number) = steps.iter().find_map(number_in_name) {
            let name = format!("{RECORDED_PREFIX}{number}");
            return Err(Message::new(keys::LAB_NAME_RESERVED).with("name", name).into());
        }
        if steps.is_empty() {
            return Ok(());
        }
        let commands: Vec<_> = steps.iter().filter_map(ClusterCommand::of).collect();
        let has = |command| commands.contains(&command);
        let mut switches = self.mode_switches.clone();
        switches.retain(|switch| !ClusterCommand::of(switch).is_some_and(has));
        let mut all = Vec::new();
        if BROKER_CHANGES.into_iter().any(has) {
            all.append(&mut switches);
        }
        all.extend_from_slice(steps);
        if !self.has_room_for(&Vec::from_iter(steps.iter().filter_map(ClusterStep::read))) {
            return Err(too_many_topics().into());
        }
        self.apply(&all)?;
        self.mode_switches = switches;
        Ok(())
    }
}

/// The name of the steps as a fault, if they are one.
pub(crate) fn fault_label(steps: &[Json]) -> Option<String> {
    let label = |step: &Json| {
        ClusterCommand::of(step).filter(|command| {
            BROKER_CHANGES.contains(command) || NETWORK_FAULTS.contains(command)
        })?;
        let words =
            ["cluster", "rpc", "error", "broker"].iter().filter_map(|key| text_of(step, key));
        Some(Vec::from_iter(words).join(" "))
    };
    let labels = Vec::from_iter(steps.iter().filter_map(label));
    (!labels.is_empty()).then(|| labels.join(", "))
}
