//! Summaries of a recorded run of either system: states over time, traffic and impact.

mod fields;
mod lanes;
mod listing;
mod sequence;
mod summary;
mod traffic;

use orrery_model::protocol::api::is_failure;
use orrery_model::protocol::event::{Event, EventKind};

pub use lanes::{Band, Lane, LaneOwner, Mark, Phase, lanes};
pub use listing::Listing;
pub use sequence::SequenceRow;
pub use summary::ResponseSummary;
pub use traffic::{Exchange, Reply, Traffic};

/// Whether an event is a failed request, read or write.
#[must_use]
pub fn is_error(event: &Event) -> bool {
    match &event.what {
        EventKind::Answered { api, error, .. } => api.is_none() || is_failure(error.as_str()),
        EventKind::ClientRefused { error, .. } => is_failure(error),
        EventKind::JoinRefused
        | EventKind::RequestForgotten { .. }
        | EventKind::FileWriteFailed { .. }
        | EventKind::AssignmentRefused { .. }
        | EventKind::OffsetsIgnored
        | EventKind::OffsetsUnstorable
        | EventKind::ClientMisconfigured { .. }
        | EventKind::ClientAssignmentRejected { .. }
        | EventKind::ClientOffsetMissing { .. }
        | EventKind::ClientFenced => true,
        _ => false,
    }
}

/// Whether an event is about which broker coordinates a group.
#[must_use]
pub const fn is_placement(event: &Event) -> bool {
    matches!(
        event.what,
        EventKind::EntryMinted { .. }
            | EventKind::EntryRepicked { .. }
            | EventKind::EntryRetired { .. }
            | EventKind::GroupCreated
            | EventKind::GroupGained { .. }
            | EventKind::GroupLost { .. }
            | EventKind::GroupRelinquished { .. }
            | EventKind::GroupLoaded { .. }
            | EventKind::GroupUnloaded
            | EventKind::OffsetsLeaderChanged { .. }
    )
}
