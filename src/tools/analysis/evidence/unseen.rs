//! What a snapshot of Kafka does not show although none of its tables is missing. A pass must name it.

use orrery_input::copy::Extras;
use orrery_input::tables::{QuorumFailure, Tables};
use orrery_model::base::messages::Message;

use crate::keys;

pub(crate) fn all(tables: &Tables, extras: &Extras) -> Vec<Message> {
    let all = [hidden_groups(tables, extras), controllers(extras)];
    all.into_iter().flatten().collect()
}

/// Kafka lists all groups only to a login that may describe the cluster. Reading the quorum needs the same ACL.
#[must_use]
pub fn hidden_groups(tables: &Tables, extras: &Extras) -> Option<Message> {
    // Kafka creates `__consumer_offsets` for its first group.
    let lacks_groups =
        tables.has_all_groups && tables.groups.is_empty() && tables.offsets_topic.is_some();
    Some(Message::new(match extras.quorum_failure {
        _ if extras.quorum.is_some() => return None,
        Some(QuorumFailure::Denied) => keys::UNSEEN_GROUPS_DENIED,
        _ if lacks_groups => keys::UNSEEN_GROUPS_NONE,
        _ if extras.has_login => keys::UNSEEN_GROUPS_LOGIN,
        _ => return None,
    }))
}

pub(crate) fn controllers(extras: &Extras) -> Option<Message> {
    let why = match extras.quorum_failure {
        _ if extras.quorum.is_some() => return None,
        Some(QuorumFailure::NoTool) => "no-tool",
        Some(QuorumFailure::Unsupported) => "unsupported",
        Some(QuorumFailure::Denied) => "denied",
        Some(QuorumFailure::Unanswered | QuorumFailure::TimedOut) => "timed-out",
        Some(QuorumFailure::Other) => "failed",
        None => "absent",
    };
    Some(Message::new(keys::UNSEEN_CONTROLLERS).with("why", why))
}
