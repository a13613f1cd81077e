//! The answer to an analysis of a volume or of admin tables: every harm, and the remedy for the worst.

use orrery_input::volume::Volume;
use orrery_model::base::messages::{Key, Message};

use super::{Assessment, Headline, Line, SAMPLE_MAX, Sample, Status, Unchecked, harms, problem};
use crate::answer::{Answer, Command, Step, System, Tone, Urgency, sentence, then, under, value};
use crate::keys;
use crate::overview::Effect;
use crate::volume::{Finding, FindingKind, Severity};

/// An answer, and the finding that it describes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReportAnswer {
    /// The answer.
    pub answer: Answer,
    /// The first finding of its kind. Other lists need not repeat it. The first note has its code and place.
    pub finding: Option<Finding>,
}

impl ReportAnswer {
    /// Whether the volume has the offsets that the steps save: it is whole, and the groups cannot commit.
    #[must_use]
    pub fn is_backed_up_by(&self, volume: &Volume) -> bool {
        let effect = self.finding.as_ref().map(|finding| finding.kind.effect);
        effect == Some(Effect::NoCoordinator)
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
    finding: Option<Finding>,
}

/// Hides the names in the parts from which an answer is built.
pub trait Redact {
    /// Hides the names in a message.
    fn hide_in_message(&self, message: &mut Message);
    /// Replaces a name with its pseudonym.
    fn hide_name(&self, name: &mut String);
    /// Hides the names in a finding, and so in its steps.
    fn hide_in_finding(&self, finding: &mut Finding);
}

/// The part of the answer in which a line of the summary stands.
enum Part {
    Reason,
    /// The line says what was read. It is the reason if there is no other, and otherwise a note.
    Overview,
    Step {
        command: Option<Command>,
    },
    Limit,
    Note,
    /// The finding's steps already include the line.
    Omitted,
}

impl<'a> Draft<'a> {
    /// `findings` are the first of those that decide the verdict, not yet redacted.
    pub(crate) fn new(
        assessment: &'a Assessment,
        mut findings: Vec<Finding>,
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
        findings.sort_by_key(|finding| finding.urgency() == Urgency::Wait);
        let shown = shown(&findings, redaction);
        let named = match assessment.headline {
            Headline::Problem(worst) => worst.naming(&problem::groups(&shown)),
            _ => None,
        };
        let (mut reasons, steps) = problem::explain(&shown, named.is_some());
        let mut answer = Answer::new(tone, named.unwrap_or_else(|| assessment.headline_message()));
        answer.steps = repairs(&findings, steps);
        answer.urgency = Some(urgency(assessment, &findings));
        let is_of_copy = |check: &Unchecked| {
            matches!(
                check,
                Unchecked::Gap(_) | Unchecked::FileTimes | Unchecked::AllTimes
            )
        };
        if assessment.status == Status::Incomplete && assessment.unchecked.iter().any(is_of_copy) {
            let copy = Step::new(keys::STEP_WHOLE_COPY).running(Command::Copy(System::Kaas));
            answer.steps.push(copy);
        }
        if assessment.headline == Headline::RollingOut {
            let wait = Step::new(keys::WORSE_DO_AWAIT_ROLLOUT).running(Command::AwaitRollout);
            answer.steps.push(wait);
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
            match part_of(line, assessment, findings.first()) {
                Part::Reason => reasons.push(text),
                Part::Overview => overview.push(text),
                Part::Step { command } => answer.steps.push(Step::new(text).running(command)),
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
            finding: shown.into_iter().next(),
        }
    }

    /// Adds the harms of all kinds of findings. A finding other than the one in the conclusion can also block a
    /// rollout, or raise the urgency.
    pub(crate) fn with_all_harms(
        mut self,
        samples: Vec<Sample>,
        redaction: Option<&dyn Redact>,
    ) -> Self {
        let own = self.finding.as_ref().map(|finding| finding.kind);
        let mut others = Vec::from_iter(samples.iter().map(|sample| sample.kind));
        self.act_on_urgent(&samples, redaction);
        self.answer.harms = harms::all(self.assessment, samples, redaction);
        others.retain(|kind| Some(kind.rank().0) != own.map(|own| own.rank().0));
        let is_harmful = |kind: &&FindingKind| {
            !matches!(kind.effect, Effect::Uneven | Effect::Latent | Effect::Note)
        };
        if self.answer.urgency == Some(Urgency::Wait) && others.iter().any(is_harmful) {
            self.answer.urgency = Some(Urgency::Check);
        }
        // An error is reason enough to hold a rollout.
        if self.assessment.status != Status::Errors && !own.is_some_and(FindingKind::holds_restart)
        {
            let hold = others.iter().find(|kind| kind.holds_restart());
            self.answer.limits.extend(
                hold.map(|kind| Message::new(keys::VERDICT_HOLD).with("code", kind.name())),
            );
        }
        self
    }

    /// The conclusion is about the most severe finding, but another can be more urgent. Its steps then come first.
    fn act_on_urgent(&mut self, samples: &[Sample], redaction: Option<&dyn Redact>) {
        let is_urgent = |finding: &Finding| finding.urgency() == Urgency::ActNow;
        let mut kinds = samples.iter().map(|sample| &sample.findings);
        let urgent = kinds.find(|findings| findings.first().is_some_and(is_urgent));
        let Some(urgent) = urgent.filter(|_| self.answer.urgency != Some(Urgency::ActNow)) else {
            return;
        };
        let shown = shown(urgent, redaction);
        let (_, steps) = problem::explain(&shown, false);
        self.answer.steps.splice(..0, repairs(&shown, steps));
        self.answer.urgency = Some(Urgency::ActNow);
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
        let source = self
            .finding
            .iter()
            .map(|one| one.citing(keys::VERDICT_SOURCE));
        self.answer.notes.splice(..0, source.chain(self.minor_gaps));
        ReportAnswer {
            answer: self.answer,
            finding: self.finding,
        }
    }
}

/// The findings as the answer shows them.
fn shown(findings: &[Finding], redaction: Option<&dyn Redact>) -> Vec<Finding> {
    let mut shown = findings.to_vec();
    if let Some(redaction) = redaction {
        shown
            .iter_mut()
            .for_each(|one| redaction.hide_in_finding(one));
    }
    shown
}

/// Puts the steps under the heading of the first finding's problem.
fn repairs(findings: &[Finding], steps: Vec<Step>) -> Vec<Step> {
    match findings.first().and_then(Finding::harm) {
        Some(harm) => under(&harm.repair(), steps),
        None => steps,
    }
}

fn urgency(assessment: &Assessment, findings: &[Finding]) -> Urgency {
    let is_open = |line: &Line| matches!(line, Line::CheckPods | Line::UnreadArchive(_));
    match (findings.first().map(Finding::urgency), &assessment.headline) {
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

fn part_of(line: &Line, assessment: &Assessment, finding: Option<&Finding>) -> Part {
    let status = assessment.status;
    match (line, finding) {
        (Line::Outage { .. } | Line::NoCommits | Line::Trend { .. }, None) => Part::Reason,
        (Line::UnfinishedRollout, None) => Part::Reason,
        (Line::UnfinishedRollout, Some(_)) => Part::Limit,
        (Line::RemovedBrokers(_), _) if assessment.headline == Headline::UnlistedBroker => {
            Part::Reason
        }
        (Line::Cluster { .. } | Line::Groups(_), None) => Part::Overview,
        (Line::OffsetsTopic { .. } | Line::ListedBrokers(_), None) => Part::Overview,
        (Line::CheckPods, _) if status == Status::Degraded => Part::Step {
            command: Some(Command::ListPods),
        },
        (Line::NoTrend | Line::CheckConsumers, None) => Part::Step { command: None },
        (Line::NowTooEarly | Line::UnreadArchive(_), _) => Part::Limit,
        (Line::SnapshotTime(_) | Line::Repaired(_) | Line::Skipped { .. }, _)
            if !status.has_problem() =>
        {
            Part::Limit
        }
        (Line::Precondition(repair), Some(finding)) if finding.preconditions().contains(repair) => {
            Part::Omitted
        }
        _ => Part::Note,
    }
}

impl Finding {
    /// The finding alone, under the name of its kind.
    #[must_use]
    #[doc(hidden)]
    pub fn answer(&self) -> Answer {
        let tone = match self.kind.severity {
            Severity::Error => Tone::Error,
            Severity::Warning => Tone::Warning,
            Severity::Info => Tone::Neutral,
        };
        let place = self.place().map(|place| format!(" ({place})"));
        let title = self.kind.name().to_owned() + &place.unwrap_or_default();
        Answer {
            reason: Some(self.message.clone()),
            steps: self.steps(),
            ..Answer::new(tone, value::name(&title))
        }
    }

    /// The message with its code and location.
    pub(crate) fn cited(&self) -> Message {
        self.citing(keys::VERDICT_FINDING)
            .with("rest", vec![self.message.clone()])
    }

    fn citing(&self, key: Key) -> Message {
        let place = |place| Message::new(keys::VERDICT_PLACE).with("place", place);
        Message::new(key)
            .with("code", self.kind.name())
            .with("place", Vec::from_iter(self.place().map(place)))
    }

    fn place(&self) -> Option<String> {
        let position = self.at.map(|at| format!(":{}:{}", at.line, at.column));
        (!self.file.is_empty()).then(|| self.file.clone() + &position.unwrap_or_default())
    }
}
