//! How members leave a consumer group.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::heartbeat::group_not_found;
use super::member::Member;
use super::resident::ConsumerContext;
use super::timers::Timeout;
use crate::kafka::context::HandlerContext;
use crate::kafka::rules;
use crate::kafka::shard::Shard;
use crate::protocol::api::consumer_group::{ConsumerGroupHeartbeat, STATIC_LEAVE_EPOCH};
use crate::protocol::api::{ErrorCode, LeaveGroup, LeaveGroupResponse, LeftMember, Response};
use crate::protocol::event::EventKind;
use crate::protocol::handler::Rejection;
use crate::protocol::rules::RuleRef;

impl Shard {
    /// Handles a heartbeat with a negative epoch.
    pub(super) fn leave_consumer_group(
        &mut self,
        context: &mut HandlerContext<'_>,
        body: &ConsumerGroupHeartbeat,
    ) -> Result<(), Rejection> {
        let id = &body.group_id;
        let group = self.consumer_group(id).ok_or_else(group_not_found)?;
        let member = group.identify(&body.member_id, body.instance_id.as_ref())?.clone();
        if body.member_epoch == STATIC_LEAVE_EPOCH {
            self.with_consumer_group(id, context, |handler| handler.release_instance(member));
        } else {
            self.remove_consumers(context, id, &[member.id].into(), rules::LEAVE);
        }
        Ok(())
    }

    /// Handles LeaveGroup, with which operators also remove members of the consumer protocol.
    pub(super) fn classic_leave(
        &mut self,
        context: &mut HandlerContext<'_>,
        body: &LeaveGroup,
    ) -> Result<Response, Rejection> {
        let group = self.consumer_group(&body.group_id).ok_or_else(group_not_found)?;
        let (mut leaving, mut members) = (BTreeSet::new(), Vec::new());
        for (id, instance) in &body.members {
            let found = match group.members.with_instance(instance.as_ref()) {
                Some(member) if id.is_empty() => Ok(member),
                _ => group.identify(id, instance.as_ref()),
            };
            leaving.extend(found.iter().map(|member| member.id.clone()));
            members.push(LeftMember {
                member_id: id.clone(),
                group_instance_id: instance.clone(),
                error_code: found.map_or_else(|rejection| rejection.error, |_| ErrorCode::None),
            });
        }
        if !leaving.is_empty() {
            self.remove_consumers(context, &body.group_id, &leaving, rules::LEAVE);
        }
        Ok(Response::LeaveGroup(LeaveGroupResponse { error_code: ErrorCode::None, members }))
    }

    /// Removes members. If only classic members remain, the group is downgraded.
    pub(super) fn remove_consumers(
        &mut self,
        context: &mut HandlerContext<'_>,
        id: &Arc<str>,
        leaving: &BTreeSet<Arc<str>>,
        rule: &'static RuleRef,
    ) {
        for member in leaving.iter().cloned() {
            context.emit(Some(id), EventKind::MemberRemoved { member }, rule);
        }
        match self.consumer_group(id) {
            Some(group) if group.downgrades_without(leaving, 0, context.env.config) => {
                let members = group.members_except(leaving);
                self.downgrade(context, id, &members, true);
            }
            _ => {
                self.with_consumer_group(id, context, |handler| handler.remove(leaving));
            }
        }
    }
}

impl ConsumerContext<'_, '_> {
    fn remove(&mut self, leaving: &BTreeSet<Arc<str>>) {
        for id in leaving {
            self.write().remove(id);
            for timeout in Timeout::ALL {
                self.cancel_timer(id, timeout);
            }
        }
        self.write().drop_unused_regexes();
        self.update_epoch(true);
        let group = self.write();
        if group.members.is_empty() {
            group.assignment_epoch = group.epoch;
            group.assigned_at = None;
        }
    }

    /// Reserves a static member's partitions for its successor. Its session timer keeps running.
    fn release_instance(&mut self, mut member: Member) {
        let current = Arc::make_mut(&mut member.current);
        current.epoch = STATIC_LEAVE_EPOCH;
        current.revoking.clear();
        current.assigned.values_mut().for_each(|epoch| *epoch = 0);
        let what = EventKind::StaticMemberLeft { member: member.id.clone() };
        self.emit(what, rules::INSTANCE_RELEASE);
        self.write().set_current(&member.id, &member.current);
    }
}
