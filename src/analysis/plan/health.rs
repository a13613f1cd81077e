//! The findings of a volume that a plan does not simulate.

use orrery_input::volume::{Content, Volume};
use orrery_model::base::cast::u32_of;

use super::decision::{Uncertainty, Veto};
use super::facts::Warning;
use crate::answer::System;
use crate::registry::{self, Kind};
use crate::volume::Severity;
use crate::volume::report::{LazyReport, Options, Totals};

/// What is wrong with a volume before the first step. The default is a volume without findings.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[allow(clippy::struct_excessive_bools, reason = "independent findings")]
pub struct VolumeHealth {
    pub(super) errors: u32,
    warnings: u32,
    /// Groups whose offsets file kaas cannot load.
    pub(super) corrupt_groups: u32,
    /// An offsets file has a format that a new coordinator loads as empty.
    has_old_offsets: bool,
    /// A restarted broker would assign producer ids that are in use.
    reuses_producer_ids: bool,
    /// The kind of finding that shows a frozen broker.
    pub(super) frozen: Option<&'static Kind>,
    has_inactive_broker: bool,
    /// A kind of finding that holds a restart.
    pub(super) hold: Option<&'static Kind>,
    /// The worst kind of error, apart from the damaged files that a plan names itself.
    pub(super) other_error: Option<&'static Kind>,
    /// Whether every broker that is down or draining is exempt, or was removed by a scale-down.
    pub(super) accepts_outage: bool,
    /// Whether the snapshot shows the `StatefulSet`.
    pub(super) has_stateful_set: bool,
    /// Whether Kubernetes has yet to finish a change of the `StatefulSet`.
    pub(super) is_rolling_out: bool,
}

impl VolumeHealth {
    /// Analyzes a volume.
    #[must_use]
    pub fn of(volume: &Volume) -> Self {
        Self::of_report(volume, &LazyReport::of(volume, Options::default()))
    }

    pub(super) fn of_report(volume: &Volume, analyzed: &LazyReport) -> Self {
        let kinds = analyzed.findings_by_kind(1);
        let found = Vec::from_iter(kinds.iter().map(|summary| summary.kind));
        // The report may lack findings that are exempt.
        let refused = kinds
            .iter()
            .find(|summary| summary.kind == registry::OFFSETS_FILE_REFUSED);
        let health = Self::of_kinds(volume, &analyzed.report.totals, &found);
        Self {
            corrupt_groups: health
                .corrupt_groups
                .min(refused.map_or(0, |summary| summary.count)),
            ..health
        }
    }

    /// Whether a finding of this kind keeps a restart from being a go.
    pub(super) fn prevents_go(kind: &Kind) -> bool {
        kind.severity == Severity::Error
            || kind.holds_restart()
            || kind.suspects_freeze()
            || kind == registry::BROKER_WITHOUT_RECENT_COMMITS
    }

    /// Uses the totals and the kinds of an existing report.
    #[must_use]
    #[doc(hidden)]
    pub fn of_kinds(volume: &Volume, totals: &Totals, found: &[&Kind]) -> Self {
        let files = volume.groups.iter();
        let corrupt =
            files.filter(|file| matches!(file.content, Content::Refused(_) | Content::Empty));
        let has = |kind: &Kind| found.contains(&kind);
        let mut kinds = registry::findings_in(System::Kaas)
            .into_iter()
            .filter(|kind| has(kind));
        Self {
            errors: totals.errors,
            warnings: totals.warnings,
            corrupt_groups: u32_of(corrupt.count()),
            has_old_offsets: has(registry::OFFSETS_IN_OLD_SHAPE),
            hold: kinds
                .clone()
                .find(|kind| kind.holds_restart() && !kind.suspects_freeze()),
            other_error: (kinds.clone())
                .filter(|kind| kind.severity == Severity::Error)
                .filter(|kind| !kind.has_unloadable_offsets() && !kind.reuses_producer_ids())
                .min_by_key(|kind| kind.id),
            reuses_producer_ids: kinds.any(Kind::reuses_producer_ids),
            frozen: [
                registry::BROKER_NOT_READY,
                registry::BROKER_STOPPED_COMMITTING,
            ]
            .into_iter()
            .find(|kind| found.contains(kind)),
            has_inactive_broker: has(registry::BROKER_WITHOUT_RECENT_COMMITS),
            accepts_outage: false,
            has_stateful_set: false,
            is_rolling_out: false,
        }
    }

    pub(super) fn frozen_or_inactive_broker(self) -> Option<Warning> {
        if self.frozen.is_some() {
            return Some(Warning::FrozenBroker);
        }
        self.has_inactive_broker.then_some(Warning::InactiveBroker)
    }

    /// The damage that a restart would do.
    pub(super) fn restart_veto(self) -> Option<Veto> {
        match self.corrupt_groups {
            groups @ 1.. => Some(Veto::CorruptOffsets { groups }),
            0 if self.has_old_offsets => Some(Veto::OldOffsets),
            0 if self.reuses_producer_ids => Some(Veto::ProducerIds),
            0 => None,
        }
    }

    /// Why the plan may not describe the cluster.
    pub(super) fn uncertainty(self) -> Option<Uncertainty> {
        if self.frozen.is_some() || self.has_inactive_broker {
            return Some(Uncertainty::FrozenBroker);
        }
        (self.errors > 0).then_some(Uncertainty::Errors(self.errors))
    }

    pub(super) fn warnings(self) -> Vec<Warning> {
        let (errors, warnings) = (self.errors, self.warnings);
        let all = [
            (errors > 0 || warnings > 0).then_some(Warning::Findings { errors, warnings }),
            self.frozen_or_inactive_broker(),
            (self.corrupt_groups > 0).then_some(Warning::CorruptOffsets(self.corrupt_groups)),
        ];
        all.into_iter().flatten().collect()
    }
}
