//! Selects the steps for a finding, in the order in which to do them.
//!
//! In both catalogues, the message of a kind's advice must refer to the sentences of its steps, which a test checks.

use orrery_model::base::messages::Key;

use super::catalog::Id;
use super::command::Action;
use super::facts::{Facts, sentence};
use super::{Finding, Kind, Precondition};
use crate::answer::{Command, Remedy, Step, System};
use crate::keys::*;

/// `command` fills in the names that are known. In the template of a kind, the facts are empty.
fn steps(
    kind: &Kind,
    facts: &Facts,
    preconditions: &[Precondition],
    command: impl Fn(Action) -> Option<Command>,
) -> Vec<Step> {
    let say = |key: Key| Step::new(key);
    let or = |key: Key| Step::alternative(key);
    let with = |key: Key, action| Step::new(key).running(command(action));
    let run = |key| with(key, kind.action);
    let named = |key| sentence(key, &[("broker", facts.broker.as_deref())]);
    let on_broker = |key, action| Step::new(named(key)).running(command(action));
    let repairs = Vec::from_iter(preconditions.iter().map(Precondition::step));
    // The files that a moved group or a started broker reads are repaired between the two lists.
    let repairing = |before: &[Step], after: &[Step]| [before, &repairs, after].concat();
    let (save, check) = (|| Remedy::SaveOffsets.step(), || Remedy::CheckResult.step());
    let stop = || Remedy::StopExposed(facts.exposed.as_deref()).step();
    let start = || Remedy::StartConsumers.step();
    let recompute = || with(STEP_RECOMPUTE, Action::Recompute);
    let reload = |repair| {
        let restart = with(STEP_RESTART_COORDINATOR, Action::Restart);
        repairing(
            &[say(STEP_STOP_CONSUMERS), run(STEP_SAVE_FILE), repair],
            &[stop(), restart, start(), check()],
        )
    };
    let replace_pod = |first| {
        repairing(
            &[run(first)],
            &[
                stop(),
                with(STEP_DELETE_POD, Action::ReplacePod),
                start(),
                check(),
            ],
        )
    };
    let raise_block = |first: &[Step], stop: Step| {
        let raise = on_broker(STEP_NEXT_BLOCK, Action::NextBlock);
        let restart = on_broker(STEP_RESTART_BROKER, Action::Restart);
        repairing(first, &[stop, raise, restart, start(), check()])
    };
    let switch_id = |key| vec![run(STEP_FIND_MEMBERS), say(key), say(STEP_SWITCH_ID)];
    let throttles = facts
        .throttles
        .iter()
        .map(|one| Remedy::RemoveThrottle(one).step());
    let steps = match kind.id {
        Id::ASSIGNMENT_IGNORED => repairing(
            &[say(STEP_CONFIRM_FENCE)],
            &[
                stop(),
                on_broker(STEP_RESTART_CONTROLLER, Action::RestartController),
                start(),
                check(),
            ],
        ),
        Id::ASSIGNMENT_MISSING => vec![run(STEP_FIND_ASSIGNMENT), save(), recompute(), check()],
        Id::ASSIGNMENT_REFUSED | Id::ASSIGNMENT_WENT_BACK => {
            vec![say(STEP_CONFIRM_REFUSED), save(), recompute(), check()]
        }
        Id::BROKER_LISTED_DEAD => repairing(
            &[],
            &[
                stop().unless(STEP_UNLESS_JUST_READY),
                run(STEP_REPLACE_READY_POD),
                start(),
                check(),
            ],
        ),
        Id::BROKER_NOT_READY => replace_pod(STEP_CHECK_NOT_READY),
        Id::BROKER_ROW_TWICE => repairing(
            &[say(STEP_WAIT_FOR_REHASH), save()],
            &[recompute(), check()],
        ),
        Id::BROKER_STOPPED_COMMITTING => replace_pod(STEP_CHECK_FROZEN),
        Id::DIRECTORY_NAMED_LIKE_GROUP => vec![
            run(STEP_CONFIRM_DIRECTORY),
            say(STEP_RENAME_DIRECTORY),
            check(),
        ],
        Id::ENTRY_FOR_EMPTY_GROUP_ID => switch_id(STEP_ID_NOT_EMPTY),
        Id::ENTRY_NAMES_DEAD_BROKER => {
            let leave =
                Step::alternative(named(STEP_OR_RECOMPUTE)).running(command(Action::Recompute));
            repairing(
                &[save()],
                &[on_broker(STEP_START_BROKER, Action::Pod), leave, check()],
            )
        }
        Id::ENTRY_NAMES_DRAINING_BROKER => repairing(
            &[save().unless(named(STEP_UNLESS_RESTARTING))],
            &[recompute(), check()],
        ),
        Id::ENTRY_NAMES_UNKNOWN_BROKER => repairing(&[save()], &[recompute(), check()]),
        Id::FENCE_NEWER_THAN_ASSIGNMENT => vec![
            say(STEP_CONFIRM_FENCE),
            run(STEP_SAVE_FILE),
            with(STEP_REMOVE_FENCE, Action::PutBack),
            check(),
        ],
        Id::FENCES_REFUSED => vec![
            run(STEP_SAVE_FILE),
            with(STEP_CORRECT_FENCES, Action::PutBack),
            check(),
        ],
        Id::GROUP_HAS_TWO_ENTRIES => repairing(
            &[say(STEP_WAIT_FOR_REBALANCE), save()],
            &[recompute(), check()],
        ),
        Id::GROUP_ID_IS_A_PATH => switch_id(STEP_ID_WITHOUT_SLASH),
        Id::GROUP_ID_TOO_LONG => switch_id(STEP_ID_SHORTER),
        Id::GROUP_IN_SUBDIRECTORY => vec![
            say(STEP_KEEP_DIRECTORY),
            or(STEP_OR_OTHER_ID).running(command(kind.action)),
        ],
        id if id == Id::TRANSACTION_OWES_MARKERS || facts.is_resent => vec![
            say(STEP_AWAIT_RETRY).running(Command::Copy(System::Kaas)),
            with(STEP_READ_MARKER_LOG, Action::Log),
        ],
        Id::MARKER_EMPTY => vec![run(STEP_CONFIRM_EMPTY), say(STEP_CHECK_STUCK)],
        Id::MARKER_FOR_DOWN_BROKER | Id::MARKER_FOR_UNKNOWN_BROKER => {
            let write = sentence(
                STEP_WRITE_MARKER,
                &[("which", facts.marker.map(<&str>::from))],
            );
            vec![
                run(STEP_SAVE_MARKER),
                say(STEP_CHECK_STUCK),
                Step::new(write),
            ]
        }
        Id::MARKER_REFUSED => vec![run(STEP_KEEP_MARKER), say(STEP_CHECK_STUCK)],
        Id::OFFSETS_FILE_REFUSED if facts.fix.is_some() => {
            reload(with(STEP_REMOVE_BYTE_ORDER_MARK, Action::Repair))
        }
        Id::OFFSETS_FILE_REFUSED => reload(with(STEP_REPAIR_OFFSETS, Action::PutBack)),
        Id::OFFSETS_IN_OLD_SHAPE => reload(with(STEP_WRAP_OFFSETS, Action::Repair)),
        Id::PRODUCER_ID_BEYOND_BLOCK => raise_block(&[], stop()),
        Id::PRODUCER_IDS_MISSING => raise_block(&[run(STEP_CREATE_BLOCK)], stop()),
        Id::PRODUCER_IDS_REFUSED => raise_block(&[run(STEP_SAVE_FILE)], stop()),
        Id::PRODUCER_IDS_UNEVEN => raise_block(&[], stop().unless(STEP_UNLESS_RAISED)),
        Id::SLOT_NEVER_READ | Id::TRANSACTION_IN_WRONG_SLOT => vec![
            run(STEP_PRINT_SLOTS),
            say(STEP_ANALYZE_SLOTS),
            say(STEP_OLD_PRODUCER),
        ],
        Id::SLOT_REFUSED => vec![
            run(STEP_SAVE_FILE),
            with(STEP_CORRECT_SLOT, Action::PutBack),
            check(),
        ],
        Id::CONTROLLER_BEHIND if !facts.replaced_voters.is_empty() => {
            Remedy::replace_voters(&facts.replaced_voters)
        }
        Id::UNDER_REPLICATED => vec![Remedy::StartBrokers(facts.out_of_sync.clone()).step()],
        Id::OFFSETS_BELOW_MIN_ISR => vec![run(STEP_SYNC_BROKERS), or(STEP_OR_LOWER_MIN_ISR)],
        Id::OFFSETS_TOO_FEW_REPLICAS => {
            vec![run(STEP_ADD_OFFSETS_REPLICAS), or(STEP_OR_LOWER_MIN_ISR)]
        }
        Id::LAG_SKEWED => vec![
            run(STEP_COMPARE_LAG),
            say(STEP_OFFSET_STANDS),
            say(STEP_OFFSET_ADVANCES),
        ],
        Id::OFFSET_BEYOND_END => vec![
            run(STEP_CONFIRM_BEYOND_END),
            with(STEP_RESET_BEYOND_END, Action::Reset),
        ],
        Id::IDLE_MEMBERS => vec![
            run(STEP_CHECK_ASSIGNOR),
            say(STEP_FEWER_CONSUMERS),
            or(STEP_OR_ADD_PARTITIONS),
        ],
        // The advice of any other kind is its only step.
        _ => repairing(
            &[],
            &[Step::new(facts.advice(kind)).running(command(kind.action))],
        ),
    };
    throttles.chain(steps).collect()
}

impl Finding {
    /// The advice as steps, each with its command.
    #[must_use]
    #[doc(hidden)]
    pub fn steps(&self) -> Vec<Step> {
        steps(self.kind, &self.facts(), self.preconditions(), |action| {
            self.command_for(action)
        })
    }
}

impl Kind {
    /// The steps of this kind, with placeholders in their sentences and commands.
    #[must_use]
    #[doc(hidden)]
    pub fn step_templates(&self) -> Vec<Step> {
        steps(self, &Facts::default(), &[], Action::template)
    }

    /// Whether its steps restart a kaas broker.
    pub(super) fn restarts_broker(&self) -> bool {
        let mut steps = self.step_templates().into_iter();
        steps.any(|step| matches!(step.command, Some(Command::Guarded(_))))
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
