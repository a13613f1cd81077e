//! The stored form of a session, for links and browser storage. See docs/LINKS.md.
//!
//! It holds steps and not edits, so a stored session does not depend on how edits expand.

use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de, ser};
use serde_json::value::RawValue;

use super::job::Destination;
use super::origin::{Files, Origin};
use super::script::UndoStack;
use super::timeline::Position;
use super::{Action, Change, Job, Session, SessionError, Systems};
use crate::base::json::{self, Json};
use crate::base::time::Millis;
use crate::scenario::value::without_duplicates;

/// A session with its undo and redo steps and its position, but without files and kept branches.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Record {
    head: Verbatim,
    steps: Vec<Verbatim>,
    end: Millis,
    changes: Vec<(StoredChange, Millis)>,
    applied: usize,
    systems: Systems,
    now: Millis,
    stop: usize,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum StoredChange {
    Insert(usize, Vec<StoredAction>),
    Replace(usize, Vec<StoredAction>),
    Rule(String, String),
}

#[derive(Clone, Debug, Serialize, Deserialize)]
struct StoredAction {
    at: Millis,
    steps: Vec<Verbatim>,
}

/// JSON that keeps the exact text of its numbers.
#[derive(Clone, Debug)]
struct Verbatim(Json);

impl Session {
    /// The session in a form that [`Session::restore`] opens, given [`Session::files`].
    #[must_use]
    pub fn to_record(&self) -> Record {
        self.record_at(self.resting_position())
    }

    pub(super) fn record_at(&self, Position { stop, now }: Position) -> Record {
        let history = &self.history;
        let changes = history.changes.iter();
        Record {
            head: Verbatim(history.origin.source.clone()),
            steps: verbatim(&history.origin.steps),
            end: history.end,
            changes: changes.map(|(change, end)| (change.into(), *end)).collect(),
            applied: history.applied,
            systems: self.systems(),
            now,
            stop,
        }
    }

    /// Opens a stored session, paused at its position.
    ///
    /// # Errors
    /// Its head is invalid, or it exceeds a limit.
    pub fn restore(record: Record, files: Files) -> Result<Job, SessionError> {
        let origin = Origin::new(record.head.0, files)?.with_steps(plain(record.steps));
        let mut history = UndoStack::new(origin, record.end);
        for (change, end) in record.changes {
            history.push(change.into(), end);
        }
        history.applied = history.applied.min(record.applied);
        let (stop, now) = (record.stop, record.now);
        Job::new(
            history,
            record.systems,
            None,
            Destination::Exactly(Position { stop, now }),
        )
    }
}

impl From<&Change> for StoredChange {
    fn from(change: &Change) -> Self {
        let actions = change.actions().iter().map(|action| StoredAction {
            at: action.at,
            steps: verbatim(&action.steps),
        });
        match change {
            Change::Insert { index, .. } => Self::Insert(*index, actions.collect()),
            Change::Replace { index, .. } => Self::Replace(*index, actions.collect()),
            Change::Rule { rule, variant } => Self::Rule(rule.clone(), variant.clone()),
        }
    }
}

impl From<StoredChange> for Change {
    fn from(change: StoredChange) -> Self {
        let restored = |actions: Vec<StoredAction>| -> Vec<Arc<Action>> {
            let actions = actions.into_iter();
            actions
                .map(|action| Action::new(action.at, &plain(action.steps), true))
                .collect()
        };
        match change {
            StoredChange::Insert(index, actions) => Self::Insert {
                index,
                actions: restored(actions),
            },
            StoredChange::Replace(index, actions) => Self::Replace {
                index,
                actions: restored(actions),
            },
            StoredChange::Rule(rule, variant) => Self::Rule { rule, variant },
        }
    }
}

fn verbatim(steps: &[Json]) -> Vec<Verbatim> {
    steps.iter().cloned().map(Verbatim).collect()
}

fn plain(steps: Vec<Verbatim>) -> Vec<Json> {
    steps.into_iter().map(|step| step.0).collect()
}

impl Serialize for Verbatim {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let raw = RawValue::from_string(self.0.to_text()).map_err(ser::Error::custom)?;
        raw.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Verbatim {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let raw = Box::<RawValue>::deserialize(deserializer)?;
        let value = json::parse(raw.get()).map_err(de::Error::custom)?;
        Ok(Self(without_duplicates(value)))
    }
}
