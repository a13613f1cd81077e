//! The short name of each action.

use std::sync::Arc;

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;
use orrery_scenario::Flavor;

use super::{ActionKind, Session, TopicChange};
use crate::keys;

impl Session {
    /// An action in the imperative, such as "Kill kaas-1".
    #[must_use]
    pub fn label(&self, action: &ActionKind) -> Message {
        action.named_in(self.primary().flavor()).label()
    }

    /// What the scenes' moves are counted from, such as "since “Kill kaas-1”". `None` before the first action.
    #[must_use]
    pub fn moves_period(&self) -> Option<Message> {
        let first = self.timeline.baseline(self.actions_started());
        let action = self.actions().get(..self.actions_started())?.get(first)?;
        let restart = self.rolling_restart_of(first);
        Some(match restart.filter(|actions| self.actions_started() <= actions.end) {
            Some(_) => keys::LABEL_LATEST_RESTART_STEP.into(),
            None => Message::new(keys::LABEL_SINCE).with("action", vec![self.label(&action.kind)]),
        })
    }
}

impl ActionKind {
    /// The action with the names that a system shows for its brokers.
    pub(super) fn named_in(&self, flavor: Flavor) -> Self {
        let mut action = self.clone();
        match &mut action {
            Self::Kill(id)
            | Self::Stop(id)
            | Self::Start(id)
            | Self::Drain(id)
            | Self::Other { subject: Some(id), .. } => *id = flavor.broker_name(id).into(),
            Self::AddBrokers(ids) | Self::RemoveBrokers(ids) => *ids = flavor.broker_names(ids),
            _ => {}
        }
        action
    }

    pub(super) fn label(&self) -> Message {
        match self {
            Self::Kill(id) => named(keys::ACTION_KILL, id),
            Self::Stop(id) => named(keys::ACTION_STOP, id),
            Self::Start(id) => named(keys::ACTION_START, id),
            Self::Drain(id) => named(keys::ACTION_DRAIN, id),
            Self::AddBrokers(ids) => one_or_many(keys::ACTION_ADD_BROKERS, ids),
            Self::RemoveBrokers(ids) => one_or_many(keys::ACTION_REMOVE_BROKERS, ids),
            Self::MoveController(id) => named(keys::ACTION_MOVE_CONTROLLER, id),
            Self::AddGroups(count) => {
                Message::new(keys::ACTION_ADD_GROUPS).with("count", u64_of(*count))
            }
            Self::RemoveGroups(count) => {
                Message::new(keys::ACTION_REMOVE_GROUPS).with("count", u64_of(*count))
            }
            Self::Topic(TopicChange::Create(id)) => named(keys::ACTION_CREATE_TOPIC, id),
            Self::Topic(TopicChange::Expand(id)) => named(keys::ACTION_EXPAND_TOPIC, id),
            Self::DeleteTopic(id) => named(keys::ACTION_DELETE_TOPIC, id),
            Self::AddConsumers { group, count } => {
                named(keys::ACTION_ADD_CONSUMERS, group).with("count", u64_of(*count))
            }
            Self::Consumer { id, change } => {
                named(keys::ACTION_CONSUMER, id).with("change", <&str>::from(change))
            }
            Self::NetworkFault => Message::new(keys::ACTION_NETWORK_FAULT),
            Self::Heal => Message::new(keys::ACTION_HEAL),
            Self::Pin { groups, broker } => match broker {
                Some(broker) => one_or_many(keys::ACTION_PIN, groups).with("broker", shown(broker)),
                None => one_or_many(keys::ACTION_UNPIN, groups),
            },
            Self::WriteAssignment => Message::new(keys::ACTION_WRITE_ASSIGNMENT),
            Self::SetManual(true) => Message::new(keys::ACTION_MANUAL),
            Self::SetManual(false) => Message::new(keys::ACTION_AUTOMATIC),
            Self::Recompute => Message::new(keys::ACTION_RECOMPUTE),
            Self::Read(None) => Message::new(keys::ACTION_READ),
            Self::Read(Some(id)) => named(keys::ACTION_READ_ON, id),
            Self::Sweep => Message::new(keys::ACTION_SWEEP),
            Self::Request { api } => named(keys::ACTION_REQUEST, api),
            Self::Wait => Message::new(keys::ACTION_WAIT),
            Self::Other { command, subject } => match subject {
                Some(id) => named(keys::ACTION_COMMAND_ON, id).with("command", shown(command)),
                None => Message::new(keys::ACTION_COMMAND).with("command", shown(command)),
            },
        }
    }
}

fn named(key: Key, id: &str) -> Message {
    Message::new(key).with("id", shown(id))
}

fn one_or_many(key: Key, ids: &[Arc<str>]) -> Message {
    named(key, ids.first().map_or("", |id| id)).with("count", u64_of(ids.len()))
}
