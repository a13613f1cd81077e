//! The answer to an analysis of a volume or of admin tables: every harm, and its repair.

use orrery_input::volume::Volume;
use orrery_measure::answer::{
    Answer, Harm, Step, Tone, Urgency, in_order_of_repair, sentence, then, value,
};
use orrery_model::base::messages::{Key, Message};

use super::{Assessment, Headline, Line, SAMPLE_MAX, Sample, Status, Unchecked, harms, problem};
use crate::keys;
use crate::problem::Precondition;
use crate::registry::{self, Kind};
use crate::remedy::Remedy;
use crate::volume::{Problem, Severity};

/// An answer, and the finding that it describes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReportAnswer {
    /// The answer.
    pub answer: Answer,
    /// The first finding of its kind. Other lists need not repeat it. The first note has its code and place.
    pub finding: Option<Problem>,
}

impl ReportAnswer {
    /// Whether the volume has the offsets that the steps save: it is whole, and the groups cannot commit.
    #[must_use]
    pub fn is_backed_up_by(&self, volume: &Volume) -> bool {
        let is_unserved = |one: &Problem| {
            one.kind.is_like(registry::ENTRY_NAMES_DEAD_BROKER)
                || one.kind == registry::NO_BROKER_ALIVE
        };
        self.finding.as_ref().is_some_and(is_unserved)
            && volume.gaps().is_empty()
            && !volume.lacks_offsets_files()
    }
}

/// An answer before a gate is applied to it.
pub struct Draft<'a> {
    pub(crate) assessment: &'a Assessment,
    pub(crate) answer: Answer,
    /// The missing checks that cannot change the conclusion. They are notes unless a gate needs them.
    pub(crate) minor_gaps: Vec<Message>,
    pub(crate) has_passed_gate: bool,
    finding: Option<Problem>,
    /// The first few problems of each kind.
    pub(crate) problems: Vec<Problem>,
}

/// Hides the names in the parts from which an answer is built.
pub trait Redact {
    /// Hides the names in a message.
    fn hide_in_message(&self, message: &mut Message);
    /// Replaces a name with its pseudonym.
    fn hide_name(&self, name: &mut String);
    /// Hides the names in a finding, and so in its steps.
    fn hide_in_finding(&self, finding: &mut Problem);
}

/// The part of the answer in which a line of the summary stands.
enum Part {
    Reason,
    /// The line says what was read. It is the reason if there is no other, and otherwise a note.
    Overview,
    Step,
    Limit,
    Note,
    /// The steps of a harm already include the line.
    Omitted,
}

impl<'a> Draft<'a> {
    /// `samples` are not yet redacted. `complete` adds to the steps of a harm what only the whole input shows.
    pub(crate) fn new(
        assessment: &'a Assessment,
        mut samples: Vec<Sample>,
        redaction: Option<&dyn Redact>,
        complete: impl Fn(&Problem, &mut [Step]),
    ) -> Self {
        let is_described = |finding: &&Problem| match assessment.headline.harm() {
            None if assessment.headline == Headline::InactiveBroker => {
                finding.kind == registry::BROKER_WITHOUT_RECENT_COMMITS
            }
            harm => harm.is_some_and(|harm| finding.harm().is_like(harm)),
        };
        // The lines of the assessment have the real names.
        let first = samples.iter().flat_map(|sample| &sample.findings).find(is_described);
        let in_steps = first.map_or_else(Vec::new, |first| first.preconditions().to_vec());
        if let Some(redaction) = redaction {
            let findings = samples.iter_mut().flat_map(|sample| &mut sample.findings);
            findings.for_each(|finding| redaction.hide_in_finding(finding));
        }
        let findings = samples.iter().flat_map(|sample| &sample.findings);
        let described = Vec::from_iter(findings.filter(is_described));
        let mut draft = Self::of_conclusion(assessment, &described, &in_steps, redaction);

        let mut all = harms::without_findings(assessment, &samples, redaction);
        for found in harms::found(&samples) {
            let mut harm = found.harm();
            if assessment.headline.harm().is_some_and(|own| own.is_like(found.kind)) {
                harm.is_pressing = true;
                // The reason has the sentence of the first finding, and the groups of all.
                let is_single = found.findings.len() == 1;
                harm.is_described = is_single || !problem::groups(&found.findings).is_empty();
                if is_single {
                    harm.facts = Vec::from_iter(draft.answer.reason.clone());
                }
            }
            found.findings.first().inspect(|first| complete(first, &mut harm.steps));
            all.push(harm);
        }
        draft.note_hold(&samples);
        draft.answer = draft.answer.with_harms(with_certain_repairs(all, assessment));
        let is_of_copy = |check: &Unchecked| {
            matches!(check, Unchecked::Gap(_) | Unchecked::FileTimes | Unchecked::AllTimes)
        };
        if assessment.status == Status::Incomplete && assessment.unchecked.iter().any(is_of_copy) {
            draft.answer.advise_first(Remedy::WholeCopy.step());
        }
        draft.problems.clone_from(&assessment.states);
        if let Some(redaction) = redaction {
            draft.problems.iter_mut().for_each(|state| redaction.hide_in_finding(state));
        }
        draft.problems.splice(..0, samples.into_iter().flat_map(|sample| sample.findings));
        if assessment.headline == Headline::VolumeDamaged {
            draft.problems.iter_mut().for_each(Problem::doubt);
        }
        draft
    }

    /// The parts that follow from the headline. `findings` are those that it describes, and their steps have `in_steps`.
    fn of_conclusion(
        assessment: &'a Assessment,
        findings: &[&Problem],
        in_steps: &[Precondition],
        redaction: Option<&dyn Redact>,
    ) -> Self {
        let redacted = |mut message| {
            if let Some(redaction) = redaction {
                redaction.hide_in_message(&mut message);
            }
            message
        };
        let tone = match assessment.status {
            Status::Errors => Tone::Error,
            Status::Healthy => Tone::Ok,
            _ => Tone::Warning,
        };
        let (mut overview, mut minor_gaps) = (Vec::new(), Vec::new());
        let named = match assessment.headline {
            Headline::Problem(worst) => worst.naming(&problem::groups(findings)),
            _ => None,
        };
        let (mut reasons, steps) = problem::explain(findings, named.is_some());
        let mut answer = Answer::new(tone, named.unwrap_or_else(|| assessment.headline_message()));
        answer.urgency = Some(urgency(assessment, findings));
        // The steps of a harm stand with that harm. These are for a note.
        if assessment.headline.harm().is_none() {
            answer.steps = steps;
        }
        if assessment.headline == Headline::RollingOut {
            answer.steps.push(Remedy::AwaitRollout.step());
        }
        let has_problem = assessment.status.has_problem();
        if has_problem {
            let counts = assessment.with_counts(keys::VERDICT_PROBLEMS);
            answer.notes.push(sentence(counts));
        }
        for check in &assessment.unchecked {
            // A further table about groups can only add warnings.
            if has_problem && matches!(check, Unchecked::GroupList | Unchecked::Groups { .. }) {
                minor_gaps.push(redacted(check.message()));
            } else {
                answer.limits.push(redacted(check.message()));
            }
        }
        for line in &assessment.summary {
            let mut text = redacted(line.message());
            if line.is_fragment() {
                text = sentence(text);
            }
            match part_of(line, assessment, findings.first().copied(), in_steps) {
                Part::Reason => reasons.push(text),
                Part::Overview => overview.push(text),
                Part::Step => answer.advise(Remedy::DescribeAgain.step()),
                Part::Limit => answer.limits.push(text),
                Part::Note => answer.notes.push(text),
                Part::Omitted => {}
            }
        }
        if reasons.is_empty() {
            reasons = overview;
        } else {
            answer.notes.extend(overview);
        }
        answer.reason = reasons.into_iter().reduce(then);
        Self {
            assessment,
            answer,
            minor_gaps,
            has_passed_gate: false,
            problems: Vec::new(),
            finding: findings.first().copied().cloned(),
        }
    }

    /// A harm other than the one in the conclusion can also hold a rollout. An error is reason enough for that.
    fn note_hold(&mut self, samples: &[Sample]) {
        let own = self.assessment.headline.harm();
        if self.assessment.status == Status::Errors || own.is_some_and(Kind::holds_restart) {
            return;
        }
        let hold = samples.iter().find(|sample| sample.findings.iter().any(Problem::holds_restart));
        let limit =
            |sample: &Sample| Message::new(keys::VERDICT_HOLD).with("code", sample.kind.name);
        self.answer.limits.extend(hold.map(limit));
    }

    /// Completes the answer.
    #[must_use]
    pub fn finish(mut self) -> ReportAnswer {
        // What is unseen cannot change the conclusion that there is a problem, or that tables are missing.
        let status = self.assessment.status;
        let is_clear = matches!(status, Status::Healthy | Status::Inconclusive);
        let list = match is_clear || self.has_passed_gate {
            true => &mut self.answer.limits,
            false => &mut self.answer.notes,
        };
        list.extend_from_slice(&self.assessment.unseen);
        let source = self.finding.iter().map(|one| one.citing(keys::VERDICT_SOURCE));
        self.answer.notes.splice(..0, source.chain(self.minor_gaps));
        ReportAnswer { answer: self.answer, finding: self.finding }
    }
}

/// In a damaged copy, a harm may be due to the damage, so only urgent ones keep their steps.
fn with_certain_repairs(harms: Vec<Harm>, assessment: &Assessment) -> Vec<Harm> {
    let mut harms = in_order_of_repair(harms);
    for harm in &mut harms {
        if assessment.headline == Headline::VolumeDamaged && harm.urgency > Urgency::ActNow {
            harm.steps.clear();
        }
    }
    harms
}

fn urgency(assessment: &Assessment, findings: &[&Problem]) -> Urgency {
    let is_open = |line: &Line| matches!(line, Line::CheckPods | Line::UnreadArchive(_));
    match (findings.first().map(|first| first.urgency()), &assessment.headline) {
        // The unread part of the input may hold a problem that waiting does not resolve.
        (Some(Urgency::Wait), Headline::Provisional(_)) => Urgency::Check,
        (Some(Urgency::Wait), _) if findings.len() >= SAMPLE_MAX => Urgency::Check,
        (Some(urgency), _) => urgency,
        (None, headline) if headline.stalled_group().is_some() => Urgency::ActNow,
        _ if assessment.summary.iter().any(is_open) => Urgency::Check,
        (None, Headline::Degraded | Headline::RollingOut) => Urgency::Wait,
        (None, Headline::VolumeHealthy | Headline::TablesHealthy) => Urgency::Nothing,
        _ => Urgency::Check,
    }
}

fn part_of(
    line: &Line,
    assessment: &Assessment,
    finding: Option<&Problem>,
    in_steps: &[Precondition],
) -> Part {
    let status = assessment.status;
    match (line, finding) {
        (Line::Outage { .. } | Line::NoCommits(_) | Line::Trend { .. }, None) => Part::Reason,
        (Line::UnfinishedRollout | Line::Unreachable(..), None) => Part::Reason,
        (Line::UnfinishedRollout | Line::NoCommits(_) | Line::Unreachable(..), Some(_)) => {
            Part::Limit
        }
        (Line::RemovedBrokers(_), _) if assessment.headline == Headline::UnlistedBroker => {
            Part::Reason
        }
        (Line::Cluster { .. } | Line::Version(_) | Line::Groups(_), None) => Part::Overview,
        (Line::OffsetsTopic { .. } | Line::ListedBrokers(_), None) => Part::Overview,
        (Line::CheckPods | Line::CheckConsumers, _) => Part::Omitted,
        (Line::NoTrend, None) => Part::Step,
        (Line::NowTooEarly | Line::UnreadArchive(_) | Line::AssumedVersion(_), _) => Part::Limit,
        (Line::SnapshotTime(_) | Line::Repaired(_) | Line::Skipped { .. }, _)
            if !status.has_problem() =>
        {
            Part::Limit
        }
        (Line::Precondition(repair), _) if in_steps.contains(repair) => Part::Omitted,
        _ => Part::Note,
    }
}

impl Problem {
    /// The finding alone, under the name of its kind.
    #[must_use]
    pub fn answer(&self) -> Answer {
        let tone = match self.kind.severity {
            Severity::Error => Tone::Error,
            Severity::Warning => Tone::Warning,
            Severity::Info => Tone::Neutral,
        };
        let place = self.place().map(|place| format!(" ({place})"));
        let title = self.kind.name.to_owned() + &place.unwrap_or_default();
        Answer {
            reason: Some(self.message.clone()),
            steps: self.steps(),
            ..Answer::new(tone, value::name(&title))
        }
    }

    /// The message, with the code and location of a finding.
    pub(crate) fn cited(&self) -> Message {
        if !self.is_finding {
            return self.message.clone();
        }
        self.citing(keys::VERDICT_FINDING).with("rest", vec![self.message.clone()])
    }

    fn citing(&self, key: Key) -> Message {
        let place = |place| Message::new(keys::VERDICT_PLACE).with("place", place);
        Message::new(key)
            .with("code", self.kind.name)
            .with("place", Vec::from_iter(self.place().map(place)))
    }

    fn place(&self) -> Option<String> {
        let position = self.at.map(|at| format!(":{}:{}", at.line, at.column));
        (!self.file.is_empty()).then(|| self.file.clone() + &position.unwrap_or_default())
    }
}
