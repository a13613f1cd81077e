//! Routes each timer that fires to its handler.

use super::cluster::Cluster;
use super::context::{BrokerTimer, TimerKind};
use super::replication::Deferred;
use super::rules;
use crate::protocol::api::ErrorCode;
use crate::protocol::event::Cause;

impl Cluster {
    pub(super) fn fire(&mut self, timer: BrokerTimer) {
        let because = Cause::Timer { timer: timer.kind.describe().0 };
        match timer.kind {
            TimerKind::Arrival(request) => return self.deliver(&timer.broker, *request),
            TimerKind::BrokerSession => self.on_session_end(&timer.broker, &because),
            TimerKind::PreferredLeader => self.elect_preferred(&because),
            TimerKind::Loaded => self.fire_on_shard(timer, because.clone()),
            _ => return self.fire_on_shard(timer, because),
        }
        self.update_high_watermarks(&because);
    }

    fn fire_on_shard(&mut self, timer: BrokerTimer, because: Cause) {
        let partition = timer.partition;
        self.with_broker(&timer.broker, because, |coordinator, context, _| {
            context.env.partition = partition;
            let Some(shard) = coordinator.shards.get_mut(&partition) else {
                return;
            };
            match timer.kind {
                TimerKind::Session { group, member } => {
                    shard.with_group(&group, context, |handler| handler.expire_session(&member));
                }
                TimerKind::InitialDelay { group, step, rest } => {
                    shard.with_group(&group, context, |handler| {
                        handler.on_initial_delay_timeout(step, rest)
                    });
                }
                TimerKind::JoinPhase { group } => {
                    shard.with_group(&group, context, |handler| handler.complete_join_phase());
                }
                TimerKind::SyncDeadline { group } => {
                    shard.with_group(&group, context, |handler| handler.on_sync_timeout());
                }
                TimerKind::Consumer { timer, epoch } => {
                    shard.on_member_timeout(context, &timer, epoch);
                    if shard.store.has_uncommitted() {
                        context.defer(Deferred::MemberTimeout(timer, epoch));
                    }
                }
                TimerKind::Deferred(operation) => coordinator.complete_deferred(
                    context,
                    *operation,
                    Err(ErrorCode::CoordinatorNotAvailable),
                ),
                TimerKind::Expiry => shard.expire(context),
                TimerKind::Loaded => shard.load(context),
                // These timers belong to no partition.
                TimerKind::Arrival(_) | TimerKind::BrokerSession | TimerKind::PreferredLeader => {}
                TimerKind::WriteTimeout { request, response } => {
                    context.respond(&request, None, response, rules::FENCED_WRITE, Vec::new());
                }
            }
        });
    }
}
