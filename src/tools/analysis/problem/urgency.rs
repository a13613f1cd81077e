//! How urgent a problem is, and what it holds up.

use orrery_measure::answer::Urgency;

use super::{Detail, Problem, Standing};
use crate::registry::{self, Kind};

impl Problem {
    /// The row that says how urgent it is. A marker that its coordinator still retries is only owed, and a broker
    /// that a scale-down removes is part of the rollout.
    pub fn harm(&self) -> &'static Kind {
        match (&self.facts, &self.detail) {
            (Some(facts), _) if facts.is_resent => registry::TRANSACTION_OWES_MARKERS,
            (_, Detail::KaasBroker { is_leaving: true, .. }) => registry::ROLLOUT_UNFINISHED,
            _ => self.kind,
        }
    }

    /// Whether no broker may be restarted while it lasts. Every command asks this.
    pub fn holds_restart(&self) -> bool {
        self.harm().holds_restart() || matches!(self.detail, Detail::Halted | Detail::CutReplicas)
    }

    /// Whether a later snapshot can show that it is over. Replicas stay cut when their setting is put back.
    pub(crate) fn can_end(&self) -> bool {
        self.kind.can_end() && self.detail != Detail::CutReplicas
    }

    /// Whether the restart of exactly these kaas brokers ends it. A restart of any other would cut that one off too.
    pub(crate) fn ends_with_restart_of(&self, brokers: &[impl AsRef<str>]) -> bool {
        self.kind == registry::BROKER_WITHOUT_HEARTBEATS
            && matches!(brokers, [only] if self.acted_on().is_some_and(|id| **id == *only.as_ref()))
    }

    /// A suspicion and a note leave open whether something is wrong.
    pub(crate) fn urgency(&self) -> Urgency {
        match self.detail {
            Detail::Cause { urgency, .. } => urgency,
            _ if self.standing == Standing::Unknown || self.harm().heading.is_none() => {
                Urgency::Check
            }
            _ => self.harm().urgency,
        }
    }
}
