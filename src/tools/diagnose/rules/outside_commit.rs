//! Reports `group-id-shared` if a client that uses `assign()` is refused a commit. It is no member, so it cannot
//! have been evicted: the group has other members.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::log::{Field, Signal};
use orrery_model::base::collect::Collect;

use crate::Confidence::High;
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Case;

/// The lines that only a member logs.
const MEMBERSHIP: &[Signal] = &[
    Signal::Joining,
    Signal::Joined,
    Signal::Stable,
    Signal::Revoking,
    Signal::RebalanceInProgress,
    Signal::PollTimeout,
    Signal::Left,
];

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    if !group.index.has(&[Signal::ManualAssignment]) {
        return;
    }
    let members = MEMBERSHIP.iter().flat_map(|signal| group.index.of(*signal));
    let members = members.map(|line| line.event.writer()).into_set();
    let mut clients = BTreeMap::<_, BTreeSet<_>>::new();
    for line in &group.entries {
        clients.entry(line.process_key()).or_default().extend(line.event.get(Field::Client));
    }
    // The restore consumers of Kafka Streams use `assign()` too, but have no group.
    let outsiders = group.index.of(Signal::ManualAssignment).iter().rev();
    let outsiders = outsiders
        .filter(|line| line.get(Field::Group).is_some() && !members.contains(&line.writer()));
    let outsiders = outsiders.map(|line| (line.event.writer(), *line)).into_map();
    let mut evidence = Vec::new();
    for refusal in group.open(&[Signal::UnknownMember, Signal::CommitAfterRebalance]) {
        // An exception names no client, so then its process must have only one.
        let only = clients.get(&refusal.process_key()).filter(|all| all.len() == 1);
        let client = refusal.event.get(Field::Client).or_else(|| only?.first().copied());
        if let Some(assigned) = outsiders.get(&(refusal.file, refusal.process, client)) {
            evidence.extend([*assigned, refusal]);
        }
    }
    group.report(Finding::of_case(&Case::COMMIT_FROM_OUTSIDE, High, evidence));
}
