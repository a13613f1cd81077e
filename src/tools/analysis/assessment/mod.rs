//! What one snapshot shows besides its findings, and whether it meets the conditions of `analyze`.

mod conditions;
mod tables;
mod volume;

use orrery_measure::answer::GateStatus;
use orrery_model::base::messages::Message;
use orrery_model::localize_fields;
use serde::Serialize;

use crate::evidence::coverage::Coverage;
use crate::evidence::unchecked::Unchecked;
use crate::judge::{Condition, judge, status_of};
use crate::keys;
use crate::problem::Problem;
use crate::registry::{self, Severity};

pub use self::conditions::{Conditions, Judged};

pub(crate) struct Assessment {
    /// The problems that are no findings.
    pub states: Vec<Problem>,
    pub unchecked: Vec<Unchecked>,
    /// Whether a part of the input is cut off or could not be read.
    is_damaged: bool,
    /// Its `missing` has the sentences of `unchecked`.
    coverage: Coverage,
    /// What the user must know whatever the result is.
    limits: Vec<Message>,
    notes: Vec<Message>,
    /// The conclusion if every check ran and found nothing.
    healthy: Message,
}

/// The result of an analysis.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "SnapshotStatus"))]
#[serde(rename_all = "lowercase")]
pub enum Status {
    /// At least one problem is an error.
    Errors,
    /// The worst finding is a warning.
    Warnings,
    /// The snapshot is damaged, or nothing was found but some checks could not run.
    Incomplete,
    /// A broker is not alive, but there is no error or warning.
    Degraded,
    /// There is no error or warning, but a group lags, or a broker may be frozen or restarting.
    Inconclusive,
    /// All checks ran and found no error or warning.
    Healthy,
}

/// The overall state of a snapshot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Verdict {
    /// The result of `requireHealthy`, with its cause.
    pub status: Status,
    /// What this snapshot does not allow to be judged.
    #[serde(serialize_with = "Message::as_texts")]
    pub unchecked: Vec<Message>,
    /// The worst severity that the checks in `unchecked` can report. `None` if all checks ran.
    pub unchecked_severity: Option<Severity>,
}
localize_fields!(Verdict: unchecked);

impl Assessment {
    fn new(states: Vec<Problem>, unchecked: Vec<Unchecked>, is_damaged: bool) -> Self {
        let missing = unchecked.iter().map(Unchecked::message).collect();
        Self {
            states,
            unchecked,
            is_damaged,
            coverage: Coverage { missing, ..Coverage::default() },
            limits: Vec::new(),
            notes: Vec::new(),
            healthy: keys::VERDICT_HEALTHY.into(),
        }
    }

    /// Whether it is a damaged volume. A table that is cut off still proves what its rows show.
    fn is_cut(&self) -> bool {
        self.unchecked.iter().any(|check| matches!(check, Unchecked::Gap(gap) if gap.is_damage()))
    }

    /// `findings` has at least one of each kind.
    pub fn verdict(&self, findings: &[Problem]) -> Verdict {
        const HEALTH: &[Condition] = &[Condition::Unhealthy];
        let all = findings.iter().chain(&self.states);
        let open = all.clone().filter(|one| status_of(one, HEALTH) != GateStatus::Passed);
        let has = |severity| {
            open.clone()
                .any(|one| one.kind.severity == severity && one.kind != registry::BROKER_NOT_BACK)
        };

        let status = match judge(all, self.coverage.clone(), HEALTH).status {
            _ if self.is_cut() => Status::Incomplete,
            GateStatus::Failed if has(Severity::Error) => Status::Errors,
            GateStatus::Failed if has(Severity::Warning) => Status::Warnings,
            GateStatus::Failed => Status::Degraded,
            GateStatus::Unknown
                if self.unchecked.is_empty()
                    || open.clone().any(|one| one.kind != registry::LAG) =>
            {
                Status::Inconclusive
            }
            GateStatus::Unknown => Status::Incomplete,
            GateStatus::Passed => Status::Healthy,
        };
        Verdict {
            status,
            unchecked: self.coverage.missing.clone(),
            unchecked_severity: self.unchecked.iter().map(Unchecked::severity).min(),
        }
    }
}
