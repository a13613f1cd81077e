//! The group members on whose behalf a request can be sent.

use std::sync::Arc;

use orrery_model::base::sort::Sort;
use orrery_model::protocol::api::consumer_group::{DescribedConsumer, GroupType, TopicPartitions};
use orrery_model::protocol::api::{ErrorCode, Response};
use orrery_scenario::Request;

use super::Composer;

/// A current, former or pending member.
#[derive(Clone, Debug, PartialEq)]
pub struct Member {
    /// The member id.
    pub id: Arc<str>,
    /// The hand-written request that obtained the id or the latest epoch, if any.
    pub join: Option<Arc<Request>>,
    /// Whether the receiving broker has it as a member.
    pub is_present: bool,
    /// Whether it got `MEMBER_ID_REQUIRED` and has not joined with its id yet.
    pub(super) is_pending: bool,
    pub is_leader: bool,
    /// The generation, or the member epoch in a KIP-848 group.
    pub(super) generation: i32,
    /// The partitions that it may keep, if it uses the consumer protocol.
    pub(super) assigned: Option<TopicPartitions>,
}

impl Member {
    pub(super) const fn uses_consumer_protocol(&self) -> bool {
        self.assigned.is_some()
    }
}

fn kept_partitions(mut member: DescribedConsumer) -> TopicPartitions {
    for (topic, revoking) in &member.revoking {
        if let Some(held) = member.assignment.get_mut(topic) {
            held.retain(|partition| !revoking.contains(partition));
        }
    }
    member.assignment
}

impl Composer {
    /// Present members first; among them, those of the latest hand-written requests first.
    pub(super) fn members(&self, group: &str, broker: &str) -> Vec<Member> {
        let resident = self.simulation.cluster().resident_group_on(group, broker);
        let present = resident.iter().flat_map(|group| group.members());
        let present: Vec<_> = present.map(|member| member.id.clone()).collect();
        let mut members: Vec<Member> = Vec::new();
        for join in self.sent.iter().rev().filter(|request| request.groups().contains(&group)) {
            if let Some(member) = self.member_of(join, &present)
                && members.iter().all(|known| known.id != member.id)
            {
                members.push(member);
            }
        }
        let others = present.iter().filter(|id| members.iter().all(|known| known.id != **id));
        let others: Vec<Member> = others
            .map(|id| Member {
                id: id.clone(),
                join: None,
                is_present: true,
                is_pending: false,
                is_leader: false,
                generation: resident.as_ref().map_or(0, |group| group.generation()),
                assigned: None,
            })
            .collect();
        members.extend(others);
        for described in resident
            .as_ref()
            .and_then(|group| group.consumer_group())
            .into_iter()
            .flat_map(|group| group.members)
        {
            if let Some(member) = members.iter_mut().find(|member| member.id == described.member_id)
            {
                member.generation = described.member_epoch;
                member.assigned = (described.member_type == GroupType::Consumer)
                    .then(|| kept_partitions(described));
            }
        }
        members.order_by_key(|member| !member.is_present);
        members
    }

    fn member_of(&self, join: &Arc<Request>, present: &[Arc<str>]) -> Option<Member> {
        let joined = match self.response_to(join)? {
            Response::JoinGroup(joined) => joined,
            Response::ConsumerGroupHeartbeat(heartbeat) => {
                let id = heartbeat.member_id.clone()?;
                return Some(Member {
                    is_present: present.contains(&id),
                    id,
                    join: Some(join.clone()),
                    is_pending: false,
                    is_leader: false,
                    generation: heartbeat.member_epoch,
                    assigned: Some(TopicPartitions::new()),
                });
            }
            _ => return None,
        };
        let needs_rejoin = joined.error_code == ErrorCode::MemberIdRequired;
        let is_present = present.contains(&joined.member_id);
        (needs_rejoin || joined.error_code == ErrorCode::None).then(|| Member {
            id: joined.member_id.clone(),
            join: Some(join.clone()),
            is_present,
            is_pending: needs_rejoin && !is_present,
            is_leader: joined.leader == joined.member_id,
            generation: joined.generation_id,
            assigned: None,
        })
    }
}
