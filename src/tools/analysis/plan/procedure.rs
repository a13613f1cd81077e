//! Selects the remedies that carry out a plan.

use orrery_measure::answer::{BrokerAction, Election, System};
use orrery_measure::plan::action::StepKind;
use orrery_measure::plan::{Load, Plan};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;

use crate::detectors::kafka::controllers;
use crate::ignore::{Field, Subject};
use crate::plan::facts::Facts;
use crate::registry;
use crate::remedy::Remedy;

/// How the brokers of a plan are restarted.
pub(super) enum Method {
    DeletePods,
    /// With the user's own command.
    Own {
        election: Election,
        ends_with_leader: bool,
        /// The nodes whose restart may leave no sign.
        unseen: Vec<String>,
    },
}

impl<'a> Remedy<'a> {
    /// The step that makes the changes, unless all of them are restarts.
    pub(super) fn change(plan: &Plan, facts: &Facts, has_stateful_set: bool) -> Self {
        let absent = taken_out_of_service(plan).filter(|_| !facts.hides_brokers);
        let voters = facts.stopped_controllers.iter().copied().map(controllers::subject);
        let accepts = absent.chain(voters).map(|one| one.entry()).collect();
        if let Some(pods) = scaled_to(plan, facts) {
            // `guard` sees in the `StatefulSet` which brokers were removed on purpose.
            let accepts = if has_stateful_set { Vec::new() } else { accepts };
            return Self::Scale(pods, BrokerAction::Scale(pods).guarded(System::Kaas, accepts));
        }
        let steps = plan.steps.iter().zip(&facts.step_kinds);
        let stops = steps.filter(|(_, kind)| !matches!(kind, StepKind::Add | StepKind::Remove));
        let together = stops.map(|(step, _)| step.brokers.len()).max().unwrap_or(1);
        Self::MakeChanges {
            count: plan.steps.len(),
            command: BrokerAction::Change { together }.guarded(facts.system, accepts),
        }
    }

    /// The step for a plan that has only restarts.
    pub(super) fn restart(plan: &'a Plan, facts: &Facts, method: Method) -> Self {
        let started = || facts.starts(plan).map(|step| &step.brokers);
        let batches = match facts.hides_brokers {
            true => vec![vec![None]],
            false => started().map(|ids| ids.iter().cloned().map(Some).collect()).collect(),
        };
        let (action, election, ends_with_leader) = match method {
            Method::DeletePods => (BrokerAction::DeletePods(batches), Election::None, false),
            Method::Own { election, ends_with_leader, unseen } => {
                (BrokerAction::Restart { batches, election, unseen }, election, ends_with_leader)
            }
        };
        Self::Restart {
            system: facts.system,
            brokers: started().flatten().collect(),
            has_controller: facts.has_controller,
            batch: started().map(Vec::len).max().unwrap_or(1),
            ends_with_leader,
            election,
            command: action.guarded(facts.system, Vec::new()),
        }
    }

    /// Whether the step is a reassignment, or the alternative to one.
    pub(super) const fn changes_replication(&self) -> bool {
        matches!(
            self,
            Self::AddReplicas
                | Self::AddReplicasOrAccept
                | Self::OrLowerMinIsr
                | Self::MoveReplicas
        )
    }
}

/// The number of pods, if the plan only adds or only removes the last ones of kaas' `StatefulSet`.
pub(super) fn scaled_to(plan: &Plan, facts: &Facts) -> Option<u32> {
    let kinds = || facts.step_kinds.iter();
    let scales = kinds().all(|kind| matches!(kind, StepKind::Add))
        || kinds().all(|kind| matches!(kind, StepKind::Remove));
    let listed = plan.steps.last()?.load.iter().filter(|load| load.is_listed);
    let listed = listed.map(|load| &*load.broker).into_set();
    let is_numbered = (0..listed.len()).all(|ordinal| listed.contains(&*format!("kaas-{ordinal}")));
    (facts.system == System::Kaas && scales && is_numbered).then(|| u32_of(listed.len()))
}

/// The brokers that are alive before the first step, and not after the last.
fn taken_out_of_service(plan: &Plan) -> impl Iterator<Item = Subject> {
    let last = plan.steps.last().map_or(&plan.load, |step| &step.load);
    let stays = |load: &Load| last.iter().any(|end| end.broker == load.broker && end.is_alive);
    let gone = plan.load.iter().filter(move |load| load.is_alive && !stays(load));
    gone.map(|load| Subject::of(Field::Broker, &*load.broker).of_kind(registry::BROKER_NOT_BACK))
}
