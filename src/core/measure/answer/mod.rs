//! The one form in which the core says what a result means. Front ends only lay it out.
//!
//! A fact stands in one part only. What must be done before a remedy is a step of its own.

mod blocks;
mod command;

mod costs;
mod diagnosed;
mod exec;
mod fields;
mod guarded;
mod harm;
mod layout;
mod shell;
mod side;
mod status;
mod step;
mod target;
mod urgency;

use orrery_model::base::messages::{Key, Message};
use orrery_model::protocol::version::Version;
use serde::Serialize;

use crate::keys;

pub use self::command::{Assigned, Command, Fix, ResetTo, System};

pub use self::costs::{Amount, Cost, Costs, value};
pub use self::diagnosed::Diagnosed;
pub use self::exec::{BESIDE_BROKER, SECRET_LINES, exec_function};
pub use self::fields::{Entered, Fields, Filled};
pub use self::guarded::{BrokerAction, DOWN_TOGETHER, Election, Guarded};
pub use self::harm::{Harm, Stage};

pub use self::blocks::step_blocks;
pub use self::layout::{Layout, count};
pub use self::shell::{Shell, Variable, path_word, shell_word, word};
pub use self::side::{Side, Worse};
pub use self::status::GateStatus;
pub use self::step::{Section, Step, each_variable, procedure, procedures, sections, variables};
pub use self::target::{Source, Target, WITHHELD, is_withheld};
pub use self::urgency::Urgency;
pub use crate::experiment::Metric;

/// The answer to a run, a comparison, an analysis, a difference, a plan, a deployment or a diagnosis.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// How the conclusion bears on consumers.
    pub tone: Tone,
    /// Whether to act, for input from a real cluster.
    pub urgency: Option<Urgency>,

    /// The worst effect on consumers, without a full stop. In a comparison: the worse side.
    pub conclusion: Message,
    /// Why, apart from the facts of the leading harm. [`Self::cause`] has both.
    pub reason: Option<Message>,
    /// The release of kaas that was simulated.
    pub release: Option<Version>,
    /// Every kind of harm in a real cluster or a plan, in the order of repair. A simulation has only costs.
    pub harms: Vec<Harm>,
    /// The index of the harm that the conclusion states.
    pub lead: Option<usize>,
    /// The result of a comparison, for scripts.
    pub worse: Option<Worse>,
    /// A few figures, with a column per run.
    pub costs: Costs,
    /// What to do, in order.
    pub steps: Vec<Step>,
    /// What the commands of the steps are written for.
    pub target: Target,
    /// What was assumed or not checked, if it could change the conclusion.
    pub limits: Vec<Message>,
    /// Everything else. It is shown only on request.
    pub notes: Vec<Message>,
    /// Whether backticks in the sentences mark code. Otherwise they are part of a name.
    pub marks_code: bool,
    /// Whether it concerns a kaas move in which a commit can erase offsets. The page links to how that happens.
    pub can_erase_offsets: bool,
}

/// How a conclusion bears on consumers, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Tone {
    /// Consumers are or will be harmed.
    Error,
    /// Consumers may be harmed, or the input does not show whether they are.
    Warning,
    /// The conclusion describes, and does not judge.
    Neutral,
    /// Consumers are not harmed.
    Ok,
}

impl Answer {
    /// An answer that has only its conclusion.
    #[must_use]
    pub fn new(tone: Tone, conclusion: impl Into<Message>) -> Self {
        Self {
            tone,
            urgency: None,

            conclusion: conclusion.into(),
            reason: None,
            release: None,
            harms: Vec::new(),
            lead: None,
            worse: None,
            costs: Costs::default(),
            steps: Vec::new(),
            target: Target::default(),
            limits: Vec::new(),
            notes: Vec::new(),
            marks_code: false,
            can_erase_offsets: false,
        }
    }

    /// Has the commands written for this cluster and these copies.
    #[must_use]
    pub fn at(self, target: Target) -> Self {
        Self { target, ..self }
    }

    /// Names the release of kaas that was simulated.
    #[must_use]
    pub fn release_note(&self) -> Option<Message> {
        Some(Message::new(keys::ANSWER_RELEASE).with("version", self.release?.as_str()))
    }

    /// The conclusion, the harms and the most urgent repair, which is as much as a slide has room for.
    #[must_use]
    pub fn essentials(&self) -> Self {
        let mut answer = self.clone();
        answer.steps.retain(|step| step.is_shown() && !step.is_alternative);
        (answer.limits, answer.notes, answer.costs) = Default::default();
        answer
    }

    /// Adds a step at the end, unless the answer has it already.
    pub fn advise(&mut self, step: Step) {
        if !step.is_among(&self.steps) {
            self.steps.push(step);
        }
    }

    /// The action of step 1 and its condition. `None` unless that begins a repair.
    #[must_use]
    pub fn first_action(&self) -> Option<Message> {
        let first = self.steps.first().filter(|step| step.heading.is_some() && !step.is_routine)?;
        Some(first.condition.clone().into_iter().fold(first.action.clone(), then))
    }

    /// Replaces the conclusion. The former one then begins the reason.
    #[must_use]
    pub fn led_by(mut self, conclusion: Message) -> Self {
        let former = sentence(std::mem::replace(&mut self.conclusion, conclusion));
        self.reason = Some(self.reason.into_iter().fold(former, then));
        self
    }

    /// Begins the conclusion with "Passed", "Failed" or "Cannot tell".
    ///
    /// A `cause` is what decided the gate, if the conclusion does not say it. It then becomes the
    /// conclusion, and the former conclusion becomes the reason.
    #[must_use]
    pub fn gated(mut self, status: GateStatus, cause: Option<Message>) -> Self {
        let (tone, status) = match status {
            GateStatus::Passed => (Tone::Ok, "passed"),
            GateStatus::Failed => (Tone::Error, "failed"),
            GateStatus::Unknown => (Tone::Warning, "unknown"),
        };
        if let Some(cause) = cause {
            self = self.led_by(cause);
        }
        (self.tone, self.urgency) = (tone, None);
        self.conclusion = Message::new(keys::ANSWER_GATE)
            .with("status", status)
            .with("rest", vec![self.conclusion]);
        self
    }
}

/// A conclusion with a full stop, for use as a reason or a note.
#[must_use]
pub fn sentence(text: Message) -> Message {
    Message::new(keys::ANSWER_SENTENCE).with("rest", vec![text])
}

/// Two sentences as one message.
#[must_use]
pub fn then(first: Message, rest: Message) -> Message {
    Message::new(keys::ANSWER_THEN).with("first", vec![first]).with("rest", vec![rest])
}

/// The message with the argument `count`, or `None` unless the count is positive.
#[must_use]
pub fn counted(key: Key, count: impl TryInto<u64>) -> Option<Message> {
    let count: u64 = count.try_into().ok()?;
    (count > 0).then(|| Message::new(key).with("count", count))
}
