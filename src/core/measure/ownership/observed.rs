//! The history of a group as a lab has seen it, with real records in place of a workload.

use std::sync::Arc;

use orrery_model::assignor::Partition;
use orrery_model::base::time::Millis;
use serde::{Deserialize, Serialize};

use super::{Backlog, Consumption, Lag, Ownership, Row, Span};

/// The last minutes of a group of real consumers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Observed {
    /// The present.
    pub end: Millis,
    /// The members that the rows refer to.
    pub members: Vec<ObservedMember>,
    /// One row per partition, sorted.
    pub rows: Vec<ObservedRow>,
    /// The group's lag over time.
    pub lag: Vec<(Millis, u64)>,
    /// The records that it fetched again, if that is known.
    pub fetched_again: Option<u64>,
    /// The records that it passed without a fetch, if that is known.
    pub skipped: Option<u64>,
    /// How long it took to recover from each fault, once it has.
    pub recovery_ms: Vec<Option<Millis>>,
}

/// A present or former member.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ObservedMember {
    /// The member id.
    pub id: Arc<str>,
    /// The client id, with the end of the member id if members share it.
    pub name: Arc<str>,
    /// When its process ended, if its coordinator still counts it as a member.
    #[serde(default)]
    pub stopped_at: Option<Millis>,
}

/// One partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ObservedRow {
    /// The topic.
    pub topic: Arc<str>,
    /// The index.
    pub partition: i32,
    /// Each state with its start.
    pub spans: Vec<(Millis, Consumption)>,
    /// The lag at present.
    pub lag: u64,
    /// For how long its records have waited without progress.
    pub waiting_ms: Millis,
}

impl Observed {
    pub(super) fn lag(&self) -> Lag {
        let sample = |&(at, lag): &(Millis, u64)| (at, Backlog { lag, unprocessed: lag });
        Lag {
            samples: self.lag.iter().map(sample).collect(),
            repeated: self.fetched_again.unwrap_or_default(),
            skipped: self.skipped.unwrap_or_default(),
        }
    }
}

impl From<Arc<Observed>> for Ownership {
    fn from(observed: Arc<Observed>) -> Self {
        let span = |&(start, consumption): &(Millis, Consumption)| Span {
            start,
            consumption,
            owners: [None; 2],
            revoked_by: None,
            commits_on_close: false,
        };
        let row = |row: &ObservedRow| Row {
            partition: Partition { topic: row.topic.clone(), partition: row.partition },
            spans: row.spans.iter().map(span).collect(),
            cursors: Vec::new(),
            lifetimes: Vec::new(),
            unsafe_batches: Vec::new(),
            commits: Vec::new(),
        };
        Self {
            start: observed.lag.first().map_or(observed.end, |(at, _)| *at),
            end: observed.end,
            consumers: observed.members.iter().map(|member| member.name.clone()).collect(),
            rows: observed.rows.iter().map(row).collect(),
            observed: Some(observed),
            ..Self::default()
        }
    }
}
