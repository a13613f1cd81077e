//! A group's members as its coordinator sees them, in one shape for both systems.

use std::collections::BTreeMap;
use std::sync::Arc;

use indexmap::IndexSet;

use super::{ResidentState, consumer_group};
use crate::base::time::Millis;
use crate::kaas::cluster::Cluster;
use crate::kafka::cluster as kafka;
use crate::protocol::api::{Bytes, JoinedMember, Protocol};
use crate::protocol::consumer_protocol::{Assignment, Subscription};
use crate::sim::System;

/// A classic group in its coordinator's memory.
#[derive(Clone, Debug)]
pub struct Membership<'g> {
    /// The group state.
    pub state: ResidentState,
    /// The generation id.
    pub generation: i32,
    /// The selected protocol, or empty.
    pub protocol: &'g str,
    /// The leader's member id, or empty.
    pub leader: &'g str,
    /// The members.
    pub members: Vec<GroupMember<'g>>,
    /// The input of the leader's assignor.
    pub(super) joined: Vec<JoinedMember>,
    /// The leader's assignments, by member id.
    pub(super) assignments: BTreeMap<Arc<str>, Bytes>,
}

/// One member of a group.
#[derive(Clone, Debug)]
pub struct GroupMember<'g> {
    /// The member id.
    pub id: &'g str,
    /// `client.id`.
    pub client_id: &'g str,
    /// `group.instance.id` of a static member.
    pub instance: Option<&'g str>,
    /// The virtual time at which the session expires without another heartbeat.
    pub session_ends: Option<Millis>,
    /// The API of the request that the coordinator has not responded to yet.
    pub pending_request: Option<&'static str>,
    protocols: &'g [Protocol],
}

impl<'g> Membership<'g> {
    /// `None` if the group's coordinator does not have it in memory.
    #[must_use]
    pub fn of(system: &'g System, group: &str) -> Option<Self> {
        match system {
            System::Kaas(cluster) => Self::of_kaas(cluster, group),
            System::Kafka(cluster) => Self::of_kafka(cluster, group),
        }
    }

    /// Each protocol with the number of members that support it.
    #[must_use]
    pub fn protocol_support(&self) -> Vec<(&'g str, usize)> {
        let protocols = self.members.iter().flat_map(|member| member.protocols);
        let names: IndexSet<_, fnv::FnvBuildHasher> =
            protocols.map(|protocol| &*protocol.name).collect();
        let supporters = |name| {
            self.members
                .iter()
                .filter_map(|member| member.protocol(name))
                .count()
        };
        names
            .into_iter()
            .map(|name| (name, supporters(name)))
            .collect()
    }

    /// A member's sorted partitions by topic. `None` during a rebalance, or if they cannot be decoded.
    #[must_use]
    pub fn partitions_of(&self, member: &str) -> Option<Vec<(String, Vec<i32>)>> {
        let mut topics = Assignment::decode(self.assignments.get(member)?)
            .ok()?
            .partitions;
        topics.retain(|(_, partitions)| !partitions.is_empty());
        topics
            .iter_mut()
            .for_each(|(_, partitions)| partitions.sort_unstable());
        (self.state == ResidentState::Stable).then_some(topics)
    }

    fn of_kaas(cluster: &'g Cluster, id: &str) -> Option<Self> {
        let group = cluster.group(id, Some(cluster.coordinator(id)?))?;
        let members = group.member_views().into_iter().map(|member| GroupMember {
            id: member.id,
            client_id: member.client_id,
            instance: member.instance,
            session_ends: Some(member.session_ends),
            pending_request: member.waits,
            protocols: member.protocols,
        });
        Some(Self {
            state: ResidentState::of(Some(group.state().as_str())),
            generation: group.generation(),
            protocol: group.protocol_name(),
            leader: group.leader(),
            members: members.collect(),
            joined: group.joined_members().to_vec(),
            assignments: group
                .assignments()
                .map(|(id, bytes)| (id.clone(), bytes.clone()))
                .collect(),
        })
    }

    fn of_kafka(cluster: &'g kafka::Cluster, id: &str) -> Option<Self> {
        let (view, coordinator) = (cluster.group(id, None)?, cluster.leader(id)?);
        let group = view.classic()?;
        let sessions: BTreeMap<_, _> = cluster
            .deadlines()
            .filter(|timer| timer.broker == *coordinator && timer.group.as_deref() == Some(id))
            .filter_map(|timer| Some((timer.member?, timer.at)))
            .collect();
        let members = group.members.iter().map(|member| GroupMember {
            id: &member.id,
            client_id: &member.client_id,
            instance: member.instance.as_deref(),
            session_ends: sessions.get(&member.id).copied(),
            pending_request: match (&member.join, &member.sync) {
                (Some(_), _) => Some("JoinGroup"),
                (None, sync) => sync.as_ref().map(|_| "SyncGroup"),
            },
            protocols: &member.protocols,
        });
        Some(Self {
            state: ResidentState::of(Some(view.state().as_str())),
            generation: view.generation(),
            protocol: view.protocol_name().unwrap_or_default(),
            leader: view.leader().unwrap_or_default(),
            members: members.collect(),
            joined: group.leader_member_list(),
            assignments: group.assignments(),
        })
    }
}

/// The client id by member id, under either protocol. `None` if the coordinator lacks the group.
#[must_use]
pub fn client_ids(system: &System, group: &str) -> Option<BTreeMap<Arc<str>, Arc<str>>> {
    if let Some(group) = consumer_group(system, group) {
        return Some(
            group
                .members
                .into_iter()
                .map(|member| (member.member_id, member.client_id))
                .collect(),
        );
    }
    let members = Membership::of(system, group)?.members.into_iter();
    Some(
        members
            .map(|member| (member.id.into(), member.client_id.into()))
            .collect(),
    )
}

impl GroupMember<'_> {
    /// The topics in the member's metadata for `protocol`; `None` if it cannot be decoded.
    #[must_use]
    pub fn subscribed_topics(&self, protocol: &str) -> Option<Vec<String>> {
        let metadata = &self.protocol(protocol).or(self.protocols.first())?.metadata;
        Some(Subscription::decode(metadata).ok()?.topics)
    }

    fn protocol(&self, name: &str) -> Option<&Protocol> {
        self.protocols
            .iter()
            .find(|protocol| *protocol.name == *name)
    }
}
