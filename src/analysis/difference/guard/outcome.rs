//! The answer of a guard.

use orrery_input::copy::Extras;
use orrery_model::base::duration;
use orrery_model::base::messages::Message;

use super::{Awaited, Cause, Compared, Ending, Exit, Guard, Phase, Start};
use crate::answer::{Answer, Command, GateStatus, Remedy, Step, System, Target, Tone, Worse, then};
use crate::difference::advice;
use crate::difference::meaning::worse::problem::PROGRESS_UNKNOWN;
use crate::ignore::Subject;
use crate::keys;

/// The result of a guarded step.
pub struct GuardResult {
    pub exit_code: u8,
    pub answer: Answer,
    /// The comparison of the last copy, with the losses of all copies.
    pub compared: Option<Compared>,
    /// The indexes of the earlier copy, the one before the step, and the first with a loss or else the last.
    pub copies: Option<[usize; 3]>,
    /// The first reason why the comparison does not pass.
    problem: Option<Message>,
    /// What would have to be exempt for a pass.
    culprits: Vec<Subject>,
}

impl Guard {
    /// The result, once the guard has ended. `paths` are those of all added copies, and the caller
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
        let mut outcome = GuardResult {
            exit_code: 2,
            answer: Answer::new(Tone::Warning, keys::WORSE_UNKNOWN),
            compared: None,
            copies: None,
            problem: None,
            culprits: Vec::new(),
        };
        let (last, mut named) = (self.evidence.last.as_ref()?, Vec::new());
        if let Ending::Harmed(start) | Ending::Unsettled(start, ..) | Ending::Settled(start, ..) =
            ending
        {
            let Start { earlier, before } = start;
            let after = self
                .evidence
                .first_loss
                .as_ref()
                .map_or(last.index, |(index, _)| *index);
            named.extend([before.index, after]);
            named.extend((earlier.index < before.index).then_some(earlier.index));
            if let Some(compared) = self.evidence.judge(start, restore_directory) {
                outcome.copies = Some([earlier.index, before.index, after]);
                outcome.adopt(compared);
            }
        }
        match ending {
            Ending::NotRun(awaited) => self.not_run(&mut outcome, awaited),
            Ending::Harmed(_) => outcome.overrule(GateStatus::Failed, keys::GUARD_HARMED.into()),
            Ending::Unsettled(start, exit, cause) => {
                self.unsettled(&mut outcome, *exit, cause);
                (outcome.answer.steps).extend(resumption([&start.before.extras, &last.extras]));
            }
            Ending::Settled(start, exit, limits) => {
                self.settled(
                    &mut outcome,
                    [&start.before.extras, &last.extras],
                    *exit,
                    limits,
                );
            }
        }
        let paths = named
            .into_iter()
            .filter_map(|index| paths.get(index).cloned());
        let target = Target::new(
            &[&last.extras],
            paths.collect(),
            self.evidence.ignore.texts(),
        );
        outcome.answer = outcome.answer.accepting(&outcome.culprits).at(target);
        Some(outcome)
    }

    fn not_run(&self, outcome: &mut GuardResult, awaited: &Awaited) {
        outcome.problem = Some(match awaited {
            Awaited::Readiness(regressions) => {
                outcome.answer = advice::worse::not_ready(regressions);
                outcome.exit_code = if regressions.lacks_input() { 2 } else { 1 };
                return;
            }
            Awaited::Copy => keys::GUARD_NO_COPY.into(),
            _ => keys::GUARD_NEEDS_TIME.into(),
        });
        outcome.overrule(GateStatus::Unknown, self.timed_out(awaited, false));
    }

    /// The rollout step has not been checked, so the advice ends with a command that checks it, and does not say to continue.
    fn unsettled(&self, outcome: &mut GuardResult, exit: Exit, cause: &Cause) {
        let conclusion = match cause {
            Cause::Timeout(awaited) => self.timed_out(awaited, true),
            Cause::Aborted(text) => Message::new(keys::GUARD_ABORTED).with("reason", text.as_str()),
        };
        if let Cause::Timeout(Awaited::Groups(ids)) = cause {
            outcome
                .culprits
                .extend(ids.iter().map(|id| Subject::of_group(id, PROGRESS_UNKNOWN)));
        } else if !matches!(
            cause,
            Cause::Timeout(Awaited::Brokers(_) | Awaited::Recovery(_))
        ) {
            // A broker may merely be restarting, and its exemption would let the next one restart.
            outcome.culprits.clear();
        }
        if self.evidence.first_loss.is_none() && exit != Exit::Failed {
            outcome.overrule(GateStatus::Unknown, conclusion);
        } else {
            let limit = Message::new(keys::GUARD_UNSETTLED).with("rest", vec![conclusion]);
            outcome.answer.limits.insert(0, limit);
        }
        outcome.note_exit(exit, self.evidence.system());
        let check = Remedy::CompareAgain(self.evidence.system()).step();
        let check = check.under(keys::GUARD_HEADING_CHECK);
        outcome
            .answer
            .limits
            .push(keys::GATE_OFFSETS_REPLACED.into());
        let steps = &mut outcome.answer.steps;
        if !steps.iter().any(|step| step.command == check.command) {
            steps.push(check);
        }
    }

    fn settled(
        &self,
        outcome: &mut GuardResult,
        extras: [&Extras; 2],
        exit: Exit,
        limits: &[Message],
    ) {
        outcome.note_exit(exit, self.evidence.system());
        let answer = &mut outcome.answer;
        let load = Remedy::LoadOffsets.step();
        let is_in_restore = answer.steps.iter().any(|step| step.command == load.command);
        if self.evidence.system() == System::Kaas
            && !self.evidence.restarted.is_empty()
            && !is_in_restore
        {
            answer
                .steps
                .push(load.under(keys::GUARD_HEADING_FINISH).routine());
        }
        if outcome.exit_code == 0 {
            answer.reason = answer
                .reason
                .take()
                .map(|read| then(self.evidence.basis_of_pass(extras), read));
            answer.limits.extend_from_slice(limits);
            answer.limits.extend(self.evidence.exposure.limit());
        } else if let Some(resume) = resumption(extras) {
            answer.steps.push(resume);
        } else if exit == Exit::Succeeded {
            let next = Step::new(keys::GUARD_DO_CONTINUE);
            answer
                .steps
                .push(next.under(keys::GUARD_HEADING_FINISH).routine());
        }
    }

    fn timed_out(&self, awaited: &Awaited, has_run: bool) -> Message {
        Message::new(keys::GUARD_TIMEOUT)
            .with("time", vec![duration::approximate(self.timeout_ms)])
            .with("rest", vec![awaited.object()])
            .with("steps", u32::from(has_run))
    }
}

/// If the rollout was paused since the last copy before the step, the advice that gives it its former `partition`.
fn resumption(extras: [&Extras; 2]) -> Option<Step> {
    let [old, new] = extras.map(|copy| copy.rollout.as_ref()?.partition);
    (new? > old?).then_some(Remedy::ResumeRollout(old?).step())
}

impl GuardResult {
    /// Takes the verdict of the comparison. The entries that would accept its problems are kept for the end of the advice.
    fn adopt(&mut self, mut compared: Compared) {
        if let Some(judgement) = compared.judgement() {
            self.exit_code = judgement.gate.exit_code;
            self.problem = judgement.gate.reasons.first().cloned();
            self.culprits = std::mem::take(&mut judgement.culprits);
        }
        self.answer = compared.answer();
        self.compared = Some(compared);
    }

    fn note_exit(&mut self, exit: Exit, system: System) {
        if exit == Exit::Failed {
            self.overrule(GateStatus::Failed, keys::GUARD_COMMAND_FAILED.into());
        }
        if exit != Exit::Succeeded {
            let brokers = match system {
                System::Kaas => Command::ListPods,
                System::Kafka => Command::UNDER_REPLICATED,
            };
            let check = Step::new(keys::GUARD_DO_FINISH).running(brokers);
            (self.answer.steps).insert(0, check.under(keys::GUARD_HEADING_COMMAND));
        }
    }

    /// Replaces the verdict of the comparison, and keeps its harms, steps and limits.
    fn overrule(&mut self, status: GateStatus, conclusion: Message) {
        let state = match self.compared {
            Some(_) => keys::GUARD_NO_HARM_YET,
            None => keys::GUARD_NO_COPY,
        };
        let answer = Answer {
            conclusion,
            reason: Some(self.problem.clone().unwrap_or(state.into())),
            worse: self
                .answer
                .worse
                .filter(|_| self.exit_code != 0)
                .or(Some(Worse::Unknown)),
            ..self.answer.clone()
        };
        self.answer = answer.gated(status, None);
        for harm in &mut self.answer.harms {
            harm.is_described = false;
        }
        self.exit_code = if status == GateStatus::Failed { 1 } else { 2 };
    }
}
