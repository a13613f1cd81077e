//! What a diagnosis gives the composer: a problem for each cause and symptom, and those of its snapshots.

mod blocks;
mod candidates;
mod effect;
mod limits;
mod sections;

mod steps;
mod values;

use orrery_analysis::remedy::CauseRemedy;
use orrery_measure::answer::{Answer, GateStatus, Stage, Tone, Urgency, then};
use orrery_model::base::collect::Collect;
use orrery_model::base::duration::approximate;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::first_few;
use orrery_scenario::Flavor;

use crate::incident::{Case, Cause};
use crate::verdict::Doubt;
use crate::{Confidence, DiagnosedCause, Investigation, Role, Status, keys};
use orrery_analysis::compose::{Situation, Word};
use orrery_analysis::problem::{Problem, Standing};
use orrery_analysis::registry::Kind;

pub use self::sections::Section;

/// A symptom that no cause explains.
static UNEXPLAINED: Kind = unexplained(Urgency::Check, keys::HEADLINE_UNEXPLAINED);
/// The same, if a consumer has ended on it.
static ENDED: Kind = unexplained(Urgency::ActNow, keys::HEADLINE_ENDED);

const fn unexplained(urgency: Urgency, headline: Key) -> Kind {
    Kind::of_log(
        "unexplained",
        None,
        urgency,
        Stage::Rest,
        [keys::HARM_UNEXPLAINED, keys::HEADING_CANDIDATES, headline],
    )
}

impl Investigation {
    /// The most urgent problem with its steps, the other problems, and what the input leaves open.
    #[must_use]
    pub fn answer(&self) -> Answer {
        let status = match self.status {
            Status::Diagnosed => GateStatus::Failed,
            Status::Healthy => GateStatus::Passed,
            Status::Inconclusive | Status::Unrecognized => GateStatus::Unknown,
        };
        let mut all = Situation::new(Word::Urgency, status, self.summary.clone());
        // A snapshot has more to say about the outage that it shows.
        let is_of_snapshot = |found: &DiagnosedCause| {
            found.volume.is_some() && self.snapshots.iter().any(|(file, _)| *file == found.volume)
        };
        for (rank, found) in
            self.causes.iter().enumerate().filter(|(_, found)| !is_of_snapshot(found))
        {
            let (problem, notes) = found.problem();
            // A further cause has its steps in its own answer.
            all.problems.push(if rank == 0 { problem } else { problem.repaired_by([]) });
            all.own.notes.extend(notes.into_iter().filter(|_| rank == 0));
        }
        all.problems.extend(self.symptoms());
        all.own.marks_code = !all.problems.is_empty();
        let at =
            if self.causes.first().is_some_and(is_of_snapshot) { 0 } else { all.problems.len() };
        all.problems
            .splice(at..at, self.snapshots.iter().flat_map(|(_, own)| own.problems.clone()));
        for (_, own) in &self.snapshots {
            all.unbuilt.extend_from_slice(&own.unbuilt);
            all.own.notes.extend_from_slice(&own.coverage.assumed);
            all.first_steps.extend_from_slice(&own.first_steps);
            all.own.limits.extend(own.coverage.missing.iter().chain(&own.own.limits).cloned());
        }
        (all.own.tone, all.own.target) = (Tone::Ok, self.target.clone());
        limits::add(self, &mut all.own);
        // A pass with a limit asks for nothing, and does not claim that nothing is wrong.
        let is_clear = status == GateStatus::Passed
            && self.doubt != Some(Doubt::OnlySettings)
            && all.own.limits.is_empty();
        all.own.urgency = is_clear.then_some(Urgency::Nothing);
        let names = first_few(self.groups.iter().map(|id| effect::name(id)), 3);
        all.coverage.read.extend(Message::new(keys::GROUPS_READ).naming("names", names));
        all.compose()
    }

    /// The exit code that says what the first line of the answer says: 0 to go on, 1 for a fault, and 2 if the input does not tell.
    #[must_use]
    pub fn exit_code(&self) -> u8 {
        let status = match (self.status, self.answer().urgency) {
            (Status::Diagnosed, _) | (_, Some(Urgency::ActNow | Urgency::ActSoon)) => {
                GateStatus::Failed
            }
            (Status::Healthy, None | Some(Urgency::Nothing | Urgency::Review)) => {
                GateStatus::Passed
            }
            _ => GateStatus::Unknown,
        };
        status.exit_code()
    }

    /// The symptoms that no cause explains. Without any cause, it has the steps that check the usual ones.
    fn symptoms(&self) -> Option<Problem> {
        let has_ended = self.causes.is_empty() && self.has_ended_consumer();
        let restart = has_ended
            .then(|| CauseRemedy::new(keys::STEP_RESTART_ENDED, None).under(keys::HEADING_RESTART));
        let checks =
            self.causes.is_empty().then(|| candidates::of_symptoms(self)).into_iter().flatten();
        let steps = Vec::from_iter(restart.into_iter().chain(checks).flat_map(CauseRemedy::steps));
        let (kind, standing) =
            if has_ended { (&ENDED, Standing::Known) } else { (&UNEXPLAINED, Standing::Unknown) };
        // Each has its sentence beside its line.
        let mut symptoms = self.remarks_in(Role::Unexplained).peekable();
        symptoms.peek()?;
        let groups = symptoms.filter_map(|remark| remark.group_id.as_deref()).into_set();
        let names = first_few(groups.into_iter().map(effect::name), 3);
        let text = Message::new(keys::SYMPTOMS_IN)
            .naming("names", names)
            .unwrap_or_else(|| keys::SYMPTOMS_BELOW.into());
        Some(Problem::of(kind, standing, text).repaired_by(steps))
    }
}

impl DiagnosedCause {
    /// The effect on the group's consumers, what shows it, and what to do.
    #[must_use]
    pub fn answer(&self) -> Answer {
        let mut own = Situation::new(Word::Urgency, GateStatus::Failed, self.title());
        let (problem, notes) = self.problem();
        own.problems.push(problem);
        (own.own.notes, own.own.target, own.own.marks_code) = (notes, self.target.clone(), true);
        own.compose()
    }

    /// It as a problem, and the advice that is no step.
    fn problem(&self) -> (Problem, Vec<Message>) {
        let (reason, values) = values::of_slow_poll(self).unzip();
        let often = self.timer.and_then(|timer| timer.recurrence).map(|(count, within)| {
            Message::new(keys::TIMER_RECURS)
                .with("count", count)
                .with("time", vec![approximate(within)])
        });
        let setting = self
            .setting
            .as_deref()
            .map(|name| Message::new(keys::NAMED_SETTING).with("setting", name));
        let reason = reason.unwrap_or_else(|| self.diagnosis.summary.clone());
        let reason = often.into_iter().chain(setting).chain(self.outcome()).fold(reason, then);
        let (steps, notes) = steps::of(self, values.unwrap_or_default());
        let standing = if self.diagnosis.confidence == Confidence::Low {
            Standing::Unknown
        } else {
            Standing::Known
        };
        let problem =
            Problem::of(self.diagnosis.cause.kind(), standing, reason).headed_by(self.effect());
        (problem.in_log(self.urgency(), self.heading()).repaired_by(steps), notes)
    }

    /// The effect on the group's consumers, hedged by the confidence.
    fn effect(&self) -> Message {
        let effect = effect::of(self);
        let hedged = |key| Message::new(key).with("effect", vec![effect.clone()]);
        match self.diagnosis.confidence {
            Confidence::High => effect,
            Confidence::Medium => hedged(keys::ANSWER_LIKELY),
            Confidence::Low => hedged(keys::ANSWER_POSSIBLY),
        }
    }

    /// How a lost membership or coordinator ended.
    fn outcome(&self) -> Option<Message> {
        use Cause as C;
        let found = &self.diagnosis;
        match found.cause {
            _ if found.events.is_empty() || found.facts.has_given_up => return None,
            _ if self.case.is_some_and(|case| !case.has_outcome) => return None,
            C::PollTimeout | C::SessionTimeout | C::RebalanceTimeout | C::SyncTimeout => {}
            C::CoordinatorMoved | C::CoordinatorLoading | C::CoordinatorUnavailable => {}
            _ => return None,
        }
        // A member that only brokers name may have been replaced.
        let keeps_members = found.facts.flavor != Some(Flavor::Kaas);
        Some(Message::new(match (self.has_recovered?, found.cause) {
            (true, _) => keys::ENDING_REJOINED,
            (_, C::CoordinatorMoved) if keeps_members => keys::ENDING_MOVED,
            _ => keys::ENDING_OPEN,
        }))
    }

    pub(crate) fn urgency(&self) -> Urgency {
        let (found, cause) = (&self.diagnosis, self.diagnosis.cause);
        let recurrence = self.timer.and_then(|timer| timer.recurrence);
        match Case::rank(self.case, cause) {
            _ if found.facts.has_given_up => Urgency::ActNow,
            _ if found.confidence == Confidence::Low => Urgency::Check,
            // Settings do not show that a consumer runs with them.
            (_, Stage::Clients) if found.events.is_empty() => Urgency::ActSoon,
            (Urgency::Check, _) => Urgency::Check,
            _ if matches!(recurrence, Some((3.., _))) => Urgency::ActNow,
            (_, Stage::Brokers | Stage::Consumers) if self.has_recovered == Some(true) => {
                Urgency::ActSoon
            }
            _ if cause == Cause::CoordinatorLoading => Urgency::Wait,
            _ if cause == Cause::UncleanShutdown => Urgency::ActSoon,
            (_, Stage::Consumers) if self.has_recovered.is_none() => Urgency::Check,
            (usual, _) => usual,
        }
    }
}
