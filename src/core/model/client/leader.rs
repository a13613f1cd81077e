//! The group leader's part of a rebalance: running the assignor.

use std::sync::Arc;

use fnv::FnvBuildHasher;
use indexmap::IndexMap;

use super::Topics;
use crate::assignor::{Assignor, Exception, Group, Member, Report, Topic};
use crate::base::collect::Collect;
use crate::protocol::api::{Bytes, JoinGroupResponse};
use crate::protocol::consumer_protocol::{Assignment, Subscription};

/// Computes each member's assignment, encoded in the consumer protocol.
///
/// # Errors
/// Fails where the Java assignor throws an exception.
pub fn assignments(
    assignor: Assignor,
    joined: &JoinGroupResponse,
    topics: &Topics,
) -> Result<Vec<(Arc<str>, Bytes)>, Exception> {
    // kaas lists a member once per JoinGroup request. The Java client keeps the last subscription.
    let by_id: IndexMap<_, _, FnvBuildHasher> =
        joined.members.iter().map(|member| (&member.member_id, member)).collect();
    // Skip members whose metadata is not a valid subscription.
    let members = by_id.values().filter_map(|member| {
        let subscription = Subscription::decode(&member.metadata).ok()?;
        let (id, instance) = (member.member_id.clone(), member.group_instance_id.clone());
        Some(Member::read(assignor, id, instance, &subscription))
    });
    let topics = topics.iter();
    let group = Group {
        topics: topics.map(|(name, partitions)| (name.clone(), Topic::of(*partitions))).into_map(),
        members: members.collect(),
        generation_seen: None,
    };
    let report = Report::of(assignor, &group);
    if let Some(exception) = report.exception {
        return Err(exception);
    }
    let shares = report.members.into_iter();
    let assignments = shares.map(|share| {
        let topics = share.topics.into_iter();
        let assignment = Assignment {
            version: 3,
            partitions: topics.map(|of| (of.topic.to_string(), of.partitions)).collect(),
            user_data: None,
        };
        (share.member_id, Arc::from(assignment.encode()))
    });
    Ok(assignments.collect())
}
