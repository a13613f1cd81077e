//! An assignment compared with the previous one, by member and by partition.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Serialize, Serializer};

use super::{AssignedPartition, Assignor, Exception, Group, Partition, Why};
use crate::base::cast::u32_of;

/// One round of a group's rebalance.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "Assigned"))]
#[serde(rename_all = "camelCase")]
pub struct Report {
    /// The assignor that ran.
    #[cfg_attr(feature = "typescript", ts(type = "Assignor"))]
    pub assignor: Assignor,
    /// The exception that Kafka throws for this input, in which case nothing is assigned.
    #[cfg_attr(feature = "typescript", ts(type = "AssignorException | null"))]
    pub exception: Option<Exception>,
    /// Assignments in the order of [`Group::members`].
    pub members: Vec<MemberAssignment>,
    /// Assignments sorted by topic and partition.
    pub partitions: Vec<Row>,
    /// Summary counts.
    pub totals: Totals,
}

/// The partitions assigned to one member.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct MemberAssignment {
    /// Member id.
    pub member_id: Arc<str>,
    /// Number of assigned partitions.
    pub count: u32,
    /// Number of assigned partitions that the member already owned.
    pub kept: u32,
    /// Number of previously owned partitions that the member loses.
    pub lost: u32,
    /// The assigned partitions, by topic.
    pub topics: Vec<TopicPartitions>,
}

/// Partitions of a topic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TopicPartitions {
    /// Topic name.
    pub topic: Arc<str>,
    /// Partition numbers in ascending order.
    pub partitions: Vec<i32>,
}

/// The previous and the new owner of one partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "AssignedPartition"))]
pub struct Row {
    /// Topic name.
    pub topic: Arc<str>,
    /// Partition number.
    pub partition: i32,
    /// The new owner or, for a withheld partition, the intended owner.
    pub to: Arc<str>,
    /// The previous owner. Among competing claims, the one with the latest generation.
    pub from: Option<Arc<str>>,
    /// Why the new owner was chosen.
    #[cfg_attr(feature = "typescript", ts(type = "AssignedWhy"))]
    pub why: Why,
}

/// Partition counts of an assignment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "AssignedTotals"))]
pub struct Totals {
    /// All partitions.
    pub partitions: u32,
    /// Partitions that keep their owner.
    pub kept: u32,
    /// Partitions that are taken from their owner.
    pub moved: u32,
    /// Partitions that stay unassigned until the next round.
    pub withheld: u32,
    /// Size of the smallest member assignment.
    pub least: u32,
    /// Size of the largest member assignment.
    pub most: u32,
}

impl Report {
    /// Runs the assignor for one round.
    #[must_use]
    pub fn of(assignor: Assignor, group: &Group) -> Self {
        let (assigned, exception) = match assignor.assign(group) {
            Ok(assigned) => (assigned, None),
            Err(exception) => (Vec::new(), Some(exception)),
        };
        let mut owners: BTreeMap<&Partition, Vec<usize>> = BTreeMap::new();
        let mut members: Vec<MemberAssignment> = Vec::with_capacity(group.members.len());
        for (index, member) in group.members.iter().enumerate() {
            for owned in &member.owned {
                owners.entry(owned).or_default().push(index);
            }
            members.push(MemberAssignment {
                member_id: Arc::clone(&member.id),
                lost: u32_of(member.owned.iter().collect::<BTreeSet<_>>().len()),
                ..MemberAssignment::default()
            });
        }
        let mut totals = Totals { partitions: u32_of(assigned.len()), ..Totals::default() };
        let mut partitions = Vec::with_capacity(assigned.len());
        for AssignedPartition { partition, member: to, why } in assigned {
            let owners = owners.get(&partition).map_or(&[][..], Vec::as_slice);
            let stays = owners.contains(&to) && why != Why::Withheld;
            let generation = |owner: usize| {
                let owner = &group.members[owner];
                owner.generation.max(owner.subscription_generation)
            };
            // The latest generation wins; ties go to the first member.
            let latest = owners.iter().copied().min_by_key(|owner| Reverse(generation(*owner)));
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
        let counts = || members.iter().map(|assignment| assignment.count);
        totals.least = counts().min().unwrap_or_default();
        totals.most = counts().max().unwrap_or_default();
        Self { assignor, exception, members, partitions, totals }
    }

    /// Returns the group as it rejoins in the next generation, owning this assignment.
    #[must_use]
    pub fn next(&self, group: &Group) -> Group {
        let mut next = group.clone();
        let generations = group
            .members
            .iter()
            .map(|member| member.generation.max(member.subscription_generation));
        let generation = generations.max().unwrap_or(-1).saturating_add(1);
        for (member, assignment) in next.members.iter_mut().zip(&self.members) {
            let owned =
                assignment.topics.iter().flat_map(|TopicPartitions { topic, partitions }| {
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
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "AssignedDifference"))]
pub struct Difference {
    /// Topic name.
    pub topic: Arc<str>,
    /// Partition number.
    pub partition: i32,
    /// Owner under the first assignor.
    pub left: Option<Arc<str>>,
    /// Owner under the second assignor.
    pub right: Option<Arc<str>>,
}

/// Lists the partitions whose owners differ between two reports, by topic and partition.
#[must_use]
pub fn differences(left: &Report, right: &Report) -> Vec<Difference> {
    let mut members = BTreeMap::new();
    for (side, report) in [left, right].into_iter().enumerate() {
        for row in &report.partitions {
            let key = (&row.topic, row.partition);
            let sides: &mut [Option<&Arc<str>>; 2] = members.entry(key).or_default();
            // A withheld partition has no owner yet.
            sides[side] = (row.why != Why::Withheld).then_some(&row.to);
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

impl MemberAssignment {
    /// Adds a partition. Partitions of one topic must be added consecutively.
    fn add(&mut self, partition: &Partition, stays: bool) {
        self.count += 1;
        self.kept += u32::from(stays);
        // After a claim on a nonexistent partition, Kafka may assign another partition twice.
        self.lost = self.lost.saturating_sub(u32::from(stays));
        match self.topics.last_mut().filter(|last| last.topic == partition.topic) {
            Some(last) => last.partitions.push(partition.partition),
            None => self.topics.push(TopicPartitions {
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
