//! A group in the memory of its coordinator: its state, its members and who waits for an answer.
//!
//! Source: kaas-rs/kaas 44f5471, group.rs.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::base::time::{Millis, TimerId};
use crate::protocol::api::{Bytes, JoinedMember, Protocol};
use crate::protocol::handler::CorrelationId;

/// State of a group, with Kafka's names.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum State {
    /// No members.
    #[default]
    Empty,
    /// Members are called to join.
    PreparingRebalance,
    /// Members have joined and wait for the leader's assignments.
    CompletingRebalance,
    /// Every member can have its assignment.
    Stable,
}

/// A group in memory.
#[derive(Clone, Debug, Default)]
pub(crate) struct Group {
    pub(crate) state: State,
    /// Rounds that were completed; 0 in the group's first life.
    pub(crate) generation: i32,
    /// Of whoever joined last and named one.
    pub(crate) protocol_type: Arc<str>,
    /// Empty: none chosen.
    pub(crate) protocol: Arc<str>,
    pub(crate) leader: Arc<str>,
    /// In `Arc`s: a map moves what it holds when something before it comes or goes.
    pub(crate) members: BTreeMap<Arc<str>, Arc<Member>>,
    /// JoinGroup requests that wait for the end of the round, in their order.
    pub(crate) joins: Vec<Waiting>,
    /// SyncGroup requests that wait for the leader's, in their order.
    pub(crate) syncs: Vec<Waiting>,
    /// What the leader of the round was told of the members, in the order of its answer.
    pub(crate) told: Arc<[JoinedMember]>,
    /// What the leader of the round assigned, by member id.
    pub(crate) assignments: BTreeMap<Arc<str>, Bytes>,
    /// The timer of the round.
    pub(crate) round: Option<TimerId>,
    /// Virtual ms at which the first round ends at the latest.
    pub(crate) first_round_ends: Millis,
}

/// A member of a group.
#[derive(Clone, Debug)]
pub(crate) struct Member {
    pub(crate) instance: Option<Arc<str>>,
    pub(crate) client_id: Arc<str>,
    pub(crate) session_timeout_ms: u32,
    pub(crate) rebalance_timeout_ms: u32,
    pub(crate) protocols: Arc<[Protocol]>,
    pub(crate) session: TimerId,
}

/// A request that waits, and whose it is.
#[derive(Clone, Debug)]
pub(crate) struct Waiting {
    pub(crate) member: Arc<str>,
    pub(crate) request: CorrelationId,
}

impl State {
    /// Kafka's name.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Empty => "Empty",
            Self::PreparingRebalance => "PreparingRebalance",
            Self::CompletingRebalance => "CompletingRebalance",
            Self::Stable => "Stable",
        }
    }
}

impl Group {
    /// The longest rebalance timeout of its members, in ms.
    pub(crate) fn rebalance_timeout_ms(&self) -> u32 {
        let timeouts = self
            .members
            .values()
            .map(|member| member.rebalance_timeout_ms);
        timeouts.max().unwrap_or_default()
    }

    /// The first protocol of the leader's list that everybody who waits has; empty: none.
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
        names
            .find(|name| is_common(name))
            .cloned()
            .unwrap_or_default()
    }

    /// Everybody who waits, as the leader is told of them.
    pub(crate) fn for_leader(&self) -> Vec<JoinedMember> {
        let waiting = self.joins.iter().map(|join| {
            let member = self.members.get(&join.member);
            let own = member.and_then(|member| {
                member
                    .protocols
                    .iter()
                    .find(|own| own.name == self.protocol)
            });
            JoinedMember {
                member_id: join.member.clone(),
                group_instance_id: member.and_then(|member| member.instance.clone()),
                metadata: own.map(|own| own.metadata.clone()).unwrap_or_default(),
            }
        });
        waiting.collect()
    }
}
