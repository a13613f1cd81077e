//! Short names of actions and undo steps.

use std::sync::Arc;

use orrery::session::{ActionKind, Change};

use super::Document;
use crate::app::messages::{Key, Say, keys, say, t};

impl Document {
    pub fn undo_label(&self) -> Option<String> {
        self.undoable().map(change_label)
    }

    pub fn redo_label(&self) -> Option<String> {
        self.redoable().map(change_label)
    }
}

/// An action in the imperative, such as "Kill kaas-1".
pub fn action_label(kind: &ActionKind) -> String {
    let named = |key, id: &str| say(key).name("id", id);
    let label = match kind {
        ActionKind::Kill(id) => named(keys::DOCUMENT_KILL, id),
        ActionKind::Stop(id) => named(keys::DOCUMENT_STOP, id),
        ActionKind::Start(id) => named(keys::DOCUMENT_START, id),
        ActionKind::Drain(id) => named(keys::DOCUMENT_DRAIN, id),
        ActionKind::AddBrokers(ids) => one_or_many(keys::DOCUMENT_ADD_BROKERS, ids),
        ActionKind::RemoveBrokers(ids) => one_or_many(keys::DOCUMENT_REMOVE_BROKERS, ids),
        ActionKind::MoveController(id) => named(keys::DOCUMENT_MOVE_CONTROLLER, id),
        ActionKind::AddGroups(count) => say(keys::DOCUMENT_ADD_GROUPS).count("count", *count),
        ActionKind::RemoveGroups(count) => say(keys::DOCUMENT_REMOVE_GROUPS).count("count", *count),
        ActionKind::Topic(id) => named(keys::DOCUMENT_TOPIC, id),
        ActionKind::DeleteTopic(id) => named(keys::DOCUMENT_DELETE_TOPIC, id),
        ActionKind::AddConsumers { group, count } => {
            named(keys::DOCUMENT_ADD_CONSUMERS, group).count("count", *count)
        }
        ActionKind::Consumer { id, change } => {
            named(keys::DOCUMENT_CONSUMER, id).arg("change", <&str>::from(change))
        }
        ActionKind::NetworkFault => say(keys::DOCUMENT_NETWORK_FAULT),
        ActionKind::Heal => say(keys::DOCUMENT_HEAL),
        ActionKind::Pin { groups, broker } => match broker {
            Some(broker) => one_or_many(keys::DOCUMENT_PIN, groups).name("broker", broker),
            None => one_or_many(keys::DOCUMENT_UNPIN, groups),
        },
        ActionKind::WriteAssignment => say(keys::DOCUMENT_WRITE_ASSIGNMENT),
        ActionKind::SetManual(true) => say(keys::DOCUMENT_MANUAL),
        ActionKind::SetManual(false) => say(keys::DOCUMENT_AUTOMATIC),
        ActionKind::Recompute => say(keys::DOCUMENT_RECOMPUTE),
        ActionKind::Read(None) => say(keys::DOCUMENT_READ),
        ActionKind::Read(Some(id)) => named(keys::DOCUMENT_READ_ON, id),
        ActionKind::Sweep => say(keys::DOCUMENT_SWEEP),
        ActionKind::Request { api } => named(keys::DOCUMENT_REQUEST, api),
        ActionKind::Wait => say(keys::DOCUMENT_WAIT),
        ActionKind::Other { command, subject } => match subject {
            Some(id) => named(keys::DOCUMENT_COMMAND_ON, id).arg("command", command),
            None => say(keys::DOCUMENT_COMMAND).arg("command", command),
        },
    };
    label.text()
}

fn one_or_many(key: Key, ids: &[Arc<str>]) -> Say {
    let first = ids.first().map_or("", |id| id);
    say(key).count("count", ids.len()).name("id", first)
}

fn change_label(change: &Change) -> String {
    match (change, change.actions().first()) {
        (Change::Rule { rule, variant }, _) => say(keys::DOCUMENT_RULE)
            .name("rule", rule)
            .name("variant", variant)
            .text(),
        (Change::Workload(_), _) => t(keys::DOCUMENT_WORKLOAD),
        (Change::Insert { .. }, Some(action)) => action_label(&action.kind),
        (_, Some(_)) => t(keys::DOCUMENT_CHANGE_STEP),
        (_, None) => t(keys::DOCUMENT_REMOVE_STEP),
    }
}
