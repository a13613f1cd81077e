//! Detailed views of one group: members, supported protocols, assignments and offsets.

use std::sync::Arc;

use super::{Cluster, GroupState};
use crate::base::cast::u32_of;
use crate::base::json::JsonError;
use crate::base::time::Millis;
use crate::kaas::coordinator::Broker;
use crate::kaas::group::Member;
use crate::kaas::offsets::{Fence, OffsetsFile, key_of};
use crate::protocol::api::{Bytes, JoinedMember, Protocol};
use crate::protocol::event::PartitionOffset;

/// The coordinator's view of a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MemberView<'g> {
    /// The member id.
    pub id: &'g str,
    /// The `group.instance.id` of a static member.
    pub instance: Option<&'g str>,
    /// The member's `client.id`.
    pub client_id: &'g str,
    /// The member's session timeout.
    pub session_timeout_ms: u32,
    /// How long a rebalance waits for the member to rejoin.
    pub rebalance_timeout_ms: u32,
    /// The virtual time in ms at which the session expires without another heartbeat.
    pub session_ends: Millis,
    /// The supported protocols, in order of preference.
    pub protocols: &'g [Protocol],
    /// The API name of the member's pending request, if any.
    pub waits: Option<&'static str>,
}

/// A protocol and the number of members that support it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Vote<'g> {
    /// The protocol name.
    pub protocol: &'g str,
    /// The number of members that support the protocol.
    pub members: u32,
}

/// A group's offsets in one broker's cache and on the volume.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupOffsets {
    /// The cached offsets, or `None` if the broker process has not read or written any.
    pub memory: Option<Vec<PartitionOffset>>,
    /// The transactional offsets pending on the broker, by producer id.
    pub pending: Vec<(i64, Vec<PartitionOffset>)>,
    /// The result of parsing the offsets file, or `None` if there is no file.
    pub file: Option<Result<OffsetsFile, JsonError>>,
    /// The fence that the broker would write.
    pub stamp: Fence,
}

impl<'g> GroupState<'g> {
    /// Returns the members, sorted by id.
    #[must_use]
    pub fn member_views(&self) -> Vec<MemberView<'g>> {
        let pending = self.group.pending_requests();
        let members = self.group.members.iter();
        let view = |(id, member): (&'g Arc<str>, &'g Arc<Member>)| MemberView {
            id,
            instance: member.instance.as_deref(),
            client_id: &member.client_id,
            session_timeout_ms: member.session_timeout_ms,
            rebalance_timeout_ms: member.rebalance_timeout_ms,
            session_ends: member.session.deadline(),
            protocols: &member.protocols,
            waits: pending.get(&**id).map(|api| api.as_str()),
        };
        members.map(view).collect()
    }

    /// Returns every protocol that any member supports, the leader's first and in its order. The
    /// coordinator selects the first one that all members support.
    #[must_use]
    pub fn votes(&self) -> Vec<Vote<'g>> {
        let members = &self.group.members;
        let leader = members.get(&self.group.leader);
        let mut votes: Vec<Vote<'g>> = Vec::new();
        for own in
            leader.into_iter().chain(members.values()).flat_map(|member| member.protocols.iter())
        {
            if votes.iter().any(|vote| vote.protocol == &*own.name) {
                continue;
            }
            let lists =
                |member: &&Arc<Member>| member.protocols.iter().any(|other| other.name == own.name);
            votes.push(Vote {
                protocol: &own.name,
                members: u32_of(members.values().filter(lists).count()),
            });
        }
        votes
    }

    /// Returns the member list of the leader's latest JoinGroup response.
    #[must_use]
    pub fn joined_members(&self) -> &'g [JoinedMember] {
        &self.group.joined_members
    }

    /// Returns the leader's assignments for this generation, by member id.
    pub fn assignments(&self) -> impl Iterator<Item = (&'g Arc<str>, &'g Bytes)> {
        self.group.assignments.iter()
    }
}

impl Cluster {
    /// Returns a group's offsets on the volume and, if `broker` is given, in that broker's cache.
    #[must_use]
    pub fn group_offsets(&self, group: &str, broker: Option<&str>) -> GroupOffsets {
        let known = broker.and_then(|broker| self.brokers.get(broker));
        GroupOffsets {
            memory: broker.and_then(|broker| self.cached_offsets(group, broker)),
            pending: broker.map_or_else(Vec::new, |broker| self.pending_offsets(group, broker)),
            file: self.offsets_file(group),
            stamp: known.map_or_else(Fence::default, Broker::fence),
        }
    }

    /// Returns only [`GroupOffsets::memory`].
    #[must_use]
    pub fn cached_offsets(&self, group: &str, broker: &str) -> Option<Vec<PartitionOffset>> {
        let store = &self.brokers.get(broker)?.offsets;
        store.has(group).then(|| store.offsets(group))
    }

    /// Returns only [`GroupOffsets::pending`].
    #[must_use]
    pub fn pending_offsets(&self, group: &str, broker: &str) -> Vec<(i64, Vec<PartitionOffset>)> {
        let broker = self.brokers.get(broker);
        broker.map_or_else(Vec::new, |broker| broker.offsets.pending(group))
    }

    /// Returns only [`GroupOffsets::file`].
    #[must_use]
    pub fn offsets_file(&self, group: &str) -> Option<Result<OffsetsFile, JsonError>> {
        let text = self.files.text(&self.files.offsets_path(group)?)?;
        Some(OffsetsFile::parse(&text))
    }

    /// Returns whether another broker could take over the group's committed offsets: its id is a
    /// valid file name, and the file is readable and not behind the coordinator's cache.
    pub fn has_durable_offsets(&self, group: &str) -> bool {
        let offsets = self.group_offsets(group, self.coordinator(group));
        let Ok(file) = offsets.file.transpose() else {
            return false;
        };
        let is_stored = |cached: &PartitionOffset| {
            let key = key_of(&cached.topic, cached.partition);
            let mut stored = file.iter().flat_map(|file| &file.offsets);
            stored.any(|stored| stored.key == key && Some(stored.offset) >= cached.offset)
        };
        self.files.offsets_path(group).is_some() && offsets.memory.iter().flatten().all(is_stored)
    }

    /// Returns whether the group is pinned, is in a broker's memory or has an offsets file.
    #[must_use]
    pub fn has_group(&self, group: &str) -> bool {
        let has_entry = |cluster: &Self| cluster.reference()?.entry(group).map(|_| ());
        let path = || self.files.offsets_path(group);
        has_entry(self).is_some()
            || self.brokers.values().any(|b| b.resident.contains_key(group))
            || path().is_some_and(|path| self.files.text(&path).is_some())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kaas::command::{Command, Setup};
    use crate::protocol::api::{
        CommittedOffset, Identity, JoinGroup, Request, Topic, TxnOffsetCommit,
    };
    use crate::protocol::handler::RequestEnvelope;

    #[test]
    fn member_views_show_sessions_protocols_and_pending_requests() {
        let mut cluster = Cluster::new(&Setup::default()).unwrap();
        for (client, protocols) in [("a", &["range", "sticky"][..]), ("b", &["sticky"])] {
            let protocols = protocols
                .iter()
                .map(|name| Protocol { name: Arc::from(*name), metadata: Arc::default() });
            let join = JoinGroup {
                group_id: Arc::from("search"),
                member_id: Arc::from(format!("{client}-1")),
                session_timeout_ms: 10_000,
                rebalance_timeout_ms: 60_000,
                protocol_type: Arc::from("consumer"),
                protocols: protocols.collect(),
                group_instance_id: None,
            };
            send(&mut cluster, client, Request::JoinGroup(join));
        }
        let group = cluster.group("search", None).unwrap();
        let members: Vec<_> = group
            .member_views()
            .iter()
            .map(|m| (m.id, m.client_id, m.session_ends, m.waits))
            .collect();
        assert_eq!(
            members,
            [("a-1", "a", 10_000, Some("JoinGroup")), ("b-1", "b", 10_000, Some("JoinGroup"))]
        );
        let votes: Vec<_> = group.votes().iter().map(|v| (v.protocol, v.members)).collect();
        assert_eq!(votes, [("range", 1), ("sticky", 2)]);
        assert!(group.joined_members().is_empty());

        cluster.advance_to(3_000).unwrap();
        let group = cluster.group("search", None).unwrap();
        assert_eq!((group.protocol_name(), group.leader()), ("sticky", "a-1"));
        let joined: Vec<_> = group.joined_members().iter().map(|m| &*m.member_id).collect();
        assert_eq!(joined, ["a-1", "b-1"]);
    }

    #[test]
    fn group_offsets_show_cache_pending_and_file() {
        let mut cluster = Cluster::new(&Setup::default()).unwrap();
        let text = r#"{"offsets":{"t/0":5},"fence":{"controller_epoch":1,"assignment_version":1}}"#;
        let path = "__consumer_offsets/search.json".to_owned();
        let text = text.to_owned();
        assert!(!cluster.has_group("search"));
        cluster.apply(&Command::PutFile { path, text }).unwrap();
        assert!(cluster.has_group("search"));
        let offsets = |cluster: &Cluster| cluster.group_offsets("search", Some("kaas-1"));
        let cold = offsets(&cluster);
        assert_eq!((cold.memory, cold.pending), (None, Vec::new()));
        let file = cold.file.unwrap().unwrap();
        assert_eq!((file.fence, file.offsets.len()), (cold.stamp, 1));

        let group = "search".to_owned();
        let touch = Command::Touch { group, broker: None };
        cluster.apply(&touch).unwrap();
        let commit = TxnOffsetCommit {
            group_id: Arc::from("search"),
            who: Identity::default(),
            producer_id: 7_001,
            topics: vec![Topic {
                name: Arc::from("t"),
                partitions: vec![CommittedOffset {
                    partition_index: 0,
                    committed_offset: 9,
                    committed_leader_epoch: -1,
                    committed_metadata: None,
                    commit_timestamp: -1,
                }],
            }],
        };
        send(&mut cluster, "p", Request::TxnOffsetCommit(commit));
        let at =
            |offset| PartitionOffset { topic: Arc::from("t"), partition: 0, offset: Some(offset) };
        let warm = offsets(&cluster);
        assert_eq!((warm.memory, warm.pending), (Some(vec![at(5)]), vec![(7_001, vec![at(9)])]));
    }

    fn send(cluster: &mut Cluster, client: &str, request: Request) {
        let message = RequestEnvelope {
            broker: Arc::from("kaas-1"),
            name: None,
            version: crate::kaas::versions::negotiate(&request, 5),
            client_id: Arc::from(client),
            request,
            delay_ms: 0,
        };
        cluster.send(message).unwrap();
    }
}
