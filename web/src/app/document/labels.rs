//! Short names of actions and undo steps.

use orrery_session::Change;

use super::Document;
use crate::app::messages::{keys, say, t, tell};
use crate::tools::quoted_labels;

impl Document {
    pub fn undo_label(&self) -> Option<String> {
        self.undoable().map(|change| change_label(self, change))
    }

    pub fn redo_label(&self) -> Option<String> {
        self.redoable().map(|change| change_label(self, change))
    }
}

fn change_label(document: &Document, change: &Change) -> String {
    match (change, change.actions().first()) {
        (Change::Rule { rule, variant }, _) if rule == orrery_session::VERSION => {
            say(keys::DOCUMENT_VERSION).arg("version", variant.clone()).text()
        }
        (Change::Rule { rule, variant }, _) => {
            let [rule, variant] = quoted_labels(rule, variant);
            say(keys::DOCUMENT_RULE).arg("rule", rule).arg("variant", variant).text()
        }
        (Change::Workload(_), _) => t(keys::DOCUMENT_WORKLOAD),
        _ if change.is_rolling_restart() => t(keys::CLUSTER_ROLLING_RESTART),
        (Change::Insert { .. }, Some(action)) => tell(&document.label(&action.kind)),
        (_, Some(_)) => t(keys::DOCUMENT_CHANGE_STEP),
        (_, None) => t(keys::DOCUMENT_REMOVE_STEP),
    }
}
