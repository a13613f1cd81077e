//! The ways to start a session other than from a file.

use orrery_measure::ownership::Workload;
use orrery_model::base::json::Json;
use orrery_model::base::limits::{BROKERS_MAX, within};
use orrery_model::base::time::Millis;
use orrery_model::client::{Settings, numbered};
use orrery_model::protocol::version::Version;
use orrery_scenario::value::{in_version, with};
use orrery_scenario::written::{ClusterStep, Start, WrittenStep};
use orrery_scenario::{Interpreter, RunError};
use serde_json::json;

use super::job::Destination;
use super::origin::{Files, Origin};
use super::script::EditHistory;
use super::workload::committing;
use super::{Job, Session, SessionError, Systems};
use crate::view::inspect::groups_pinned_to_running_brokers;

const EXAMPLE_GROUPS: [&str; 10] = [
    "analytics",
    "billing",
    "checkout",
    "email",
    "fraud-check",
    "inventory",
    "orders",
    "payments",
    "search",
    "shipping",
];
/// The virtual time by which the example's groups are stable in both systems.
const EXAMPLE_END_MS: Millis = 10_000;

impl Session {
    /// Three healthy brokers of the latest kaas, and ten stable groups with two committing consumers each.
    ///
    /// # Errors
    /// None in practice, because the input is constant.
    pub fn example() -> Result<Self, SessionError> {
        Self::example_in(Version::default())
    }

    /// The same in this release.
    ///
    /// # Errors
    /// As [`Self::example`].
    pub fn example_in(version: Version) -> Result<Self, SessionError> {
        Self::example_on(healthy_brokers("kaas", 3, version)?)
    }

    /// The example's consumers on these brokers.
    pub(super) fn example_on(origin: Origin) -> Result<Self, SessionError> {
        let starts = EXAMPLE_GROUPS.iter().flat_map(|group| {
            let settings = committing(Settings::new((*group).into()), Workload::default());
            [1, 2].map(|number| WrittenStep::from(Start::new(&numbered(group, number), &settings)))
        });
        let origin = origin.with_steps(starts.map(|step| step.at(0)).collect());
        Job::opening(EditHistory::new(origin, EXAMPLE_END_MS))?.finish()
    }

    /// Three healthy brokers without groups.
    ///
    /// # Errors
    /// None in practice, because the input is constant.
    pub fn empty() -> Result<Self, SessionError> {
        Self::with_brokers(3)
    }

    /// This many healthy brokers without groups.
    ///
    /// # Errors
    /// There are none, or too many.
    pub fn with_brokers(count: u32) -> Result<Self, SessionError> {
        Self::blank(count, Systems::Kaas, Version::default())?.finish()
    }

    /// The same in these systems and this release of kaas. For Apache Kafka alone, the brokers are not named after kaas.
    ///
    /// # Errors
    /// There are none, or too many.
    pub fn blank(count: u32, systems: Systems, version: Version) -> Result<Job, SessionError> {
        within("brokers", count.into(), BROKERS_MAX.into())?;
        let name = match systems {
            Systems::Kafka => "broker",
            Systems::Kaas | Systems::Both => "kaas",
        };
        let history = EditHistory::new(healthy_brokers(name, count, version)?, 0);
        Job::new(history, systems, None, Destination::END)
    }

    /// The cluster of a scenario's head after these steps, at the time `end`.
    ///
    /// # Errors
    /// The head is invalid, or the cluster exceeds a limit.
    pub fn of_steps(head: Json, steps: Vec<Json>, end: Millis) -> Result<Job, SessionError> {
        Job::opening(EditHistory::new(Origin::new(head, Files::new())?.with_steps(steps), end))
    }

    /// The cluster of a volume. A volume does not record what brokers have in memory, so each
    /// pinned group is assumed to be on its broker. Periodic tasks start with the first edit that
    /// needs them, so that the files are shown as they are.
    ///
    /// # Errors
    /// The cluster exceeds a limit.
    pub fn of_volume(files: Files, version: Version) -> Result<Job, SessionError> {
        let head = json!({"flavor": "kaas", "elections": "auto"}).into();
        let origin = Origin::new(in_version(head, version), files)?;
        let groups = groups_pinned_to_running_brokers(origin.start.system().kaas()?);
        let step =
            (!groups.is_empty()).then(|| WrittenStep::from(ClusterStep::add_groups(groups)).at(0));
        Job::opening(EditHistory::new(origin.with_steps(Vec::from_iter(step)), 0))
    }
}

/// An interpreter of steps on a volume, with those of the groups in memory whose coordinator runs.
pub fn interpret_volume(
    head: &str,
    files: &[(String, String)],
    version: Version,
    mut groups: Vec<String>,
) -> Result<Interpreter, RunError> {
    let mut interpreter = Interpreter::on_volume(head, files, version)?;
    groups.retain(|id| {
        let process = interpreter
            .kaas()
            .and_then(|cluster| cluster.process(cluster.file_view()?.coordinator(id)?));
        process.is_some_and(|(is_up, _)| is_up)
    });
    if !groups.is_empty() {
        interpreter.apply_own(WrittenStep::from(ClusterStep::add_groups(groups)).into_json())?;
    }
    Ok(interpreter)
}

impl Job {
    /// Opens a session at its end, in its own system.
    pub(super) fn opening(history: EditHistory) -> Result<Self, SessionError> {
        let systems = history.origin.head.flavor.into();
        Self::new(history, systems, None, Destination::END)
    }
}

pub(super) fn healthy_brokers(
    name: &str,
    count: u32,
    version: Version,
) -> Result<Origin, SessionError> {
    let mut head = Json::from(
        json!({"flavor": "kaas", "version": version, "clock": "auto", "elections": "auto", "topics": {"events": 6}}),
    );
    // The default brokers are not listed, which keeps links short.
    if (name, count) != ("kaas", 3) {
        let ids = Vec::from_iter((0..count).map(|number| format!("{name}-{number}")));
        head = with(head, "brokers", json!(ids).into());
    }
    Origin::new(head, Files::new())
}
