//! Fills the facts of a finding into the steps that its kind declares.

use super::catalog::TRANSACTION_OWES_MARKERS;
use super::{Finding, Kind};
use crate::answer::{Command, Fix, Known, Remedy, Step, shared};

impl Finding {
    /// The advice as steps, each with its command.
    #[must_use]
    #[doc(hidden)]
    pub fn steps(&self) -> Vec<Step> {
        let facts = self.facts();
        if !facts.replaced_voters.is_empty() {
            return Remedy::replace_voters(&facts.replaced_voters);
        }
        let procedure = match facts.fix {
            Some(Fix::RemoveByteOrderMark) => shared::REMOVE_BYTE_ORDER_MARK,
            _ if facts.is_resent => TRANSACTION_OWES_MARKERS.steps,
            _ => self.kind.steps,
        };
        let known = Known {
            system: None,
            arguments: facts.arguments(),
            advice: Some(facts.advice(self.kind)),
            files: self.preconditions(),
            exposed: facts.exposed.as_deref(),
            nodes: &facts.out_of_sync,
            throttles: &facts.throttles,
            command: Some(&|action| self.command_for(action)),
        };
        known.steps(procedure)
    }
}

impl Kind {
    /// The steps of this kind, with placeholders in their sentences and commands.
    #[must_use]
    #[doc(hidden)]
    pub fn step_templates(&self) -> Vec<Step> {
        let advice = Some(self.advice.into());
        Known {
            advice,
            ..Known::default()
        }
        .steps(self.steps)
    }

    /// Whether its steps restart a kaas broker.
    pub(super) fn restarts_broker(&self) -> bool {
        let mut steps = self.step_templates().into_iter();
        steps.any(|step| matches!(step.command, Some(Command::Guarded(_))))
    }
}

#[cfg(test)]
mod tests {
    use orrery_model::base::messages::Locale;

    use crate::volume::catalog::{named_kinds, named_table_kinds};

    #[test]
    fn the_steps_of_each_kind_are_its_advice() {
        for kind in [named_kinds(), named_table_kinds()].concat() {
            let steps = kind.step_templates();
            for (locale, separator) in [(Locale::English, " "), (Locale::Chinese, "")] {
                let texts = steps
                    .iter()
                    .flat_map(|step| step.caveat.iter().chain([&step.text]));
                let texts = Vec::from_iter(texts.map(|text| text.text_in(locale)));
                assert_eq!(texts.join(separator), kind.advice.format(locale, &[]));
            }
        }
    }
}
