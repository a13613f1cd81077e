//! What a guard that has ended gives the composer: the last comparison, why it has stopped, and how to go on.

use orrery_input::copy::Extras;
use orrery_measure::answer::{Answer, GateStatus, Worse};
use orrery_model::base::duration;
use orrery_model::base::messages::Message;

use super::verdict::{Facts, Ground, Verdict, decide};
use super::{Awaited, Cause, Ending, Exit, Guard, Phase, Start};
use crate::compose::{Situation, Word};
use crate::detectors::changes::Regressions;
use crate::difference::Compared;
use crate::ignore::{Subject, by_partition, check_accepting};
use crate::problem::{Problem, Standing};
use crate::registry::RequiredInput;
use crate::remedy::Remedy;
use crate::{keys, registry};

/// The result of a guarded step.
pub struct GuardResult {
    pub exit_code: u8,
    pub answer: Answer,
    /// The comparison of the last snapshot, with the losses of all snapshots.
    pub compared: Option<Compared>,
    /// The indexes of the earlier snapshot, the one before the step, and the first with a loss or else the last.
    pub copies: Option<[usize; 3]>,
}

impl Guard {
    /// The result, once the guard has ended. `paths` are those of all added snapshots, and the caller
    /// writes the files of a restore to `restore_directory`.
    #[must_use]
    pub fn outcome(
        &self,
        paths: &[String],
        restore_directory: Option<String>,
    ) -> Option<GuardResult> {
        let Phase::Judge(ending) = &self.phase else {
            return None;
        };
        let (evidence, start) = (&self.evidence, ending.start());
        let last = evidence.last.as_ref()?;
        let mut compared = start.and_then(|start| evidence.judge(start, restore_directory));
        // The guard asks the brokers for their settings only once they have restarted.
        if matches!(ending, Ending::Unsettled(..)) && last.extras.broker_settings.is_none() {
            let is_of_answer = |one: &Problem| {
                one.kind != registry::SETTINGS_UNREAD || !last.extras.unreachable.is_empty()
            };
            compared.iter_mut().for_each(|own| own.retain(is_of_answer));
        }
        let comparison =
            compared.as_mut().and_then(|one| Some(one.judgement().as_ref()?.gate.status));
        let verdict = decide(self.facts(ending, comparison));
        let mut situation = match ending {
            Ending::NotRun(Awaited::Readiness(blocking)) => not_ready(blocking, verdict.status),
            _ => self.situation(ending, verdict, compared.as_ref().map(Compared::situation)),
        };
        situation.offers_ignore = true;
        if let Some(start) = start {
            self.advise(&mut situation, ending, [&start.before.extras, &last.extras]);
        }
        let mut answer = situation.compose();
        // The rollout can only go on once every harm is repaired.
        answer.steps.iter_mut().for_each(|step| step.is_deferred = false);

        let after = evidence.first_loss.as_ref().map_or(last.index, |(index, _)| *index);
        let copies = start.map(|Start { earlier, before }| [earlier.index, before.index, after]);
        let named = copies.into_iter().flat_map(|[earlier, before, after]| {
            [before, after].into_iter().chain((earlier < before).then_some(earlier))
        });
        let paths = named.filter_map(|index| paths.get(index).cloned());
        let target = Extras::target_of(&[&last.extras], paths.collect(), evidence.ignore.texts());
        Some(GuardResult {
            exit_code: verdict.status.exit_code(),
            answer: answer.at(target),
            copies: copies.filter(|_| compared.is_some()),
            compared,
        })
    }

    fn facts(&self, ending: &Ending, comparison: Option<GateStatus>) -> Facts {
        match ending {
            Ending::NotRun(Awaited::Readiness(blocking)) => {
                Facts::NotReady { lacks_input: blocking.lacks_input() }
            }
            Ending::NotRun(_) => Facts::NotPrepared,
            Ending::Harmed(_) => Facts::HarmedBefore,
            Ending::Unsettled(_, exit, _) | Ending::Settled(_, exit, _) => Facts::Ran {
                exit: *exit,
                has_settled: matches!(ending, Ending::Settled(..)),
                has_loss: self.evidence.first_loss.is_some(),
                comparison,
            },
        }
    }

    /// The comparison, under the conclusion that the verdict calls for.
    fn situation(
        &self,
        ending: &Ending,
        verdict: Verdict,
        compared: Option<Situation>,
    ) -> Situation {
        let reason = match (ending, compared.as_ref().map(|own| own.status)) {
            (Ending::NotRun(Awaited::Paces(_) | Awaited::SecondCopy), _) => {
                Some(keys::GUARD_NEEDS_TIME)
            }
            (_, None) => Some(keys::GUARD_NO_COPY),
            (_, Some(status)) => (status == GateStatus::Passed).then_some(keys::GUARD_NO_HARM_YET),
        };
        let mut own = compared
            .unwrap_or_else(|| Situation::new(Word::Gate, verdict.status, keys::WORSE_UNKNOWN));
        own.status = verdict.status;
        own.decide_by(match (verdict.ground, ending) {
            (Ground::LossBeforeStep, _) => keys::GUARD_HARMED.into(),
            (Ground::FailedCommand, _) => keys::GUARD_COMMAND_FAILED.into(),
            (Ground::Unfinished, Ending::NotRun(awaited)) => self.timed_out(awaited, false),
            (Ground::Unfinished, Ending::Unsettled(.., cause)) => self.interruption(cause),
            (Ground::Unfinished, _) => keys::WORSE_UNKNOWN.into(),
            (Ground::Readiness | Ground::Comparison, _) => return own,
        });
        own.own.reason = reason.map(Message::new);
        own.own.notes.append(&mut own.coverage.read);
        own.own.worse =
            own.own.worse.filter(|worse| *worse != Worse::Neither).or(Some(Worse::Unknown));
        own
    }

    /// Adds how to go on after a step that has started. `extras` are from before it and from the last snapshot.
    fn advise(&self, situation: &mut Situation, ending: &Ending, extras: [&Extras; 2]) {
        let (Ending::Unsettled(_, exit, _) | Ending::Settled(_, exit, _)) = ending else {
            return;
        };
        let (evidence, system) = (&self.evidence, self.evidence.system());
        let (has_succeeded, has_passed) =
            (*exit == Exit::Succeeded, situation.status == GateStatus::Passed);
        // A command that has not succeeded may have left a broker down.
        situation
            .first_steps
            .splice(..0, (!has_succeeded).then(|| Remedy::CheckCommand(system).step()));
        // A comparison cannot tell whether such a command has done its work, so only a new run can accept its problems.
        situation.culprits = acceptable(ending, std::mem::take(&mut situation.culprits));
        let accepted = has_succeeded.then(|| std::mem::take(&mut situation.culprits));
        let check_again = accepted.and_then(|subjects| check_accepting(system, &subjects));
        let own = &mut situation.own;
        let remedies = match ending {
            Ending::Unsettled(.., cause) => {
                let unsettled = Message::new(keys::GUARD_UNSETTLED)
                    .with("rest", vec![self.interruption(cause)]);
                let is_stated = situation.is_decided && situation.status == GateStatus::Unknown;
                own.limits.splice(..0, (!is_stated).then_some(unsettled));
                own.limits.push(keys::GATE_OFFSETS_REPLACED.into());
                let is_unseen = evidence.history.interruptions.expected.is_some()
                    && evidence.restarted().is_empty();
                [
                    (is_unseen && matches!(cause, Cause::Timeout(Awaited::Restart)))
                        .then_some(Remedy::FindRestart),
                    Some(if is_unseen {
                        Remedy::CheckRestart(system)
                    } else {
                        Remedy::CheckStep(system)
                    }),
                    check_again,
                    resumption(extras),
                ]
            }
            _ => {
                if let Ending::Settled(.., limits) = ending
                    && has_passed
                {
                    situation.coverage.read.insert(0, evidence.basis_of_pass(extras));
                    own.limits.extend(limits.iter().cloned().chain(evidence.exposure.limit()));
                }
                let volume = evidence
                    .last
                    .as_ref()
                    .and_then(|copy| copy.volume())
                    .filter(|_| !evidence.restarted().is_empty());
                [
                    // No repair undoes what is past, so only its acceptance passes a second check.
                    (!has_passed && has_succeeded && evidence.losses.is_empty())
                        .then_some(Remedy::CheckRepair(system)),
                    check_again,
                    volume.map(|volume| Remedy::LoadOffsetsAfterStep(volume.version)),
                    resumption(extras)
                        .or(has_succeeded.then_some(Remedy::ContinueRollout))
                        .filter(|_| !has_passed),
                ]
            }
        };
        remedies.into_iter().flatten().for_each(|remedy| own.advise(remedy.step()));
    }

    fn interruption(&self, cause: &Cause) -> Message {
        match cause {
            Cause::Timeout(awaited) => self.timed_out(awaited, true),
            Cause::Aborted(text) => Message::new(keys::GUARD_ABORTED).with("reason", text.as_str()),
        }
    }

    fn timed_out(&self, awaited: &Awaited, has_run: bool) -> Message {
        Message::new(keys::GUARD_TIMEOUT)
            .with("time", vec![duration::approximate(self.timeout_ms)])
            .with("rest", vec![awaited.object()])
            .with("steps", u32::from(has_run))
    }
}

impl Ending {
    const fn start(&self) -> Option<&Start> {
        match self {
            Self::NotRun(_) => None,
            Self::Harmed(start) | Self::Unsettled(start, ..) | Self::Settled(start, ..) => {
                Some(start)
            }
        }
    }
}

/// Why the command was not run. `blocking` has only the problems that hold a restart.
fn not_ready(blocking: &Regressions, status: GateStatus) -> Situation {
    let mut own = Situation::new(Word::Gate, status, keys::GUARD_NOT_READY);
    own.decide_by(if blocking.awaits_only_consumers() {
        keys::GUARD_NOT_STOPPED
    } else {
        keys::GUARD_NOT_READY
    });
    own.coverage.missing.clone_from(&blocking.coverage.missing);
    // These say only that the evidence does not suffice.
    let is_doubt = |one: &Problem| {
        one.standing == Standing::Unknown
            && one.kind.seen_in == RequiredInput::Comparison
            && one.kind != registry::BROKER_NOT_BACK
    };
    (own.others, own.problems) = blocking.problems.iter().cloned().partition(is_doubt);
    if blocking.lacks_input() {
        own.problems.iter_mut().for_each(|one| one.repair = Some(Vec::new()));
        return own;
    }
    let each = blocking.problems.iter().flat_map(Problem::subjects_by_partition);
    own.culprits = by_partition(each.collect())
        .unwrap_or_else(|| blocking.problems.iter().flat_map(Problem::subjects).collect());
    own
}

/// What the user may accept. `culprits` would have to be exempt for the comparison to pass.
fn acceptable(ending: &Ending, mut culprits: Vec<Subject>) -> Vec<Subject> {
    match ending {
        Ending::Unsettled(.., Cause::Timeout(Awaited::Groups(ids))) => {
            culprits.extend(ids.iter().map(|id| Subject::of_group(id, registry::PROGRESS_UNKNOWN)));
        }
        Ending::Unsettled(.., Cause::Timeout(Awaited::Brokers(_) | Awaited::Recovery(_))) => {}
        // A broker may merely be restarting, and its exemption would let the next one restart.
        Ending::Unsettled(..) => culprits.clear(),
        _ => {}
    }
    culprits
}

/// If the rollout was paused since the last snapshot before the step, the advice that gives it its former `partition`.
fn resumption(extras: [&Extras; 2]) -> Option<Remedy<'static>> {
    let [old, new] = extras.map(|copy| copy.rollout.as_ref()?.partition);
    (new? > old?).then_some(Remedy::ResumeRollout(old?))
}
