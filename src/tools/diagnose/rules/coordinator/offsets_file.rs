//! Reports `coordinator-unavailable` if kaas cannot read or write a group's offsets file.

use orrery_input::log::Signal::{Loading, WriteFailed};
use orrery_scenario::Flavor;

use super::episode::Episode;
use crate::Confidence::{High, Medium};
use crate::facts::flavor;
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Case;

impl<'a> Episode<'_, 'a> {
    /// kaas has nothing else to load, so it answers `COORDINATOR_LOAD_IN_PROGRESS` only for a file that it cannot read.
    /// Such a file fails commits too, which are then its consequences.
    pub(super) fn offsets_file(
        &self,
        group: &Group<'a>,
        cluster: &Cluster<'a>,
    ) -> Option<Finding<'a>> {
        let (reads, mut writes) = (self.select(&[Loading]), self.select(&[WriteFailed]));
        // A consumer's line does not tell a failed write from a slow broker.
        writes.retain(|line| line.is_from_broker());
        let (case, evidence) = match reads.is_empty() {
            false => (&Case::UNREAD_OFFSETS_FILE, reads),
            true => (&Case::UNWRITTEN_OFFSETS_FILE, writes),
        };
        if evidence.is_empty() || flavor(group, cluster) != Some(Flavor::Kaas) {
            return None;
        }
        let is_stated = evidence.iter().any(|line| line.is_from_broker());
        let confidence = if is_stated { High } else { Medium };
        Some(Finding::of_case(case, confidence, evidence))
    }
}
