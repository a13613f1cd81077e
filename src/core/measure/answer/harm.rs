//! One harm in an answer, with what it affects and how to repair it.

use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;

use super::{Step, Tone, Urgency};
use crate::keys;

/// When a problem is repaired among others of the same urgency, earliest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// A consumer's own settings or code keep it from running, whatever the cluster does.
    Clients,
    Topics,
    Brokers,
    Files,
    /// A restart follows the repair of the files that the broker reads when it starts.
    Restart,
    Records,
    /// A restore needs the topics and the coordinators, and no group may move after it.
    Offsets,
    /// Consumers cannot recover before the cluster has.
    Consumers,
    Rest,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Harm {
    /// The names of its findings, problems or causes, for scripts.
    pub kinds: Vec<&'static str>,
    pub tone: Tone,
    pub urgency: Urgency,
    pub stage: Stage,
    /// A few words, such as "Offsets lost".
    pub label: Message,
    /// What is affected, by name or with a count.
    pub facts: Vec<Message>,
    /// Whether the conclusion and its reason already say all of this.
    pub is_described: bool,
    /// Whether its steps are shown even if the conclusion does not describe it.
    pub is_pressing: bool,
    /// Whether no rollout may go on until it is repaired.
    pub holds_restart: bool,
    /// What its steps achieve.
    pub repair: Message,
    /// [`Answer::with_harms`](super::Answer::with_harms) moves them to the steps of the answer.
    pub steps: Vec<Step>,
}

impl Harm {
    /// A harm has this many facts, and then counts the others.
    pub const FACTS_MAX: usize = 3;

    /// A cause in a log, whose label and repair are in the catalogue of causes. Its urgency depends on how the log ends.
    #[must_use]
    pub fn of_log(
        code: &'static str,
        [label, repair]: [Message; 2],
        urgency: Urgency,
        tone: Tone,
        facts: impl IntoIterator<Item = Message>,
    ) -> Self {
        let mut all = facts.into_iter();
        let mut facts = Vec::from_iter(all.by_ref().take(Self::FACTS_MAX));
        let more = u32_of(all.count());
        facts.extend((more > 0).then(|| Message::new(keys::HARM_MORE).with("count", more)));
        Self {
            kinds: vec![code],
            tone,
            urgency,
            stage: Stage::Rest,
            label,
            facts,
            is_described: false,
            is_pressing: false,
            holds_restart: false,
            repair,
            steps: Vec::new(),
        }
    }

    /// Sets [`Self::is_described`].
    #[must_use]
    pub fn described_if(self, is_described: bool) -> Self {
        Self { is_described, ..self }
    }

    /// Sets the steps. Those without a heading get that of the repair.
    #[must_use]
    pub fn repaired_by(self, steps: Vec<Step>) -> Self {
        let steps = steps.into_iter().map(|step| step.under(self.repair.clone())).collect();
        Self { steps, ..self }
    }

    /// Makes it a harm that a plan would cause. Nothing is to be repaired yet, so such harms keep their order.
    #[must_use]
    pub fn foreseen(self) -> Self {
        Self { urgency: Urgency::Foreseen, stage: Stage::Rest, ..self }
    }

    /// Its codes in brackets.
    #[must_use]
    pub fn codes(&self) -> String {
        format!("[{}]", self.kinds.join(", "))
    }
}
