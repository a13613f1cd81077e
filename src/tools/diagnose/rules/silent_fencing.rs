//! Reports `duplicate-instance-id` for a static member that is unknown again right after each join. A client whose
//! protocol version has no `FENCED_INSTANCE_ID` is fenced in this way.

use orrery_input::log::{Field, Signal, client_of};

use super::common::SESSION_MS_MIN;
use crate::Confidence::Medium;
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Cause;
use crate::keys;
use crate::timeline::Entry;

/// How the client ids begin that libraries choose themselves.
const DEFAULT_CLIENT_IDS: [&str; 7] =
    ["aiokafka", "consumer-", "kafka", "kgo", "rdkafka", "sarama", "connect"];

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    let is_instance = |joined: &Entry<'_>| {
        let prefix = joined.member.and_then(client_of);
        prefix.is_some_and(|prefix| {
            joined.get(Field::Client) != Some(prefix)
                && !DEFAULT_CLIENT_IDS.iter().any(|id| prefix.starts_with(id))
        })
    };
    let mut pairs = Vec::new();
    for unknown in group.open(&[Signal::UnknownMember]) {
        let joined = group.index.previous(&[Signal::Joined], &unknown);
        let joined = joined
            .filter(|joined| unknown.follows_within(joined, SESSION_MS_MIN) && is_instance(joined));
        pairs.extend(joined.map(|joined| [joined, unknown]));
    }
    pairs.dedup_by_key(|[joined, _]| joined.id);
    if pairs.len() >= 3 {
        group.report(Finding::new(
            Cause::DuplicateInstanceId,
            Medium,
            keys::UNKNOWN_AFTER_JOIN,
            pairs.concat(),
        ));
    }
}
