//! The status of a snapshot, and what could not be checked.

use orrery_model::base::messages::Message;
use orrery_model::localize_fields;
use serde::Serialize;

use crate::keys;
use crate::verdict::{Assessment, Line, Status, Unchecked};
use crate::volume::Severity;

/// The overall state of a snapshot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "SnapshotVerdict"))]
#[serde(rename_all = "camelCase")]
pub struct Verdict {
    /// The result as a keyword.
    pub status: Status,
    /// The result in one line: the worst problem, if there is an error or warning.
    #[serde(serialize_with = "Message::as_text")]
    #[cfg_attr(feature = "typescript", ts(as = "String"))]
    pub headline: Message,
    /// The state of brokers, groups and the assignment.
    #[serde(skip)]
    pub summary: Vec<Message>,
    /// What this snapshot does not allow to be judged.
    #[serde(serialize_with = "Message::as_texts")]
    pub unchecked: Vec<Message>,
    /// The worst severity that the checks in `unchecked` can report. `None` if all checks ran.
    pub unchecked_severity: Option<Severity>,
}

localize_fields!(Verdict: headline, summary, unchecked);

impl Verdict {
    pub(crate) fn of(assessment: &Assessment) -> Self {
        let mut summary = Vec::from_iter(assessment.summary.iter().map(Line::message));
        if assessment.status.has_problem()
            && let Some(first) = summary.first_mut()
        {
            *first = Message::new(keys::VERDICT_WITH_COUNTS)
                .with("counts", vec![assessment.with_counts(keys::VERDICT_PROBLEMS)])
                .with("rest", vec![first.clone()]);
        }
        let unchecked = &assessment.unchecked;
        Self {
            status: assessment.status,
            headline: assessment.headline_message(),
            summary,
            unchecked: unchecked.iter().map(Unchecked::message).collect(),
            unchecked_severity: unchecked.iter().map(Unchecked::severity).min(),
        }
    }
}
