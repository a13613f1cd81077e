//! The rates at which a session's consumers get, process and commit records.

use std::sync::Arc;

use orrery_measure::ownership::Workload;
use orrery_model::base::json::Json;
use orrery_model::client::{OffsetReset, Settings};
use orrery_scenario::value::with;
use serde_json::json;

use super::{Action, Session};

/// In a larger session, new groups do not commit, because each commit is several events.
pub const COMMITTING_CONSUMERS_MAX: u64 = 500;
/// The Java consumer's `auto.commit.interval.ms`.
const COMMIT_INTERVAL_MS: u32 = 5_000;

/// The settings with the Java consumer's auto-commit and `auto.offset.reset`, under a workload.
pub(super) fn committing(settings: Settings, workload: Workload) -> Settings {
    Settings {
        produced_per_second: Some(workload.produced),
        records_per_second: workload.processed,
        auto_commit_interval_ms: Some(COMMIT_INTERVAL_MS),
        auto_offset_reset: OffsetReset::Latest,
        ..settings
    }
}

/// The action with other rates for the consumers that have a workload.
pub(super) fn with_rates(action: &Arc<Action>, workload: Workload) -> Arc<Action> {
    let has_rates = |step: &Json| step.get("producedPerSecond").is_some();
    if !action.steps.iter().any(has_rates) {
        return action.clone();
    }
    let rated = |step: &Json| {
        let produced = with(step.clone(), "producedPerSecond", json!(workload.produced).into());
        with(produced, "recordsPerSecond", json!(workload.processed).into())
    };
    let steps =
        action.steps.iter().map(|step| if has_rates(step) { rated(step) } else { step.clone() });
    Action::new(action.at, &Vec::from_iter(steps), action.is_edit)
}

impl Session {
    /// The rates of its first consumer whose partitions have an end offset. `None` if all commits
    /// and lags are assumed.
    #[must_use]
    pub fn workload(&self) -> Option<Workload> {
        let mut clients = self.primary().playback.last_state().clients().iter();
        clients.find_map(|(_, consumer)| {
            let settings = consumer.settings();
            let produced = settings.produced_per_second?;
            Some(Workload { produced, processed: settings.records_per_second })
        })
    }

    /// The settings of a new group's consumers, in a session that then has `total` consumers. The
    /// end offsets of a volume or a lab are not those of a workload, so there they do not commit.
    pub(super) fn new_settings(&self, group: &Arc<str>, total: u64) -> Settings {
        let settings = super::default_settings(group);
        let is_real = !self.files().is_empty() || self.primary().has_real_clients();
        if is_real || total > COMMITTING_CONSUMERS_MAX {
            settings
        } else {
            committing(settings, self.workload().unwrap_or_default())
        }
    }
}
