//! Makes every answer about a real cluster. It knows no command.
//!
//! The conclusion is the headline of the worst problem. The harms follow by urgency, and then their steps.

mod harm;
mod remarks;
mod steps;

use orrery_measure::answer::{Answer, GateStatus, Step, Tone, Urgency, then};
use orrery_model::base::messages::Message;

pub(crate) use self::harm::FACTS_MAX;
use self::harm::Harm;
use crate::evidence::coverage::Coverage;
use crate::ignore::{Subject, acceptance};
use crate::judge::{Condition, status_of};
use crate::keys;
use crate::problem::{Problem, Standing};
use crate::registry::{self, Kind, Severity};

/// The first words of an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Word {
    /// How urgent the worst problem is, such as "Act now".
    Urgency,
    /// "Passed", "Failed" or "Cannot tell".
    Gate,
    /// Whether a plan may begin, such as "Go" or "Hold".
    Plan,
    /// None, because nothing was to be judged.
    Nothing,
}

/// What a command has found and decided.
#[derive(Clone)]
pub struct Situation {
    pub word: Word,
    pub status: GateStatus,
    /// The conditions that gave the status. A problem that violates one leads before any other.
    pub policy: Vec<Condition>,
    /// Whether the new problems are yet to happen.
    pub is_of_plan: bool,
    /// What the answer is about. Of equally urgent ones, the first leads.
    pub problems: Vec<Problem>,
    /// For each kind, the number of further findings that were not built. Each is about one group.
    pub unbuilt: Vec<(&'static Kind, u32)>,
    /// The problems that are only mentioned, because they are old, doubtful or harmless.
    pub others: Vec<Problem>,
    /// What is `missing` is always said, and what is `assumed` only if nothing else keeps the user from going on.
    pub coverage: Coverage,
    /// What only the command knows. Its conclusion stands unless a problem leads, and its steps follow the repairs.
    pub own: Answer,
    /// Whether that conclusion has decided the status, and so stands in any case.
    pub is_decided: bool,
    /// The steps that come before all repairs.
    pub first_steps: Vec<Step>,
    /// What would have to be exempt for a pass.
    pub culprits: Vec<Subject>,
    /// Whether the `--ignore` for those is shown without a request.
    pub offers_ignore: bool,
}

impl Situation {
    /// One without problems, which has this conclusion.
    #[must_use]
    pub fn new(word: Word, status: GateStatus, conclusion: impl Into<Message>) -> Self {
        Self {
            word,
            status,
            policy: Vec::new(),
            is_of_plan: false,
            problems: Vec::new(),
            unbuilt: Vec::new(),
            others: Vec::new(),
            coverage: Coverage::default(),
            own: Answer::new(Tone::Neutral, conclusion),
            is_decided: false,
            first_steps: Vec::new(),
            culprits: Vec::new(),
            offers_ignore: false,
        }
    }

    /// Has this conclusion, whatever the problems are.
    pub fn decide_by(&mut self, conclusion: impl Into<Message>) {
        (self.own.conclusion, self.is_decided) = (conclusion.into(), true);
    }

    /// The problem that the conclusion states. It must agree with the status, so a pass and missing input have none.
    #[must_use]
    pub fn worst(&self) -> Option<&Problem> {
        let agrees = match self.status {
            GateStatus::Failed => true,
            GateStatus::Unknown => self.coverage.missing.is_empty(),
            GateStatus::Passed => matches!(self.word, Word::Urgency | Word::Nothing),
        };
        let rank = |one: &&Problem| {
            // A risk matters only once the plan is possible and the cluster is ready.
            let turn = match one.standing {
                Standing::Foreseen => 0,
                Standing::Worse | Standing::Known | Standing::Unknown => 1,
                Standing::Risked | Standing::Changed => 2,
            };
            (status_of(one, &self.policy), turn, (turn == 1).then(|| one.urgency()))
        };
        self.harmful().min_by_key(rank).filter(|_| agrees && !self.is_decided)
    }

    /// A problem that a healthy cluster can have too, such as lag, counts only if there is no other.
    fn harmful(&self) -> impl Iterator<Item = &Problem> {
        let is_minor = |one: &Problem| {
            one.kind.severity == Severity::Info
                && one.standing == Standing::Known
                && !one.holds_restart()
        };
        let all = self.problems.iter().filter(|one| one.kind.matters());
        let are_all_minor = all.clone().all(is_minor);
        all.filter(move |one| are_all_minor || !is_minor(one))
    }

    /// The answer.
    #[must_use]
    pub fn compose(&self) -> Answer {
        let worst = self.worst();
        let harms = Harm::all(self, worst);
        let mut answer = self.own.clone();
        answer.harms = harms.iter().map(Harm::described).collect();
        answer.lead = harms.iter().position(|harm| harm.leads);
        if let Some(lead) = harms.iter().find(|harm| harm.leads) {
            (answer.conclusion, answer.tone) = (lead.headline(), lead.tone());
        }
        answer.steps = steps::all(self, &harms);
        let accept = acceptance(&self.culprits, !answer.steps.is_empty(), !self.offers_ignore);
        answer.steps.extend(accept.map(|remedy| remedy.step()));
        remarks::add(self, &mut answer);
        self.with_word(answer, worst)
    }

    fn with_word(&self, mut answer: Answer, worst: Option<&Problem>) -> Answer {
        let is_urgent = answer.harms.iter().any(|harm| harm.urgency == Urgency::ActNow);
        let is_open = self.status != GateStatus::Passed || !self.coverage.missing.is_empty();
        if worst.is_none() && (is_open || !answer.harms.is_empty()) {
            answer.tone = Tone::Warning;
        }
        match self.word {
            Word::Urgency => {
                let urgencies = answer.harms.iter().map(|harm| harm.urgency);
                let doubt = (worst.is_none() && is_open).then_some(Urgency::Check);
                answer.urgency = urgencies.chain(doubt).chain(answer.urgency).min();
                // Any other first word already says whether a rollout may go on.
                let hold =
                    self.harmful().any(Problem::holds_restart).then(|| keys::ANSWER_HOLD.into());
                answer.reason = answer.reason.into_iter().chain(hold).reduce(then);
            }
            Word::Gate => {
                answer = answer.gated(self.status, None);
                answer.tone = answer.tone.min(if is_urgent { Tone::Warning } else { Tone::Ok });
            }
            Word::Plan => {
                let key = match (self.status, worst) {
                    (GateStatus::Passed, _) => keys::PLAN_ANSWER_GO,
                    (GateStatus::Unknown, _) => keys::PLAN_ANSWER_UNKNOWN,
                    (_, Some(one)) if one.standing == Standing::Foreseen => keys::PLAN_ANSWER_NO_GO,
                    (_, Some(one)) if one.kind == registry::OFFSETS_AT_RISK => {
                        return Answer { urgency: Some(Urgency::StopConsumers), ..answer };
                    }
                    _ => keys::PLAN_ANSWER_HOLD,
                };
                answer.conclusion = Message::new(key).with("rest", vec![answer.conclusion]);
            }
            Word::Nothing => {}
        }
        answer
    }
}
