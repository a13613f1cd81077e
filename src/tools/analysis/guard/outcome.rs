//! Puts the verdict of a guard into words.

use orrery_input::copy::Extras;
use orrery_measure::answer::{Answer, GateStatus, Tone, Worse, then};
use orrery_model::base::duration;
use orrery_model::base::messages::Message;

use super::verdict::{Facts, Ground, Verdict, decide};
use super::{Awaited, Cause, Ending, Exit, Guard, Phase, Start};
use crate::difference::{Compared, advice};
use crate::ignore::{Subject, accepting, check_accepting};
use crate::judge::Gate;
use crate::problem::Problem;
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
        // The entries that would accept the problems stand at the end of the guard's own advice.
        let judgement = compared.as_mut().and_then(|one| one.judgement().as_mut());
        let (gate, culprits) =
            judgement.map(|one| (one.gate.clone(), std::mem::take(&mut one.culprits))).unzip();
        let verdict = decide(self.facts(ending, gate.as_ref()));

        let mut answer =
            self.conclude(ending, verdict, compared.as_ref().map(Compared::answer), gate.as_ref());
        // The rollout can only go on once every harm is repaired.
        answer.show_all_repairs();
        let acceptable = acceptable(ending, culprits.unwrap_or_default());
        // A comparison cannot tell whether a command that has not succeeded has done its work.
        let has_succeeded = matches!(
            ending,
            Ending::Unsettled(_, Exit::Succeeded, _) | Ending::Settled(_, Exit::Succeeded, _)
        );
        let check_again = check_accepting(evidence.system(), &acceptable).filter(|_| has_succeeded);
        match ending {
            Ending::NotRun(_) | Ending::Harmed(_) => {}
            Ending::Unsettled(start, exit, cause) => {
                self.advise_unsettled(&mut answer, verdict, *exit, cause);
                check_again.inspect(|remedy| answer.advise(remedy.step()));
                (answer.steps).extend(
                    resumption([&start.before.extras, &last.extras]).map(|resume| resume.step()),
                );
            }
            Ending::Settled(start, exit, limits) => {
                // No repair undoes what is past, so only its acceptance passes a second check.
                if verdict.status != GateStatus::Passed
                    && has_succeeded
                    && evidence.losses.is_empty()
                {
                    answer.advise(Remedy::CheckRepair(evidence.system()).step());
                }
                check_again.inspect(|remedy| answer.advise(remedy.step()));
                self.advise_settled(
                    &mut answer,
                    verdict,
                    [&start.before.extras, &last.extras],
                    *exit,
                    limits,
                );
            }
        }
        if !has_succeeded {
            answer = accepting(answer, &acceptable);
        }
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

    fn facts(&self, ending: &Ending, gate: Option<&Gate>) -> Facts {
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
                comparison: gate.map(|gate| gate.status),
            },
        }
    }

    /// The answer of the comparison, under the conclusion that the verdict calls for. It keeps its harms, steps and limits.
    fn conclude(
        &self,
        ending: &Ending,
        verdict: Verdict,
        compared: Option<Answer>,
        gate: Option<&Gate>,
    ) -> Answer {
        let mut answer =
            compared.unwrap_or_else(|| Answer::new(Tone::Warning, keys::WORSE_UNKNOWN));
        answer.conclusion = match (verdict.ground, ending) {
            (_, Ending::NotRun(Awaited::Readiness(blocking))) => {
                return advice::worse::not_ready(blocking).gated(verdict.status, None);
            }
            (Ground::LossBeforeStep, _) => keys::GUARD_HARMED.into(),
            (Ground::FailedCommand, _) => keys::GUARD_COMMAND_FAILED.into(),
            (Ground::Unfinished, Ending::NotRun(awaited)) => self.timed_out(awaited, false),
            (Ground::Unfinished, Ending::Unsettled(.., cause)) => self.interruption(cause),
            (Ground::Unfinished, _) => keys::WORSE_UNKNOWN.into(),
            (Ground::Readiness | Ground::Comparison, _) => return answer,
        };
        answer.reason = Some(match (ending, gate) {
            (Ending::NotRun(Awaited::Paces(_) | Awaited::SecondCopy), _) => {
                keys::GUARD_NEEDS_TIME.into()
            }
            (_, Some(gate)) => {
                gate.reasons.first().cloned().unwrap_or(keys::GUARD_NO_HARM_YET.into())
            }
            (_, None) => keys::GUARD_NO_COPY.into(),
        });
        let has_problem = gate.is_some_and(|gate| gate.status != GateStatus::Passed);
        answer.worse = answer.worse.filter(|_| has_problem).or(Some(Worse::Unknown));
        for harm in &mut answer.harms {
            harm.is_described = false;
        }
        answer.gated(verdict.status, None)
    }

    /// The rollout step has not been checked, so the advice ends with a command that checks it, and does not say to continue.
    fn advise_unsettled(&self, answer: &mut Answer, verdict: Verdict, exit: Exit, cause: &Cause) {
        if verdict.ground != Ground::Unfinished {
            let limit =
                Message::new(keys::GUARD_UNSETTLED).with("rest", vec![self.interruption(cause)]);
            answer.limits.insert(0, limit);
        }
        self.advise_on_command(answer, exit);
        let is_unseen = self.evidence.history.interruptions.expected.is_some()
            && self.evidence.restarted().is_empty();
        if is_unseen && matches!(cause, Cause::Timeout(Awaited::Restart)) {
            answer.advise(Remedy::FindRestart.step());
        }
        answer.limits.push(keys::GATE_OFFSETS_REPLACED.into());
        answer.advise(
            match is_unseen {
                true => Remedy::CheckRestart(self.evidence.system()),
                false => Remedy::CheckStep(self.evidence.system()),
            }
            .step(),
        );
    }

    fn advise_settled(
        &self,
        answer: &mut Answer,
        verdict: Verdict,
        extras: [&Extras; 2],
        exit: Exit,
        limits: &[Message],
    ) {
        self.advise_on_command(answer, exit);
        if let Some(volume) = self.evidence.last.as_ref().and_then(|copy| copy.volume())
            && !self.evidence.restarted().is_empty()
        {
            answer.advise(Remedy::LoadOffsetsAfterStep(volume.version).step());
        }
        if verdict.status == GateStatus::Passed {
            let basis = self.evidence.basis_of_pass(extras);
            answer.reason = answer.reason.take().map(|read| then(basis, read));
            answer.limits.extend_from_slice(limits);
            answer.limits.extend(self.evidence.exposure.limit());
        } else if let Some(resume) = resumption(extras) {
            answer.advise(resume.step());
        } else if exit == Exit::Succeeded {
            answer.advise(Remedy::ContinueRollout.step());
        }
    }

    /// A command that has not succeeded may have left a broker down.
    fn advise_on_command(&self, answer: &mut Answer, exit: Exit) {
        if exit != Exit::Succeeded {
            answer.advise_first(Remedy::CheckCommand(self.evidence.system()).step());
        }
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
