//! A finding's advice as one paragraph.
#![expect(clippy::disallowed_fields, reason = "the advice takes the arguments of the finding")]

use orrery_measure::answer::{Step, then};
use orrery_model::base::messages::{Localize, Message};

use crate::keys;
use crate::volume::Problem;

impl Problem {
    /// The advice as a translatable message.
    #[must_use]
    pub fn advice_message(&self) -> Message {
        // The catalogue has the paragraphs of the steps that are safe in every release.
        if self.kind.behaviour().is_some_and(|own| self.facts().version.surely(own))
            && let Some(steps) = self.steps().iter().map(Step::conditioned).reduce(then)
        {
            return steps.localized(self.message.locale());
        }
        let mut advice = self.facts().advice(self.kind);
        // The advice has every argument of the message, also those that it does not show.
        advice.args.clone_from(&self.message.args);
        // Its steps can also name the file.
        let missing = self
            .names()
            .into_iter()
            .filter(|(name, _)| self.message.args.iter().all(|(own, _)| own != name));
        advice = missing.fold(advice, |advice, (name, value)| advice.with(name, value));
        for precondition in self.preconditions().iter().rev() {
            advice = Message::new(keys::ADVICE_AFTER)
                .with("first", vec![precondition.message()])
                .with("rest", vec![advice.localized(self.message.locale())]);
        }
        advice.localized(self.message.locale())
    }

    /// The [text](Message::text) of the advice.
    #[must_use]
    pub fn advice(&self) -> String {
        self.advice_message().text()
    }
}
