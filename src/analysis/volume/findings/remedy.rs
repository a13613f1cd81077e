//! Selects the steps for a finding, in the order in which to do them.
//!
//! To use a fact in a step, give its [`RemedyStep`] a field, fill the field here, and pass it to the
//! sentence in `steps.rs`. In both catalogues, the message of a kind's advice must refer to the
//! sentences of its steps, which a test checks.

use super::catalog::Id;
use super::command::Action;
use super::facts::Facts;
use super::steps::{RemedyStep, worded};
use super::{Finding, Kind, Precondition};
use crate::answer::Step;

fn remedy<'f>(
    kind: &Kind,
    facts: &'f Facts,
    preconditions: &'f [Precondition],
) -> Vec<RemedyStep<'f>> {
    use RemedyStep::*;
    let (broker, marker) = (facts.broker.as_deref(), facts.marker);
    let repairs = RepairFiles { preconditions };
    match kind.id {
        Id::ASSIGNMENT_IGNORED => vec![
            ConfirmFence,
            SaveOffsets,
            repairs,
            RestartController { broker },
            CheckResult,
        ],
        Id::ASSIGNMENT_MISSING => vec![FindAssignment, SaveOffsets, Recompute, CheckResult],
        Id::ASSIGNMENT_REFUSED => vec![ConfirmRefused, SaveOffsets, Recompute, CheckResult],
        Id::BROKER_NOT_READY => vec![CheckNotReady, SaveOffsets, DeletePod, CheckResult],
        Id::BROKER_ROW_TWICE => vec![WaitForRehash, SaveOffsets, repairs, Recompute, CheckResult],
        Id::BROKER_STOPPED_COMMITTING => {
            vec![CheckFrozen, SaveOffsets, DeletePod, CheckResult]
        }
        Id::DIRECTORY_NAMED_LIKE_GROUP => {
            vec![ConfirmDirectory, RenameDirectory, CheckResult]
        }
        Id::ENTRY_FOR_EMPTY_GROUP_ID => vec![FindMembers, ChooseNonEmptyId, SwitchId],
        Id::ENTRY_NAMES_DEAD_BROKER => vec![
            SaveOffsets,
            repairs,
            StartBroker { broker },
            OrRecompute { broker },
            CheckResult,
        ],
        Id::ENTRY_NAMES_DRAINING_BROKER => {
            vec![
                UnlessRestarting { broker },
                SaveOffsets,
                repairs,
                Recompute,
                CheckResult,
            ]
        }
        Id::ENTRY_NAMES_UNKNOWN_BROKER => vec![SaveOffsets, repairs, Recompute, CheckResult],
        Id::FENCE_NEWER_THAN_ASSIGNMENT => vec![ConfirmFence, SaveFile, RemoveFence, CheckResult],
        Id::FENCES_REFUSED => vec![SaveFile, CorrectFences, CheckResult],
        Id::GROUP_HAS_TWO_ENTRIES => vec![
            WaitForRebalance,
            SaveOffsets,
            repairs,
            Recompute,
            CheckResult,
        ],
        Id::GROUP_ID_IS_A_PATH => vec![FindMembers, ChooseIdWithoutSlash, SwitchId],
        Id::GROUP_ID_TOO_LONG => vec![FindMembers, ChooseShorterId, SwitchId],
        Id::GROUP_IN_SUBDIRECTORY => vec![KeepDirectory, OrUseOtherId],
        id if id == Id::TRANSACTION_OWES_MARKERS || facts.is_resent => {
            vec![AwaitRetry, ReadMarkerLog]
        }
        Id::MARKER_EMPTY => vec![ConfirmEmpty, CheckStuck],
        Id::MARKER_FOR_DOWN_BROKER | Id::MARKER_FOR_UNKNOWN_BROKER => {
            vec![SaveMarker, CheckStuck, WriteMarker { marker }]
        }
        Id::MARKER_REFUSED => vec![KeepMarker, CheckStuck],
        Id::OFFSETS_FILE_REFUSED => vec![
            StopConsumers,
            SaveFile,
            if facts.fix.is_some() {
                RemoveByteOrderMark
            } else {
                RepairOffsets
            },
            SaveOffsets,
            repairs,
            RestartCoordinator,
            StartConsumers,
            CheckResult,
        ],
        Id::OFFSETS_IN_OLD_SHAPE => vec![
            StopConsumers,
            SaveFile,
            WrapOffsets,
            SaveOffsets,
            repairs,
            RestartCoordinator,
            StartConsumers,
            CheckResult,
        ],
        Id::PRODUCER_ID_BEYOND_BLOCK => {
            vec![
                SaveOffsets,
                SetNextBlock { broker },
                RestartBroker { broker },
                CheckResult,
            ]
        }
        Id::PRODUCER_IDS_MISSING => vec![
            CreateBlock,
            SaveOffsets,
            SetNextBlock { broker },
            RestartBroker { broker },
            CheckResult,
        ],
        Id::PRODUCER_IDS_REFUSED => vec![
            SaveFile,
            SaveOffsets,
            SetNextBlock { broker },
            RestartBroker { broker },
            CheckResult,
        ],
        Id::PRODUCER_IDS_UNEVEN => vec![
            UnlessRaised,
            SaveOffsets,
            SetNextBlock { broker },
            RestartBroker { broker },
            CheckResult,
        ],
        Id::SLOT_NEVER_READ | Id::TRANSACTION_IN_WRONG_SLOT => {
            vec![PrintSlots, AnalyzeSlots, StopOldProducer]
        }
        Id::SLOT_REFUSED => vec![SaveFile, CorrectSlot, CheckResult],
        Id::OFFSETS_BELOW_MIN_ISR => vec![SyncBrokers, OrLowerMinIsr],
        Id::OFFSETS_TOO_FEW_REPLICAS => vec![AddOffsetsReplicas, OrLowerMinIsr],
        Id::LAG_SKEWED => vec![CompareLag, IfOffsetStands, IfOffsetAdvances],
        Id::OFFSET_BEYOND_END => vec![ConfirmBeyondEnd, ResetBeyondEnd],
        Id::IDLE_MEMBERS => vec![CheckAssignor, RunFewerConsumers, OrAddPartitions],
        _ => vec![repairs, FollowAdvice { facts }],
    }
}

impl Finding {
    /// The advice as steps, each with its command.
    #[must_use]
    #[doc(hidden)]
    pub fn steps(&self) -> Vec<Step> {
        let facts = self.facts();
        let remedy = remedy(self.kind, &facts, self.preconditions());
        worded(&remedy, self.kind, |action| self.command_for(action))
    }
}

impl Kind {
    /// The steps of this kind, with placeholders in their sentences and commands.
    #[must_use]
    #[doc(hidden)]
    pub fn step_templates(&self) -> Vec<Step> {
        worded(
            &remedy(self, &Facts::default(), &[]),
            self,
            Action::template,
        )
    }
}

#[cfg(test)]
mod tests {
    use orrery_model::base::messages::Locale;

    use crate::volume::catalog::{named_kinds, named_table_kinds};

    #[test]
    fn the_steps_of_each_kind_are_its_advice_and_have_its_command() {
        for kind in [named_kinds(), named_table_kinds()].concat() {
            let steps = kind.step_templates();
            for (locale, separator) in [(Locale::English, " "), (Locale::Chinese, "")] {
                let texts = steps
                    .iter()
                    .flat_map(|step| step.caveat.iter().chain([&step.text]));
                let texts = Vec::from_iter(texts.map(|text| text.text_in(locale)));
                assert_eq!(texts.join(separator), kind.advice.format(locale, &[]));
            }
            let command = kind.action.template();
            let has_command = command.is_none() || steps.iter().any(|step| step.command == command);
            assert!(has_command, "{}", kind.code());
        }
    }
}
