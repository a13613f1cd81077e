//! Finds the partitions whose log has lost its end offset, or records.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::tables::Group;
use orrery_model::base::messages::Message;

use super::{Problem, Status};
use crate::difference::changes::progress::Rows;
use crate::ignore::{Field, Subject};
use crate::keys;
use crate::wording::listed;

const OFFLINE: &str = "partition-offline";
const TRUNCATED: &str = "log-truncated";

/// The affected partitions by code and topic. Several groups may show the same one.
#[derive(Default)]
pub(super) struct Logs(BTreeMap<(&'static str, String), BTreeSet<u32>>);

impl Logs {
    pub fn add(&mut self, [old, new]: [&Group; 2]) {
        let earlier = Rows::of(&old.offsets);
        for (index, new) in new.offsets.iter().enumerate() {
            let Some(((topic, partition), old)) =
                new.partition.as_ref().zip(earlier.like(index, new))
            else {
                continue;
            };
            let code = match (old.end, new.end) {
                // The tool prints no end offset for a partition without a leader.
                (Some(_), None) => OFFLINE,
                // A lower committed offset says more about a topic that was created again.
                (Some(before), Some(after)) if after < before && new.committed >= old.committed => {
                    TRUNCATED
                }
                _ => continue,
            };
            self.0
                .entry((code, topic.to_string()))
                .or_default()
                .insert(*partition);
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
