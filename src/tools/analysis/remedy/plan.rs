//! Sorts the remedies of a plan under headings.

use orrery_measure::answer::Step;

use super::Remedy;
use crate::keys;

impl Remedy<'_> {
    /// The step, under the heading that says what it is for in a plan.
    pub(crate) fn step_of_plan(&self) -> Step {
        self.step().under(match self {
            Self::KeepBrokerRunning | Self::KeepMajority | Self::StopFewerBrokers => {
                keys::PLAN_HEADING_CHANGE
            }
            Self::SaveOffsets | Self::RepairOffsets { .. } | Self::RepairProducerIds(_) => {
                keys::PLAN_HEADING_REPAIR
            }
            Self::AddReplicas
            | Self::AddReplicasOrAccept
            | Self::OrLowerMinIsr
            | Self::MoveReplicas => keys::PLAN_HEADING_REPLICAS,
            Self::CompleteInput
            | Self::CheckSuspects(_)
            | Self::CheckInactiveBroker
            | Self::CheckAllBrokers
            | Self::ResolveErrors(_)
            | Self::ResolveHold => keys::PLAN_HEADING_CHECK,
            Self::PlanAgain(_) => keys::PLAN_HEADING_AGAIN,
            _ => return self.step().under(keys::PLAN_HEADING_RUN).routine(),
        })
    }
}
