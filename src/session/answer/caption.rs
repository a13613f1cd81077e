//! The title and the text of a slide.

use orrery_analysis::answer::then;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;

use super::words::{count, sentences};
use crate::{ActionKind, Outcome, Session, keys};

/// A slide takes on notes up to this many English words.
const WORDS_MAX: usize = 40;

impl Session {
    /// The name and the explanation of the phase at the position.
    #[doc(hidden)]
    #[must_use]
    pub fn phase_caption(&self) -> Option<(Message, Option<Message>)> {
        let phase = self
            .phase_index()
            .and_then(|index| self.phases().get(index));
        match phase.and_then(|phase| Some((self.phase_title(phase)?, phase.explanation()))) {
            None => Some((self.outcome(self.primary().flavor())?.action_title(), None)),
            caption => caption,
        }
    }

    /// The answer for the last action in the first system. `previous` is what the slide before shows.
    #[doc(hidden)]
    #[must_use]
    pub fn action_caption(&self, previous: Option<&Self>) -> Option<(Message, Option<Message>)> {
        let flavor = self.primary().flavor();
        let outcome = self.outcome(flavor)?;
        if let Some(caption) = previous.and_then(|before| self.stayed(&outcome, before)) {
            return Some(caption);
        }
        let answer = self.action_answer(flavor)?;
        let mut text = sentences(answer.reason.into_iter().chain(answer.limits).map(Some));
        for note in answer.notes {
            let longer = text.iter().cloned().chain([note]).reduce(then);
            if longer
                .as_ref()
                .is_some_and(|all| all.text().split_whitespace().count() > WORDS_MAX)
            {
                break;
            }
            text = longer;
        }
        Some((answer.conclusion, text))
    }

    /// The answer adds up consecutive brokers, so it would not say that this one has moved nothing.
    fn stayed(&self, outcome: &Outcome, before: &Self) -> Option<(Message, Option<Message>)> {
        let (scene, before) = (self.primary().scene(), before.primary().scene());
        let has_stayed = matches!(outcome.action, ActionKind::AddBrokers(_))
            && outcome.no_move.is_none()
            && scene.pinned > 0
            && scene.groups.iter().all(|group| {
                let old = before.group(&group.id);
                old.is_some_and(|old| old.coordinator == group.coordinator)
            });
        let text = count(keys::OUTCOME_STAYED_TEXT, scene.pinned)
            .with("total", u64_of(scene.groups.len()));
        has_stayed.then(|| (count(keys::OUTCOME_STAYED, outcome.brokers), Some(text)))
    }
}
