//! Redacts what the answer of a plan names beside the plan itself.

use orrery_input::volume::Gap;

use super::{HIDDEN, Redaction, hide_names};
use crate::plan::facts::{Facts, Warning};
use crate::plan::gate::Condition;
use crate::plan::{PlanStart, Repairs};
use crate::verdict::Unchecked;

impl Redaction {
    /// Redacts all that the answer of a plan for kaas takes names from, except the plan.
    pub(crate) fn plan_inputs(
        &self,
        start: &mut PlanStart,
        repairs: &mut Repairs,
        facts: &mut Facts,
    ) {
        let repaired = repairs.offsets.iter_mut().chain(&mut repairs.producer_ids);
        let frozen = start.frozen_brokers.iter_mut().flatten();
        for name in repaired.map(|(name, _)| name).chain(frozen) {
            self.replace(name);
        }
        for warning in facts.conditions.iter_mut().flat_map(Condition::missing_mut) {
            match warning {
                Warning::SuspectBrokers(ids) => ids.iter_mut().for_each(|id| self.replace(id)),
                // The warning about a damaged copy shows no path.
                Warning::MissingFiles(gap) if gap.is_damage() => {}
                Warning::MissingFiles(
                    Gap::Incomplete { path, .. } | Gap::UnreadFiles { path, .. },
                ) => *path = self.file(path),
                _ => {}
            }
        }
    }
}

impl Facts {
    /// Hides the names in the facts about a plan for Apache Kafka.
    pub fn hide_table_names(&mut self) {
        let missing = self.conditions.iter_mut().flat_map(Condition::missing_mut);
        for warning in missing.chain(&mut self.warnings).chain(&mut self.gaps) {
            match warning {
                Warning::Tables(Unchecked::MinIsr(at) | Unchecked::FailedCommand(at)) => {
                    at.file = HIDDEN.into()
                }
                Warning::Tables(Unchecked::UnreadLine(error)) => {
                    error.at.file = HIDDEN.into();
                    hide_names(&mut error.reason);
                }
                _ => {}
            }
        }
    }
}
