//! Questions about one group, broker or design rule of a simulated kaas cluster.

mod coordinator;
mod group_state;
mod offsets;
mod partitions;
mod pending;
mod rollout;
mod rule_cost;
#[cfg(test)]
mod tests;
mod what_if;

pub use coordinator::{
    CoordinatorAnswer, NoEntry, coordinator_answers, groups_pinned_to_running_brokers,
    next_coordinator, no_entry,
};
pub use group_state::{ResidentState, StaleCopy, StateTransition, stale_copies, state_transitions};
pub use offsets::{OffsetRow, offset_rows};
pub use partitions::{OwnerReason, PartitionOwner, partition_owners, subscribed_topics};
pub use pending::{Pending, pending_for_broker, pending_for_group};
pub use rollout::next_broker_id;
pub use rule_cost::{CostError, CostMetric, REPLAY_MAX, rule_cost};
pub use what_if::{Hypothesis, Outcomes, outcomes};
