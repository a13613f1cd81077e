//! What a guard says while it waits.

use orrery_measure::answer::then;
use orrery_model::base::messages::Message;

use crate::detectors::changes::Regressions;
use crate::keys;
use crate::wording::listed_groups;

/// What another snapshot has to show. A message states the problem that is in the way.
pub(super) enum Awaited {
    /// A snapshot that can be read completely.
    Copy,
    /// A snapshot that is late enough after the first to show commits.
    SecondCopy,
    /// The end of the problems that keep the step from starting.
    Readiness(Box<Regressions>),
    /// How fast these groups consume before the step.
    Paces(Vec<String>),
    /// The exit of the user's command.
    Step,
    /// A sign of each restart that the user expects, and the return of those nodes.
    Restart,
    /// The end of a change of kaas' `StatefulSet`.
    Rollout(Message),
    /// The return of a broker, a controller, a replica or a partition.
    Brokers(Message),
    /// The end of any other problem.
    Recovery(Message),
    /// Proof that these groups consume as they did before the step.
    Groups(Vec<String>),
    /// Some time in which nothing goes wrong.
    Stability,
}

impl Awaited {
    pub fn progress(&self) -> Message {
        let cause = match self {
            Self::Readiness(regressions) => {
                let problem = regressions.problems.first().map(|one| one.message.clone());
                problem.or_else(|| regressions.coverage.missing.first().cloned())
            }
            Self::Rollout(cause) | Self::Brokers(cause) | Self::Recovery(cause) => {
                Some(cause.clone())
            }
            Self::Paces(_) => Some(keys::GUARD_STOPPED_GROUPS.into()),
            _ => None,
        };
        let waiting = Message::new(keys::GUARD_WAITING).with("rest", vec![self.object()]);
        cause.into_iter().fold(waiting, then)
    }

    /// What follows "waiting for".
    pub fn object(&self) -> Message {
        let (what, groups) = match self {
            Self::Step => ("step", None),
            Self::Restart => ("restart", None),
            Self::Copy => ("copy", None),
            Self::Readiness(blocking) if blocking.awaits_only_consumers() => ("consumers", None),
            Self::Readiness(_) => ("readiness", None),
            Self::SecondCopy => ("pace", None),
            Self::Paces(ids) => ("habits", listed_groups(ids)),
            Self::Rollout(_) => ("rollout", None),
            Self::Brokers(_) => ("brokers", None),
            Self::Recovery(_) => ("recovery", None),
            Self::Groups(ids) => ("groups", listed_groups(ids)),
            Self::Stability => ("stability", None),
        };
        Message::new(keys::GUARD_AWAITED)
            .with("what", what)
            .with("items", groups.unwrap_or_default())
    }
}
