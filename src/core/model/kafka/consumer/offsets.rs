//! Which member epochs may commit and fetch the offsets of a consumer group.

use super::group::ConsumerGroup;
use super::member::{Member, Partition};
use crate::kafka::rules;
use crate::protocol::api::consumer_group::{MEMBER_EPOCH_SINCE, TopicId};
use crate::protocol::api::{ErrorCode, FetchedGroup, Identity};
use crate::protocol::handler::Rejection;

impl ConsumerGroup {
    /// Validates a commit. An older epoch is accepted if the member has held all of the partitions
    /// since that epoch.
    pub(crate) fn validate_commit(
        &self,
        who: &Identity,
        in_transaction: bool,
        version: i16,
        mut partitions: impl Iterator<Item = (TopicId, i32)>,
    ) -> Result<(), Rejection> {
        let epoch = who.generation_id;
        let is_anonymous =
            epoch == -1 && who.member_id.is_empty() && who.group_instance_id.is_none();
        if epoch < 0 && self.members.is_empty() || in_transaction && is_anonymous {
            return Ok(());
        }
        let member = self.identify(&who.member_id, None)?;
        if !in_transaction && !member.is_classic() && version < MEMBER_EPOCH_SINCE {
            return Err(Rejection::new(ErrorCode::UnsupportedVersion, rules::COMMIT_EPOCH));
        }
        let current = &member.current;
        let was_held = |partition: Partition| {
            let since = current.assigned.get(&partition).or(current.revoking.get(&partition));
            since.is_some_and(|since| *since <= epoch)
        };
        if epoch == current.epoch || epoch < current.epoch && partitions.all(was_held) {
            return Ok(());
        }
        Err(wrong_epoch(member, in_transaction))
    }

    /// Validates a fetch. It must name no member, or a member and its current epoch.
    pub(crate) fn validate_fetch(&self, request: &FetchedGroup) -> Result<(), Rejection> {
        if request.member_id.is_none() && request.member_epoch < 0 {
            return Ok(());
        }
        let member = self.identify(request.member_id.as_deref().unwrap_or_default(), None)?;
        if request.member_epoch != member.current.epoch {
            return Err(wrong_epoch(member, false));
        }
        Ok(())
    }
}

fn wrong_epoch(member: &Member, in_transaction: bool) -> Rejection {
    let error = if member.is_classic() || in_transaction {
        ErrorCode::IllegalGeneration
    } else {
        ErrorCode::StaleMemberEpoch
    };
    Rejection::new(error, rules::COMMIT_EPOCH).with("memberEpoch", member.current.epoch.to_string())
}
