//! The in-memory state of a kaas group: members, generation and pending requests.
//!
//! Source: kaas-rs/kaas 44f5471, group.rs.

use std::collections::BTreeMap;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use crate::base::time::{Millis, TimerId};
use crate::protocol::api::{ApiKey, Bytes, JoinedMember, Protocol};
use crate::protocol::group::GroupState;
use crate::protocol::handler::CorrelationId;

/// The states of [`GroupState`] that kaas has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub enum State {
    /// No members.
    #[default]
    Empty,
    /// The coordinator is waiting for members to join.
    PreparingRebalance,
    /// Members have joined and wait for the leader's assignments.
    CompletingRebalance,
    /// The leader's assignments are available to all members.
    Stable,
}

impl State {
    /// Every change of state, as the old and the new one. Unlike Apache Kafka, kaas needs no rebalance to become Empty.
    pub(super) const MOVES: [(Self, Self); 9] = [
        // A member joins.
        (Self::Empty, Self::PreparingRebalance),
        // All members have joined, or the time for that has run out.
        (Self::PreparingRebalance, Self::CompletingRebalance),
        // The leader sends the assignments.
        (Self::CompletingRebalance, Self::Stable),
        // A member joins or is removed.
        (Self::Stable, Self::PreparingRebalance),
        // A member joins.
        (Self::CompletingRebalance, Self::PreparingRebalance),
        // The last member is removed.
        (Self::Stable, Self::Empty),
        (Self::CompletingRebalance, Self::Empty),
        (Self::PreparingRebalance, Self::Empty),
        // The JoinGroup of a removed member was still pending when its join phase ended.
        (Self::Empty, Self::CompletingRebalance),
    ];
}

/// A group in memory.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
pub struct Group {
    pub(crate) state: State,
    /// The number of join phases completed since the group was created in memory.
    pub(crate) generation: i32,
    /// The most recent non-empty protocol type in a JoinGroup request.
    pub(crate) protocol_type: Arc<str>,
    /// The selected protocol, or empty.
    pub(crate) protocol: Arc<str>,
    pub(crate) leader: Arc<str>,
    /// The members by id. Checkpoints share the unchanged ones.
    pub(crate) members: BTreeMap<Arc<str>, Arc<Member>>,
    /// JoinGroup requests awaiting the end of the join phase, in arrival order.
    pub(crate) joins: Vec<PendingRequest>,
    /// SyncGroup requests awaiting the leader's assignments, in arrival order.
    pub(crate) syncs: Vec<PendingRequest>,
    /// The member list of the leader's latest JoinGroup response.
    pub(crate) joined_members: Arc<[JoinedMember]>,
    /// The leader's assignments for this generation, by member id.
    pub(crate) assignments: BTreeMap<Arc<str>, Bytes>,
    /// The timer that ends the join phase. Traces call it `round`.
    pub(crate) join_timer: Option<TimerId>,
    /// The latest virtual time at which the group's first join phase ends.
    pub(crate) initial_delay_deadline: Millis,
}

/// A member of a group.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(crate) struct Member {
    pub(crate) instance: Option<Arc<str>>,
    pub(crate) client_id: Arc<str>,
    pub(crate) session_timeout_ms: u32,
    pub(crate) rebalance_timeout_ms: u32,
    pub(crate) protocols: Arc<[Protocol]>,
    pub(crate) session: TimerId,
}

/// A member's request whose response is deferred.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(crate) struct PendingRequest {
    pub(crate) member: Arc<str>,
    pub(crate) request: CorrelationId,
}

impl State {
    /// Returns Kafka's name for the state.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        GroupState::from(self).as_str()
    }
}

impl From<State> for GroupState {
    fn from(state: State) -> Self {
        match state {
            State::Empty => Self::Empty,
            State::PreparingRebalance => Self::PreparingRebalance,
            State::CompletingRebalance => Self::CompletingRebalance,
            State::Stable => Self::Stable,
        }
    }
}

impl Group {
    /// Returns the API of each member's deferred request. A JoinGroup hides a SyncGroup.
    pub(crate) fn pending_requests(&self) -> BTreeMap<&str, ApiKey> {
        let mut pending = BTreeMap::new();
        for (requests, api) in [(&self.syncs, ApiKey::SyncGroup), (&self.joins, ApiKey::JoinGroup)]
        {
            pending.extend(requests.iter().map(|request| (&*request.member, api)));
        }
        pending
    }

    /// Returns the longest rebalance timeout of any member.
    pub(crate) fn rebalance_timeout_ms(&self) -> u32 {
        let timeouts = self.members.values().map(|member| member.rebalance_timeout_ms);
        timeouts.max().unwrap_or_default()
    }

    /// Returns the leader's first protocol that every joining member supports, or an empty string.
    pub(crate) fn common_protocol(&self) -> Arc<str> {
        let waiting: Vec<_> = self
            .joins
            .iter()
            .map(|join| self.members.get(&join.member).map(|member| &**member))
            .collect();
        let Some(Some(leader)) = waiting.first() else {
            return Arc::default();
        };
        let is_common = |name: &Arc<str>| {
            let lists = |member: &Option<&Member>| {
                member.is_some_and(|member| member.protocols.iter().any(|own| own.name == *name))
            };
            waiting.iter().all(lists)
        };
        let mut names = leader.protocols.iter().map(|own| &own.name);
        names.find(|name| is_common(name)).cloned().unwrap_or_default()
    }

    /// Builds the member list of the leader's JoinGroup response, one item per pending request.
    pub(crate) fn leader_member_list(&self) -> Vec<JoinedMember> {
        let waiting = self.joins.iter().map(|join| {
            let member = self.members.get(&join.member);
            let own = member
                .and_then(|member| member.protocols.iter().find(|own| own.name == self.protocol));
            JoinedMember {
                member_id: join.member.clone(),
                group_instance_id: member.and_then(|member| member.instance.clone()),
                metadata: own.map(|own| own.metadata.clone()).unwrap_or_default(),
            }
        });
        waiting.collect()
    }
}
