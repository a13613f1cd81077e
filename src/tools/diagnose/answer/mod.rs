//! The answer to a diagnosis, and to each cause in it.

mod blocks;
mod candidates;
mod effect;
mod limits;
mod sections;
mod snapshots;
mod steps;
mod values;

use orrery_analysis::remedy::CauseRemedy;
use orrery_measure::answer::{Answer, GateStatus, Harm, Stage, Tone, Urgency, sentence, then};
use orrery_model::base::collect::grouped;
use orrery_model::base::duration::approximate;
use orrery_model::base::messages::Message;
use orrery_model::base::names::first_few;
use orrery_model::base::sort::Sort;
use orrery_scenario::Flavor;

use crate::headline::Headline;
use crate::incident::{Case, Cause};
use crate::{Confidence, DiagnosedCause, Investigation, Remark, Role, Status, keys};

pub use self::sections::Section;
pub(crate) use self::snapshots::SnapshotAnswers;

impl Investigation {
    /// The answer of the most important cause, or else the status, with what the input leaves open.
    #[must_use]
    pub fn answer(&self) -> Answer {
        let mut answer = match (self.causes.first(), self.status) {
            (Some(first), _) => first.answer(),
            (None, Status::Healthy) => Answer::new(Tone::Ok, self.headline()),
            (None, _) => {
                let steps = candidates::of_symptoms(self);

                let restart = (self.has_ended_consumer()).then(|| {
                    CauseRemedy::new(keys::STEP_RESTART_ENDED, None).under(keys::HEADING_RESTART)
                });
                Answer {
                    marks_code: !steps.is_empty(),
                    urgency: restart.as_ref().map(|_| Urgency::ActNow),
                    steps: restart
                        .into_iter()
                        .chain(steps.into_iter().map(|one| one.under(keys::HEADING_CANDIDATES)))
                        .flat_map(CauseRemedy::steps)
                        .collect(),
                    ..Answer::new(Tone::Warning, self.headline())
                }
            }
        };
        let mut harms = self.harms();
        harms.extend(self.unexplained_harm());
        if let (None, Headline::Tables { answer: analysis, .. }) =
            (self.causes.first(), &self.headline)
            && !self.volumes.has_answers()
        {
            // Without a known cause, tables need what `analyze` advises for them.
            answer.tone = analysis.tone;
            answer.urgency = analysis.urgency;
            answer.steps.clone_from(&analysis.steps);
            answer.target = self.target.clone();
        }
        snapshots::add(self, &mut answer, &mut harms);
        answer = answer.with_harms(harms);
        limits::add(self, &mut answer);
        let is_open = matches!(self.headline, Headline::Harmless | Headline::ValidSettings);
        answer.urgency = match (self.status, answer.urgency) {
            // A pass with a limit asks for nothing, and does not claim that nothing is wrong.
            (Status::Healthy, None) => {
                (!is_open && answer.limits.is_empty()).then_some(Urgency::Nothing)
            }
            (Status::Healthy, urgency) => urgency,
            (_, None | Some(Urgency::Nothing)) => Some(Urgency::Check),
            (_, urgency) => urgency,
        };
        let symptoms = self.remarks_in(Role::Unexplained);
        let mut groups = Vec::from_iter(symptoms.flat_map(|remark| &remark.group_id));
        groups.order();
        groups.dedup();
        let mut key = keys::SYMPTOMS_IN;
        if groups.is_empty() {
            (key, groups) = (keys::GROUPS_READ, self.groups.iter().collect());
        }
        let names = first_few(groups.into_iter().map(|id| effect::name(id)), 3);
        let affected = Message::new(key).naming("names", names);
        answer.reason = answer.reason.or(affected);
        answer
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

    /// One for each cause, with its effect on each group.
    fn harms(&self) -> Vec<Harm> {
        // A volume lists its own harms.
        let causes = self.causes.iter().filter(|found| !self.volumes.includes(found));
        let by_cause = grouped(causes.map(|found| {
            ((found.diagnosis.cause.id(), found.case.and_then(|case| case.entry)), found)
        }));
        let harms = by_cause.into_iter().enumerate().filter_map(|(rank, ((id, _), all))| {
            let first = all.first()?;
            let is_one_kind = all.iter().all(|found| found.title() == first.title());
            let heading = Case::heading(first.case.filter(|_| is_one_kind), first.diagnosis.cause);
            let urgency = all.iter().map(|found| found.urgency()).min()?;
            let is_sure = |found: &&DiagnosedCause| found.effect().0 == Tone::Error;
            let tone = if all.iter().any(is_sure) { Tone::Error } else { Tone::Warning };
            let facts = all.iter().map(|found| sentence(found.effect().1));
            Some(
                Harm::of_log(id, heading, urgency, tone, facts)
                    .described_if(rank == 0 && all.len() == 1),
            )
        });
        harms.collect()
    }

    /// The symptoms that no cause explains.
    fn unexplained_harm(&self) -> Option<Harm> {
        let symptom = |remark: &Remark| match &remark.group_id {
            Some(id) => Message::new(keys::SYMPTOM_OF_GROUP)
                .with("group", effect::name(id))
                .with("symptom", vec![remark.text.clone()]),
            None => remark.text.clone(),
        };
        let mut facts = Vec::from_iter(self.remarks_in(Role::Unexplained).map(symptom));
        facts.dedup();
        let words = [keys::HARM_UNEXPLAINED, keys::HEADING_CANDIDATES].map(Message::new);
        (!facts.is_empty())
            .then(|| Harm::of_log("unexplained", words, Urgency::Check, Tone::Warning, facts))
    }
}

impl DiagnosedCause {
    /// The effect on the group's consumers, what shows it, and what to do.
    #[must_use]
    pub fn answer(&self) -> Answer {
        let (tone, conclusion) = self.effect();
        let (reason, values) = values::of_slow_poll(self).unzip();
        let mut reason = reason.unwrap_or_else(|| self.diagnosis.summary.clone());
        if let Some((count, within)) = self.timer.and_then(|timer| timer.recurrence) {
            let often = Message::new(keys::TIMER_RECURS).with("count", count);
            reason = then(reason, often.with("time", vec![approximate(within)]));
        }
        let named = |name| Message::new(keys::NAMED_SETTING).with("setting", name);
        let setting = self.setting.as_deref().map(named);
        let reason = setting.into_iter().chain(self.outcome()).fold(reason, then);
        let (steps, notes) = steps::of(self, values.unwrap_or_default());
        Answer {
            urgency: Some(self.urgency()),
            reason: Some(reason),
            steps,
            notes,
            target: self.target.clone(),
            marks_code: true,
            ..Answer::new(tone, conclusion)
        }
    }

    /// The effect on the group's consumers, hedged by the confidence.
    fn effect(&self) -> (Tone, Message) {
        let effect = effect::of(self);
        let hedged = |key| Message::new(key).with("effect", vec![effect.clone()]);
        match self.diagnosis.confidence {
            Confidence::High => (Tone::Error, effect),
            Confidence::Medium => (Tone::Error, hedged(keys::ANSWER_LIKELY)),
            Confidence::Low => (Tone::Warning, hedged(keys::ANSWER_POSSIBLY)),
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
