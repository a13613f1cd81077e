//! What the state of the cluster, or a gap in the snapshot, adds to the answer of a plan.

use orrery_measure::answer::{GateStatus, Harm, System, Urgency};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;

use super::{Assessment, READINESS};
use crate::judge::{Condition, status_of};
use crate::keys;
use crate::problem::Problem;
use crate::registry::{self, Severity};
use crate::remedy::Remedy;
use crate::verdict::{Sample, found};
use crate::wording::listed;

/// The first reason why a plan that does no harm is still no go.
pub(super) struct Obstacle<'a> {
    pub reason: Message,
    pub remedy: Remedy<'a>,
    /// Whether the remedy changes the snapshot, so that this plan must not be carried out.
    pub needs_new_plan: bool,
}

impl Assessment<'_> {
    pub(super) fn obstacle(&self) -> Option<Obstacle<'_>> {
        let frozen = self.existing.iter().filter(|one| one.kind.suspects_freeze());
        let suspects = Vec::from_iter(frozen.filter_map(|one| one.broker()));
        let errors = self.existing.iter().filter(|one| one.kind.severity == Severity::Error);
        let (reason, remedy, needs_new_plan) = if let Some(hold) = self.hold() {
            // Its harm has the repair, unless the answer begins with another.
            let remedy = if self.veto().is_some() {
                Remedy::ResolveHold
            } else {
                Remedy::PlanAgain(self.facts.system)
            };
            (hold.message.clone(), remedy, true)
        } else if let Some(gap) = self.facts.gaps.first() {
            (gap.text.clone(), Remedy::CompleteInput, true)
        } else if !suspects.is_empty() {
            (keys::PLAN_NOTE_FROZEN.into(), Remedy::CheckSuspects(suspects), true)
        } else if let count @ 1.. = u32_of(errors.count()) {
            (
                Message::new(keys::PLAN_REASON_ERRORS).with("count", count),
                Remedy::ResolveErrors(count),
                true,
            )
        } else if self.existing.iter().any(|one| one.kind.suspects_broker()) {
            (keys::PLAN_NOTE_NO_COMMITS.into(), Remedy::CheckInactiveBroker, false)
        } else if !self.has_file_times {
            (keys::PLAN_REASON_TIMES.into(), Remedy::CheckAllBrokers, false)
        } else {
            return None;
        };
        Some(Obstacle { reason, remedy, needs_new_plan })
    }

    /// The first problem for which `guard` would not run a step either.
    fn hold(&self) -> Option<&Problem> {
        let holds = self
            .existing
            .iter()
            .copied()
            .filter(|one| status_of(one, &[Condition::Restart]) == GateStatus::Failed);
        holds.min_by_key(|one| (one.kind.urgency, one.kind.stage, one.kind.id))
    }

    /// The problems that stop the plan, as `analyze` gives them. Only those that hold a restart have their steps.
    pub(super) fn existing_harms(&self) -> Vec<Harm> {
        let open = self
            .existing
            .iter()
            .copied()
            .filter(|one| status_of(one, READINESS) != GateStatus::Passed);
        let samples = Sample::of(open);
        let repairs_files = self.veto().is_some() && self.facts.system == System::Kaas;
        let harms = found(&samples).into_iter().map(|found| {
            let mut harm = found.harm();
            let is_held = found
                .findings
                .iter()
                .any(|one| status_of(one, &[Condition::Restart]) == GateStatus::Failed);
            // The remedy for the plan's outage adds these replicas.
            if repairs_files || !is_held || harm.kinds == [registry::OFFSETS_TOO_FEW_REPLICAS.name]
            {
                harm.steps.clear();
            }
            harm
        });
        harms.collect()
    }

    /// Names the problems that stop no plan, and says whether one of them needs action soon.
    pub(super) fn other_problems(&self) -> Option<(Message, bool)> {
        let others = self.existing.iter().filter(|one| {
            one.kind.severity != Severity::Info && status_of(one, READINESS) == GateStatus::Passed
        });
        let names = others.clone().map(|one| one.kind.name).into_set();
        let is_pressing = others.clone().any(|one| one.kind.urgency <= Urgency::ActSoon);
        Some((Message::new(keys::PLAN_OTHER_PROBLEMS).naming("items", listed(names))?, is_pressing))
    }
}
