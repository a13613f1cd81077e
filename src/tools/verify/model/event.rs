//! The events of the abstract model.

use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;

use super::table::RuleTable;
use crate::keys;

/// The label of a state transition. Brokers and groups are indexes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Event {
    /// A broker's health changes and the controller writes a new assignment.
    Health { broker: u32, health: Health },
    /// The controller recomputes, optionally with one group missing from the brokers' reports.
    Recompute { unreported: Option<u32> },
    /// A broker loads the latest assignment.
    Read { broker: u32 },
    /// A broker drops the groups that it does not coordinate under its loaded assignment.
    Sweep { broker: u32 },
    /// The first member joins a group.
    Join { broker: u32, group: u32 },
    /// The last member leaves a group.
    Leave { broker: u32, group: u32 },
    /// An empty group is deleted.
    Delete { broker: u32, group: u32 },
}

impl Event {
    /// The event with the two groups swapped.
    pub(crate) fn swapped(mut self) -> Self {
        if let Self::Recompute { unreported: Some(group) }
        | Self::Join { group, .. }
        | Self::Leave { group, .. }
        | Self::Delete { group, .. } = &mut self
        {
            *group ^= 1;
        }
        self
    }

    /// Describes the event.
    pub(crate) fn sentence(self, table: &RuleTable) -> Message {
        let at = |key, broker| Message::new(key).with("broker", table.broker(broker));
        let of = |key, broker, group| at(key, broker).with("group", table.group(group));
        match self {
            Self::Health { broker, health } => {
                at(keys::EXPLORE_HEALTH, broker).with("health", health.as_str())
            }
            Self::Recompute { unreported: None } => Message::new(keys::EXPLORE_RECOMPUTE),
            Self::Recompute { unreported: Some(group) } => {
                Message::new(keys::EXPLORE_RECOMPUTE_GAP).with("group", table.group(group))
            }
            Self::Read { broker } => at(keys::EXPLORE_READ, broker),
            Self::Sweep { broker } => at(keys::EXPLORE_SWEEP, broker),
            Self::Join { broker, group } => of(keys::EXPLORE_JOIN, broker, group),
            Self::Leave { broker, group } => of(keys::EXPLORE_LEAVE, broker, group),
            Self::Delete { broker, group } => of(keys::EXPLORE_DELETE, broker, group),
        }
    }
}
