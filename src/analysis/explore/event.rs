//! What can happen in an explored cluster: its words, and its steps in a scenario.

use super::answers::Answers;
use crate::base::messages::{Message, keys};
use crate::kaas::assignment::Health;

/// Something that happens. Brokers and groups are numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(
    missing_docs,
    reason = "`broker` is where it happens, `group` to which group"
)]
pub enum Event {
    /// A broker becomes alive, draining or dead, and the controller writes a version that says so.
    Health { broker: u32, health: Health },
    /// The controller recomputes and writes; a report leaves out a group.
    Recompute { unreported: Option<u32> },
    /// A broker reads the newest version and works with it.
    Read { broker: u32 },
    /// A broker drops what it does not coordinate under the version that it has read.
    Sweep { broker: u32 },
    /// The first member joins a group.
    Join { broker: u32, group: u32 },
    /// The last member leaves it.
    Leave { broker: u32, group: u32 },
    /// Somebody deletes a group that has no members.
    Delete { broker: u32, group: u32 },
}

impl Event {
    /// The same with each of two groups for the other.
    pub(crate) fn exchanged(mut self) -> Self {
        if let Self::Recompute {
            unreported: Some(group),
        }
        | Self::Join { group, .. }
        | Self::Leave { group, .. }
        | Self::Delete { group, .. } = &mut self
        {
            *group ^= 1;
        }
        self
    }

    /// What happens, in words.
    pub(crate) fn sentence(self, answers: &Answers) -> Message {
        let at = |key, broker| Message::new(key).with("broker", answers.broker(broker));
        let of = |key, broker, group| at(key, broker).with("group", answers.group(group));
        match self {
            Self::Health { broker, health } => {
                at(keys::EXPLORE_HEALTH, broker).with("health", health.as_str())
            }
            Self::Recompute { unreported: None } => Message::new(keys::EXPLORE_RECOMPUTE),
            Self::Recompute {
                unreported: Some(group),
            } => Message::new(keys::EXPLORE_RECOMPUTE_GAP).with("group", answers.group(group)),
            Self::Read { broker } => at(keys::EXPLORE_READ, broker),
            Self::Sweep { broker } => at(keys::EXPLORE_SWEEP, broker),
            Self::Join { broker, group } => of(keys::EXPLORE_JOIN, broker, group),
            Self::Leave { broker, group } => of(keys::EXPLORE_LEAVE, broker, group),
            Self::Delete { broker, group } => of(keys::EXPLORE_DELETE, broker, group),
        }
    }
}
