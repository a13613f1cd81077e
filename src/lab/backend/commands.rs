//! Checks and applies the steps that a user gives to a running lab.

use orrery_analysis::arguments::ArgumentError;
use orrery_model::base::cast::usize_of;
use orrery_model::base::json::Json;
use orrery_model::base::messages::Message;
use orrery_model::sim::Simulation;
use orrery_scenario::value::{brief, text_of};
use orrery_scenario::written::ClusterCommand::{
    self, Add, Cut, Delay, Drain, Fail, Isolate, Kill, Lose, Remove, Restart, Shutdown,
};
use orrery_scenario::{Flavor, RECORDED_PREFIX};
use orrery_session::is_command;

use super::Backend;
use crate::api::too_many;
use crate::keys;
use crate::limits;
use crate::transcript::number_in_name;

/// The steps after which clients depend on the cluster's own failover.
const BROKER_CHANGES: [ClusterCommand; 7] = [Kill, Shutdown, Restart, Drain, Isolate, Add, Remove];
const NETWORK_FAULTS: [ClusterCommand; 4] = [Cut, Lose, Delay, Fail];

impl Backend {
    /// Whether a topic of this name can be created within the limit on topic ids.
    pub(crate) fn has_id_for(&self, name: &str) -> bool {
        let ids = &self.topology.topic_ids;
        // In kaas, a topic that is created again has its old id.
        ids.len() < limits::TOPIC_IDS
            || self.flavor == Flavor::Kaas && ids.values().any(|id| *id.name == *name)
    }

    /// Applies a user's steps. A change of a broker first switches on automatic failover.
    pub(crate) fn command(&mut self, steps: &[Json]) -> Result<(), ArgumentError> {
        let is_immediate = |step: &Json| {
            ["at", "response", "pending"]
                .iter()
                .all(|key| step.get(key).is_none())
        };
        if let Some(step) = steps
            .iter()
            .find(|step| !is_command(step) || !is_immediate(step))
        {
            return Err(Message::new(keys::LAB_STEP_KIND)
                .with("step", brief(step))
                .into());
        }
        if let Some(number) = steps.iter().find_map(number_in_name) {
            let name = format!("{RECORDED_PREFIX}{number}");
            return Err(Message::new(keys::LAB_NAME_RESERVED)
                .with("name", name)
                .into());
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
        let (mut parser, mut simulation) = (self.parser.clone(), self.simulation.clone());
        parser.apply(&all, &mut simulation)?;
        if self.exceeds_topic_limits(&simulation, steps) {
            return Err(too_many().into());
        }
        (self.parser, self.simulation, self.mode_switches) = (parser, simulation, switches);
        self.record(&all);
        Ok(())
    }

    /// A volume may start beyond the limits, and then cannot grow.
    fn exceeds_topic_limits(&self, next: &Simulation, steps: &[Json]) -> bool {
        let size = |simulation: &Simulation| {
            let counts = simulation.cluster().partition_counts();
            (
                counts.len(),
                counts
                    .values()
                    .map(|count| usize_of(*count))
                    .fold(0, usize::saturating_add),
            )
        };
        let (before, after) = (size(&self.simulation), size(next));
        let mut created = steps
            .iter()
            .filter(|step| ClusterCommand::of(step) == Some(ClusterCommand::CreateTopic));
        after.0 > before.0.max(limits::TOPICS)
            || after.1 > before.1.max(limits::PARTITIONS)
            || created.any(|step| !self.has_id_for(text_of(step, "topic").unwrap_or_default()))
    }
}

/// The name of the steps as a fault, if they are one.
pub(crate) fn fault_label(steps: &[Json]) -> Option<String> {
    let label = |step: &Json| {
        ClusterCommand::of(step).filter(|command| {
            BROKER_CHANGES.contains(command) || NETWORK_FAULTS.contains(command)
        })?;
        let words = ["cluster", "rpc", "error", "broker"]
            .iter()
            .filter_map(|key| text_of(step, key));
        Some(Vec::from_iter(words).join(" "))
    };
    let labels = Vec::from_iter(steps.iter().filter_map(label));
    (!labels.is_empty()).then(|| labels.join(", "))
}
