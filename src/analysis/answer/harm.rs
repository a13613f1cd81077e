//! The kinds of harm that an answer lists.

use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;

use super::{Answer, HarmKind, Tone};
use crate::keys;

/// One kind of harm, with what it affects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Harm {
    /// The names of its findings, problems or causes, for scripts.
    pub kinds: Vec<&'static str>,
    pub tone: Tone,
    /// A few words, such as "Offsets lost".
    pub label: Message,
    /// What is affected, by name or with a count.
    pub facts: Vec<Message>,
    /// Whether the conclusion and its reason already say all of this.
    pub is_described: bool,
}

impl Harm {
    /// A harm has this many facts, and then counts the others.
    pub(crate) const FACTS_MAX: usize = 3;

    /// A harm of the table.
    #[must_use]
    pub fn of(kind: HarmKind, tone: Tone, facts: impl IntoIterator<Item = Message>) -> Self {
        Self::new(kind.code(), tone, kind.label(), facts)
    }

    /// Keeps the first few facts, and counts the others.
    #[must_use]
    pub fn new(
        kind: &'static str,
        tone: Tone,
        label: Message,
        facts: impl IntoIterator<Item = Message>,
    ) -> Self {
        let mut all = facts.into_iter();
        let mut facts = Vec::from_iter(all.by_ref().take(Self::FACTS_MAX));
        let more = u32_of(all.count());
        facts.extend((more > 0).then(|| Message::new(keys::HARM_MORE).with("count", more)));
        Self {
            kinds: vec![kind],
            tone,
            label,
            facts,
            is_described: false,
        }
    }

    /// Sets [`Self::is_described`].
    #[must_use]
    pub fn described_if(self, is_described: bool) -> Self {
        Self {
            is_described,
            ..self
        }
    }
}

impl Answer {
    /// Marks the harms that say no more than the reason. Call it before more is added to the reason.
    pub(crate) fn mark_repeated_harms(&mut self) {
        for harm in &mut self.harms {
            harm.is_described |= harm.facts == self.reason.as_slice();
        }
    }

    /// The harms to show: all of them, unless they would only repeat the conclusion.
    #[must_use]
    pub fn listed_harms(&self) -> &[Harm] {
        match self.harms.iter().all(|harm| harm.is_described) {
            true => &[],
            false => &self.harms,
        }
    }

    /// The reason, unless a listed harm has the same sentence.
    #[must_use]
    pub fn unlisted_reason(&self) -> Option<&Message> {
        let is_listed = |reason| {
            let mut harms = self.listed_harms().iter();
            harms.any(|harm| harm.facts.contains(reason))
        };
        self.reason.as_ref().filter(|reason| !is_listed(reason))
    }
}
