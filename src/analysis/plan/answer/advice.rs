//! Selects the remedies that carry out a plan, and sorts all of a plan's remedies under headings.

use crate::answer::{Command, Remedy, Step};
use crate::ignore::{BROKER_NOT_BACK, Field, Subject};
use crate::keys;
use crate::plan::facts::{Facts, Warning};
use crate::plan::{Load, Plan};
use crate::tables::controllers;

impl<'a> Remedy<'a> {
    /// The steps for the changes themselves. `guard` waits until every broker is back, so it suits only restarts.
    pub(in crate::plan) fn changes(
        plan: &'a Plan,
        facts: &Facts,
        has_only_restarts: bool,
        deletes_pods: bool,
    ) -> Vec<Self> {
        let (system, count) = (facts.system, plan.steps.len());
        if !has_only_restarts {
            let absent = taken_out_of_service(plan).filter(|_| !facts.hides_brokers);
            let voters = facts
                .stopped_controllers
                .iter()
                .copied()
                .map(controllers::subject);
            return vec![
                Self::Copy(system),
                Self::MakeChanges { count },
                Self::Compare(
                    system,
                    absent.chain(voters).map(|one| one.entry()).collect(),
                ),
            ];
        }
        let started = || facts.starts(plan).map(|step| &step.brokers);
        let batches = match facts.hides_brokers {
            true => vec![vec![None]],
            false => started()
                .map(|ids| ids.iter().cloned().map(Some).collect())
                .collect(),
        };
        vec![Self::Restart {
            system,
            brokers: started().flatten().collect(),
            has_controller: facts.has_controller,
            batch: started().map(Vec::len).max().unwrap_or(1),
            command: Command::Restart {
                system,
                batches,
                deletes_pods,
            },
        }]
    }

    /// Whether the step says all that the warning does.
    pub(in crate::plan) fn states(&self, warning: &Warning) -> bool {
        matches!(warning, Warning::SuspectBrokers(_)) && matches!(self, Self::CheckBrokers(_))
    }

    /// Whether the step is a reassignment, or the alternative to one.
    pub(in crate::plan) const fn changes_replication(&self) -> bool {
        matches!(
            self,
            Self::AddReplicas
                | Self::AddReplicasOrAccept
                | Self::OrLowerMinIsr
                | Self::MoveReplicas
        )
    }

    /// The step, under the heading that says what it is for in a plan.
    pub(in crate::plan) fn step_of_plan(&self) -> Step {
        self.step().under(match self {
            Self::KeepBrokerRunning | Self::KeepMajority | Self::StopFewerBrokers => {
                keys::PLAN_HEADING_CHANGE
            }
            Self::SaveOffsets | Self::RepairOffsets(_) | Self::RepairProducerIds(_) => {
                keys::PLAN_HEADING_REPAIR
            }
            Self::AddReplicas
            | Self::AddReplicasOrAccept
            | Self::OrLowerMinIsr
            | Self::MoveReplicas => keys::PLAN_HEADING_REPLICAS,
            Self::CompleteInput
            | Self::CheckBrokers(_)
            | Self::CheckInactiveBroker
            | Self::CheckAllBrokers
            | Self::ResolveErrors(_)
            | Self::ResolveHold
            | Self::AwaitRolloutAndPlan
            | Self::PlanAgain(_) => keys::PLAN_HEADING_CHECK,
            _ => return self.step().under(keys::PLAN_HEADING_RUN).routine(),
        })
    }
}

/// The brokers that are alive before the first step, and not after the last.
fn taken_out_of_service(plan: &Plan) -> impl Iterator<Item = Subject> {
    let last = plan.steps.last().map_or(&plan.load, |step| &step.load);
    let stays = |load: &Load| {
        last.iter()
            .any(|end| end.broker == load.broker && end.is_alive)
    };
    let gone = plan
        .load
        .iter()
        .filter(move |load| load.is_alive && !stays(load));
    gone.map(|load| Subject::of(Field::Broker, &*load.broker).with(Field::Code, BROKER_NOT_BACK))
}
