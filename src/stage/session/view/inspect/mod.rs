//! Questions about one group, broker or design rule of a simulated cluster of either system.

mod activity;
mod assignment_text;
mod consumers;
mod coordinator;
mod group_ids;
mod group_state;
mod history;
mod members;
mod misplaced;
mod offsets;
mod offsets_file;
mod partitions;
mod pending;
mod pin_origin;
mod placement;
mod reconciliation;
mod turnover;
mod waiting;
mod what_if;

pub use orrery_measure::offset_rows::OffsetRow;

pub use activity::Activity;
pub use activity::CoordinatorView;
pub use assignment_text::{PinLocation, insert_pin, pin_locations, replace_pinned_broker};
pub use consumers::{ConsumerDetail, Departure, consumers, has_fault, ranges};
pub use coordinator::{
    CoordinatorAnswer, FileStatus, NoEntry, coordinator_answers, file_status,
    groups_pinned_to_running_brokers, no_entry,
};
pub use group_ids::{NewGroupIds, parse_group_ids, write_group_ids};
pub use group_state::{
    StaleCopy, StateTransition, lost_generation, stale_copies, state_transitions,
};
pub use history::{Term, is_isolated, position_with_broker, position_with_group, terms};
pub use members::{client_ids, protocol_support};
pub(crate) use misplaced::{dropped_until, listed};
pub use offsets::{OffsetsDetail, offsets};
pub use offsets_file::{FileUse, OffsetsFileSummary, last_file_use, offsets_file};
pub use partitions::{OwnerReason, PartitionOwner, partition_owners};
pub use pending::{Pending, pending_for_broker, pending_for_group, session_ends};
pub use pin_origin::pin_origin;
pub use placement::{Placement, placement};
pub use reconciliation::{MemberProgress, consumer_group, group_type};
pub use turnover::{Turnover, turnovers};
pub use waiting::waiting_for;
pub use what_if::{Hypothesis, Outcomes, what_if};
