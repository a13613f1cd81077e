//! What a finding is about, apart from its place in a file.

use orrery_model::kaas::files::ASSIGNMENT;

use super::Finding;
use crate::ignore::{Field, Subject};
use crate::registry::{BROKER_STOPPED_COMMITTING, BROKER_WITHOUT_RECENT_COMMITS};

impl Finding {
    /// One subject for each affected group or partition, with the name of the kind as its code. There is at least one.
    #[must_use]
    #[doc(hidden)]
    pub fn subjects(&self) -> Vec<Subject> {
        let named = |subject: Subject, field, name: Option<&str>| match name {
            Some(name) => subject.with(field, name),
            None => subject,
        };
        let of_kind = |subject: Subject| subject.of_kind(self.kind.name(), self.kind.alias());
        let code = of_kind(Subject::default());
        if !self.parts.is_empty() {
            let whole = |part: &Subject| named(of_kind(part.clone()), Field::Group, self.group());
            return self.parts.iter().map(whole).collect();
        }
        if self.partitions.is_some() {
            return vec![named(code, Field::Group, self.group())];
        }
        let transaction = self.facts().transaction;
        let code = named(code, Field::Transaction, transaction.as_deref());
        if !self.groups.is_empty() && !self.is_about_activity() {
            let of_group = |id: &String| code.clone().with(Field::Group, id.as_str());
            return self.groups.iter().map(of_group).collect();
        }
        if transaction.is_some() {
            return vec![code];
        }
        vec![match self.file.as_str() {
            "" | ASSIGNMENT => named(code, Field::Broker, self.broker()),
            // The file is the subject, because a failover changes the broker that reads it.
            file => code.with(Field::File, file),
        }]
    }

    /// Whether the finding says that a broker stores no commits.
    pub(crate) fn is_about_activity(&self) -> bool {
        [BROKER_STOPPED_COMMITTING, BROKER_WITHOUT_RECENT_COMMITS].contains(&self.kind.released())
    }

    /// Sets the affected partitions.
    pub(crate) fn in_parts(mut self, parts: impl IntoIterator<Item = Subject>) -> Self {
        self.parts = parts.into_iter().collect();
        self
    }
}
