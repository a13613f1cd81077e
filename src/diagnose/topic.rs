//! The topic that a group's consumers name in their logs.

use crate::incident::Facts;
use crate::{Diagnosis, Report};

/// Java consumers list their partitions after these words.
const ASSIGNED: &str = "newly assigned partitions";

impl Report {
    /// The facts of a diagnosis, with the first topic that was assigned to its group if they have none.
    #[doc(hidden)]
    #[must_use]
    pub fn facts_with_topic(&self, diagnosis: &Diagnosis) -> Facts {
        let all = self.timeline.iter();
        let mut own = all.filter(|event| event.group_id == diagnosis.group_id);
        let mut facts = diagnosis.facts.clone();
        let assigned = own.find_map(|event| first_topic(&event.line.text));
        facts.topic = facts.topic.or(assigned.map(str::to_owned));
        facts
    }
}

fn first_topic(line: &str) -> Option<&str> {
    let (_, list) = line.split_once(ASSIGNED)?;
    let mut words = list.split([':', ' ', '[', ']', ',']);
    let (topic, partition) = words.find(|word| !word.is_empty())?.rsplit_once('-')?;
    partition.parse::<u32>().ok().map(|_| topic)
}
