//! Decides whether the user may go on. A command only chooses the problems, and the conditions under which they stop it.
//!
//! ```
//! use orrery_analysis::judge::{Condition, judge};
//! use orrery_measure::answer::GateStatus;
//!
//! // Finding no problem in nothing is no pass.
//! assert_eq!(judge([], Default::default(), &[Condition::Worse]).status, GateStatus::Unknown);
//! ```

use orrery_measure::answer::{GateStatus, Urgency};
use orrery_model::base::messages::Message;
use orrery_model::localize_fields;
use serde::Serialize;

use crate::evidence::coverage::Coverage;
use crate::problem::{Problem, Standing};
use crate::registry::{Kind, Severity};

/// A gate gives at most this many problems as reasons for each result.
const REASONS_MAX: usize = 20;

/// What stops the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Condition {
    /// A problem that needs action now.
    Urgent,
    /// A finding with this severity, or a worse one.
    Severity(Severity),
    /// Anything that a healthy cluster does not have.
    Unhealthy,
    /// A problem of this kind.
    Kind(&'static Kind),
    /// A problem that is new or foreseen.
    Worse,
    /// A problem during which no broker may be restarted.
    Restart,
    /// A problem whose effect a plan cannot predict.
    Unpredictable,
}

/// Whether a pipeline may go on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Gate {
    /// The result.
    pub status: GateStatus,
    /// The exit code of the command.
    pub exit_code: u8,
    /// The lowest severity that fails.
    pub severity: Option<Severity>,
    /// Why it has not passed.
    #[serde(serialize_with = "Message::as_texts")]
    pub reasons: Vec<Message>,
    /// What the result rests on.
    pub coverage: Coverage,
}

localize_fields!(Gate: reasons, coverage);

/// Fails if a problem violates a condition. Otherwise it cannot tell if one may do so, or if the coverage lacks something.
pub fn judge<'p>(
    problems: impl IntoIterator<Item = &'p Problem>,
    mut coverage: Coverage,
    policy: &[Condition],
) -> Gate {
    let (mut failures, mut doubts) = (Vec::new(), Vec::new());
    for problem in problems {
        let reasons = match status_of(problem, policy) {
            GateStatus::Failed => &mut failures,
            GateStatus::Unknown => &mut doubts,
            GateStatus::Passed => continue,
        };
        reasons.extend((reasons.len() < REASONS_MAX).then(|| problem.cited()));
    }
    coverage.missing.extend(doubts);
    Gate::new(failures, coverage)
}

/// The result that this problem alone would give.
pub fn status_of(problem: &Problem, policy: &[Condition]) -> GateStatus {
    let each = policy.iter().map(|condition| condition.status_of(problem));
    each.min().unwrap_or(GateStatus::Passed)
}

impl Condition {
    fn status_of(self, problem: &Problem) -> GateStatus {
        let kind = problem.kind;
        let (is_violated, may_be_violated) = match self {
            Self::Urgent => (problem.harm().urgency == Urgency::ActNow, false),
            Self::Severity(lowest) => (problem.has_file() && kind.severity <= lowest, false),
            Self::Unhealthy => {
                (kind.severity != Severity::Info, kind.heading.is_some() || kind.suspects_broker())
            }
            Self::Kind(wanted) => (kind == wanted, false),
            Self::Worse => (problem.standing <= Standing::Unknown, false),
            Self::Restart => (problem.holds_restart(), false),
            Self::Unpredictable => {
                (false, kind.severity == Severity::Error || kind.suspects_broker())
            }
        };
        // What needs action now is worth acting on even if it is only suspected.
        let is_sure = problem.standing != Standing::Unknown || self == Self::Urgent;
        match (is_violated, may_be_violated) {
            (true, _) if is_sure => GateStatus::Failed,
            (false, false) => GateStatus::Passed,
            _ => GateStatus::Unknown,
        }
    }
}

impl Coverage {
    /// The result, given whether what was read shows a fault. Missing input cannot undo a fault.
    pub const fn conclude(&self, has_fault: bool) -> GateStatus {
        if has_fault {
            GateStatus::Failed
        } else if self.read.is_empty() || !self.missing.is_empty() {
            GateStatus::Unknown
        } else {
            GateStatus::Passed
        }
    }
}

impl Gate {
    /// The result for failures that are no problems of a cluster, such as a design's broken guarantees.
    pub fn new(failures: Vec<Message>, coverage: Coverage) -> Self {
        let status = coverage.conclude(!failures.is_empty());
        Self {
            status,
            exit_code: status.exit_code(),
            severity: None,
            reasons: [failures, coverage.missing.clone()].concat(),
            coverage,
        }
    }
}
