//! Redacts what the answer of a plan names beside the plan itself.

use super::Redaction;
use crate::plan::{PlanStart, Repairs};

impl Redaction {
    /// The answer is then made from redacted names only.
    pub(crate) fn plan_inputs(&self, start: &mut PlanStart, repairs: &mut Repairs) {
        let repaired = repairs.offsets.iter_mut().chain(&mut repairs.producer_ids);
        let frozen = start.frozen_brokers.iter_mut().flatten();
        for name in repaired.map(|(name, _)| name).chain(frozen) {
            self.replace(name);
        }
    }
}
