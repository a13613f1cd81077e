//! Fills the facts of a finding into the steps that its kind declares.

use orrery_measure::answer::{Fix, Step};

use super::{Precondition, Problem};
use crate::registry::TRANSACTION_OWES_MARKERS;
use crate::remedy::{Known, Remedy, shared};

impl Problem {
    /// The advice as steps, each with its command.
    #[must_use]
    pub fn steps(&self) -> Vec<Step> {
        if let Some(steps) = &self.repair {
            return steps.clone();
        }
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
            version: facts.version,
            arguments: facts.arguments(self.kind).into_iter().chain(self.names()).collect(),
            advice: Some(facts.advice(self.kind)),
            files: self.preconditions().iter().map(Precondition::repair).collect(),
            exposed: facts.exposed.as_deref(),
            nodes: &facts.out_of_sync,
            throttles: &facts.throttles,
            command: Some(&|action| self.command_for(action)),
        };
        known.steps(procedure)
    }

    /// The arguments with which steps name the finding's group and file.
    pub(crate) fn names(&self) -> [(&'static str, String); 2] {
        [("group", self.groups.first().cloned().unwrap_or_default()), ("path", self.file.clone())]
    }
}

#[cfg(test)]
mod tests {
    use orrery_model::base::messages::Locale;

    use crate::registry;
    use crate::remedy::Known;
    use orrery_measure::answer::System;
    use orrery_measure::answer::sentence;

    #[test]
    fn the_steps_of_each_kind_are_its_advice() {
        for kind in
            [registry::findings_in(System::Kaas), registry::findings_in(System::Kafka)].concat()
        {
            let steps = kind.step_templates();
            for (locale, separator) in [(Locale::English, " "), (Locale::Chinese, "")] {
                let texts = steps.iter().map(|step| {
                    let heading =
                        step.heading.clone().filter(|_| step.is_alternative).map(sentence);
                    let parts =
                        heading.into_iter().chain(step.condition.clone()).chain([step.prose()]);
                    Vec::from_iter(parts.map(|text| text.text_in(locale))).join(separator)
                });
                assert_eq!(
                    Vec::from_iter(texts).join(separator),
                    Known::unnamed().sentence(kind.texts.unwrap()[1]).text_in(locale)
                );
            }
        }
    }
}
