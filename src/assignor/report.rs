//! What an assignment gives and what it costs, member by member and partition by partition.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Serialize, Serializer};

use super::{Assignor, Exception, Group, Partition, Placed, Why};
use crate::base::cast::u32_of;

/// One round of a group's rebalance.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Report {
    /// Who computed it.
    pub assignor: Assignor,
    /// Kafka's own code throws it here, and nobody gets anything.
    pub exception: Option<Exception>,
    /// What each member gets, in the group's order.
    pub members: Vec<Share>,
    /// Where each partition goes, by topic and number.
    pub partitions: Vec<Row>,
    /// All of it in numbers.
    pub totals: Totals,
}

/// What a member gets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Share {
    /// The member.
    pub member_id: Arc<str>,
    /// How many partitions.
    pub count: u32,
    /// How many of them it had before.
    pub kept: u32,
    /// How many it had and loses.
    pub lost: u32,
    /// Which, by topic.
    pub topics: Vec<OfTopic>,
}

/// Partitions of a topic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct OfTopic {
    /// Its name.
    pub topic: Arc<str>,
    /// Ascending.
    pub partitions: Vec<i32>,
}

/// Where a partition goes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Row {
    /// Topic name.
    pub topic: Arc<str>,
    /// Number.
    pub partition: i32,
    /// Who gets it; if it is withheld, in the next round.
    pub to: Arc<str>,
    /// Who claimed to have it, of several the one with the latest generation.
    pub from: Option<Arc<str>>,
    /// The step that put it there.
    pub why: Why,
}

/// An assignment in numbers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Totals {
    /// Partitions in all.
    pub partitions: u32,
    /// They stay where they were.
    pub kept: u32,
    /// They leave a member that had them.
    pub moved: u32,
    /// Nobody reads them until the next round.
    pub withheld: u32,
    /// The smallest share.
    pub least: u32,
    /// The largest share.
    pub most: u32,
}

impl Report {
    /// What the assignor gives to the group.
    #[must_use]
    pub fn of(assignor: Assignor, group: &Group) -> Self {
        let (placed, exception) = match assignor.assign(group) {
            Ok(placed) => (placed, None),
            Err(exception) => (Vec::new(), Some(exception)),
        };
        let mut owners: BTreeMap<&Partition, Vec<usize>> = BTreeMap::new();
        let mut members: Vec<Share> = Vec::with_capacity(group.members.len());
        for (index, member) in group.members.iter().enumerate() {
            for owned in &member.owned {
                owners.entry(owned).or_default().push(index);
            }
            members.push(Share {
                member_id: Arc::clone(&member.id),
                lost: u32_of(member.owned.iter().collect::<BTreeSet<_>>().len()),
                ..Share::default()
            });
        }
        let mut totals = Totals {
            partitions: u32_of(placed.len()),
            ..Totals::default()
        };
        let mut partitions = Vec::with_capacity(placed.len());
        for Placed {
            partition,
            member: to,
            why,
        } in placed
        {
            let owners = owners.get(&partition).map_or(&[][..], Vec::as_slice);
            let stays = owners.contains(&to) && why != Why::Withheld;
            let generation = |owner: usize| {
                let owner = &group.members[owner];
                owner.generation.max(owner.subscription_generation)
            };
            // Of several claims the latest one, and of equals the first.
            let latest = owners
                .iter()
                .copied()
                .min_by_key(|owner| Reverse(generation(*owner)));
            let from = if stays { Some(to) } else { latest };
            totals.kept += u32::from(stays);
            totals.moved += u32::from(!owners.is_empty() && !stays);
            totals.withheld += u32::from(why == Why::Withheld);
            if why != Why::Withheld {
                members[to].add(&partition, stays);
            }
            partitions.push(Row {
                to: Arc::clone(&group.members[to].id),
                from: from.map(|from| Arc::clone(&group.members[from].id)),
                topic: partition.topic,
                partition: partition.partition,
                why,
            });
        }
        let counts = || members.iter().map(|share| share.count);
        totals.least = counts().min().unwrap_or_default();
        totals.most = counts().max().unwrap_or_default();
        Self {
            assignor,
            exception,
            members,
            partitions,
            totals,
        }
    }

    /// The group as it joins again with what it was given.
    #[must_use]
    pub fn next(&self, group: &Group) -> Group {
        let mut next = group.clone();
        let generations = group
            .members
            .iter()
            .map(|member| member.generation.max(member.subscription_generation));
        let generation = generations.max().unwrap_or(-1).saturating_add(1);
        for (member, share) in next.members.iter_mut().zip(&self.members) {
            let owned = share
                .topics
                .iter()
                .flat_map(|OfTopic { topic, partitions }| {
                    Partition::of_topic(Arc::clone(topic), partitions.iter().copied())
                });
            member.owned = owned.collect();
            member.generation = generation;
            member.subscription_generation = generation;
        }
        next
    }
}

/// A partition that two assignors give to different members.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Difference {
    /// Topic name.
    pub topic: Arc<str>,
    /// Number.
    pub partition: i32,
    /// Who gets it from the first.
    pub left: Option<Arc<str>>,
    /// Who gets it from the second.
    pub right: Option<Arc<str>>,
}

/// Where two reports about one group differ, by topic and number.
#[must_use]
pub fn differences(left: &Report, right: &Report) -> Vec<Difference> {
    let mut members = BTreeMap::new();
    for (side, report) in [left, right].into_iter().enumerate() {
        for row in &report.partitions {
            let key = (&row.topic, row.partition);
            let sides: &mut [Option<&Arc<str>>; 2] = members.entry(key).or_default();
            // What is withheld goes to nobody yet.
            sides[side] = Some(&row.to).filter(|_| row.why != Why::Withheld);
        }
    }
    let differing = members.iter().filter(|(_, [left, right])| left != right);
    let differing = differing.map(|((topic, partition), [left, right])| Difference {
        topic: Arc::clone(topic),
        partition: *partition,
        left: left.cloned(),
        right: right.cloned(),
    });
    differing.collect()
}

impl Share {
    /// Adds a partition; those of a topic must come one after the other.
    fn add(&mut self, partition: &Partition, stays: bool) {
        self.count += 1;
        self.kept += u32::from(stays);
        // Where a partition that does not exist is claimed, Kafka may give a member another one twice.
        self.lost = self.lost.saturating_sub(u32::from(stays));
        match self
            .topics
            .last_mut()
            .filter(|last| last.topic == partition.topic)
        {
            Some(last) => last.partitions.push(partition.partition),
            None => self.topics.push(OfTopic {
                topic: Arc::clone(&partition.topic),
                partitions: vec![partition.partition],
            }),
        }
    }
}

impl Serialize for Assignor {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

impl Serialize for Exception {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

impl Serialize for Why {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}
