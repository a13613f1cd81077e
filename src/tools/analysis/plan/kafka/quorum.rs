//! What the steps of a plan do to the quorum of Kafka's controllers.

use std::collections::BTreeSet;

use orrery_measure::answer::System;
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;

use super::leadership::Action;
use super::steps::Step;
use crate::evidence::controllers::Controllers;
use crate::problem::{Detail, Problem, Standing};
use crate::remedy::Remedy;
use crate::wording::listed;
use crate::{keys, registry};

/// The first stop of a node after which no majority of the controllers is caught up.
pub(super) struct QuorumLoss {
    action: Message,
    after: Controllers,
    cause: Cause,
}

#[derive(PartialEq, Eq)]
enum Cause {
    /// The quorum has only one or two voters, so restarting any voter loses the majority.
    AnyRestart,
    /// A voter was behind before the first step.
    Behind,
    /// The plan itself stops too many voters at once.
    Stopped,
}

impl QuorumLoss {
    /// A voter that `is_exempt` stays behind, because `guard` would not wait for it.
    pub fn find(
        before: &Controllers,
        steps: &[Step],
        is_exempt: impl Fn(u32) -> bool,
    ) -> Option<Self> {
        let is_stuck = |id: &u32| before.behind.contains(id) && is_exempt(*id);
        let (mut now, mut unavoidable) = (before.clone(), None);
        for step in steps {
            for id in step.brokers.iter().filter(|id| before.voters.contains(id)) {
                match step.action {
                    action if action.is_stop() => now.behind.insert(*id),
                    Action::Start if !is_stuck(id) => now.behind.remove(id),
                    _ => continue,
                };
            }
            if !step.action.is_stop() || now.spare().is_some() {
                continue;
            }
            let loss = |cause| Self { action: step.describe().1, after: now.clone(), cause };
            if !now.behind.is_disjoint(&before.behind) {
                return Some(loss(Cause::Behind));
            }
            if !step.is_of_restart || !now.is_too_small() {
                return Some(loss(Cause::Stopped));
            }
            unavoidable.get_or_insert_with(|| loss(Cause::AnyRestart));
        }
        unavoidable
    }

    /// Whether the loss of the quorum makes the plan a no-go, because another plan or a repair would avoid it.
    pub fn is_veto(&self) -> bool {
        self.cause != Cause::AnyRestart
    }

    pub fn problem(&self) -> Problem {
        let fact = Message::new(keys::TABLES_PLAN_QUORUM)
            .with("action", vec![self.action.clone()])
            .with("working", u32_of(self.after.caught_up().count()))
            .with("total", u32_of(self.after.voters.len()))
            .with("needed", u32_of(self.after.majority()));
        match self.is_veto() {
            true => Problem::of(registry::QUORUM_LOST, Standing::Foreseen, fact)
                .headed(keys::TABLES_PLAN_QUORUM_LOST)
                .about([]),
            false => Problem::of(registry::TOO_FEW_CONTROLLERS, Standing::Risked, fact)
                .headed(keys::TABLES_PLAN_QUORUM_CONDITION)
                .followed_by(Some(keys::TABLES_PLAN_QUORUM_CONDITION_REASON.into()))
                .detailed(Detail::OfStep),
        }
    }

    pub const fn remedy(&self) -> Option<Remedy<'static>> {
        match self.cause {
            Cause::AnyRestart => None,
            Cause::Behind => Some(Remedy::PlanAgain(System::Kafka)),
            Cause::Stopped => Some(Remedy::KeepMajority),
        }
    }
}

/// The nodes that a plan removes, and that the quorum goes on counting as voters.
pub(super) struct VotersLeft {
    ids: BTreeSet<u32>,
    before: Controllers,
}

impl VotersLeft {
    pub fn find(before: &Controllers, steps: &[Step]) -> Option<Self> {
        let removals = steps.iter().filter(|step| step.action == Action::Remove);
        let removed = removals.flat_map(|step| &step.brokers).copied().into_set();
        let ids = &removed & &before.voters;
        (!ids.is_empty()).then(|| Self { ids, before: before.clone() })
    }

    pub fn problem(&self) -> Problem {
        let conclusion = Message::new(keys::TABLES_PLAN_VOTERS_LEFT)
            .with("count", u32_of(self.ids.len()))
            .with("items", listed(&self.ids));
        let total = self.before.voters.len();
        let reason = Message::new(keys::TABLES_PLAN_VOTERS_LEFT_REASON)
            .with("working", u32_of(total - self.ids.len()))
            .with("total", u32_of(total))
            .with("needed", u32_of(self.before.majority()))
            .with("spare", u32_of((total - self.ids.len()).saturating_sub(self.before.majority())));
        Problem::of(registry::VOTERS_LEFT, Standing::Risked, reason).headed_by(conclusion)
    }

    pub fn remedy(&self) -> Remedy<'static> {
        Remedy::RemoveVoters(self.before.with_directories(&self.ids))
    }
}
