//! The advice for a finding as steps, in the order in which to do them.

use orrery_model::base::messages::{Arg, Key, Message};

use super::catalog::Id;
use super::command::Action;
use super::{Finding, Kind};
use crate::answer::Step;
use crate::keys::*;

/// One step, or the repairs that the volume calls for.
#[derive(Clone, Copy)]
enum Part {
    Say(Key),
    /// With the finding's own command.
    Run(Key),
    With(Key, Action),
    Or(Key),
    OrRun(Key),
    SaveOffsets,
    /// The files to repair before a broker starts.
    Repairs,
}

/// Empty if the advice is one step. Otherwise the advice's message joins the same sentences.
const fn parts(kind: &Kind) -> &'static [Part] {
    use Part::*;
    match kind.id {
        Id::ASSIGNMENT_MISSING => &[
            Run(STEP_FIND_ASSIGNMENT),
            SaveOffsets,
            With(STEP_RECOMPUTE, Action::Recompute),
        ],
        Id::ASSIGNMENT_REFUSED => &[Say(STEP_CONFIRM_REFUSED), SaveOffsets, Run(STEP_RECOMPUTE)],
        Id::BROKER_ROW_TWICE => &[Say(STEP_WAIT_FOR_REHASH), SaveOffsets, Run(STEP_RECOMPUTE)],
        Id::BROKER_STOPPED_COMMITTING => {
            &[Run(STEP_CHECK_FROZEN), SaveOffsets, Say(STEP_DELETE_POD)]
        }
        Id::DIRECTORY_NAMED_LIKE_GROUP => {
            &[Run(STEP_CONFIRM_DIRECTORY), Say(STEP_RENAME_DIRECTORY)]
        }
        Id::ENTRY_FOR_EMPTY_GROUP_ID => &[
            Run(STEP_FIND_MEMBERS),
            Say(STEP_ID_NOT_EMPTY),
            Say(STEP_SWITCH_ID),
        ],
        Id::ENTRY_NAMES_DEAD_BROKER => &[
            SaveOffsets,
            Repairs,
            With(STEP_START_BROKER, Action::Pod),
            OrRun(STEP_OR_RECOMPUTE),
        ],
        Id::ENTRY_NAMES_DRAINING_BROKER => &[
            Say(STEP_UNLESS_RESTARTING),
            SaveOffsets,
            Run(STEP_RECOMPUTE),
        ],
        Id::ENTRY_NAMES_UNKNOWN_BROKER => &[SaveOffsets, Run(STEP_RECOMPUTE)],
        Id::FENCE_NEWER_THAN_ASSIGNMENT => &[
            Say(STEP_CONFIRM_FENCE),
            Run(STEP_SAVE_FILE),
            Say(STEP_REMOVE_FENCE),
        ],
        Id::FENCES_REFUSED => &[Run(STEP_SAVE_FILE), Say(STEP_CORRECT_FENCES)],
        Id::GROUP_HAS_TWO_ENTRIES => &[
            Say(STEP_WAIT_FOR_REBALANCE),
            SaveOffsets,
            Run(STEP_RECOMPUTE),
        ],
        Id::GROUP_ID_IS_A_PATH => &[
            Run(STEP_FIND_MEMBERS),
            Say(STEP_ID_WITHOUT_SLASH),
            Say(STEP_SWITCH_ID),
        ],
        Id::GROUP_ID_TOO_LONG => &[
            Run(STEP_FIND_MEMBERS),
            Say(STEP_ID_SHORTER),
            Say(STEP_SWITCH_ID),
        ],
        Id::GROUP_IN_SUBDIRECTORY => &[Say(STEP_KEEP_DIRECTORY), OrRun(STEP_OR_OTHER_ID)],
        Id::MARKER_EMPTY => &[Run(STEP_CONFIRM_EMPTY), Say(STEP_CHECK_STUCK)],
        Id::MARKER_FOR_DOWN_BROKER | Id::MARKER_FOR_UNKNOWN_BROKER => &[
            Run(STEP_SAVE_MARKER),
            Say(STEP_CHECK_STUCK),
            Say(STEP_WRITE_MARKER),
        ],
        Id::MARKER_REFUSED => &[Run(STEP_KEEP_MARKER), Say(STEP_CHECK_STUCK)],
        Id::OFFSETS_FILE_REFUSED => &[
            Say(STEP_STOP_CONSUMERS),
            Run(STEP_SAVE_FILE),
            Say(STEP_REPAIR_OFFSETS),
            SaveOffsets,
            Repairs,
            Say(STEP_RESTART_COORDINATOR),
        ],
        Id::OFFSETS_IN_OLD_SHAPE => &[
            Say(STEP_STOP_CONSUMERS),
            Run(STEP_SAVE_FILE),
            Say(STEP_WRAP_OFFSETS),
            SaveOffsets,
            Repairs,
            Say(STEP_RESTART_COORDINATOR),
        ],
        Id::PRODUCER_ID_BEYOND_BLOCK => {
            &[Say(STEP_NEXT_BLOCK), SaveOffsets, Say(STEP_RESTART_BROKER)]
        }
        Id::PRODUCER_IDS_MISSING => &[
            Run(STEP_CREATE_BLOCK),
            Say(STEP_NEXT_BLOCK),
            SaveOffsets,
            Say(STEP_RESTART_BROKER),
        ],
        Id::PRODUCER_IDS_REFUSED => &[
            Run(STEP_SAVE_FILE),
            Say(STEP_REWRITE_BLOCK),
            Say(STEP_NEXT_BLOCK),
            SaveOffsets,
            Say(STEP_RESTART_BROKER),
        ],
        Id::PRODUCER_IDS_UNEVEN => &[
            Say(STEP_UNLESS_RAISED),
            Say(STEP_NEXT_BLOCK),
            SaveOffsets,
            Say(STEP_RESTART_BROKER),
        ],
        Id::SLOT_NEVER_READ | Id::TRANSACTION_IN_WRONG_SLOT => &[
            Run(STEP_PRINT_SLOTS),
            Say(STEP_ANALYZE_SLOTS),
            Say(STEP_OLD_PRODUCER),
        ],
        Id::SLOT_REFUSED => &[Run(STEP_SAVE_FILE), Say(STEP_CORRECT_SLOT)],
        Id::OFFSETS_BELOW_MIN_ISR => &[Run(STEP_SYNC_BROKERS), Or(STEP_OR_LOWER_MIN_ISR)],
        Id::LAG_SKEWED => &[
            Run(STEP_COMPARE_LAG),
            Say(STEP_OFFSET_STANDS),
            Say(STEP_OFFSET_ADVANCES),
        ],
        Id::OFFSET_BEYOND_END => &[Run(STEP_CONFIRM_BEYOND_END), Say(STEP_RESET_BEYOND_END)],
        Id::IDLE_MEMBERS => &[
            Run(STEP_CHECK_ASSIGNOR),
            Say(STEP_FEWER_CONSUMERS),
            Or(STEP_OR_ADD_PARTITIONS),
        ],
        _ => &[],
    }
}

impl Finding {
    /// The advice as steps, each with its command.
    #[must_use]
    #[doc(hidden)]
    pub fn steps(&self) -> Vec<Step> {
        let text = |key| {
            let mut message: Message = self.message.clone();
            message.key = key;
            message
        };
        let single = [
            Part::Repairs,
            Part::Run(self.advice.unwrap_or(self.kind.advice)),
        ];
        let parts = match parts(self.kind) {
            [] => &single,
            parts => parts,
        };
        let mut steps = Vec::new();
        for part in parts {
            steps.push(match *part {
                Part::Say(key) => Step::new(text(key)),
                Part::Run(key) => Step::new(text(key)).running(self.command()),
                Part::With(key, action) => Step::new(text(key)).running(self.command_for(action)),
                Part::Or(key) => Step::alternative(text(key)),
                Part::OrRun(key) => Step::alternative(text(key)).running(self.command()),
                Part::SaveOffsets => Step::save_offsets(),
                Part::Repairs => {
                    steps.extend(self.preconditions.iter().map(repair));
                    continue;
                }
            });
        }
        steps
    }
}

/// A precondition names the finding whose remedy the repair is.
fn repair(precondition: &Message) -> Step {
    let command = precondition
        .args
        .iter()
        .find_map(|argument| match argument {
            ("code", Arg::Text(code)) => Some(format!("kaas-orrery analyze --explain {code}")),
            _ => None,
        });
    Step::new(precondition.clone()).running(command)
}

impl Kind {
    /// The steps of this kind, with placeholders in their commands.
    #[must_use]
    #[doc(hidden)]
    pub fn step_templates(&'static self) -> Vec<Step> {
        let mut steps = self.placeholder().steps();
        // A message shows a missing argument as a placeholder.
        steps.iter_mut().for_each(|step| step.text.args.clear());
        steps
    }
}

#[cfg(test)]
mod tests {
    use orrery_model::base::messages::Locale;

    use crate::volume::catalog::{kinds, table_kinds};

    #[test]
    fn the_steps_of_each_kind_are_its_advice_and_have_its_command() {
        for kind in kinds().iter().chain(table_kinds()) {
            let steps = kind.step_templates();
            for (locale, separator) in [(Locale::English, " "), (Locale::Chinese, "")] {
                let texts = Vec::from_iter(steps.iter().map(|step| step.text.text_in(locale)));
                assert_eq!(texts.join(separator), kind.advice.format(locale, &[]));
            }
            let command = kind.command_template();
            let has_command = steps.iter().any(|step| step.command == command);
            assert!(has_command, "{}", kind.code());
        }
    }
}
