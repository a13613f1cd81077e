//! What a finding is about, apart from its place in a file.

use orrery_model::kaas::files::ASSIGNMENT;

use super::Problem;
use crate::ignore::{Field, Subject};
use crate::problem::Detail;
use crate::registry::{
    BROKER_LISTED_DEAD, BROKER_WITHOUT_RECENT_COMMITS, GROUPS_STOPPED_COMMITTING, Id,
};

impl Problem {
    /// One subject for each affected group or partition, with the name of the kind as its code.
    #[must_use]
    pub fn subjects(&self) -> Vec<Subject> {
        if let Some(subjects) = &self.subjects {
            return subjects.clone();
        }
        let named = |subject: Subject, field, name: Option<&str>| match name {
            Some(name) => subject.with(field, name),
            None => subject,
        };
        let of_kind = |subject: Subject| subject.of_kind(self.kind);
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

    /// Whether it affects this group. Some kinds decide where every group is, or whether it can move.
    pub fn bears_on(&self, group: &str) -> bool {
        let is_of_cluster = [
            Id::ASSIGNMENT_IGNORED,
            Id::ASSIGNMENT_WENT_BACK,
            Id::NO_BROKER_ALIVE,
            Id::QUORUM_LOST,
        ]
        .contains(&self.kind.id);
        is_of_cluster || self.groups.iter().any(|id| id == group)
    }

    /// Whether the finding says that a broker stores no commits.
    pub(crate) fn is_about_activity(&self) -> bool {
        self.kind.suspects_freeze()
            || [BROKER_LISTED_DEAD, GROUPS_STOPPED_COMMITTING, BROKER_WITHOUT_RECENT_COMMITS]
                .contains(&self.kind)
    }

    pub(crate) fn subjects_mut(&mut self) -> &mut Vec<Subject> {
        let all = self.subjects.take().unwrap_or_else(|| self.subjects());
        self.subjects.insert(all)
    }

    /// Sets the subjects, each with the name of the kind.
    pub(crate) fn about(mut self, subjects: impl IntoIterator<Item = Subject>) -> Self {
        self.subjects = Some(subjects.into_iter().map(|one| one.of_kind(self.kind)).collect());
        self
    }

    /// Sets a subject for each of these names.
    pub(crate) fn about_each(
        self,
        field: Field,
        names: impl IntoIterator<Item = impl AsRef<str>>,
    ) -> Self {
        self.about(names.into_iter().map(|name| Subject::of(field, name.as_ref())))
    }

    /// Like [`Self::subjects`], but has the replicas that are out of sync by partition, and not by topic.
    pub(crate) fn subjects_by_partition(&self) -> Vec<Subject> {
        match &self.detail {
            Detail::Replicas(each) => each.clone(),
            _ => self.subjects(),
        }
    }

    /// Sets the affected partitions.
    pub(crate) fn in_parts(mut self, parts: impl IntoIterator<Item = Subject>) -> Self {
        self.parts = parts.into_iter().collect();
        self
    }
}
