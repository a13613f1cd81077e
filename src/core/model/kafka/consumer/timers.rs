//! The timeouts that remove a member from a consumer group.

use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};
use fnv::FnvBuildHasher;
use indexmap::IndexMap;

use super::member::Member;
use super::resident::ConsumerContext;
use crate::base::time::TimerId;
use crate::kafka::context::{HandlerContext, TimerKind};
use crate::kafka::rules;
use crate::kafka::shard::Shard;
use crate::protocol::Timer;

/// How long Kafka waits before it repeats a timeout whose write failed.
const RETRY_BACKOFF_MS: u32 = 500;

/// What a member must do in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, BorshSerialize, BorshDeserialize)]
pub(super) enum Timeout {
    /// Send a heartbeat.
    Session,
    /// Acknowledge a revocation.
    Rebalance,
    /// Send JoinGroup after `REBALANCE_IN_PROGRESS`.
    Join,
    /// Send SyncGroup after JoinGroup.
    Sync,
}

impl Timeout {
    pub(super) const ALL: [Self; 4] = [Self::Session, Self::Rebalance, Self::Join, Self::Sync];
}

/// Identifies a timer. Starting it again replaces the pending one.
#[derive(Clone, Debug, PartialEq, Eq, Hash, BorshSerialize, BorshDeserialize)]
pub(crate) struct MemberTimer {
    pub(crate) group: Arc<str>,
    pub(crate) member: Arc<str>,
    timeout: Timeout,
}

/// The pending timers of a shard. As in Kafka, they outlive a downgrade and apply again if the
/// group is upgraded before they fire.
pub(super) type MemberTimers = IndexMap<MemberTimer, TimerId, FnvBuildHasher>;

impl MemberTimer {
    pub(crate) const fn kind(&self) -> Timer {
        match self.timeout {
            Timeout::Session => Timer::Session,
            Timeout::Rebalance => Timer::RebalanceTimeout,
            Timeout::Join => Timer::JoinTimeout,
            Timeout::Sync => Timer::SyncTimeout,
        }
    }

    fn start(
        self,
        timers: &mut MemberTimers,
        context: &mut HandlerContext<'_>,
        ms: u32,
        epoch: i32,
    ) {
        let deadline = context.now + u64::from(ms);
        // A session ends whatever the epoch, so its timer can be reused.
        if self.timeout == Timeout::Session
            && let Some(pending) = timers.get_mut(&self)
            && let Some(moved) = context.out.timers.reschedule(*pending, deadline)
        {
            *pending = moved;
            return;
        }
        let kind = TimerKind::Consumer { timer: self.clone(), epoch };
        let replaced = timers.insert(self, context.schedule(ms, kind));
        context.out.timers.cancel(replaced);
    }
}

impl ConsumerContext<'_, '_> {
    /// Starts or restarts a timer with the member's own timeout.
    pub(super) fn start_timer(&mut self, member: &Member, timeout: Timeout) {
        let ms: i64 = match (timeout, &member.metadata.classic) {
            (Timeout::Session, None) => {
                self.context.env.config.group_consumer_session_timeout_ms.into()
            }
            (Timeout::Session, Some(classic)) => classic.session_timeout_ms.into(),
            _ => member.metadata.rebalance_timeout_ms.into(),
        };
        self.start_timer_for(ms, member, timeout);
    }

    /// Starts or restarts a timer. A negative duration counts as 0.
    pub(super) fn start_timer_for(
        &mut self,
        ms: impl TryInto<u32>,
        member: &Member,
        timeout: Timeout,
    ) {
        let ms = ms.try_into().unwrap_or_default();
        let timer = self.timer(&member.id, timeout);
        timer.start(self.timers, self.context, ms, member.current.epoch);
    }

    pub(super) fn has_timer(&self, member: &Arc<str>, timeout: Timeout) -> bool {
        self.timers.contains_key(&self.timer(member, timeout))
    }

    pub(super) fn cancel_timer(&mut self, member: &Arc<str>, timeout: Timeout) {
        let timer = self.timer(member, timeout);
        let pending = self.timers.swap_remove(&timer);
        self.context.out.timers.cancel(pending);
    }

    fn timer(&self, member: &Arc<str>, timeout: Timeout) -> MemberTimer {
        MemberTimer { group: self.group.id.clone(), member: member.clone(), timeout }
    }
}

impl Shard {
    /// Repeats a timeout whose write failed. This replaces the timer of a member that has rejoined.
    pub(crate) fn retry_member_timeout(
        &mut self,
        context: &mut HandlerContext<'_>,
        timer: MemberTimer,
        epoch: i32,
    ) {
        let timers = Arc::make_mut(&mut self.consumers.timers);
        timer.start(timers, context, RETRY_BACKOFF_MS, epoch);
    }

    /// Removes the member whose timer fired. `epoch` was its epoch when the timer started.
    pub(crate) fn on_member_timeout(
        &mut self,
        context: &mut HandlerContext<'_>,
        timer: &MemberTimer,
        epoch: i32,
    ) {
        Arc::make_mut(&mut self.consumers.timers).swap_remove(timer);
        let group = self.consumer_group(&timer.group);
        let Some(member) = group.and_then(|group| group.members.get(&timer.member)) else {
            return;
        };
        let rule = match timer.timeout {
            Timeout::Session => rules::SESSION,
            Timeout::Rebalance if member.current.epoch != epoch => return,
            Timeout::Rebalance | Timeout::Join | Timeout::Sync => rules::REBALANCE_TIMEOUT,
        };
        self.remove_consumers(context, &timer.group, &[timer.member.clone()].into(), rule);
    }
}
