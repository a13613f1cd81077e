//! Finds the partitions whose log has lost its end offset, or records.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::tables::Group;
use orrery_model::base::messages::Message;

use super::{Problem, Status};
use crate::ignore::{Field, Subject};
use crate::keys;
use crate::tables::listed;
use crate::tables::progress::Change;

const OFFLINE: &str = "partition-offline";
const TRUNCATED: &str = "log-truncated";

/// The affected partitions by code and topic. Several groups may show the same one.
#[derive(Default)]
pub(super) struct Logs(BTreeMap<(&'static str, String), BTreeSet<u32>>);

impl Logs {
    /// `changes` are those of the group.
    pub fn add(&mut self, [old, new]: [&Group; 2], changes: &[Change<'_>]) {
        let mut add = |code, topic: &str, partition| {
            self.0
                .entry((code, topic.to_owned()))
                .or_default()
                .insert(partition)
        };
        // A lower offset says more about a topic that was created again.
        for own in changes
            .iter()
            .filter(|own| own.produced < 0 && own.consumed >= 0)
        {
            add(TRUNCATED, own.topic, own.partition);
        }
        // The tool prints no end offset for a partition without a leader.
        let endless = new.offsets.iter().filter(|row| row.end.is_none());
        let endless = BTreeSet::from_iter(endless.flat_map(|row| &row.partition));
        let ended = old.offsets.iter().filter(|row| row.end.is_some());
        for (topic, partition) in ended
            .flat_map(|row| &row.partition)
            .filter(|own| endless.contains(own))
        {
            add(OFFLINE, topic, *partition);
        }
    }

    pub fn problems(self) -> impl Iterator<Item = Problem> {
        self.0.into_iter().map(|((code, topic), partitions)| {
            let named = |key| {
                Message::new(key)
                    .with("code", code)
                    .with("topic", topic.as_str())
            };
            let items = listed(partitions.iter().map(|index| format!("{topic}-{index}")));
            let text = named(keys::WORSE_LOG_REASON).with("items", items);
            let subject = Subject::of(Field::Topic, topic.as_str());
            Problem::new(Status::Worse, code, subject, named(keys::WORSE_LOG), text)
        })
    }
}
