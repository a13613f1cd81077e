//! Sets of causes that leave the same lines in a log, commonest first.

use crate::incident::Cause::{
    self, BrokerUnreachable, CoordinatorMoved, CoordinatorUnavailable, MemberChurn,
    MetadataChanged, PollTimeout, RebalanceLoop, RebalanceTimeout, SessionTimeout, SyncTimeout,
    UncleanShutdown,
};

pub const EVICTION: &[Cause] = &[PollTimeout, SessionTimeout, CoordinatorMoved];
pub const CONNECTION: &[Cause] = &[CoordinatorMoved, CoordinatorUnavailable, BrokerUnreachable];
pub const SLOW_REBALANCE: &[Cause] = &[RebalanceTimeout, UncleanShutdown, SyncTimeout];
pub const MANY_REBALANCES: &[Cause] = &[MemberChurn, RebalanceLoop, MetadataChanged];
