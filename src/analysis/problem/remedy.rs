//! Fills the facts of a finding into the steps that its kind declares.

use super::{Finding, Precondition};
use crate::answer::{Command, Fix, Known, Remedy, Step, shared};
use crate::registry::{Kind, TRANSACTION_OWES_MARKERS};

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
            arguments: facts.arguments().into_iter().chain(self.names()).collect(),
            advice: Some(facts.advice(self.kind)),
            files: self
                .preconditions()
                .iter()
                .map(Precondition::repair)
                .collect(),
            exposed: facts.exposed.as_deref(),
            nodes: &facts.out_of_sync,
            throttles: &facts.throttles,
            command: Some(&|action| self.command_for(action)),
        };
        known.steps(procedure)
    }

    /// The arguments with which steps name the finding's group and file.
    pub(crate) fn names(&self) -> [(&'static str, String); 2] {
        [
            ("group", self.groups.first().cloned().unwrap_or_default()),
            ("path", self.file.clone()),
        ]
    }
}

impl Kind {
    /// The steps of this kind, with shell variables in place of names.
    #[must_use]
    #[doc(hidden)]
    pub fn step_templates(&self) -> Vec<Step> {
        let known = Known::unnamed();
        Known {
            advice: Some(known.sentence(self.advice)),
            ..known
        }
        .steps(self.steps)
    }

    /// Whether its steps restart a kaas broker.
    pub(crate) fn restarts_broker(&self) -> bool {
        let mut steps = self.step_templates().into_iter();
        steps.any(|step| matches!(step.command, Some(Command::Guarded(_))))
    }
}

#[cfg(test)]
mod tests {
    use orrery_model::base::messages::Locale;

    use crate::answer::{Known, sentence};
    use crate::registry::{named_kinds, named_table_kinds};

    #[test]
    fn the_steps_of_each_kind_are_its_advice() {
        for kind in [named_kinds(), named_table_kinds()].concat() {
            let steps = kind.step_templates();
            for (locale, separator) in [(Locale::English, " "), (Locale::Chinese, "")] {
                let texts = steps.iter().map(|step| {
                    let heading = step
                        .heading
                        .clone()
                        .filter(|_| step.is_alternative)
                        .map(sentence);
                    let parts = heading
                        .into_iter()
                        .chain(step.condition.clone())
                        .chain([step.prose()]);
                    Vec::from_iter(parts.map(|text| text.text_in(locale))).join(separator)
                });
                assert_eq!(
                    Vec::from_iter(texts).join(separator),
                    Known::unnamed().sentence(kind.advice).text_in(locale)
                );
            }
        }
    }
}
