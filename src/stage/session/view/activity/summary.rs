//! Reduces a response to what a sequence diagram shows.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::protocol::api::{ErrorCode, Response};
use orrery_model::protocol::consumer_protocol::Assignment;

/// The main result of a response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ResponseSummary {
    /// An error code, or `NONE` if there is nothing else to report.
    Code(ErrorCode),
    /// The connection closed.
    Disconnected,
    /// The coordinator's broker id.
    Coordinator(Arc<str>),
    /// The coordinator's node id.
    Node(i32),
    /// The generation joined, and whether the member is its leader.
    Joined(i32, bool),
    /// The member epoch, and the number of partitions if they were sent.
    MemberEpoch(i32, Option<usize>),
    /// The member epoch, and the number of partitions to revoke before it advances.
    Revoke(i32, usize),
    /// The number of assigned partitions.
    Partitions(usize),
    /// The number of committed offsets.
    Offsets(usize),
    /// The number of listed groups.
    Groups(usize),
    /// The state of the described group.
    State(&'static str),
    /// A producer id and epoch.
    Producer(i64, i16),
}

impl ResponseSummary {
    /// Summarises a response.
    #[must_use]
    pub fn of(response: &Response) -> Self {
        let code = Self::Code(response.error());
        match response {
            _ if response.error() != ErrorCode::None => code,
            Response::Disconnected => Self::Disconnected,
            Response::JoinGroup(joined) => {
                Self::Joined(joined.generation_id, joined.leader == joined.member_id)
            }
            Response::SyncGroup(synced) => {
                let topics = Assignment::decode(&synced.assignment)
                    .into_iter()
                    .flat_map(|decoded| decoded.partitions);
                Self::Partitions(topics.map(|(_, partitions)| partitions.len()).sum())
            }
            Response::ConsumerGroupHeartbeat(heartbeat) => {
                let assignment = heartbeat.assignment.as_ref();
                Self::MemberEpoch(
                    heartbeat.member_epoch,
                    assignment.map(|topics| topics.values().map(BTreeSet::len).sum()),
                )
            }
            Response::ConsumerGroupDescribe(groups) => match groups.as_slice() {
                [only] => Self::State(only.group_state),
                _ => code,
            },
            Response::FindCoordinator(found) => match found.as_slice() {
                [only] => Self::Node(only.node_id),
                _ => code,
            },
            Response::DescribeGroups(groups) => match groups.as_slice() {
                [only] => Self::State(only.group_state),
                _ => code,
            },
            Response::OffsetFetch(groups) => {
                let topics = groups.iter().flat_map(|group| &group.topics);
                let offsets = topics.flat_map(|topic| &topic.partitions);
                Self::Offsets(offsets.filter(|offset| offset.committed_offset >= 0).count())
            }
            Response::ListGroups(_, groups) => Self::Groups(groups.len()),
            Response::InitProducerId(_, id, epoch) => Self::Producer(*id, *epoch),
            _ => code,
        }
    }

    /// Whether the request failed.
    #[must_use]
    pub fn is_failure(&self) -> bool {
        match self {
            Self::Code(error) => orrery_model::protocol::api::is_failure(error.as_str()),
            other => *other == Self::Disconnected,
        }
    }
}
