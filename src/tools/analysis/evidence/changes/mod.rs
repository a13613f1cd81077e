//! What changed between two snapshots. Nothing here judges a change.

pub mod counters;
pub mod deletions;
pub mod differences;
pub mod gaps;
pub mod history;
pub mod interruptions;
pub mod moves;
pub mod offsets;
pub mod progress;
pub mod reading;
pub mod sides;
pub mod tables;
pub mod topics;
pub mod trend;
pub mod volumes;

use orrery_model::base::messages::Message;
use orrery_model::localize_fields;
use serde::Serialize;

use crate::keys;
use crate::redact::Redaction;

/// What each snapshot lacks. A group that is absent from such a snapshot may still exist.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct DiffGaps {
    /// What the snapshot of the first volume lacks.
    #[serde(serialize_with = "Message::as_texts")]
    pub before: Vec<Message>,
    /// What the snapshot of the second volume lacks.
    #[serde(serialize_with = "Message::as_texts")]
    pub after: Vec<Message>,
}

localize_fields!(DiffGaps: before, after);

impl DiffGaps {
    pub(crate) const fn is_empty(&self) -> bool {
        self.before.is_empty() && self.after.is_empty()
    }

    /// Says which copy lacks what. A gap that reads the same in both is stated once.
    pub(crate) fn labelled(&self) -> Vec<Message> {
        let label = |which: &str, gap: &Message| {
            Message::new(keys::DIFF_GAP).with("which", which).with("rest", vec![gap.clone()])
        };
        let mut labelled = Vec::new();
        for gap in &self.before {
            let is_shared = self.after.contains(gap);
            labelled.push(label(if is_shared { "both" } else { "before" }, gap));
        }
        for gap in self.after.iter().filter(|gap| !self.before.contains(gap)) {
            labelled.push(label("after", gap));
        }
        labelled
    }
}

impl Redaction {
    /// Redacts the gaps of a diff.
    pub fn gaps(&self, gaps: &mut DiffGaps) {
        for message in gaps.before.iter_mut().chain(&mut gaps.after) {
            self.message(message);
        }
    }
}

/// Counts of a diff.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct DiffTotals {
    /// Groups in either volume.
    pub groups: u32,
    /// Groups that change coordinator.
    pub moved: u32,
    /// Groups that keep their coordinator.
    pub stayed: u32,
    /// Groups only in the first volume.
    pub only_before: u32,
    /// Groups only in the second volume.
    pub only_after: u32,
}
