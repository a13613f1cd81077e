//! The findings of a volume that a plan does not simulate.

use super::verdict::counted;
use crate::analysis::volume::report::{LazyReport, Options, Totals};
use crate::base::cast::u32_of;
use crate::base::messages::{Message, keys};
use crate::input::volume::{Content, Volume};

/// What is wrong with a volume before the first step. The default is a volume without findings.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct VolumeHealth {
    errors: u32,
    warnings: u32,
    /// Groups whose offsets file kaas cannot load.
    pub(super) corrupt_groups: u32,
    has_frozen_broker: bool,
    has_inactive_broker: bool,
}

impl VolumeHealth {
    /// Analyzes a volume.
    #[must_use]
    pub fn of(volume: &Volume) -> Self {
        let analyzed = LazyReport::of(volume, Options::default());
        let kinds = analyzed.findings_by_kind(1);
        let codes: Vec<_> = kinds.iter().map(|summary| summary.kind.code()).collect();
        Self::of_analyzed(volume, &analyzed.report.totals, &codes)
    }

    /// Uses the totals and the finding codes of an existing report.
    #[must_use]
    pub fn of_analyzed(volume: &Volume, totals: &Totals, codes: &[&str]) -> Self {
        let files = volume.groups.iter();
        let corrupt =
            files.filter(|file| matches!(file.content, Content::Refused(_) | Content::Empty));
        Self {
            errors: totals.errors,
            warnings: totals.warnings,
            corrupt_groups: u32_of(corrupt.count()),
            has_frozen_broker: codes.contains(&"broker-stopped-committing"),
            has_inactive_broker: codes.contains(&"broker-without-recent-commits"),
        }
    }

    pub(super) fn frozen_broker(self) -> Option<Message> {
        self.has_frozen_broker
            .then(|| Message::new(keys::PLAN_FROZEN_BROKER))
    }

    pub(super) fn warnings(self) -> [Option<Message>; 3] {
        let findings = Message::new(keys::PLAN_FINDINGS)
            .with("errors", self.errors)
            .with("warnings", self.warnings);
        let inactive = self
            .has_inactive_broker
            .then(|| Message::new(keys::PLAN_INACTIVE_BROKER));
        [
            (self.errors > 0 || self.warnings > 0).then_some(findings),
            self.frozen_broker().or(inactive),
            counted(keys::PLAN_CORRUPT_OFFSETS, self.corrupt_groups),
        ]
    }
}
