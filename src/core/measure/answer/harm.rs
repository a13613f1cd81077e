//! One harm in an answer, with what it affects.

use orrery_model::base::collect::grouped;
use orrery_model::base::messages::Message;

use super::{Answer, Tone, Urgency, then};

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
    /// A few words, such as "Offsets lost".
    pub label: Message,
    /// What is affected, by name or with a count.
    pub facts: Vec<Message>,
    /// What its steps achieve.
    pub repair: Message,
}

impl Harm {
    /// Its codes in brackets.
    #[must_use]
    pub fn codes(&self) -> String {
        format!("[{}]", self.kinds.join(", "))
    }
}

impl Answer {
    /// The harm that the conclusion states.
    #[must_use]
    pub fn leading_harm(&self) -> Option<&Harm> {
        self.harms.get(self.lead?)
    }

    /// What stands below the conclusion: the facts of the leading harm, and the reason.
    #[must_use]
    pub fn cause(&self) -> Option<Message> {
        let facts = self.leading_harm().into_iter().flat_map(|harm| &harm.facts);
        facts.chain(&self.reason).cloned().reduce(then)
    }

    /// The harms that the conclusion does not state, under the name of their urgency.
    #[must_use]
    pub fn other_harms(&self) -> Vec<(Message, Vec<&Harm>)> {
        let others = self.harms.iter().enumerate().filter(|(index, _)| Some(*index) != self.lead);
        let all = grouped(others.map(|(_, harm)| (harm.urgency, harm)));
        all.into_iter().map(|(urgency, harms)| (urgency.describe().1, harms)).collect()
    }
}
