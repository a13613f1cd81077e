//! The name and the summary of each run of a step.

use orrery_figure::cluster::run_summary;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Locale, Message};
use orrery_scenario::walkthrough::Comparison;
use orrery_session::Variation;

use super::{ShownRun, ShownStep, caption};
use crate::keys;

impl ShownStep {
    /// The name of a run: its label, or else what sets it apart.
    #[must_use]
    pub fn label(&self, index: usize, locale: Locale) -> String {
        let Some(run) = self.runs.get(index) else {
            return String::new();
        };
        let other = index.checked_sub(1).and_then(|index| self.step.compare.get(index));
        if let Some(label) = other.map_or(self.step.label.as_ref(), |other| other.label.as_ref()) {
            return caption::filled(self, label.get(locale), index, locale);
        }
        let differs = |has: fn(&Comparison) -> bool| self.step.compare.iter().any(has);
        let group = self.group.as_deref();
        let first = |variations: Vec<Variation>| {
            variations.first().map(|variation| variation.title().text_in(locale))
        };
        let settings = other
            .into_iter()
            .flat_map(|other| &other.consumers)
            .map(|(name, value)| format!("{name}={value}"));
        let mut parts = Vec::new();
        if differs(|other| other.flavor.is_some()) {
            parts.push(run.run().flavor().name().to_owned());
        }
        if differs(|other| other.rules.is_some()) {
            parts.push(rules(run, locale));
        }
        if differs(|other| other.protocol.is_some()) {
            parts.extend(first(run.session.protocol_variations(group)));
        }
        if differs(|other| other.is_static.is_some()) {
            parts.extend(first(run.session.membership_variations(group)));
        }
        parts.extend(settings);
        if parts.is_empty() {
            Message::new(keys::WALKTHROUGH_RUN).with("number", u64_of(index + 1)).text_in(locale)
        } else {
            parts.join(", ")
        }
    }

    /// The step's summary with the run's values, or else what sets the run apart.
    pub(super) fn summary(&self, index: usize, run: &ShownRun, locale: Locale) -> String {
        match &self.step.summary {
            Some(summary) => caption::filled(self, summary.get(locale), index, locale),
            None => {
                let is_compared = self.step.from.is_some() && self.compares_designs();
                let amount = is_compared
                    .then(|| self.of_action(locale)?.summaries()?.into_iter().nth(index))
                    .flatten();
                let moves = || run_summary(run.run().scene(), self.baseline(run));
                amount.unwrap_or_else(moves).text_in(locale)
            }
        }
    }

    /// Says that the only run follows a rule that kaas does not have.
    #[must_use]
    pub fn warning(&self, locale: Locale) -> Option<String> {
        let run = self.runs.first().filter(|_| !self.has_given_picture)?;
        let compares_rules = self.step.compare.iter().any(|other| other.rules.is_some());
        (!run.session.design().is_kaas() && !compares_rules).then(|| rules(run, locale))
    }
}

fn rules(run: &ShownRun, locale: Locale) -> String {
    run.session.timed_design().title().text_in(locale)
}
