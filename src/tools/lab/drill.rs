//! The progress of a drill.

use orrery_content::{DrillStatus, LabDrill};
use orrery_model::base::messages::Message;
use orrery_model::sim::Simulation;

use crate::keys;

pub(super) struct RunningDrill {
    pub(super) seed: u32,
    pub(super) status: DrillStatus,
    pub(super) content: LabDrill,
}

impl RunningDrill {
    /// Returns the notices about a new status. A solved drill stays solved.
    pub(super) fn update(&mut self, simulation: &Simulation) -> Vec<Message> {
        if self.status == DrillStatus::Solved {
            return Vec::new();
        }
        let status = self.content.status(simulation);
        let is_new = std::mem::replace(&mut self.status, status) != status;
        match status {
            DrillStatus::Mistaken if is_new => self.content.messages(status),
            DrillStatus::Solved => {
                let title = Message::new(keys::LAB_DRILL_SOLVED);
                [vec![title], self.content.messages(status)].concat()
            }
            _ => Vec::new(),
        }
    }
}
