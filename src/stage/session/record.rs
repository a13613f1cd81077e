//! The stored form of a session, for links and browser storage. See docs/STORED.md.
//!
//! It holds steps and not edits, so a stored session does not depend on how edits expand.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_measure::ownership::Workload;
use orrery_model::base::json::{self, Json};
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::protocol::version::Version;
use orrery_scenario::value::{version_of, without_duplicates};
use orrery_scenario::written::ClusterCommand::{self, Kill, Leader};
use orrery_scenario::written::{ClusterStep, WrittenStep};
use orrery_scenario::{Flavor, SETTLE_MS, Scenario, Step, StepParser, walkthrough};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de, ser};
use serde_json::value::RawValue;

use super::job::Destination;
use super::origin::{Files, Origin};
use super::script::EditHistory;
use super::timeline::Position;
use super::{Action, Change, Job, Session, SessionError, Systems};
use crate::keys;

/// A session with its undo and redo steps, its position and its branches, but without files.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Record {
    /// A branch shares the head and the steps of its session, and stores neither.
    head: Option<Verbatim>,
    /// The release of kaas, if the head names none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    version: Option<Version>,
    steps: Vec<Verbatim>,
    end: Millis,
    changes: Vec<(StoredChange, Millis)>,
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    joined: BTreeSet<usize>,
    applied: usize,
    systems: Systems,
    now: Millis,
    stop: usize,
    /// Whether it was stored before its end was known.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) settles: bool,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) branches: Vec<Record>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    walkthrough: Vec<walkthrough::Step>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum StoredChange {
    Insert(usize, Vec<StoredAction>),
    Replace(usize, Vec<StoredAction>),
    Rule(String, String),
    Workload(u32, u32),
}

#[derive(Clone, Debug, Serialize, Deserialize)]
struct StoredAction {
    at: Millis,
    steps: Vec<Verbatim>,
}

/// JSON that keeps the exact text of its numbers.
#[derive(Clone, Debug)]
pub(super) struct Verbatim(pub(super) Json);

impl Session {
    /// The session in a form that [`Session::restore`] opens, given [`Session::files`].
    #[must_use]
    pub fn to_record(&self) -> Record {
        self.record_at(self.resting_position())
    }

    pub(super) fn record_at(&self, Position { stop, now, .. }: Position) -> Record {
        let history = &self.history;
        let changes = history.changes.entries().iter();
        Record {
            head: Some(Verbatim(history.origin.source.clone())),
            version: (history.origin.source.get("version").is_none())
                .then_some(history.origin.head.setup.rules.version),
            steps: verbatim(&history.origin.steps),
            end: history.end,
            changes: changes.map(|(change, end)| (change.into(), *end)).collect(),
            joined: history.joined.clone(),
            applied: history.changes.cursor(),
            systems: self.systems(),
            now,
            stop,
            settles: false,
            walkthrough: history.walkthrough.to_vec(),
            branches: self.branches.iter().map(|branch| branch.to_record().into_branch()).collect(),
        }
    }

    /// Opens a stored session, paused at its position.
    ///
    /// # Errors
    /// Its head is invalid, or it exceeds a limit.
    pub fn restore(mut record: Record, files: Files) -> Result<Job, SessionError> {
        let version = record.version();
        let head =
            record.head.take().map_or_else(|| Json::from(serde_json::json!({})), |head| head.0);
        let steps = plain(std::mem::take(&mut record.steps));
        let origin = Origin::new(head, files)?.compared_with(version);
        record.into_job(&EditHistory::new(origin.with_steps(steps), 0))
    }

    /// Opens the second scenario of a format 1 link, and runs it at least until `time`.
    ///
    /// Release f4fd655 wrote a kill in Apache Kafka without the leader changes that follow it, so
    /// elections become automatic at the first kill that has no later `leader` step.
    ///
    /// # Errors
    /// The cluster cannot start.
    pub fn restore_format_1(mut scenario: Scenario, time: Millis) -> Result<Job, SessionError> {
        let is = |step: &Step, command| ClusterCommand::of(&step.source) == Some(command);
        let last_leader = scenario.steps.iter().rposition(|step| is(step, Leader));
        let mut later = scenario.steps.iter().enumerate().skip(last_leader.unwrap_or_default());
        let kill = later.find_map(|(index, step)| is(step, Kill).then_some((index, step.at)));
        if let Some((index, at)) = kill.filter(|_| scenario.head.flavor == Flavor::Kafka) {
            let source = WrittenStep::from(ClusterStep::AUTO_ELECTIONS).into_json();
            let action = StepParser::new(&scenario.head).parse(&source)?;
            scenario.steps.insert(index, Step { at, action, source });
        }
        let end = scenario.steps.last().map_or(0, |step| step.at) + SETTLE_MS;
        Self::open(&scenario, Some(end.max(time)))
    }
}

impl Record {
    /// The release of kaas that it starts in.
    #[must_use]
    pub fn version(&self) -> Version {
        let named = self.head.as_ref().and_then(|head| version_of(&head.0));
        named.or(self.version).unwrap_or(Version::UNNAMED)
    }

    /// Whether it has an applied edit.
    #[must_use]
    pub const fn can_undo(&self) -> bool {
        self.applied > 0
    }

    /// Takes back the last edit, if any, without simulating it first.
    #[must_use]
    pub fn undone(&self) -> Self {
        Self { applied: self.applied.saturating_sub(1), settles: false, ..self.clone() }
    }

    pub(super) fn into_branch(self) -> Self {
        Self { head: None, version: None, steps: Vec::new(), ..self }
    }

    fn into_job(self, unedited: &EditHistory) -> Result<Job, SessionError> {
        if !walkthrough::is_within_limits(&self.walkthrough) {
            return Err(SessionError(Message::new(keys::WALKTHROUGH_TOO_LARGE)));
        }
        let mut history = unedited.clone();
        history.end = self.end;
        history.walkthrough = self.walkthrough.into();
        for (change, end) in self.changes {
            history.changes.push((change.into(), end));
        }
        history.joined = self.joined;
        history.changes.seek(self.applied);
        let destination = if self.settles {
            Destination::END
        } else {
            Destination::Exactly(Position::new(self.stop, self.now))
        };
        let mut job = Job::new(history, self.systems, None, destination)?.settling(self.settles);
        for branch in self.branches {
            job.branches.push(branch.into_job(unedited)?);
        }
        Ok(job)
    }
}

impl From<&Change> for StoredChange {
    fn from(change: &Change) -> Self {
        let actions = change
            .actions()
            .iter()
            .map(|action| StoredAction { at: action.at, steps: verbatim(&action.steps) });
        match change {
            Change::Insert { index, .. } => Self::Insert(*index, actions.collect()),
            Change::Replace { index, .. } => Self::Replace(*index, actions.collect()),
            Change::Rule { rule, variant } => Self::Rule(rule.clone(), variant.clone()),
            Change::Workload(rates) => Self::Workload(rates.produced, rates.processed),
        }
    }
}

impl From<StoredChange> for Change {
    fn from(change: StoredChange) -> Self {
        let restored = |actions: Vec<StoredAction>| -> Vec<Arc<Action>> {
            let actions = actions.into_iter();
            actions.map(|action| Action::new(action.at, &plain(action.steps), true)).collect()
        };
        match change {
            StoredChange::Insert(index, actions) => {
                Self::Insert { index, actions: restored(actions) }
            }
            StoredChange::Replace(index, actions) => {
                Self::Replace { index, actions: restored(actions) }
            }
            StoredChange::Rule(rule, variant) => Self::Rule { rule, variant },
            StoredChange::Workload(produced, processed) => {
                Self::Workload(Workload { produced, processed })
            }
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
