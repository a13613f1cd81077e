//! Drills that are solved on a running cluster, with Kafka's own tools.

use orrery_diagnose::incident::{Cause, Incident};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::client::State;
use orrery_model::sim::Simulation;
use orrery_session::view::inspect;
use serde::{Deserialize, Serialize};

use super::application;
use crate::keys;

/// An incident that is still going on when its scenario ends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LabDrill {
    /// The scenario file.
    pub scenario: String,
    /// The learner's task.
    pub briefing: Message,
    /// The cause, to be shown once the drill is solved.
    pub explanation: Vec<Message>,
    /// The affected group.
    pub group: String,
    /// The topic that it consumes.
    pub topic: String,
    incident: Incident,
}

/// How far the learner has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum DrillStatus {
    /// The incident is still going on.
    Open,
    /// The repair is wrong.
    Mistaken,
    /// The repair is right.
    Solved,
}

impl LabDrill {
    /// Builds the drill of a seed. Those of odd seeds need only `kafka-consumer-groups`.
    ///
    /// # Errors
    /// The reason why the incident cannot be simulated.
    pub fn new(seed: u32) -> Result<Self, Message> {
        let (cause, briefing, explanation) = match seed % 2 {
            1 => (Cause::OffsetsExpired, keys::DRILL_LAB_OFFSETS, keys::DRILL_LAB_OFFSETS_CAUSE),
            _ => (
                Cause::CoordinatorUnavailable,
                keys::DRILL_LAB_OUTAGE,
                keys::DRILL_LAB_OUTAGE_CAUSE,
            ),
        };
        let incident = Incident::new(cause, &application(seed));
        let run = incident.run_for(|length| length - 1)?;
        let (group, topic) = (incident.group(), incident.topic());
        Ok(Self {
            scenario: run.scenario.to_string(),
            briefing: Message::new(briefing).with("group", group).with("topic", topic),
            explanation: vec![Message::new(explanation).with("group", group)],
            group: group.to_owned(),
            topic: topic.to_owned(),
            incident,
        })
    }

    /// Whether the symptom is gone from a cluster that continues the scenario.
    #[must_use]
    pub fn is_solved(&self, simulation: &Simulation) -> bool {
        if self.incident.cause == Cause::OffsetsExpired {
            // Where the job stopped is no longer known, so only the earliest offset is safe.
            return self.highest_offset(simulation) == Some(0);
        }
        let mut clients = simulation.clients().iter();
        clients.all(|(_, client)| {
            *client.settings().group != *self.group || client.state() == State::Stable
        })
    }

    /// How far the learner has come in a cluster that continues the scenario.
    #[must_use]
    pub fn status(&self, simulation: &Simulation) -> DrillStatus {
        let is_about_offsets = self.incident.cause == Cause::OffsetsExpired;
        if self.is_solved(simulation) {
            DrillStatus::Solved
        } else if is_about_offsets && self.highest_offset(simulation).is_some() {
            DrillStatus::Mistaken
        } else {
            DrillStatus::Open
        }
    }

    /// What to tell the learner: the task, after a mistake also why it is one, or the cause.
    #[must_use]
    pub fn messages(&self, status: DrillStatus) -> Vec<Message> {
        match status {
            DrillStatus::Open => vec![self.briefing.clone()],
            DrillStatus::Mistaken => {
                vec![self.briefing.clone(), Message::new(keys::DRILL_LAB_OFFSETS_SKIP)]
            }
            DrillStatus::Solved => self.explanation.clone(),
        }
    }

    /// The group's highest committed offset, once it has one for every partition.
    fn highest_offset(&self, simulation: &Simulation) -> Option<i64> {
        let rows = inspect::offsets(simulation.system(), &self.group).rows;
        let own = rows.iter().filter(|((topic, _), _)| **topic == *self.topic);
        let offsets: Vec<_> = own.filter_map(|(_, row)| row.committed).collect();
        let is_complete = u64_of(offsets.len()) >= self.incident.partitions();
        offsets.into_iter().max().filter(|_| is_complete)
    }
}
