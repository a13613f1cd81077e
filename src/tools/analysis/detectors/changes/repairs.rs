//! The repairs that begin by stopping a Kafka broker, because Kafka's own election would complete the harm.

use orrery_measure::answer::Step;

use crate::evidence::replicas::{Replicas, State};
use crate::remedy::{Known, Procedure, Remedy};

/// The steps for the first of the `brokers`, and one that names the others. `is_cut` says that their replicas lack records.
pub fn of_brokers(
    procedure: Procedure,
    brokers: &[u32],
    is_cut: bool,
    replicas: &Replicas,
) -> Vec<Step> {
    let Some((id, others)) = brokers.split_first() else {
        return Vec::new();
    };
    let mut rows = replicas.partitions.iter().map(|one| &one.row);
    let is_needed = rows.any(|row| {
        row.isr.contains(id) && State::without_one_of(row.isr.len(), row.min_isr).is_some()
    });
    let known = Known {
        arguments: vec![
            ("broker", id.to_string()),
            ("state", if is_needed { "needed" } else { "spare" }.to_owned()),
            ("cause", if is_cut { "cut" } else { "unknown" }.to_owned()),
        ],
        nodes: &[*id],
        command: Some(&|action| action.command([None, None, Some(id.to_string())], Vec::new())),
        ..Known::default()
    };
    let mut steps = known.steps(procedure);
    steps.extend((!others.is_empty()).then(|| Remedy::OtherBrokers(others).step()));
    steps
}

/// Whether the broker is the preferred leader of a partition that it does not lead.
pub fn awaits_election(id: u32, replicas: &Replicas) -> bool {
    let mut rows = replicas.partitions.iter().map(|one| &one.row);
    rows.any(|row| row.replicas.first() == Some(&id) && row.leader != Some(id))
}
