//! What a finding or a problem is about.

use std::collections::BTreeSet;
use std::sync::Arc;

use strum::{AsRefStr, EnumString, VariantNames};

use super::pattern::escaped;
use crate::registry::{self, Kind};

/// A name that a subject can have, in the order in which an entry is written.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, AsRefStr, EnumString, VariantNames,
)]
#[strum(serialize_all = "lowercase", ascii_case_insensitive)]
pub enum Field {
    Group,
    Topic,
    Partition,
    Broker,
    Transaction,
    File,
    Setting,
    Code,
}

/// The names of a finding or a problem. They are the same in each copy of a cluster, so a subject
/// has no position in a file and no count.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Subject {
    /// The names, sorted by field.
    names: Vec<(Field, Arc<str>)>,
    /// The partition tells a new problem from an old one, and is among the names only where an entry must name it.
    partition: Option<i64>,
    /// A further code by which an entry matches it.
    stored_code: Option<&'static str>,
}

impl Subject {
    #[must_use]
    pub fn of(field: Field, name: impl Into<Arc<str>>) -> Self {
        Self::default().with(field, name)
    }

    /// A group's finding or problem with this code.
    pub(crate) fn of_group(id: &str, kind: &Kind) -> Self {
        Self::of(Field::Group, id).of_kind(kind)
    }

    /// A kaas group that can lose offsets in a move.
    pub(crate) fn at_risk(id: &str) -> Self {
        Self::of_group(id, registry::OFFSETS_AT_RISK)
    }

    pub(crate) fn is_at_risk(&self) -> bool {
        self.get(Field::Code) == Some(registry::OFFSETS_AT_RISK.name)
    }

    /// Adds or replaces a name.
    #[must_use]
    pub fn with(mut self, field: Field, name: impl Into<Arc<str>>) -> Self {
        self = self.without(field);
        let at = self.names.partition_point(|(named, _)| *named < field);
        self.names.insert(at, (field, name.into()));
        self
    }

    /// Adds the name of a kind.
    pub(crate) fn of_kind(self, kind: &Kind) -> Self {
        self.with(Field::Code, kind.name).stored_as(kind.stored_as.first().copied())
    }

    /// Lets an entry with this code match too, because stored lists have it.
    pub(crate) const fn stored_as(mut self, code: Option<&'static str>) -> Self {
        self.stored_code = code;
        self
    }

    #[must_use]
    pub(crate) fn without(mut self, field: Field) -> Self {
        self.names.retain(|(named, _)| *named != field);
        self.stored_code.take_if(|_| field == Field::Code);
        self
    }

    #[must_use]
    pub(crate) fn in_partition(self, partition: impl Into<i64>) -> Self {
        let partition = Some(partition.into());
        Self { partition, ..self }
    }

    pub(crate) const fn partition_number(&self) -> Option<i64> {
        self.partition
    }

    /// The subject whose entry also names its partition.
    pub(crate) fn naming_partition(self) -> Self {
        match self.partition {
            Some(number) => self.with(Field::Partition, number.to_string()),
            None => self,
        }
    }

    pub(crate) fn place(&self) -> Option<(&str, u32)> {
        Some((self.get(Field::Topic)?, self.partition?.try_into().ok()?))
    }

    pub(crate) fn partition(topic: &str, partition: impl Into<i64>) -> Self {
        Self::of(Field::Topic, topic).in_partition(partition)
    }

    #[must_use]
    pub fn get(&self, field: Field) -> Option<&str> {
        let mut names = self.names.iter();
        names.find_map(|(named, name)| (*named == field).then_some(&**name))
    }

    /// Each name by which an entry can match this field.
    pub(super) fn all(&self, field: Field) -> impl Iterator<Item = &str> {
        let shared = self.stored_code.filter(|_| field == Field::Code);
        self.get(field).into_iter().chain(shared)
    }

    /// The name by which a reader knows the subject.
    pub(crate) fn name(&self) -> Option<&str> {
        let (_, name) = self
            .names
            .iter()
            .find(|(field, _)| !matches!(field, Field::Partition | Field::Code))?;
        Some(name)
    }

    /// The entry that matches exactly its names.
    #[must_use]
    pub fn entry(&self) -> String {
        let part =
            |(field, name): &(Field, Arc<str>)| format!("{}={}", field.as_ref(), escaped(name));
        Vec::from_iter(self.names.iter().map(part)).join(",")
    }
}

/// The entries of the subjects, each once, in their order.
#[must_use]
pub fn entries<'s>(subjects: impl IntoIterator<Item = &'s Subject>) -> Vec<String> {
    let mut seen = BTreeSet::new();
    let distinct = subjects.into_iter().filter(|subject| seen.insert(&subject.names));
    distinct.map(Subject::entry).collect()
}
