//! Redacts the explanation of one group in a volume.
#![expect(clippy::disallowed_fields, reason = "redaction replaces the names in arguments")]

use orrery_measure::explain::{Change, Explanation};
use orrery_model::base::messages::{Arg, Message};

use super::{HIDDEN, Redaction};
use crate::volume::Problem;

impl Redaction {
    /// Redacts a lookup, with the findings and notes about its group. The steps omit the hash,
    /// which would confirm a guessed id; so must a caller that shows [`Explanation::hash`].
    pub fn explanation<'m>(
        &mut self,
        explanation: &mut Explanation,
        findings: &mut [Problem],
        notes: impl IntoIterator<Item = &'m mut Message>,
    ) {
        self.add("group", [explanation.group_id.clone()]);
        self.add_brokers_of(findings);
        self.replace(&mut explanation.group_id);
        self.replace_optional(&mut explanation.coordinator);
        self.replace_optional(&mut explanation.hash_coordinator);
        self.replace_optional(&mut explanation.preferred);
        for step in &mut explanation.steps {
            self.message(&mut step.message);
            for (name, value) in &mut step.message.args {
                if matches!((*name, &*value), ("hash" | "bytes", Arg::Count(_))) {
                    *value = HIDDEN.into();
                }
            }
        }
        for other in &mut explanation.counterfactual {
            self.replace_optional(&mut other.coordinator);
            self.message(&mut other.text);
            for change in &mut other.changes {
                match change {
                    Change::Health { broker, .. }
                    | Change::AddEntry { broker }
                    | Change::RetargetEntry { broker } => self.replace(broker),
                    Change::DropEntry => {}
                }
            }
        }
        for finding in findings {
            self.finding(finding);
        }
        notes.into_iter().for_each(|note| self.message(note));
    }
}
