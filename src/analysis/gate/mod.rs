//! Decides whether an analysis passes a pipeline's conditions. None passes for lack of data.

mod answer;
mod culprits;
mod decision;
mod lag;
mod objection;

#[doc(inline)]
pub use crate::answer::GateStatus;

use orrery_input::tables::Tables;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;
use orrery_model::localize_fields;
use serde::Serialize;

use super::tables;
use super::volume::report::Report;
use super::volume::{Severity, Volume};
use crate::evidence::coverage::{Conclusion, Coverage};
use crate::keys;

#[doc(hidden)]
pub use self::decision::Decision;
pub(crate) use self::objection::Objection;

/// What makes an analysis fail. By default, an error does, and so does any harm that needs action now.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Conditions {
    /// The lowest severity that fails, if one was given; `Some(None)` for `none`.
    severity: Option<Option<Severity>>,
    /// The largest acceptable lag of a group, in records.
    lag: Option<u64>,
    require_healthy: bool,
}

/// The result of checking [`Conditions`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Gate {
    /// The result.
    pub status: GateStatus,
    /// The exit code of `kaas-orrery analyze`.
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

impl Gate {
    #[doc(hidden)]
    #[must_use]
    pub fn new(failures: Vec<Message>, coverage: Coverage) -> Self {
        let (status, exit_code) = match coverage.conclude(!failures.is_empty()) {
            Conclusion::Passed(_) => (GateStatus::Passed, 0),
            Conclusion::Failed => (GateStatus::Failed, 1),
            Conclusion::Unknown => (GateStatus::Unknown, 2),
        };
        Self {
            status,
            exit_code,
            severity: None,
            reasons: [failures, coverage.missing.clone()].concat(),
            coverage,
        }
    }
}

impl Conditions {
    /// Parses severities, `none` and `lag>N`. Of two of a kind, the later one counts.
    ///
    /// # Errors
    /// A condition is none of these.
    pub fn parse(fail_on: &[String], require_healthy: bool) -> Result<Self, Message> {
        let mut conditions = Self {
            require_healthy,
            ..Self::default()
        };
        for text in fail_on {
            let name = text.to_lowercase().replace(' ', "");
            match name.as_str() {
                "error" => conditions.severity = Some(Some(Severity::Error)),
                "warning" => conditions.severity = Some(Some(Severity::Warning)),
                "info" => conditions.severity = Some(Some(Severity::Info)),
                "none" => conditions.severity = Some(None),
                _ => {
                    let limit = name
                        .strip_prefix("lag>")
                        .and_then(|limit| limit.parse().ok());
                    let invalid = || Message::new(keys::GATE_INVALID).with("value", quoted(text));
                    conditions.lag = Some(limit.ok_or_else(invalid)?);
                }
            }
        }
        Ok(conditions)
    }

    /// Checks the report on a volume.
    ///
    /// # Errors
    /// A condition is about lag, which a volume does not show.
    pub fn check_volume(&self, volume: &Volume, report: &Report) -> Result<Gate, Message> {
        Ok(Decision::of_volume(*self, volume, report)?.gate)
    }

    /// Checks the report on Apache Kafka's tables.
    #[must_use]
    pub fn check_tables(&self, tables: &Tables, report: &tables::Report) -> Gate {
        Decision::of_tables(*self, tables, report).gate
    }

    fn severity(&self) -> Option<Severity> {
        self.severity.unwrap_or(Some(Severity::Error))
    }

    fn are_given(&self) -> bool {
        *self != Self::default()
    }
}
