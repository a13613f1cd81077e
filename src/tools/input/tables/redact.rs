//! Replaces the names in tables.

use std::sync::Arc;

use orrery_model::assignor::Assignor;
use orrery_model::base::collect::Collect;
use orrery_model::base::pseudonyms::Pseudonyms;
use orrery_model::protocol::api::offsets_topic::OFFSETS_TOPIC;

use super::{Group, Location, OffsetsTopic, Tables, UNNAMED_GROUP};
use crate::copy::{Extras, is_anonymous, without_node_addresses};

/// Replaces the names of one set of tables.
#[derive(Default)]
struct Redaction(Pseudonyms);

impl Redaction {
    /// Numbers the groups first, so that all results for these tables agree.
    fn new(tables: &[&Tables]) -> Self {
        let mut names = Self::default();
        for id in tables.iter().flat_map(|tables| tables.groups.keys()) {
            names.of("group", id);
        }
        names
    }

    fn of(&mut self, kind: &'static str, name: &str) -> String {
        if name == UNNAMED_GROUP || name == OFFSETS_TOPIC {
            return name.to_owned();
        }
        self.0.of(kind, name).to_string()
    }

    fn replace<'a>(
        &mut self,
        kind: &'static str,
        names: impl IntoIterator<Item = &'a mut Arc<str>>,
    ) {
        for name in names {
            *name = self.0.of(kind, &**name).clone();
        }
    }

    fn location(&mut self, at: &mut Location) {
        at.file = self.of("file", &at.file).into();
    }

    fn topic(&mut self, topic: &mut OffsetsTopic) {
        topic.hide_settings(|value| self.of("value", value));
        let rows = topic.partitions.iter_mut().map(|row| &mut row.at);
        rows.chain([&mut topic.at]).for_each(|at| self.location(at));
    }

    fn extras(&mut self, extras: &mut Extras) {
        extras.source = None;
        let settings = extras.broker_settings.iter_mut().flatten().flat_map(|(_, own)| own);
        for (name, value) in settings.filter(|(_, value)| !is_anonymous(value)) {
            *value = self.of("value", &without_node_addresses(name, value));
        }
        for address in extras.unreachable.values_mut() {
            *address = self.of("value", address);
        }
        if let Some(quorum) = &mut extras.quorum {
            self.location(&mut quorum.at);
        }
        for (topic, row) in extras.under_replicated.iter_mut().flatten() {
            self.location(&mut row.at);
            *topic = self.of("topic", topic).into();
        }
        for (name, mut topic) in std::mem::take(&mut extras.topics) {
            self.topic(&mut topic);
            extras.topics.insert(self.of("topic", &name).into(), topic);
        }
        for ((topic, index), offset) in std::mem::take(&mut extras.log_starts) {
            extras.log_starts.insert((self.of("topic", &topic).into(), index), offset);
        }
        let earlier = extras.earlier.iter();
        extras.earlier = earlier.map(|(id, progress)| (self.of("group", id), *progress)).into_map();
        let streams = extras.streams_without_offsets.iter();
        extras.streams_without_offsets = streams.map(|id| self.of("group", id)).into_set();
    }

    fn group(&mut self, group: &mut Group) {
        for at in group.rebalance_warning.iter_mut().chain([&mut group.at]) {
            self.location(at);
        }
        let custom = group.assignor.as_mut().filter(|name| Assignor::from_name(name).is_none());
        if let Some(name) = custom {
            *name = self.of("assignor", name);
        }
        for member in &mut group.member_rows {
            self.location(&mut member.at);
            self.replace("member", [&mut member.id]);
            if let Some(id) = &mut member.instance_id {
                *id = self.of("instance", id);
            }
            self.replace("topic", member.assignment.iter_mut().map(|(topic, _)| topic));
        }
        for row in &mut group.offsets {
            self.location(&mut row.at);
            self.replace("member", &mut row.member);
            self.replace("topic", row.partition.iter_mut().map(|(topic, _)| topic));
        }
    }
}

impl Tables {
    /// Maps group ids to the pseudonyms that they have in [`Self::redacted`].
    pub fn group_pseudonyms(&self) -> impl FnMut(&str) -> String {
        let mut names = Redaction::new(&[self]);
        move |id| names.of("group", id)
    }

    /// Like [`Self::group_pseudonyms`], for topics.
    pub fn topic_pseudonyms(&self) -> impl FnMut(&str) -> String {
        let mut names = Redaction::default();
        self.with_names(&mut names);
        move |name| names.of("topic", name)
    }

    /// A copy with pseudonyms for groups, topics, members and files. Groups keep their partitions.
    #[must_use]
    pub fn redacted(&self) -> Self {
        self.with_names(&mut Redaction::new(&[self]))
    }

    /// Like [`Self::redacted`], with the same pseudonyms in all tables and their extras.
    #[must_use]
    pub fn redacted_copies<const N: usize>(copies: [(&Self, &Extras); N]) -> [(Self, Extras); N] {
        let mut names = Redaction::new(&copies.map(|(tables, _)| tables));
        let mut copies =
            copies.map(|(tables, extras)| (tables.with_names(&mut names), extras.clone()));
        for (_, extras) in &mut copies {
            names.extras(extras);
        }
        copies
    }

    fn with_names(&self, names: &mut Redaction) -> Self {
        let mut copy = self.clone();
        copy.is_redacted = true;
        for file in &mut copy.files {
            (file.path, file.text) = (names.of("file", &file.path), None);
        }
        for (id, mut group) in std::mem::take(&mut copy.groups) {
            names.group(&mut group);
            copy.groups.insert(names.of("group", &id), group);
        }
        for (topic, count) in std::mem::take(&mut copy.topics) {
            copy.topics.insert(names.of("topic", &topic), count);
        }
        copy.offsets_topic.iter_mut().for_each(|topic| names.topic(topic));
        for (topic, at) in std::mem::take(&mut copy.replaced_topics) {
            let name = match &*topic {
                OFFSETS_TOPIC => topic,
                other => names.of("topic", other).into(),
            };
            copy.replaced_topics.insert(name, at);
        }
        for at in copy
            .replaced_topics
            .values_mut()
            .chain(&mut copy.failures)
            .chain(copy.unread.iter_mut().map(|error| &mut error.at))
            .chain(&mut copy.skipped)
        {
            names.location(at);
        }
        copy
    }
}
