//! Identifies the sender of a request to a consumer group, or admits it as a member.

use std::sync::Arc;

use super::group::ConsumerGroup;
use super::member::{CurrentAssignment, Member, MemberMetadata, by_topic};
use crate::base::cast::usize_of;
use crate::kafka::config::Config;
use crate::kafka::rules;
use crate::protocol::api::ErrorCode;
use crate::protocol::api::consumer_group::{
    GroupType, JOIN_EPOCH, STATIC_LEAVE_EPOCH, TopicPartitions,
};
use crate::protocol::handler::Rejection;

/// The sender of a request, before the request changes it.
pub(super) struct Sender {
    pub(super) member: Member,
    /// The id of the static member that it replaces.
    pub(super) replaces: Option<Arc<str>>,
}

impl From<&Member> for Sender {
    fn from(member: &Member) -> Self {
        Self { member: member.clone(), replaces: None }
    }
}

impl ConsumerGroup {
    /// Rejects an unknown sender if the group is full.
    pub(super) fn check_capacity(
        &self,
        id: &str,
        instance: Option<&Arc<str>>,
        config: &Config,
    ) -> Result<(), Rejection> {
        let limit = config.group_consumer_max_size;
        if self.members.len() < usize_of(limit)
            || self.members.get(id).is_some()
            || self.members.with_instance(instance).is_some()
        {
            return Ok(());
        }
        Err(Rejection::new(ErrorCode::GroupMaxSizeReached, rules::MAX_SIZE).with("limit", limit))
    }

    /// Looks up a member, by its instance id if the request has one.
    pub(super) fn identify(
        &self,
        id: &str,
        instance: Option<&Arc<str>>,
    ) -> Result<&Member, Rejection> {
        let reject =
            |error, name, value: &str| Rejection::new(error, rules::IDENTITY).with(name, value);
        let Some(name) = instance else {
            let member = self.members.get(id);
            return member.ok_or_else(|| reject(ErrorCode::UnknownMemberId, "memberId", id));
        };
        match self.members.with_instance(instance) {
            Some(member) if *member.id == *id => Ok(member),
            Some(member) => Err(reject(ErrorCode::FencedInstanceId, "knownAs", &member.id)),
            None => Err(reject(ErrorCode::UnknownMemberId, "groupInstanceId", name)),
        }
    }

    /// Admits a member that joins with `protocol`. A static member inherits the state of its
    /// predecessor, which must have left unless one of the two is classic.
    pub(super) fn admit(
        &self,
        id: &Arc<str>,
        instance: Option<&Arc<str>>,
        protocol: GroupType,
    ) -> Result<Sender, Rejection> {
        let Some(old) = self.members.with_instance(instance) else {
            let new = Member {
                id: id.clone(),
                metadata: Arc::new(MemberMetadata {
                    rebalance_timeout_ms: -1,
                    ..MemberMetadata::default()
                }),
                ..Member::default()
            };
            return Ok(self.members.get(id).unwrap_or(&new).into());
        };
        let must_have_left = protocol == GroupType::Consumer && !old.is_classic();
        if must_have_left && old.current.epoch != STATIC_LEAVE_EPOCH {
            let rejection =
                Rejection::new(ErrorCode::UnreleasedInstanceId, rules::INSTANCE_RELEASE);
            return Err(rejection.with("knownAs", &*old.id));
        }
        let current = CurrentAssignment {
            epoch: JOIN_EPOCH,
            previous_epoch: JOIN_EPOCH,
            ..CurrentAssignment::clone(&old.current)
        };
        Ok(Sender {
            member: Member { id: id.clone(), current: Arc::new(current), ..old.clone() },
            replaces: Some(old.id.clone()),
        })
    }
}

impl CurrentAssignment {
    /// Accepts the member's epoch, or its previous one if it owns only assigned partitions.
    pub(super) fn check_epoch(
        &self,
        epoch: i32,
        owned: Option<&TopicPartitions>,
    ) -> Result<(), Rejection> {
        let missed_response = epoch < self.epoch
            && epoch == self.previous_epoch
            && owned.is_some_and(|owned| self.includes(owned));
        if epoch == self.epoch || missed_response {
            return Ok(());
        }
        let rejection = Rejection::new(ErrorCode::FencedMemberEpoch, rules::MEMBER_EPOCH);
        Err(rejection.with("memberEpoch", self.epoch.to_string()))
    }

    fn includes(&self, owned: &TopicPartitions) -> bool {
        let assigned = by_topic(self.assigned.keys());
        let mut owned = owned.iter();
        owned.all(|(topic, indexes)| assigned.get(topic).is_some_and(|all| indexes.is_subset(all)))
    }
}
