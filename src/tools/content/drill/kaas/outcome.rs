//! Judges the run that a learner's actions have led to.

use orrery_measure::answer::then;
use orrery_measure::ownership::{Ownership, Workload};
use orrery_model::base::messages::Message;
use orrery_model::protocol::event::EventKind;
use serde_json::Value;

use super::incident::{GROUP, OFFSETS_FILE};
use super::repair::{ACTION_MS, Attempt, are_running};
use crate::keys;

pub struct DrillOutcome {
    /// Whether the group commits, no record stays skipped, and the controller stays.
    pub is_solved: bool,
    pub verdict: Message,
    /// On actions that did nothing, or that the model cannot run.
    pub remarks: Vec<Message>,
    /// The records that were never processed, in the incident and its repair.
    pub skipped: u64,
    pub repeated: u64,
    /// The incident with the actions.
    pub scenario: Value,
}

impl DrillOutcome {
    pub(super) fn of(Attempt { playback, scenario, remarks }: Attempt) -> Self {
        let lag = Ownership::of(&playback, GROUP).lag(Workload::default());
        let last =
            playback.events().iter().filter(|event| event.at + ACTION_MS / 2 > playback.end());
        let last = Vec::from_iter(last.map(|event| &event.what));
        let commits = last
            .iter()
            .any(|what| matches!(what, EventKind::FileWritten { path } if &**path == OFFSETS_FILE));
        let elects = last.iter().any(|what| matches!(what, EventKind::ControllerElected { .. }));
        let runs = are_running(&playback);
        let faults = [
            (lag.skipped > 0)
                .then(|| Message::new(keys::KAAS_DRILL_SKIPPED).with("count", lag.skipped)),
            (!runs).then(|| keys::KAAS_DRILL_STILL_STOPPED.into()),
            (runs && !commits).then(|| keys::KAAS_DRILL_NO_COMMITS.into()),
            elects.then(|| keys::KAAS_DRILL_STILL_ELECTING.into()),
        ];
        let faults = faults.into_iter().flatten().reduce(then);
        Self {
            is_solved: faults.is_none(),
            verdict: match faults {
                Some(faults) => then(keys::KAAS_DRILL_UNSOLVED.into(), faults),
                None => keys::KAAS_DRILL_SOLVED.into(),
            },
            remarks,
            skipped: lag.skipped,
            repeated: lag.repeated,
            scenario,
        }
    }
}
