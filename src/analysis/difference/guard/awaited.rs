//! What a guard says while it waits.

use orrery_model::base::messages::Message;

use crate::answer::then;
use crate::difference::meaning::listed_groups;
use crate::difference::meaning::worse::Worse;
use crate::keys;

/// What another copy has to show. A message states the problem that is in the way.
pub(super) enum Awaited {
    Copy,
    Pace,
    Readiness(Box<Worse>),
    Habits(Vec<String>),
    Step,
    Rollout(Message),
    Brokers(Message),
    Recovery(Message),
    Groups(Vec<String>),
    Stability,
}

impl Awaited {
    pub fn progress(&self) -> Message {
        let cause = match self {
            Self::Readiness(worse) => {
                let problem = worse.problems.first().map(|one| one.fault.summary());
                problem.or_else(|| worse.coverage.missing.first().cloned())
            }
            Self::Rollout(cause) | Self::Brokers(cause) | Self::Recovery(cause) => {
                Some(cause.clone())
            }
            Self::Habits(_) => Some(keys::GUARD_STOPPED_GROUPS.into()),
            _ => None,
        };
        let waiting = Message::new(keys::GUARD_WAITING).with("rest", vec![self.object()]);
        cause.into_iter().fold(waiting, then)
    }

    /// What follows "waiting for".
    pub fn object(&self) -> Message {
        let (what, groups) = match self {
            Self::Step => ("step", None),
            Self::Copy => ("copy", None),
            Self::Readiness(_) => ("readiness", None),
            Self::Pace => ("pace", None),
            Self::Habits(ids) => ("habits", listed_groups(ids)),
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
