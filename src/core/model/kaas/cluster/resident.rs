//! The [`ResidentGroup`] implementation for kaas.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::GroupState;
use crate::protocol::api::consumer_group::{DescribedConsumerGroup, GroupType};
use crate::protocol::api::{Bytes, JoinedMember};
use crate::protocol::event::PartitionOffset;
use crate::protocol::group::{self, Member, ResidentGroup};

impl ResidentGroup for GroupState<'_> {
    fn group_type(&self) -> GroupType {
        GroupType::Classic
    }

    fn state(&self) -> group::GroupState {
        self.group.state.into()
    }

    fn generation(&self) -> i32 {
        self.group.generation
    }

    fn protocol_type(&self) -> Option<&str> {
        Some(&self.group.protocol_type)
    }

    fn protocol_name(&self) -> Option<&str> {
        Some(&self.group.protocol)
    }

    fn leader(&self) -> Option<&str> {
        Some(&self.group.leader)
    }

    fn member_count(&self) -> usize {
        self.group.members.len()
    }

    fn members(&self) -> Vec<Member<'_>> {
        let pending = self.group.pending_requests();
        let members = self.group.members.iter().map(|(id, member)| Member {
            id,
            client_id: &member.client_id,
            instance: member.instance.as_deref(),
            pending_request: pending.get(&**id).copied(),
            protocols: &member.protocols,
        });
        members.collect()
    }

    fn joined_members(&self) -> Vec<JoinedMember> {
        self.group.joined_members.to_vec()
    }

    fn assignments(&self) -> BTreeMap<Arc<str>, Bytes> {
        self.group.assignments.clone()
    }

    fn consumer_group(&self) -> Option<DescribedConsumerGroup> {
        None
    }

    fn offsets(&self) -> Vec<PartitionOffset> {
        Self::offsets(self)
    }

    fn pending_offsets(&self) -> Vec<(i64, Vec<PartitionOffset>)> {
        Self::pending_offsets(self)
    }
}
