//! The condition `worse`: what a step has made worse, apart from what the first copy already had.

mod consumption;
mod logs;
mod tables;
mod volumes;

use std::collections::BTreeSet;

use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::grouped;
use orrery_model::base::messages::Message;
use orrery_model::base::names::{first_few, shown};
use orrery_model::localize_fields;
use serde::ser::SerializeStruct;
use serde::{Serialize, Serializer};

use crate::answer::{Answer, Step, Tone, sentence};
use crate::coverage::Coverage;
use crate::difference::changes::offsets::{LOST, NOT_COMPARED, OffsetChange, OffsetDiff, RESET};
use crate::gate::Gate;
use crate::ignore::{Field, Ignore, Subject, entries};
use crate::keys;
use crate::redact::Redaction;
use crate::volume::{Finding, Severity, worst_problem};
use crate::wording::listed;

const BROKER_NOT_BACK: &str = "broker-not-back";
const CONSUMPTION_STOPPED: &str = "consumption-stopped";

/// A gate has no more reasons.
const REASONS_MAX: usize = 20;
/// Of the subjects that an old problem has.
const NAMES_SHOWN: usize = 3;

/// How a problem bears on the gate, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Status {
    /// The step has caused it, or made it graver.
    Worse,
    /// The copies do not show whether it has.
    Unknown,
    /// The first copy had it too.
    Known,
}

/// Something that is wrong in the second copy, or may be.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    pub status: Status,
    pub code: &'static str,
    /// Each has the code. There are none after redaction.
    pub subjects: Vec<Subject>,
    /// The effect, as a conclusion.
    title: Message,
    /// A sentence that names what is affected.
    pub text: Message,
    steps: Vec<Step>,
}

localize_fields!(Problem: text);

impl Serialize for Problem {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut out = serializer.serialize_struct("Problem", 4)?;
        out.serialize_field("status", &self.status)?;
        out.serialize_field("code", self.code)?;
        out.serialize_field("text", &self.text.text())?;
        out.serialize_field("ignore", &entries(&self.subjects))?;
        out.end()
    }
}

impl Problem {
    fn new(
        status: Status,
        code: &'static str,
        subject: Subject,
        title: Message,
        text: Message,
    ) -> Self {
        Self {
            status,
            code,
            subjects: vec![subject.with(Field::Code, code)],
            title,
            text,
            steps: Vec::new(),
        }
    }

    fn doubt(code: &'static str, subject: Subject, text: Message) -> Self {
        Self::new(
            Status::Unknown,
            code,
            subject,
            keys::WORSE_UNKNOWN.into(),
            text,
        )
    }

    fn not_compared(id: &str) -> Self {
        let text = Message::new(keys::WORSE_NOT_COMPARED).with("group", id);
        Self::doubt(NOT_COMPARED, Subject::of(Field::Group, id), text)
    }

    /// It is worse if one of its subjects is not among the `old` ones, and then has only those.
    fn of_finding(finding: &Finding, old: &BTreeSet<Subject>) -> Self {
        let (known, new): (Vec<_>, Vec<_>) =
            (finding.subjects().into_iter()).partition(|subject| old.contains(subject));
        let (status, subjects, steps) = match new.is_empty() {
            true => (Status::Known, known, Vec::new()),
            false => (Status::Worse, new, finding.steps()),
        };
        let title =
            (status == Status::Worse).then(|| worst_problem(std::slice::from_ref(finding), &[]));
        Self {
            status,
            code: finding.code(),
            subjects,
            title: title
                .flatten()
                .map_or(keys::WORSE_UNKNOWN.into(), |worst| worst.message()),
            text: finding.cited(),
            steps,
        }
    }

    /// One problem for each topic of a group.
    fn of_offsets(code: &'static str, changes: &[OffsetChange]) -> impl Iterator<Item = Self> {
        let topics = changes
            .chunk_by(|one, next| (&one.group_id, &one.topic) == (&next.group_id, &next.topic));
        topics.filter_map(move |own| {
            let first = own.first()?;
            let title = Message::new(keys::WORSE_OFFSETS)
                .with("code", code)
                .with("group", &*first.group_id)
                .with("topic", &*first.topic)
                .with("count", u32_of(own.len()));
            Some(Self::new(
                Status::Worse,
                code,
                first.subject(code),
                title.clone(),
                sentence(title),
            ))
        })
    }

    fn with_step(mut self, step: Step) -> Self {
        self.steps.push(step);
        self
    }
}

/// The result of the condition.
#[derive(Clone, Debug)]
pub(crate) struct Worse {
    /// Worst first.
    pub problems: Vec<Problem>,
    /// Its `missing` has what no entry can exempt.
    coverage: Coverage,
    /// What was assumed, if it could change a pass.
    limits: Vec<Message>,
    is_damaged: bool,
    has_ignored: bool,
}

impl Worse {
    /// `offsets` has no exempt changes. `others` is in the order of harm.
    fn add(&mut self, offsets: &OffsetDiff, mut others: Vec<Problem>, ignore: &Ignore) {
        if !ignore.is_empty() {
            others.retain_mut(|problem| {
                problem.subjects.retain(|subject| !ignore.exempts(subject));
                !problem.subjects.is_empty()
            });
        }
        self.problems = (Problem::of_offsets(LOST, &offsets.lost))
            .chain(Problem::of_offsets(RESET, &offsets.reset))
            .chain(others)
            .collect();
        self.has_ignored = ignore.has_exempted();
        self.problems.sort_by_key(|problem| problem.status);
        let compared = Message::new(keys::COVERAGE_OFFSETS).with("count", offsets.compared());
        self.coverage.read.push(compared);
        self.coverage
            .assumed
            .push(keys::GATE_OFFSETS_REPLACED.into());
    }

    fn with(&self, status: Status) -> impl Iterator<Item = &Problem> {
        self.problems.iter().filter(move |own| own.status == status)
    }

    pub fn redact(&mut self, redaction: Option<&Redaction>) {
        for problem in &mut self.problems {
            problem.subjects.clear();
            if let Some(redaction) = redaction {
                problem.steps.clear();
                redaction.message(&mut problem.text);
                if problem.title.key != keys::VERDICT_WORST {
                    redaction.message(&mut problem.title);
                }
            }
        }
        if let Some(redaction) = redaction {
            (self.coverage.missing.iter_mut()).for_each(|gap| redaction.message(gap));
        }
    }

    pub fn gate(&self) -> Gate {
        let texts = |status| {
            self.with(status)
                .take(REASONS_MAX)
                .map(|own| own.text.clone())
        };
        let mut coverage = self.coverage.clone();
        coverage.missing.extend(texts(Status::Unknown));
        coverage.assumed.extend_from_slice(&self.limits);
        Gate::new(texts(Status::Worse).collect(), coverage, self.is_damaged)
    }

    /// What would have to be exempt for a pass.
    pub fn culprits(&self) -> impl Iterator<Item = &Subject> {
        let open = self
            .problems
            .iter()
            .filter(|own| own.status != Status::Known);
        open.flat_map(|own| &own.subjects)
    }

    /// Whether something stops it that no entry can exempt.
    pub const fn lacks_input(&self) -> bool {
        !self.coverage.missing.is_empty()
    }

    /// `general` is the answer without a condition. It begins with any lost or lower offsets.
    pub fn answer(&self, general: Answer) -> Answer {
        let status = self.gate().status;
        let first = self
            .problems
            .first()
            .filter(|own| own.status == Status::Worse || !self.lacks_input());
        let mut gaps = self.coverage.missing.iter().cloned();
        let mut answer = match first.filter(|own| own.status != Status::Known) {
            Some(problem) if [LOST, RESET].contains(&problem.code) => Answer {
                limits: Vec::new(),
                ..general
            },
            Some(problem) => Answer {
                reason: Some(problem.text.clone()),
                steps: problem.steps.clone(),
                ..Answer::new(Tone::Error, problem.title.clone())
            },
            None => match gaps.next() {
                reason @ Some(_) => Answer {
                    reason,
                    ..Answer::new(Tone::Warning, keys::WORSE_UNKNOWN)
                },
                None => Answer {
                    reason: self
                        .coverage
                        .read
                        .iter()
                        .cloned()
                        .reduce(crate::answer::then),
                    limits: self.limits.clone(),
                    ..Answer::new(
                        Tone::Ok,
                        Message::new(keys::WORSE_PASSED)
                            .with("ignored", u32::from(self.has_ignored)),
                    )
                },
            },
        };
        answer.limits.extend(gaps.chain(self.known()));
        answer.notes.extend_from_slice(&self.coverage.assumed);
        answer.gated(status, None)
    }

    /// Names each kind of old problem once.
    fn known(&self) -> Option<Message> {
        let kinds = grouped(self.with(Status::Known).map(|own| (own.code, own)));
        let kind = |(code, problems): &(&str, Vec<&Problem>)| {
            let subjects = problems.iter().flat_map(|own| &own.subjects);
            let names = BTreeSet::from_iter(subjects.filter_map(Subject::name));
            match first_few(names.into_iter().map(shown), NAMES_SHOWN) {
                names if names.is_empty() => (*code).to_owned(),
                names => format!("{code} ({names})"),
            }
        };
        Message::new(keys::WORSE_KNOWN).naming("items", listed(kinds.iter().map(kind)))
    }
}

/// Puts new errors before `others`, and new warnings after them.
fn around(
    findings: Vec<(Severity, Problem)>,
    others: Vec<Problem>,
) -> impl Iterator<Item = Problem> {
    let (errors, warnings): (Vec<_>, Vec<_>) =
        (findings.into_iter()).partition(|(severity, _)| *severity == Severity::Error);
    let [errors, warnings] = [errors, warnings].map(|all| all.into_iter().map(|(_, own)| own));
    errors.chain(others).chain(warnings)
}
